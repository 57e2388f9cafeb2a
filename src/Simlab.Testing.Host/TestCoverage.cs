using Simulation.Applications.Kinds;
using Simulation.Applications.Servers;
using Simulation.Applications.Workers;
using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simlab.Testing.Host;

/// <summary>Decides whether trials that all passed have tested anything. It is not thread-safe.</summary>
/// <param name="hasBody">Whether the test has a body instead of a scenario file.</param>
internal sealed class TestCoverage(bool hasBody)
{
    /// <summary>The prefix of the ids of the faults that a swarm adds.</summary>
    private const string SwarmPrefix = "swarm-";

    private readonly HashSet<string> _startedFaults = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _warnings = new(StringComparer.Ordinal);
    private readonly SweepCoverage _swarmCoverage = new();
    private readonly SortedDictionary<int, (string Design, Dictionary<string, string> Untested)> _trials = [];
    private ScenarioCell? _cell;
    private SimTime _lastReturn;
    private bool _hasAssertion;
    private bool _hasUnknownTrial;

    /// <summary>The warnings that an application was not fully tested.</summary>
    public IEnumerable<string> Warnings => _warnings;

    /// <summary>The lines that say what a swarm covered. Empty if the test has no swarm.</summary>
    public IEnumerable<string> Summary => _swarmCoverage.Describe();

    /// <summary>Adds the trial with a zero-based number.</summary>
    public void Add(int trial, ScenarioCell cell, RunReply reply)
    {
        RunResult result = reply.Result;
        _cell = cell;
        _hasAssertion |= HasAssertion(cell, result);
        _hasUnknownTrial |= Verdicts.Exit([result]) == ExitCode.Unknown;
        _trials[trial] = (
            string.Concat(cell.Cell.Select(one => $" {one.Key}={one.Value}")),
            EvidenceRule.UntestedIn(result)
        );
        _warnings.UnionWith(
            result
                .Expectations.Where(one => one is { IsOfComponent: true, IsWarning: true })
                .Select(one => one.Because)
        );

        // The nodes run on after the body has returned, but the body cannot see the faults of that time.
        IEnumerable<FaultOutcome> faults = result.Faults;
        if (TestBody.ReturnTimeOf(reply) is { } end)
        {
            _lastReturn = end > _lastReturn ? end : _lastReturn;
            faults = [.. faults.Where(fault => fault.Activations.Any(one => one.Start < end))];
            _startedFaults.UnionWith(faults.Select(fault => fault.Id));
        }

        if (cell.Options.Swarm is not null)
        {
            _swarmCoverage.Expect(RunCoverage.PossibleFaults(cell), RunCoverage.PossibleEvents(cell));
            _swarmCoverage.Add(trial, TrialCoverage.Of(result, faults));
        }
    }

    /// <summary>Returns why the trials are not evidence for a pass, or null if they are.</summary>
    /// <param name="isOneSeed">Whether the user has chosen one seed, which a swarm may leave without faults.</param>
    public string? FindGap(bool isOneSeed) =>
        FindGapInTest(isOneSeed) ?? (isOneSeed && !_hasUnknownTrial ? null : FindNeverTested());

    private string? FindNeverTested() =>
        _trials
            .Values.GroupBy(trial => trial.Design, trial => trial.Untested, StringComparer.Ordinal)
            .Select(design =>
                EvidenceRule.FindNeverTested([.. design]) is var (claim, because)
                    ? $"The result is unknown, because no{design.Key} run shows that {claim}. {because}"
                    : null
            )
            .FirstOrDefault(message => message is not null);

    private string? FindGapInTest(bool isOneSeed)
    {
        if (!hasBody)
        {
            return _hasAssertion
                ? null
                : "The scenario asserts nothing, so it cannot pass as a test. Add 'expect', 'check' or 'reached', "
                    + "or give an application 'invariants' or 'must-finish'. Warnings do not count.";
        }

        string[] missed =
        [
            .. from fault in _cell!.Faults
            where !IsOfSwarm(fault.Id) && !_startedFaults.Contains(fault.Id)
            select $"the {fault.Kind.Name} at {FaultText.Format(fault.At)}",
        ];
        if (missed.Length > 0)
        {
            return $"The test body returned by {FaultText.Format(_lastReturn)}, so it did not test "
                + $"{string.Join(" or ", missed)}. Keep the body running with Task.Delay, or start the faults earlier.";
        }

        return _cell.Options.Swarm is null || isOneSeed || _startedFaults.Any(IsOfSwarm)
            ? null
            : $"The test body returned by {FaultText.Format(_lastReturn)}, and the swarm had not started a fault "
                + "for any seed. Keep the body running until the swarm ends, or run more seeds.";
    }

    private static bool IsOfSwarm(string faultId) =>
        faultId.StartsWith(SwarmPrefix, StringComparison.Ordinal);

    /// <summary>Returns whether a run checked more than that its applications start and do not crash.</summary>
    private static bool HasAssertion(ScenarioCell cell, RunResult result) =>
        result.Expectations.Any(one => one is { IsWarning: false, IsOfComponent: false })
        || result.Models.Any(one => !one.IsWarning)
        || cell.Components.Any(one =>
            one.Options
                is DotnetOptions { MustFinish: true }
                    or DotnetOptions { Invariants.Count: > 0 }
                    or ServerOptions { Invariants.Count: > 0 }
        );
}
