using Simulation.Checkers;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Language.Swarms;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;
using Simulation.Measurement.Recovery;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Results.Slo;
using Simulation.Scenarios.Evidence;
using Simulation.Scenarios.Headlines;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>
/// Computes the verdicts and metrics of a simulated or real run from its recorded data. Results that need a
/// simulation are unknown for a real run, with an explanation.
/// </summary>
/// <param name="cell">The cell that was run.</param>
/// <param name="namesObserved">See <see cref="RunOptions.NamesObserved"/>.</param>
internal sealed class RunJudge(ScenarioCell cell, bool namesObserved = true)
{
    /// <summary>Whether the run was cut short, in which case no expectation or model is checked.</summary>
    public bool IsCut { get; init; }

    /// <inheritdoc cref="RunOptions.IsStored"/>
    internal bool IsStored { get; init; }

    private Window Measured => new(SimTime.Zero + cell.Options.Warmup, cell.End);

    /// <summary>Evaluates a run's recorded data.</summary>
    public RunResult Judge(RunFacts facts)
    {
        facts = WithPlan(facts);
        RunResult result = Evaluate(facts);
        if (IsCut)
        {
            return result;
        }

        RunEvidence evidence = new(facts, result.Workloads, result.Slos);
        KnownGaps findings = new(cell, facts);
        IReadOnlyList<MetricDoubt> gaps = findings.Doubts;
        result = result with
        {
            HasSwarm = cell.Options.Swarm is not null,
            DrawnFaults =
            [
                .. facts.Faults.Where(one => SwarmExpansion.IsDrawn(one.Id, one.Kind)).Select(one => one.Id),
            ],
            MetricDoubts =
            [
                .. new MetricEvidence(evidence, new([], Measured)).Doubts,
                .. ScriptMeasurement.DoubtsIn(facts.Script),
                .. gaps,
            ],
            Assumptions = [.. result.Assumptions, .. findings.Assumptions],
            Ignored = cell.Ignored,
        };
        result = RunVerdicts.Decide(cell, evidence, result);
        result = result.With([
            .. gaps.Select(gap => gap.Warning),
            .. findings.Warnings,
            .. RunWarning.All("closed-loop", ClosedLoopWaits.NotesOn(cell, result)),
            .. RunWarning.All("early-throughput", EarlyThroughput.NotesOn(result)),
        ]);
        result = UnlimitedHardware.AddTo(result, cell);
        result = EvidenceRule.WithholdPasses(
            result.With(RunWarning.All("stalled-fault", FaultPreconditions.StallsIn(cell, result))) with
            {
                UnmetPreconditions =
                [
                    .. FaultPreconditions.UnmetIn(cell, result),
                    .. WorkPreconditions.UnmetIn(cell, facts),
                ],
            }
        );
        result = WithMeasurements(result, facts);
        return namesObserved
            ? HeadlineMeasurer.AddTo(result, cell, facts, ExpectationChecker.WindowsOfAll(cell, facts))
            : result;
    }

    /// <summary>Adds the measurements that comparisons read. The trials of a sweep need none.</summary>
    private RunResult WithMeasurements(RunResult result, RunFacts facts)
    {
        if (!IsStored && cell.RequestedMetrics.Count == 0)
        {
            return result;
        }

        BaselineMeasurer baseline = new(cell, facts, result);
        return result with { Measurements = baseline.Measure(IsStored ? baseline.All() : []) };
    }

    /// <summary>Adds what the scenario meant to happen, against which the evidence is weighed.</summary>
    private RunFacts WithPlan(RunFacts facts)
    {
        Dictionary<string, WorkloadOptions> loads = cell.Workloads.ToDictionary(
            one => one.Name,
            StringComparer.Ordinal
        );
        Dictionary<string, IReadOnlyList<string>> used = new(StringComparer.Ordinal);
        IReadOnlyList<string> FindUsed(WorkloadOptions workload) =>
            cell.HasPrograms
                ? [.. cell.Components.Select(one => one.Name)]
                :
                [
                    .. workload
                        .Callees.SelectMany(facts.ReachableFrom)
                        .SelectMany(name => new[] { name, ComponentGraph.RootOf(cell.Components, name) }),
                ];

        return facts with
        {
            Loads = loads,
            Faults = [.. facts.Faults.Select(one => one with { Restarts = [.. facts.RestartsOf(one)] })],
            ChecksLosses = cell.Expectations.Any(one => Claims.Of(one.Expectation).MeasuresLosses),
            RequiredFaults =
            [
                .. cell
                    .Faults.Where(one => FaultPreconditions.IsRequired(one) && !one.IsAutomation)
                    .Select(one => one.Id),
            ],
            FindComponentMetric = name =>
                (
                    from component in cell.Components
                    from metric in component.Kind.Metrics
                    where name == $"{component.Name}.{metric.Name}"
                    select new OwnedMetric(component.Name, metric, component.Kind.Metrics)
                ).FirstOrDefault(),
            WorkloadsBehind = call =>
                cell.OwnerOf(call) is { } owner
                    ?
                    [
                        .. cell
                            .Workloads.Where(one => FindUsed(one).Contains(owner, StringComparer.Ordinal))
                            .Select(one => one.Name),
                    ]
                    : WorkloadsThatRun(call.Metric),
            Indicators = [.. cell.Options.Slo.Select(slo => SloMeasurer.IndicatorOf(slo, facts.Records))],
            UsedBy = name => used.GetValueOrDefault(name) ?? (used[name] = FindUsed(loads[name])),
        };
    }

