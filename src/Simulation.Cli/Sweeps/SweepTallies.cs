using System.Globalization;
using Simulation.Campaigns;
using Simulation.Components;
using Simulation.Experiments.Sweeps;
using Simulation.Kernel.Faults;
using Simulation.Reports;
using Simulation.Reports.Documents;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Search;

namespace Simulation.Cli.Sweeps;

/// <summary>Counts a sweep's trials and failures by fault kind, event and seed.</summary>
/// <param name="results">The trial results.</param>
/// <param name="known">The catalogue of fault kinds.</param>
internal sealed class SweepTallies(SweepPlan plan, IReadOnlyList<TrialResult> results, KindCatalog known)
{
    private const int SeedsShown = 20;

    private readonly List<TrialResult> _completedTrials =
    [
        .. results.Where(result => result.Reach is not null),
    ];

    /// <summary>Returns a section for each table, or none if no fault was injected.</summary>
    public IEnumerable<Section> Sections() =>
        _completedTrials.Exists(result => result.Reach!.Injected.Length > 0)
            ? [new("Faults", [FaultTable()]), new("Reached", [EventTable()]), SeedSection()]
            : [];

    /// <summary>Returns what the trials covered, or null if none finished or an older version stored one.</summary>
    /// <param name="cells">The scenario's matrix cells, under any seed.</param>
    public SweepCoverage? CoverageOf(IReadOnlyList<ScenarioCell> cells)
    {
        if (_completedTrials.Count == 0 || _completedTrials.Exists(result => result.Reach!.Affected is null))
        {
            return null;
        }

        var coverage = new SweepCoverage();
        coverage.Expect(
            cells.SelectMany(RunCoverage.PossibleFaults),
            cells.SelectMany(RunCoverage.PossibleEvents)
        );
        foreach (TrialResult result in _completedTrials)
        {
            TrialReach reach = result.Reach!;
            coverage.Add(
                result.Trial,
                new TrialCoverage(
                    reach.Injected,
                    reach.Affected!,
                    reach.Happened,
                    reach.States ?? [],
                    reach.MissedStates ?? [],
                    RunCoverage
                        .Read(reach.StatesAtFaults ?? "")
                        .Select(hash => hash.ToString(CultureInfo.InvariantCulture))
                )
            );
        }

        return coverage;
    }

    /// <summary>Returns the counts per fault kind as JSON objects.</summary>
    public IEnumerable<object?> FaultsJson() =>
        FaultKinds()
            .Select(kind =>
                (object?)
                    new JsonMap()
                        .With("class", ClassOf(kind))
                        .With("failed", TrialsWithActiveFault(kind).Count(IsFailed))
                        .With("fault", kind)
                        .With("in_force", TrialsWithActiveFault(kind).Count)
                        .With(
                            "injected",
                            _completedTrials.Count(result => result.Reach!.Injected.Contains(kind))
                        )
            );

    /// <summary>
    /// Lists each class of faults, followed by its kinds. If there are client operations, a fault is active only if
    /// it overlapped one.
    /// </summary>
    private ReportTable FaultTable()
    {
        (string Class, string Kind, string[] Kinds)[] rows =
        [
            .. from name in known.FaultClasses
            let kinds = FaultKinds().Where(kind => ClassOf(kind) == name).ToArray()
            where kinds.Length > 0
            from row in kinds.Select(kind => ("", kind, new[] { kind })).Prepend((name, "any", kinds))
            select row,
        ];
        List<TrialResult> Trials(string[] kinds, bool isActive) =>
            _completedTrials.FindAll(result => result.Reach!.InForce.Intersect(kinds).Any() == isActive);
        return new ReportTable([
            Column.Names("class", rows, row => row.Class),
            Column.Text("kind", rows, row => row.Kind),
            Column.Numbers("injected", rows, row =>
                Figures.Count(
                    _completedTrials.Count(result => result.Reach!.Injected.Intersect(row.Kinds).Any())
                )
            ),
            Column.Numbers("active", rows, row => Figures.Count(Trials(row.Kinds, isActive: true).Count)),
            Column.Numbers("failed", rows, row => FailureRate(Trials(row.Kinds, isActive: true))),
            Column.Numbers("failed without it", rows, row => FailureRate(Trials(row.Kinds, isActive: false))),
        ]);
    }

    private ReportTable EventTable()
    {
        IGrouping<string, TrialResult>[] events =
        [
            .. _completedTrials
                .SelectMany(
                    result => result.Reach!.Happened.Distinct(),
                    (result, name) => (Result: result, Name: name)
                )
                .GroupBy(one => one.Name, one => one.Result)
                .OrderBy(trials => trials.Key, StringComparer.Ordinal),
        ];
        return new ReportTable([
            Column.Names("event", events, trials => trials.Key),
            Column.Numbers("trials", events, trials => Figures.Count(trials.Count())),
            Column.Numbers("failed", events, trials => FailureRate([.. trials])),
        ]);
    }

    private Section SeedSection()
    {
        IGrouping<string, TrialResult>[] failed =
        [
            .. results.GroupBy(result => plan.DrawOf(result.Trial)).Where(seed => seed.Any(IsFailed)),
        ];
        IGrouping<string, TrialResult>[] seeds = [.. failed.Take(SeedsShown)];
        static Cell ActiveFaults(IEnumerable<TrialResult> trials) =>
            string.Join(
                ' ',
                trials
                    .Where(IsFailed)
                    .SelectMany(result => result.Reach?.InForce ?? [])
                    .Distinct()
                    .Order(StringComparer.Ordinal)
            );
        return new Section(
            "Seeds that failed",
            [
                new ReportTable([
                    Column.Names("seed", seeds, seed => seed.Key),
                    Column.Numbers("cells", seeds, seed => $"{seed.Count(IsFailed)}/{seed.Count()}") with
                    {
                        In = plan.Cells.Count > 1 ? Formats.All : Formats.None,
                    },
                    Column.Text("active faults", seeds, ActiveFaults),
                ]),
                failed.Length > SeedsShown
                    ? new Paragraph($"and {Figures.Count(failed.Length - SeedsShown)} more: see the table")
                    : null,
            ]
        );
    }

    private IEnumerable<string> FaultKinds() =>
        known
            .Faults.Select(kind => kind.Name)
            .Where(kind => _completedTrials.Exists(result => result.Reach!.Injected.Contains(kind)));

    private string ClassOf(string kind) => known.FindFault(kind)?.Class ?? FaultClass.Other;

    private List<TrialResult> TrialsWithActiveFault(string kind) =>
        [.. _completedTrials.Where(result => result.Reach!.InForce.Contains(kind))];

    private static bool IsFailed(TrialResult result) => result.Verdict == TrialVerdict.Failed;

    private static string FailureRate(List<TrialResult> trials)
    {
        int failed = trials.Count(IsFailed);
        return trials.Count == 0
            ? "-"
            : string.Create(CultureInfo.InvariantCulture, $"{failed} ({100.0 * failed / trials.Count:0.#}%)");
    }
}
