using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Messaging.Tests.Logs;

/// <summary>Runs seeds that reach rare edge cases with version 1 of the swarm.</summary>
public sealed class HardSeedTests
{
    [SlowTheory]
    [InlineData(18, "range")] // An expired batch and its successor arrive late.
    [InlineData(65, "server")] // An expired batch arrives late and its successor times out.
    [InlineData(56, "server")] // A new owner fetches offsets while transactional offsets replicate.
    [InlineData(90, "server")] // A member returns after its session expired.
    [InlineData(470, "cooperative-sticky")] // A session expires while the member waits to join.
    public void Transactions_process_each_order_exactly_once(int seed, string assign) =>
        Assert.Empty(
            FailedExpectations("swarm-of-messages.yaml", seed, $"assign={assign}", "commit=transaction")
        );

    [SlowFact]
    public void Unconfirmed_messages_dropped_by_a_classic_queue_do_not_count_as_lost() =>
        Assert.Empty(FailedExpectations("swarm-of-queues.yaml", seed: 4, "mode=classic-queue"));

    private static string FailedExpectations(string file, int seed, params string[] sets)
    {
        string text = File.ReadAllText(Repository.PathOf("scenarios", file));
        string seeded = text.MustReplace("seed: 1", $"seed: {seed}").MustReplace("version: 2", "version: 1");
        RunResult run = TestScenario.Run(TestScenario.Load(seeded, sets).Single());

        // These seeds test the model itself, whether or not the real product would differ.
        return FaultScenario.UnmetExpectations(
            run with
            {
                Expectations = [.. run.Expectations.Where(one => !one.HeldOnlyInModel)],
            }
        );
    }
}
