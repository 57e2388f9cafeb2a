using Simulation.Language.Problems;
using Simulation.Language.Shrinking;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simlab.Testing.Host;

/// <summary>Removes faults and their repetitions from a failing trial while it fails in the same way.</summary>
internal sealed class FaultShrinker(TrialRunner runner, RunResult original, FailureSignature signature)
{
    private const int RunsMax = 40;
    private const string FileName = "shrunk.resolved.yaml";

    private int _runCount;
    private RunResult? _smallest;

    /// <summary>Returns the result of the run with the smallest fault schedule.</summary>
    public RunResult Shrink()
    {
        if (
            YamlReader.Read(FileName, original.ResolvedScenario, new ProblemList()) is not YamlMap root
            || root.EntryOf("faults") is not { Value: YamlList all } entry
        )
        {
            return original;
        }

        bool Fails(IReadOnlyList<YamlNode> faults) =>
            StillFails(root.With(entry.Key, all with { Items = faults }));
        List<YamlNode> kept =
        [
            .. DeltaDebugging.Minimize(all.Items, lists => lists.ToList().FindIndex(Fails)),
        ];
        for (int index = 0; index < kept.Count; index++)
        {
            if (kept[index] is YamlMap fault && fault["every"] is not null)
            {
                kept[index] = fault.Without("every").Without("until").Without("jitter");
                kept[index] = Fails(kept) ? kept[index] : fault;
            }
        }

        return _smallest ?? original;
    }

    private bool StillFails(YamlMap scenario)
    {
        if (++_runCount > RunsMax)
        {
            return false;
        }

        try
        {
            Trial trial = Trial.Load(FileName, ResolvedYamlWriter.Write(scenario), original.Seed, [])[0];
            RunResult result = runner.Run(trial).Result;
            bool fails = signature.BreaksTheSame(FailureSignature.Of(result));
            _smallest = fails ? result : _smallest;
            return fails;
        }
        catch (InvalidTestException)
        {
            // An expectation or another fault refers to a fault that was removed.
            return false;
        }
    }
}
