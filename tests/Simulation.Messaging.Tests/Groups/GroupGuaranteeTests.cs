using Simulation.Messaging.Tests.Logs;

namespace Simulation.Messaging.Tests.Groups;

/// <summary>Tests consumer group delivery guarantees when members, coordinators and leaders fail.</summary>
public sealed class GroupGuaranteeTests
{
    private const string MemberDies = "{id: f1, at: 15s, for: 10s, inject: crash, nodes: [c1]}";
    private const string MemberPauses = "{id: f2, at: 15s, for: 25s, inject: pause, nodes: [c1]}";
    private const string MemberRestarts = "{id: f3, at: 15s, inject: restart, nodes: [c1]}";

    /// <summary>Broker n1 leads the offsets partition.</summary>
    private const string CoordinatorDies = "{id: f4, at: 15s, for: 15s, inject: crash, nodes: [n1]}";
    private const string CoordinatorPauses = "{id: f5, at: 15s, for: 15s, inject: pause, nodes: [n1]}";

    [SlowTheory]
    [InlineData("range", MemberDies)]
    [InlineData("range", MemberPauses)]
    [InlineData("range", CoordinatorDies)]
    [InlineData("cooperative-sticky", MemberDies)]
    [InlineData("cooperative-sticky", MemberPauses)]
    [InlineData("cooperative-sticky", MemberRestarts)]
    [InlineData("cooperative-sticky", CoordinatorPauses)]
    [InlineData("server", MemberDies)]
    [InlineData("server", MemberPauses)]
    [InlineData("server", MemberRestarts)]
    [InlineData("server", CoordinatorDies)]
    [InlineData("server", CoordinatorPauses)]
    public void Commit_after_processing_gives_at_least_once_delivery(string assign, string faults) =>
        Assert.Empty(
            new LogScenario
            {
                Group = $"assign: {assign}, commit: after",
                Faults = faults,
            }.FailedExpectations("history(shop) is at-least-once", "history(shop) is in-order")
        );

    [Theory]
    [InlineData(MemberDies)]
    [InlineData(MemberPauses)]
    [InlineData(CoordinatorDies)]
    [InlineData(CoordinatorPauses)]
    public void Commit_before_processing_gives_at_most_once_delivery(string faults) =>
        Assert.Empty(
            new LogScenario { Group = "commit: before", Faults = faults }.FailedExpectations(
                "history(shop) is at-most-once"
            )
        );

    [SlowTheory]
    [InlineData(MemberDies)]
    [InlineData(MemberPauses)]
    [InlineData(MemberRestarts)]
    [InlineData(CoordinatorDies)]
    [InlineData(CoordinatorPauses)]
    public void Transactional_commit_gives_exactly_once_delivery(string faults) =>
        Assert.Empty(
            new LogScenario
            {
                Group = "commit: transaction, into: other",
                Faults = faults,
            }.FailedExpectations("history(shop) is exactly-once")
        );

    /// <summary>Broker n2 leads the transaction state partition.</summary>
    [SlowTheory]
    [InlineData("{id: f1, at: 15s, for: 15s, inject: crash, nodes: [n1]}")]
    [InlineData("{id: f1, at: 15s, for: 15s, inject: crash, nodes: [n2]}")]
    [InlineData("{id: f1, at: 15s, for: 15s, inject: pause, nodes: [n2]}")]
    [InlineData("{id: f1, at: 15s, for: 15s, inject: partition, groups: [[n2], [n1, n3]]}")]
    public void Transactions_are_atomic_when_a_coordinator_fails(string faults) =>
        Assert.Empty(
            new LogScenario
            {
                Producer = "transaction: {sends: 3}",
                Group = "commit: after, isolation: read-committed",
                Faults = faults,
            }.FailedExpectations("history(shop) is at-least-once", "history(shop) is log")
        );
}
