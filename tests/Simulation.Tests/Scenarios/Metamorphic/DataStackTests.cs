using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Recovery;

namespace Simulation.Tests.Scenarios.Metamorphic;

/// <summary>
/// Relations between runs of generated stacks that must hold whatever the design is.
/// results/validation/relations.md lists them with their exceptions.
/// </summary>
public sealed class DataStackTests
{
    private const double AvailabilityNoise = 0.02;

    /// <summary>The leader of a shard is elected at random, so a request may take one more hop in one run.</summary>
    private const double LatencyNoise = 1.5;

    /// <summary>Pairs of consistency levels in which the first implies the second.</summary>
    private static readonly (string Stronger, string Weaker)[] Implications =
    [
        ("linearizable", "sequential"),
        ("linearizable", "bounded-staleness"),
        ("linearizable", "eventual"),
        ("sequential", "consistent-prefix"),
        ("sequential", "causal"),
        ("bounded-staleness", "consistent-prefix"),
        ("causal", "session"),
        ("session", "eventual"),
        ("consistent-prefix", "eventual"),
    ];

    [ScaledFact]
    public void A_run_without_faults_is_fully_available_whenever_the_workload_starts() =>
        ForStacks(firstSeed: 0, stack =>
        {
            stack = stack with { HasLocalClients = stack.Seed % 2 == 0 };
            var early = new StackRun(stack);
            var late = new StackRun(stack with { StartSecond = 1 });

            // Concurrent transactions on the same key may abort each other.
            double required = stack.Engine.IsTransactional ? 0.995 : 1;
            Assert.True(early.Availability >= required, early.ToString());
            Assert.True(late.Availability >= required, late.ToString());
            AssertAlike(early, late);
        });

    [ScaledFact]
    public void Reordering_and_renaming_nodes_and_regions_changes_nothing() =>
        ForStacks(firstSeed: 104, stack =>
        {
            StackRun Run(DataStack named) => new(named, stack.IsSymmetric ? [named.Outage(0)] : []);

            AssertAlike(Run(stack), Run(stack with { IsRenamed = true }));
        });

    [ScaledFact]
    public void A_stack_recovers_alike_from_the_loss_of_any_one_of_three_clouds() =>
        ForStacks(firstSeed: 208, stack =>
        {
            if (stack.Engine.IsRegional)
            {
                return;
            }

            stack = stack with { Clouds = 3 };
            StackRun[] runs =
            [
                .. Enumerable.Range(0, 3).Select(site => new StackRun(stack, stack.Outage(site))),
            ];

            Assert.All(runs, run => Assert.True(run.RecoveredAvailability > 0.99, run.ToString()));
            AssertAlike(runs[0], runs[1]);
            AssertAlike(runs[0], runs[2]);
        });

    [ScaledFact]
    public void A_weaker_consistency_level_is_neither_less_available_nor_slower() =>
        ForStacks(firstSeed: 312, stack =>
        {
            (string stronger, string weaker) = Implications[stack.Seed % Implications.Length];
            stack = stack with { HasLocalClients = stack.Clouds > 1 && stack.Seed % 2 == 0 };
            string[] faults = (stack.Seed / 2 % 4) switch
            {
                0 => [],
                1 => [$"{{id: fault, at: 10s, inject: crash, nodes: [{stack.NodesOf(1).First()}]}}"],
                2 when stack.HasLocalClients =>
                [
                    $"{{id: fault, at: 10s, inject: partition, groups: [[{stack.Site(0)}], [{Others(stack)}]]}}",
                ],
                _ => [stack.Outage(1)],
            };
            var strong = new StackRun(stack with { Engine = StorageEngine.Of(stronger) }, faults);
            var weak = new StackRun(stack with { Engine = StorageEngine.Of(weaker) }, faults);

            double gain = weak.RecoveredAvailability - strong.RecoveredAvailability;
            Assert.True(gain >= -AvailabilityNoise, $"{strong}\n{weak}");

            // Latency counts only successes, so it is comparable only if the same operations succeed.
            Assert.True(gain > AvailabilityNoise || !IsSlower(weak, strong), $"{strong}\n{weak}");
        });

    [ScaledFact]
    public void A_harmless_fault_has_an_RPO_of_zero() => ForStacks(firstSeed: 416, stack =>
        {
            string link = stack.Clouds == 1 ? "home, net" : $"{stack.Site(0)}, {stack.Site(1)}";

            // Few keys, so that leaderless stores resolve conflicts all the time.
            var run = new StackRun(
                stack with
                {
                    Keys = 10,
                },
                $"{{id: fault, at: 10s, for: 5s, inject: latency, link: [{link}], add: 1ms}}"
            );

            RecoveryOutcome recovery = Assert.Single(run.Result.Recoveries);
            Assert.True(recovery.Point == SimDuration.Zero, $"RPO {recovery.Point}\n{run}");
        });

    [ScaledFact]
    public void Permanently_losing_all_replicas_loses_all_data() => ForStacks(firstSeed: 500, stack =>
        {
            int second = stack.RecoveredSecond;
            var run = new StackRun(
                stack,
                [.. Enumerable.Range(0, stack.SiteCount).Select(site => stack.Outage(site, second))]
            );

            // The few writes that a later write replaced need not count as lost.
            int written = run.Operations.Count(one =>
                one is { Outcome: Outcome.Succeeded, OnlyReads: false }
            );
            int lost = run.Result.Workloads[0].LostWrites.Count;
            Assert.True(written > 100 && lost >= 0.97 * written, $"{lost} of {written} writes lost\n{run}");
        });

    /// <summary>Checks a relation on consecutive seeds, and reports every stack that violates it.</summary>
    private static void ForStacks(int firstSeed, Action<DataStack> check) =>
        Assert.All(TestScale.MemberSeeds(2 * StorageEngine.All.Count), seed =>
            check(DataStack.Generate(firstSeed + seed - 1))
        );

    private static string Others(DataStack stack) =>
        string.Join(", ", Enumerable.Range(1, stack.SiteCount - 1).Select(stack.Site));

    private static void AssertAlike(StackRun one, StackRun other)
    {
        // Two runs that serve nothing would be alike too.
        Assert.True(one.RecoveredAvailability > 0.99, one.ToString());
        double difference = Math.Abs(one.RecoveredAvailability - other.RecoveredAvailability);
        Assert.True(difference <= AvailabilityNoise, $"{one}\n{other}");
        Assert.False(IsSlower(one, other) || IsSlower(other, one), $"{one}\n{other}");
    }

    /// <summary>In an asymmetric stack a commit is local or remote depending on who wins the election.</summary>
    private static bool IsSlower(StackRun one, StackRun other) =>
        one.Stack.IsSymmetric && one.RecoveredLatencyMs > other.RecoveredLatencyMs * LatencyNoise + 1;
}
