using System.Globalization;
using Simulation.Scenarios.Running;

namespace Simulation.Results.Running;

/// <summary>What one trial covered.</summary>
/// <param name="Injected">The kinds of the faults that began.</param>
/// <param name="Affected">The kinds of the faults that had an effect.</param>
/// <param name="Events">The names of the component events that occurred.</param>
/// <param name="States">The replica states that were seen.</param>
/// <param name="MissedStates">The other replica states of the scenario's components.</param>
/// <param name="Combinations">Identifies each pair of a fault kind and a state in which that fault began.</param>
internal sealed record TrialCoverage(
    IEnumerable<string> Injected,
    IEnumerable<string> Affected,
    IEnumerable<string> Events,
    IEnumerable<string> States,
    IEnumerable<string> MissedStates,
    IEnumerable<string> Combinations
)
{
    /// <summary>Returns what a run covered, counting only the given faults.</summary>
    public static TrialCoverage Of(RunResult run, IEnumerable<FaultOutcome> faults)
    {
        FaultOutcome[] injected = [.. faults.Where(fault => fault.Activations.Count > 0)];
        return new TrialCoverage(
            injected.Select(fault => fault.Kind),
            injected
                .Where(fault => !fault.TouchedNothing)
                .Select(fault => fault.Kind)
                .Distinct(StringComparer.Ordinal),
            run.Happenings.Select(happening => happening.Name),
            run.ReplicaStates?.Seen.Select(one => one.State) ?? [],
            run.ReplicaStates?.Missed ?? [],
            run.ReplicaStates?.AtFaults ?? []
        );
    }
}

/// <summary>
/// What the trials of a sweep or test covered together, and what none of them did. The order in which trials are
/// added does not matter. All lists are sorted.
/// </summary>
internal sealed class SweepCoverage
{
    private const int NamesShown = 8;

    private readonly SortedSet<string> _possibleFaults = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _possibleEvents = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _injected = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _missedStates = new(StringComparer.Ordinal);
    private readonly List<int> _trials = [];

    // Each item maps to the lowest number of a trial that covered it.
    private readonly SortedDictionary<string, int> _affected = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, int> _events = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, int> _states = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, int> _combinations = new(StringComparer.Ordinal);

    public int TrialCount => _trials.Count;

    public IReadOnlyList<string> FaultsWithEffect => [.. _affected.Keys];

    /// <summary>The fault kinds that were injected, but never had an effect.</summary>
    public IReadOnlyList<string> FaultsWithoutEffect => Without(_injected, _affected.Keys);

    public IReadOnlyList<string> FaultsNeverInjected => Without(_possibleFaults, _injected);

    public IReadOnlyList<string> States => [.. _states.Keys];

    public IReadOnlyList<string> StatesNeverSeen => Without(_missedStates, _states.Keys);

    public IReadOnlyList<string> Events => [.. _events.Keys];

    public IReadOnlyList<string> EventsNeverSeen => Without(_possibleEvents, _events.Keys);

    /// <summary>The one-based position of the last trial that covered something new, or 0 if none did.</summary>
    public int LastNewTrial
    {
        get
        {
            int last = new[] { _affected, _events, _states, _combinations }
                .SelectMany(items => items.Values)
                .DefaultIfEmpty(-1)
                .Max();
            return _trials.Count(trial => trial <= last);
        }
    }

    /// <summary>Whether a trial in the second half covered something new.</summary>
    public bool IsGrowing => LastNewTrial * 2 > TrialCount;

    /// <summary>Adds the fault kinds and events that are possible in a matrix cell.</summary>
    public void Expect(IEnumerable<string> faultKinds, IEnumerable<string> events)
    {
        _possibleFaults.UnionWith(faultKinds);
        _possibleEvents.UnionWith(events);
    }

    /// <summary>Adds the coverage of the trial with a zero-based number.</summary>
    public void Add(int trial, TrialCoverage coverage)
    {
        _trials.Add(trial);
        _injected.UnionWith(coverage.Injected);
        _missedStates.UnionWith(coverage.MissedStates);
        Record(_affected, coverage.Affected);
        Record(_events, coverage.Events);
        Record(_states, coverage.States);
        Record(_combinations, coverage.Combinations);

        void Record(SortedDictionary<string, int> firstTrials, IEnumerable<string> items)
        {
            foreach (string item in items)
            {
                firstTrials[item] = Math.Min(trial, firstTrials.GetValueOrDefault(item, trial));
            }
        }
    }

    /// <summary>Returns one line each for faults, states, events and growth, omitting those without data.</summary>
    public IEnumerable<string> Describe()
    {
        // A sweep lists the faults and events that it reached in tables, so only the states are named here.
        string seen = _states.Count == 0 ? "" : ": " + string.Join(", ", States);
        string?[] lines =
        [
            Line(
                "fault kinds had an effect",
                FaultsWithEffect,
                ("Never injected", FaultsNeverInjected),
                ("No effect", FaultsWithoutEffect)
            ),
            Line("replica states were seen" + seen, States, ("Never seen", StatesNeverSeen)),
            Line("events occurred", Events, ("Never occurred", EventsNeverSeen)),
            DescribeGrowth(),
        ];
        return lines.OfType<string>();
    }

    private string? DescribeGrowth() =>
        LastNewTrial == 0 || TrialCount == 1
            ? null
            : string.Create(
                CultureInfo.InvariantCulture,
                $"The last new coverage appeared in trial {LastNewTrial:N0} of {TrialCount:N0}."
            )
                + (IsGrowing ? " Run more seeds." : "")
                + (
                    _states.Count + _events.Count == 0
                        ? " This counts only fault kinds, because no replica state or event was observed."
                        : ""
                );

    private static string? Line(
        string claim,
        IReadOnlyList<string> reached,
        params (string Label, IReadOnlyList<string> Names)[] gaps
    )
    {
        int total = reached.Count + gaps.Sum(gap => gap.Names.Count);
        return total == 0
            ? null
            : string.Create(CultureInfo.InvariantCulture, $"{reached.Count} of {total} {claim}.")
                + string.Concat(
                    gaps.Where(gap => gap.Names.Count > 0).Select(gap => $" {gap.Label}: {List(gap.Names)}.")
                );
    }

    private static string List(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(NamesShown))
        + (
            names.Count > NamesShown
                ? string.Create(CultureInfo.InvariantCulture, $" and {names.Count - NamesShown} more")
                : ""
        );

    private static string[] Without(IEnumerable<string> all, IEnumerable<string> reached) =>
        [.. all.Except(reached, StringComparer.Ordinal).Order(StringComparer.Ordinal)];
}
