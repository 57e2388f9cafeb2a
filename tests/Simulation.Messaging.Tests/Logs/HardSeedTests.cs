using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Logs;

/// <summary>Runs fault schedules that reach rare edge cases.</summary>
public sealed class HardSeedTests
{
    [SlowTheory]
    [InlineData("late-batches", 18, "range")]
    [InlineData("late-batch-and-timeout", 65, "server")]
    [InlineData("offsets-fetched-early", 56, "server")]
    [InlineData("member-returns", 90, "server")]
    [InlineData("session-expires-in-join", 470, "cooperative-sticky")]
    public void Transactions_process_each_order_exactly_once(string faults, int seed, string assign) =>
        Assert.Empty(
            FailedExpectations("swarm-of-messages", faults, seed, $"assign={assign}", "commit=transaction")
        );

    [SlowFact]
    public void Unconfirmed_messages_dropped_by_a_classic_queue_do_not_count_as_lost() =>
        Assert.Empty(
            FailedExpectations("swarm-of-queues", "unconfirmed-messages", seed: 4, "mode=classic-queue")
        );

    private static string FailedExpectations(string file, string faults, int seed, params string[] sets)
    {
        RunResult run = RareFaults.Run(file, faults, seed, sets);

        // These seeds test the model itself, whether or not the real product would differ.
        return FaultScenario.UnmetExpectations(
            run with
            {
                Expectations = [.. run.Expectations.Where(one => !one.HeldOnlyInModel)],
            }
        );
    }
}
