using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Playbacks;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Setup;

/// <summary>Describes the system that a report's runs built, its load and its faults.</summary>
internal static class RunSetup
{
    private const int NamesMax = 3;
    private const int FaultsMax = 6;

    /// <summary>The most faults whose roles the first screen describes.</summary>
    private const int RolesMax = 3;

    /// <summary>Returns the lines.</summary>
    /// <param name="isFull">Whether to describe every component and fault, with the details.</param>
    public static LabelledLines Of(Report report, bool isFull)
    {
        BuiltDesign[] designs =
        [
            .. from design in report.Designs
            where design.Runs[0].Topology is not null
            select new BuiltDesign(design.Cell, design.Runs[0].Topology!.Members),
        ];
        return new([
            .. LabelledLine.Under("System", SystemLines.Components(designs, isFull)),
            .. LabelledLine.Under("", SystemNotes.Of(report)),
            .. LabelledLine.Under("Load", SystemLines.Workloads(designs, isFull)),
            .. DescribeFaults(report, isFull)
                .Select((line, index) => index == 0 ? line with { Label = "Faults" } : line),
            .. LabelledLine.Under("Busiest", DescribeBusiest(report)),
        ]);
    }

    /// <summary>Returns a phrase such as <c>40s simulated with seed 1</c>.</summary>
    public static string DescribeRuns(Report report)
    {
        SimDuration duration = report.Runs.Max(run => run.Duration);
        return (duration < 1000.Seconds ? CausesView.Time(SimTime.Zero + duration) : Figures.Rough(duration))
            + (report.Runs.All(run => run.IsRepeatable) ? " simulated" : " run")
            + $" with {DescribeSeeds(report.Seeds)}";
    }

    private static IEnumerable<string> DescribeBusiest(Report report)
    {
        if (
            report.Runs.MaxBy(run => run.Topology?.Busiest?.Utilization) is
            { Topology.Busiest: { } busiest } run
        )
        {
            // Naming one replica or shard suggests that its peers are less busy, so it is named only if they are.
            string owner = busiest.Component is null ? $" on {busiest.Location}" : $" of {busiest.Component}";
            Design own = report.Designs.First(one => one.Label == Design.Name(run));
            string design = report.Designs.Count == 1 ? "" : $" [{own.ShortName}]";
            string peers = busiest.PeerUtilization is { } mean
                ? $" on {busiest.Location} (others average {Math.Round(100 * mean)}%)"
                : "";
            yield return $"{busiest.Kind}{owner}, {Math.Round(100 * busiest.Utilization)}% busy{peers}{design}";
        }
    }

    private static string DescribeSeeds(IReadOnlyList<ulong> seeds) =>
        seeds switch
        {
            [var only] => $"seed {only}",
            [_, _, _, ..] when seeds.Max() - seeds.Min() == (ulong)seeds.Count - 1 =>
                $"seeds {seeds.Min()} to {seeds.Max()}",
            _ => "seeds " + Prose.List(seeds.Select(seed => $"{seed}"), NamesMax),
        };

    private static IEnumerable<LabelledLine> DescribeFaults(Report report, bool isFull)
    {
        (RunResult Run, FaultOutcome Fault)[][] faults =
        [
            .. from run in report.Runs
            from fault in run.Faults
            orderby fault.Start
            group (run, fault) by (fault.Id, fault.Kind) into same
            select same.ToArray(),
        ];
        if (faults.Length > FaultsMax)
        {
            IEnumerable<string> kinds = faults
                .Select(same => same[0].Fault.Kind)
                .Distinct(StringComparer.Ordinal);
            yield return new("", $"{faults.Length} faults of these kinds: {Prose.List(kinds, FaultsMax)}");
            yield break;
        }

        foreach ((int index, (RunResult Run, FaultOutcome Fault)[] same) in faults.Index())
        {
            yield return new("", DescribeFault(report, same));
            RunResult[] applied =
            [
                .. same.Where(one => one.Fault.Status != FaultStatus.NotApplied).Select(one => one.Run),
            ];
            if (
                (isFull || index < RolesMax)
                && FaultRoleText.Of(same[0].Fault.Id, applied) is { Length: > 0 } roles
            )
            {
                yield return new("", roles, IsNote: true);
            }
        }
    }

