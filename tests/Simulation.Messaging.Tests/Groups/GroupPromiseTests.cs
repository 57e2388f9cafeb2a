using Simulation.Tests.Components.Logs;

namespace Simulation.Tests.Components.Groups;

/// <summary>What groups promise, and whether it is kept when members, coordinators and leaders fail.</summary>
public sealed class GroupPromiseTests
{
    private const string MemberDies = "{id: f1, at: 15s, for: 10s, inject: crash, nodes: [c1]}";
    private const string MemberSleeps = "{id: f2, at: 15s, for: 25s, inject: pause, nodes: [c1]}";
    private const string MemberRestarts = "{id: f3, at: 15s, inject: restart, nodes: [c1]}";

    /// <summary>The first broker leads the partition of offsets.</summary>
    private const string CoordinatorDies = "{id: f4, at: 15s, for: 15s, inject: crash, nodes: [n1]}";
    private const string CoordinatorSleeps = "{id: f5, at: 15s, for: 15s, inject: pause, nodes: [n1]}";

    [Theory]
    [InlineData("range", MemberDies)]
    [InlineData("range", MemberSleeps)]
    [InlineData("range", CoordinatorDies)]
    [InlineData("cooperative-sticky", MemberDies)]
    [InlineData("cooperative-sticky", MemberSleeps)]
    [InlineData("cooperative-sticky", MemberRestarts)]
    [InlineData("cooperative-sticky", CoordinatorSleeps)]
    [InlineData("server", MemberDies)]
    [InlineData("server", MemberSleeps)]
    [InlineData("server", MemberRestarts)]
    [InlineData("server", CoordinatorDies)]
    [InlineData("server", CoordinatorSleeps)]
    public void Who_commits_after_the_work_leaves_none_undone(string assign, string faults) =>
        Assert.Empty(
            new LogScenario { Group = $"assign: {assign}, commit: after", Faults = faults }.Broken(
                "history(shop) is at-least-once",
                "history(shop) is in-order"
            )
        );

    [Theory]
    [InlineData(MemberDies)]
    [InlineData(MemberSleeps)]
    [InlineData(CoordinatorDies)]
    [InlineData(CoordinatorSleeps)]
    public void Who_commits_before_the_work_does_none_twice(string faults) =>
        Assert.Empty(
            new LogScenario { Group = "commit: before", Faults = faults }.Broken(
                "history(shop) is at-most-once"
            )
        );

    [Theory]
    [InlineData(MemberDies)]
    [InlineData(MemberSleeps)]
    [InlineData(MemberRestarts)]
    [InlineData(CoordinatorDies)]
    [InlineData(CoordinatorSleeps)]
    public void Who_commits_with_what_it_sends_on_does_all_once(string faults) =>
        Assert.Empty(
            new LogScenario { Group = "commit: transaction, into: other", Faults = faults }.Broken(
                "history(shop) is exactly-once"
            )
        );

    /// <summary>The second broker leads the partition of transactions.</summary>
    [SlowTheory]
    [InlineData("{id: f1, at: 15s, for: 15s, inject: crash, nodes: [n1]}")]
    [InlineData("{id: f1, at: 15s, for: 15s, inject: crash, nodes: [n2]}")]
    [InlineData("{id: f1, at: 15s, for: 15s, inject: pause, nodes: [n2]}")]
    [InlineData("{id: f1, at: 15s, for: 15s, inject: partition, groups: [[n2], [n1, n3]]}")]
    public void Records_of_a_transaction_are_all_there_or_none(string faults) =>
        Assert.Empty(
            new LogScenario
            {
                Producer = "transaction: {sends: 3}",
                Group = "commit: after, isolation: read-committed",
                Faults = faults,
            }.Broken("history(shop) is at-least-once", "history(shop) is log")
        );
}
