using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Histories.Reading;
using Simulation.Histories.Writing;
using Simulation.Results.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>Checks that initial account balances, which no client wrote, are handled correctly.</summary>
public sealed class BankHistoryTests
{
    private static readonly Lazy<WorkloadOutcome> Bank = new(() =>
        TestScenario
            .Run(
                TestScenario
                    .Load(
                        """
                        scenario: v1
                        name: bank
                        duration: 3s
                        topology: {regions: {eu: {nodes: 3}}}
                        components:
                          accounts: {kind: database, isolation: serializable}
                        workload:
                          - {name: people, kind: bank, clients: {eu: 2}, target: accounts, rate: 4/s, keys: {count: 2}}
                        check:
                          - {history: people, models: [serializable, bank]}
                        """
                    )
                    .Single()
            )
            .Workloads[0]
    );

    [Fact]
    public void Reading_an_initial_balance_is_not_an_anomaly()
    {
        Assert.Empty(Bank.Value.Anomalies);
        Assert.DoesNotContain("eventual", Bank.Value.Observed, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("serializable")]
    [InlineData("bank")]
    public void The_stored_history_includes_the_initial_balances(string model)
    {
        string text = HistoryJsonl.ToText(Bank.Value.Told);

        History read = HistoryReader.Read("people", text).Histories[0];

        Assert.Equal(Bank.Value.History.Operations.Count + 1, read.Operations.Count);
        Assert.IsType<Verdict.Holds>(Judge.Check(read, model, new JudgeOptions()));
    }
}