    private static string DescribeFault(Report report, (RunResult Run, FaultOutcome Fault)[] runs)
    {
        string id = runs[0].Fault.Id;
        (RunResult Run, FaultOutcome Fault)[] applied = Array.FindAll(runs, one =>
            one.Fault.Status != FaultStatus.NotApplied
        );
        if (applied.Length == 0)
        {
            return $"'{id}' ({runs[0].Fault.Kind}) "
                + (
                    runs.All(one => one.Fault.IsUnused)
                        ? "was not started by the script"
                        : "did not take place"
                );
        }

        (string When, string What)[] texts = [.. applied.Select(one => DescribeFault(one.Run, one.Fault))];
        string when = ByDesign(report, applied.Zip(texts, (one, text) => (one.Run, text.When)))
            ?? "at times that vary by run";
        string? delay = ByDesign(
            report,
            from one in applied
            from fault in one.Run.Topology?.Faults ?? []
            where fault.Id == id && (fault.Delay is not null || fault.LoadFactor is not null)
            select (one.Run, fault.Delay is null ? $"by a factor of {fault.LoadFactor}" : $"by {fault.Delay}")
        );
        string what = ByDesign(report, applied.Zip(texts, (one, text) => (one.Run, text.What)))
            ?? $"{runs[0].Fault.Kind}, whose target varies by run";
        Design[] designs =
        [
            .. report.Designs.Where(design => applied.Any(one => Design.Name(one.Run) == design.Label)),
        ];
        string? trigger = applied
            .Select(one => FaultText.EndTriggerOf(one.Fault))
            .FirstOrDefault(one => one is not null);
        return $"'{id}' {when}{(trigger is null ? "" : ", ending upon " + trigger)}: {what}"
            + (delay is null ? "" : $" {delay}")
            + (
                designs.Length < report.Designs.Count
                    ? $"; only for {NameOf(designs, report) ?? Prose.List(designs.Select(one => one.Title), NamesMax)}"
                    : ""
            );
    }

    /// <summary>Lists a few texts with their designs. Null if there are none or many, or the seeds differ.</summary>
    private static string? ByDesign(Report report, IEnumerable<(RunResult Run, string Text)> runs)
    {
        (string Design, string Text)[] pairs =
        [
            .. runs.Select(one => (Design.Name(one.Run), one.Text)).Distinct(),
        ];
        ILookup<string, Design> designs = pairs.ToLookup(
            one => one.Text,
            one => report.Designs.First(design => design.Label == one.Design),
            StringComparer.Ordinal
        );
        bool variesBySeed =
            pairs.DistinctBy(one => one.Design, StringComparer.Ordinal).Count() < pairs.Length;
        return designs.Count == 1 ? pairs[0].Text
            : pairs.Length is 0 or > NamesMax + 1 || variesBySeed ? null
            : string.Join(
                " or ",
                designs.Select(same =>
                    $"{same.Key} ({NameOf([.. same], report) ?? Prose.List(same.Select(one => one.ShortName))})"
                )
            );
    }

    /// <summary>Returns the matrix value that several designs share and no other has, or null.</summary>
    private static string? NameOf(Design[] some, Report report) =>
        some.Length > 1 && some[0].Cell.Count > 1
            ? BuiltDesign.NameOf(
                [.. some.Select(one => one.Cell)],
                [.. report.Designs.Select(one => one.Cell)]
            )
            : null;

    private static (string When, string What) DescribeFault(RunResult run, FaultOutcome fault)
    {
        FaultPeriod first = FaultPeriod.Of(run).FirstOrDefault(one => one.Fault.Id == fault.Id)
            ?? new(fault, fault.Start, fault.End, new([], [], []));
        string when =
            fault.Activations.Count > 1
                ? $"{fault.Activations.Count} times, first at {CausesView.Time(first.Start)}"
                : CausesView.When(run, first.Start, first.End ?? fault.RestartEnd ?? SimTime.MaxValue);
        TargetNames? names = run.Topology is null ? null : new(run.Topology);
        return (
            when,
            FaultSentences.Of(fault.Kind, first.Hit, names, fault.Target).Start
                + (FaultHit.DescribeMoves(fault.Hits) is null ? "" : "; its target then changes")
        );
    }
}