    /// <summary>Returns the workloads whose function reaches a check, or null if only other functions do.</summary>
    private string[]? WorkloadsThatRun(string metric)
    {
        string[] names =
        [
            .. from check in cell.ScriptChecks
            from workload in cell.Workloads
            where check.Metric == metric && check.ReachedFrom.Contains(workload.Run, StringComparer.Ordinal)
            select workload.Name,
        ];
        return names is [] ? null : names;
    }

    private RunResult Evaluate(RunFacts facts)
    {
        (JudgeNotes notes, SharedMeasurements shared) = (new(), new());
        IReadOnlyList<ModelOutcome> models = IsCut ? [] : ModelChecker.Check(cell, facts, notes);
        IReadOnlyList<WorkloadOutcome> workloads =
        [
            .. facts.Records.Select(record => Measure(record, models, facts.Faults, notes, shared)),
        ];
        IReadOnlyList<SloOutcome> slos = SloMeasurer.Measure(
            cell,
            facts.Records,
            ComponentAlerts.Of(facts.Happenings)
        );
        return new RunResult
        {
            Scenario = cell.Options.Name,
            Title = cell.Options.Title,
            Description = cell.Options.Description.Trim(),
            Cell = cell.Cell,
            Seed = cell.Seed,
            World = facts.World,
            Id = RunId.Of(cell.Identity, facts.World),
            Fingerprint = facts.Fingerprint,
            LoadFingerprint = facts.LoadFingerprint,
            Duration = cell.Options.Duration,
            Warmup = cell.Options.Warmup,
            EventCount = facts.EventCount,
            StoppedBecause = facts.StoppedBecause,
            Faults = facts.Faults,
            Workloads = workloads,
            Models = models,
            Expectations = IsCut ? [] : ExpectationChecker.Check(cell, facts, models, workloads, slos),
            RequestedMetrics = IsCut ? [] : ExpectationChecker.MeasureRequested(cell, facts, workloads, slos),
            Recoveries = RecoveriesOf(new RecoveryMeasurer(facts, workloads)),
            Warnings = WarningsOf(facts, models),
            Assumptions = Assumptions.OutcomesOf(cell, facts.Assumptions),
            Writes = facts.Audit?.ToOutcomes() ?? [],
            Backlogs = BacklogMeasurer.Measure(cell, facts),
            Slos = slos,
            Cost = facts.Cost,
            Unlinked = facts.Unlinked,
            Metrics = facts.Script is { } script
                ? MetricOutcomes.WithScript(facts.Metrics, script, Measured)
                : facts.Metrics,
            Script = facts.Script?.Outcome,
            Tables = TablesOf(facts.Metrics),
            Happenings = facts.HappeningCounts(),
            Happened = facts.Happenings ?? [],
            EventComponents = [.. (facts.Happenings ?? []).Select(one => one.Owner?.Component)],
            Takeovers = TakeoversIn(facts),
            Nodes = facts.Nodes,
            Placements = facts.Placements,
            Reshardings = ReshardingMeasurer.WithClients(facts, workloads),
            Spans = facts.Spans,
            Offences = [],
            ResolvedScenario = cell.Resolved,
            WrittenScenario = cell.WrittenText,
        };
    }

    private static IReadOnlyList<Happening> TakeoversIn(RunFacts facts) =>
        facts is { Faults.Count: > 0, Happenings: { } happenings }
            ? Takeovers.Of(happenings, facts.Recovery, facts.Faults.Min(fault => fault.Start))
            : [];

