using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Terminal;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Selects and lays out the explanations of what broke, for whom and why.</summary>
internal sealed class CausesBlocks
{
    private const string Writes = "writes";

    /// <summary>The maximum number of faults that the brief section lists without an explanation.</summary>
    private const int OtherFaultsMax = 2;

    private const int WaterfallsMax = 20;

    /// <summary>The fraction of the worst chain's harm below which a chain comes last.</summary>
    private const double MinorFraction = 0.05;

    /// <summary>The number of slow requests that weigh as much as a failed one.</summary>
    private const double SlowPerFailure = 10;

    private readonly Report _report;

    /// <summary>The explanations, with the most important first.</summary>
    private readonly Explanation[] _explanations;

    /// <summary>Collects the explanations of all designs.</summary>
    public CausesBlocks(Report report)
    {
        _report = report;
        Explanation[] requests = [.. Chains(report)];
        double least = MinorFraction * requests.Select(one => one.Harm).DefaultIfEmpty().Max();
        Explanation[] major = [.. requests.Where(one => one.Harm >= least)];
        ILookup<bool, WrongDataView> isUrgent = WrongDataView.Of(report).ToLookup(view => view.IsUrgent);
        ILookup<bool, WritesNote> isPending = WritesBlocks
            .Anomalies(report)
            .ToLookup(note => note.Explanation.Kind == "pending");
        Explanation[] main =
        [
            .. WrongData(report, isUrgent[true]),
            .. AuditedWrites(report, isPending[false]),
            .. LostWrites(report),
            .. major.Take(1),
            .. AuditedWrites(report, isPending[true]),
            .. major.Skip(1),
        ];

        // Each fault is explained once before any is explained again, and so is each cause.
        _explanations =
        [
            .. main.DistinctBy(one => one.Origin, StringComparer.Ordinal)
                .Union(main.DistinctBy(one => (one.Origin, one.Cause)))
                .Union(main)
                .Concat(WrongData(report, isUrgent[false]))
                .Union(requests),
            .. BlockedControllers(report, requests),
        ];
    }

    /// <summary>Returns the section with all explanations that the Writes section does not have.</summary>
    public static Section Of(Report report) => new CausesBlocks(report).After(0);

    /// <summary>Returns that section without the most important explanations.</summary>
    public Section After(int skipped)
    {
        Explanation? main = Array.Find(_explanations, one => one.Chain is not null);
        return SectionOf(
            _explanations
                .Skip(skipped)
                .Where(one => !one.IsInWritesSection)
                .SelectMany(
                    (one, rank) => BlocksOf(one, rank < WaterfallsMax ? WaterfallOf(one, one == main) : null)
                )
        );
    }

    /// <summary>Returns the most important explanations, and the faults that none of the explanations names.</summary>
    public Section Brief(int explanationsMax)
    {
        int omitted = _explanations.Length - explanationsMax;
        string[] faults =
        [
            .. _report
                .Runs.SelectMany(run => run.Faults.Select(fault => (Run: run, Fault: fault)))
                .Where(one => !one.Fault.TouchedNothing && !IsInReshardingTable(one.Run, one.Fault))
                .DistinctBy(one => one.Fault.Id, StringComparer.Ordinal)
                .Where(one => !Array.Exists(_explanations, known => known.Origin == OriginOf(one.Fault)))
                .Where(one =>
                    !_explanations
                        .Take(explanationsMax)
                        .Any(shown => shown.Views.Any(view => view.Outcome.Faults.Contains(one.Fault.Id)))
                )
                .Select(one => FaultBlocks.Describe(_report, one.Run, one.Fault)),
        ];
        Section section = SectionOf([
            .. _explanations
                .Take(explanationsMax)
                .SelectMany(one =>
                    BlocksOf(WithSimilar(one, explanationsMax), WaterfallOf(one, isMain: false))
                ),
            BulletList.Of(faults) with
            {
                TerminalItemsMax = OtherFaultsMax,
            },
        ]);
        return _explanations.Length == 0 ? section with { Title = "Faults" }
            : omitted <= 0 ? section
            : section with
            {
                Subtitle = $"{section.Subtitle}; {explanationsMax} of {_explanations.Length}".TrimStart(
                    ';',
                    ' '
                ),
            };
    }

    private static bool IsInReshardingTable(RunResult run, FaultOutcome fault) =>
        run.Reshardings.Count > 0
        && fault.Status == FaultStatus.Applied
        && fault.Kind.EndsWith("-shard", StringComparison.Ordinal);

    private static Details? WaterfallOf(Explanation explanation, bool isMain) =>
        explanation.Chain is { } chain ? Waterfall.Of(chain, isMain) : null;

    private static string OriginOf(FaultOutcome? fault) => "fault " + fault?.Id;

    private static Block[] BlocksOf(Explanation explanation, Details? waterfall) =>
        explanation.Details.Count == 0
            ? [new Paragraph(explanation.Heading)]
            :
            [
                new Paragraph(explanation.Heading, Tone.Strong) { In = Formats.Terminal },
                new Details(explanation.Heading, [BulletList.Of(explanation.Details), waterfall])
                {
                    IsOpen = true,
                },
            ];

    /// <summary>Returns the chains of all designs, the most harmful first. Equal chains are merged.</summary>
    private static IEnumerable<Explanation> Chains(Report report) =>
        from design in report.Designs
        from chain in CausesView.ChainsOf(design)
        orderby chain.Failed descending, chain.Slow descending
        group (Design: design, Chain: chain) by string.Join('\n', chain.Lines) into same
        let first = same.First().Chain
        select new Explanation(
            PrefixOf(report, [.. same.Select(one => one.Design)]) + first.Lines[0],
            [.. first.Lines.Skip(1)],
            OriginOf(first.Fault),
            first.Causes[0].Cause
        )
        {
            Chain = first,
            Harm = first.Failed + (first.Slow / SlowPerFailure),
        };

