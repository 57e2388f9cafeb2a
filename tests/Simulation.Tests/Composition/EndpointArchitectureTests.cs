using System.Text.RegularExpressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using static Simulation.Tests.Composition.ArchitectureRunner;

namespace Simulation.Tests.Composition;

/// <summary>Runs random architectures with endpoints, and with faults that select each of their components.</summary>
public sealed partial class EndpointArchitectureTests
{
    private const int FaultSeedCount = 30;

    [SlowFact]
    public void A_step_can_call_every_component_that_calls_can()
    {
        RandomArchitecture[] architectures =
        [
            .. Enumerable
                .Range(1, RandomArchitecture.Pairs.Count)
                .Where(seed => RandomArchitecture.PairOf(seed).Caller.Name == "service")
                .Select(RandomArchitecture.Generate),
        ];

        Assert.Equal(ArchitecturePart.All.Count, architectures.Length);
        Assert.All(architectures, architecture =>
        {
            string text = CallsKey()
                .Replace(architecture.Healthy, "endpoints: {main: {steps: [{call: ${target}}]}, other: {}}");
            Assert.NotEqual(architecture.Healthy, text);
            Assert.All(Run(text).Expectations, one =>
                Assert.True(
                    one.Judgement == Judgement.Held
                        || (one.Judgement == Judgement.Unknown && architecture.Graph.HasStatelessSink),
                    $"'{one.That}' is {one.Judgement}: {one.Because}\n{text}"
                )
            );
        });
    }

    [SlowFact]
    [Generator]
    public void Durable_components_keep_their_writes_when_each_crashes_hangs_and_slows_down() =>
        Assert.All(TestScale.Seeds(FaultSeedCount).Select(RandomArchitecture.Generate), architecture =>
        {
            string[] kinds = ["crash", "crash, replicas: 1", "pause", "slow-service, add: 300ms"];
            IEnumerable<string> faults =
                from name in architecture.Graph.Names.Index()
                from kind in kinds.Index()
                select $"{{id: f{name.Index}-{kind.Index}, inject: {kind.Item}, service: {name.Item}, "
                    + $"at: {2000 + name.Index * 700 + kind.Index * 1500}ms, for: 1s}}";
            string text =
                architecture.Healthy.MustReplace("duration: 20s", "duration: 200s")
                + $"faults: [{string.Join(", ", faults)}]";

            RunResult run = Run(text);

            Assert.True(run.Faults.All(fault => !fault.TouchedNothing), text);
            Assert.True(
                architecture.Graph.IsLossy || run.Expectations[0].Judgement != Judgement.Failed,
                $"{run.Expectations[0].Because}\n{text}"
            );
        });

    [GeneratedRegex(@"calls: \[(?<target>[\w-]+)\]", RegexOptions.NonBacktracking)]
    private static partial Regex CallsKey();
}