    private RunWarning[] WarningsOf(RunFacts facts, IReadOnlyList<ModelOutcome> models) =>
        [
            .. RunWarning.All("write-target", WriteTargets()),
            .. facts.Warnings,
            .. RunWarning.All("resharding", ReshardingMeasurer.NotesOn(facts)),
            .. RunWarning.All("unfinished-work", IsCut ? [] : WorkPreconditions.NotesOn(cell, facts)),
            .. RunWarning.All("cas-mismatches", CasMismatches.NotesOn(models)),
        ];

    /// <summary>
    /// Returns the component tables. Components without dependencies come first, so databases precede caches.
    /// </summary>
    private IReadOnlyList<ComponentTable> TablesOf(IReadOnlyList<MetricOutcome> metrics)
    {
        PlannedComponent[] withTables =
        [
            .. cell
                .Components.Where(component => component.Kind.Tables.Count > 0)
                .OrderBy(component => component.Uses.Count > 0)
                .ThenBy(component => component.Name, StringComparer.Ordinal),
        ];
        if (withTables.Length == 0)
        {
            return [];
        }

        Dictionary<string, double> values = metrics
            .DistinctBy(metric => metric.Name)
            .ToDictionary(metric => metric.Name, metric => metric.Value, StringComparer.Ordinal);
        return
        [
            .. from component in withTables
            from buildTable in component.Kind.Tables
            let table = buildTable(new ComponentNumbers(component.Name, values))
            where table is not null
            select table with
            {
                Component = component.Name,
            },
        ];
    }

    private WorkloadOutcome Measure(
        WorkloadRecord record,
        IReadOnlyList<ModelOutcome> models,
        IReadOnlyList<FaultOutcome> faults,
        JudgeNotes notes,
        SharedMeasurements shared
    )
    {
        List<ModelOutcome> own = [.. models.Where(model => model.Workload == record.History.Name)];
        IReadOnlyList<ModelOutcome> allVerdicts = namesObserved
            ? ModelChecker.CheckRemainingModels(record, own, notes)
            : own;
        WorkloadOutcome outcome = WorkloadMeasurer.Measure(
            record,
            TargetOf(record),
            own,
            allVerdicts,
            faults,
            notes,
            shared
        );
        return ScriptedHistories.WithMark(cell, outcome) with
        {
            HasPreloadedKeys = cell.Workloads.Any(one => one.Name == outcome.Name && one.Keys.Preload),
            Called = ConfiguredConsistencyOf(record),
        };
    }

    /// <summary>Names the component that takes the writes of each service that calls several.</summary>
    private IEnumerable<string> WriteTargets()
    {
        foreach (PlannedComponent service in cell.Components)
        {
            if (
                service.Kind.CallsPerRequest(service.Options) is [_, .., string last] calls
                && ComponentGraph.PrimaryStoreOf(cell.Components, service.Name) is { } store
            )
            {
                string way = store == last ? "" : $" through {last}";
                bool hasOtherStore = calls
                    .SkipLast(1)
                    .Any(call =>
                        ComponentGraph.PrimaryStoreOf(cell.Components, call) is { } other && other != store
                    );
                string advice = hasOtherStore
                    ? " To write to two components, call a derived-store with 'by: dual-writes' or 'by: outbox', "
                        + "as in the bundled scenario orders-outbox-kafka."
                    : "";
                yield return $"{service.Name} sends its writes to {store}{way}, the last entry of its calls. "
                    + $"It only reads from {string.Join(", ", calls.SkipLast(1))}.{advice}";
            }
        }
    }

    private RecoveryOutcome[] RecoveriesOf(RecoveryMeasurer measurer) =>
        HasRecoveryExpectation() ? [.. measurer.RecoveriesIn(Measured).Where(IsShown)] : [];

    /// <summary>A one-off job has no recovery time, so only its losses are of interest.</summary>
    private bool IsShown(RecoveryOutcome recovery) =>
        recovery.LostWrites > 0 || !cell.Workloads.Any(one => one.Name == recovery.Workload && one.RunsOnce);

    private bool HasRecoveryExpectation() =>
        cell.Expectations.Any(expectation =>
            expectation.Expectation is Expectation.Compare { Metric.Metric: "rpo" or "rto" }
        );

    private string TargetOf(WorkloadRecord record) =>
        cell.Workloads.First(one => one.Name == record.History.Name).Target;

    private string ConfiguredConsistencyOf(WorkloadRecord record) =>
        cell.Components.FirstOrDefault(one => one.Name == TargetOf(record))?.Promise ?? "";
}
