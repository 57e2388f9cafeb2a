using Simulation.Testing;

namespace Simulation.Tests.Components.Logs;

/// <summary>Seeds of the swarms that reach corners which few others reach.</summary>
public sealed class HardSeedTests
{
    [SlowTheory]
    [InlineData(18, "range")] // A batch that was given up arrives late, and the one behind it with it.
    [InlineData(65, "server")] // The same, and the one behind it runs out of time.
    [InlineData(56, "server")] // A new owner asks for offsets while those of a transaction are replicated.
    [InlineData(90, "server")] // A member comes back after its session has ended.
    [InlineData(470, "cooperative-sticky")] // The same, while it waits to join.
    public void Transactions_do_each_order_once(int seed, string assign) =>
        Assert.Empty(Broken("swarm-of-messages.yaml", seed, $"assign={assign}", "commit=transaction"));

    [Fact]
    public void A_classic_queue_that_forgets_what_it_never_confirmed_has_lost_nothing() =>
        Assert.Empty(Broken("swarm-of-queues.yaml", seed: 4, "mode=classic-queue"));

    private static string Broken(string file, int seed, params string[] sets)
    {
        string text = File.ReadAllText(Repository.PathOf("scenarios", file));
        string seeded = text.Replace("seed: 1", $"seed: {seed}", StringComparison.Ordinal);
        return FaultScenario.Broken(TestScenario.Run(TestScenario.Load(seeded, sets).Single()));
    }
}