    private static IEnumerable<Explanation> WrongData(Report report, IEnumerable<WrongDataView> views) =>
        from view in views
        group view by string.Join('\n', [view.Heading, .. view.Lines]) into same
        let first = same.First()
        select new Explanation(
            PrefixOf(report, [.. same.Select(view => view.Design).Distinct()]) + first.Heading,
            first.Lines,
            Writes,
            $"{first.Outcome.Kind} {first.Outcome.Mechanism}"
        )
        {
            Views = [.. same],
        };

    private static bool IsTraced(WritesNote note) =>
        note.Run.Writes.Any(row =>
            note.Topic == $"{row.Component} lost"
            && WrongDataView.Covers(note.Run, row.Lost, one => one.Component == row.Component)
        );

    private static IEnumerable<Explanation> AuditedWrites(Report report, IEnumerable<WritesNote> notes) =>
        from note in notes
        where !note.IsRepeated && !IsTraced(note)
        group note by note.Explanation.Because into same
        select new Explanation(
            PrefixOf(report, [.. same.Select(note => note.Design).Distinct()]) + same.Key,
            [],
            Writes,
            same.First().Topic
        )
        {
            IsInWritesSection = true,
        };

    /// <summary>Describes each design's largest loss of writes, if neither an audit nor a trace explains it.</summary>
    private static IEnumerable<Explanation> LostWrites(Report report) =>
        from design in report.Designs
        let run = design.Runs.MaxBy(one => one.Workloads.Sum(workload => workload.LostWrites.Count))!
        where run.Writes.Count == 0
        from workload in run.Workloads
        where !WrongDataView.Covers(run, workload.LostWrites.Count, one => one.Workload == workload.Name)
        orderby workload.LostWrites.Count descending
        group design by DescribeLoss(run, workload) into same
        select new Explanation(PrefixOf(report, [.. same]) + same.Key, [], Writes, "");

    private static string DescribeLoss(RunResult run, WorkloadOutcome workload)
    {
        SimTime[] sent = [.. workload.LostWrites.Select(write => write.Invoked)];
        int During(FaultOutcome fault) => sent.Count(time => fault.IsInForce(time, time));
        string when =
            run.Faults.MaxBy(During) is { } worst && During(worst) is var count && 2 * count > sent.Length
                ? $"{(count == sent.Length ? "" : Figures.Count(count) + " of them ")}sent during "
                    + FaultText.KindAndTarget(run, worst)
                : $"sent from {CausesView.Time(sent.Min())} to {CausesView.Time(sent.Max())}";
        string kinds = workload.LossSplit switch
        {
            null => "",
            { Overwritten: 0 } => " (destroyed)",
            { Destroyed: 0 } => " (concurrently overwritten)",
            var both => $" ({Figures.Count(both.Destroyed)} destroyed, "
                + $"{Figures.Count(both.Overwritten)} concurrently overwritten)",
        };
        return $"workload {workload.Name} lost {Figures.Some(sent.Length, "acknowledged write")}{kinds}, {when}";
    }

    /// <summary>Returns the actions that a controller could not take, unless a chain already names them.</summary>
    private static IEnumerable<Explanation> BlockedControllers(Report report, Explanation[] chains) =>
        from design in report.Designs
        let blocked = design
            .Runs[0]
            .Inactions.Where(one =>
                one.IsBlocked
                && !chains.Any(chain =>
                    chain.Details.Any(line => line.Contains(one.Action, StringComparison.Ordinal))
                )
            )
        from line in CausesView.Inactions(blocked)
        group design by line into same
        select new Explanation(PrefixOf(report, [.. same]) + same.Key, [], "controller", "");

    private static string PrefixOf(Report report, Design[] designs) =>
        designs.Length == report.Designs.Count ? "" : $"[{Design.Names(designs)}] ";

    /// <summary>Adds a line on the omitted designs whose data went wrong in the same way.</summary>
    private Explanation WithSimilar(Explanation shown, int shownCount)
    {
        Explanation[] alike = [.. _explanations.Take(shownCount).Where(one => one.Cause == shown.Cause)];
        Design[] others =
        [
            .. _explanations
                .Where(one => one.Cause == shown.Cause)
                .SelectMany(one => one.Views, (_, view) => view.Design)
                .Except(alike.SelectMany(one => one.Views, (_, view) => view.Design)),
        ];
        return others.Length == 0 || shown != alike[0]
            ? shown
            : shown with
            {
                Details = [.. shown.Details, $"likewise with {Design.Names(others)}"],
            };
    }

    private Section SectionOf(IEnumerable<Block> blocks) =>
        new("Causes", [.. blocks])
        {
            Subtitle = _report.Designs.Any(design => design.Runs.Count > 1) ? "for one seed" : "",
        };

    /// <summary>One explanation.</summary>
    /// <param name="Heading">The first line.</param>
    /// <param name="Details">The lines below it.</param>
    /// <param name="Origin">Identifies the fault, or the kind of explanation if it has no fault.</param>
    /// <param name="Cause">Identifies the mechanism across designs.</param>
    private sealed record Explanation(
        string Heading,
        IReadOnlyList<string> Details,
        string Origin,
        string Cause
    )
    {
        public CauseChain? Chain { get; init; }

        public IReadOnlyList<WrongDataView> Views { get; init; } = [];

        public double Harm { get; init; }

        public bool IsInWritesSection { get; init; }
    }
}
