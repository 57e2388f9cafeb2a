using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Playbacks;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Terminal;

/// <summary>Prints the system, its load and its faults.</summary>
internal static class SetupSection
{
    private const int ComponentsMax = 5;
    private const int NamesMax = 3;
    private const int FaultsMax = 6;

    public static void Write(Page page, Report report)
    {
        if (DescribeSystem(report) is { Length: > 0 } system)
        {
            page.Labelled(new Span("System"), system);
        }

        page.Labelled(new Span("Load"), DescribeLoad(report));
        string[] faults = DescribeFaults(report);
        foreach ((int index, string fault) in faults.DefaultIfEmpty("none").Index())
        {
            page.Labelled(new Span(index > 0 ? "" : "Faults"), fault);
        }
    }

    /// <summary>Lists the components in the order of a request, with the facts that all designs share.</summary>
    private static string DescribeSystem(Report report) =>
        Prose.List(
            from topology in report
                .Designs.Select(design => design.Runs[0].Topology)
                .OfType<TopologyOutcome>()
            from member in topology.Members.Index()
            where member.Item.Role != MemberRole.Clients
            group (topology, member.Index) by member.Item.Name into same
            let scope = same.Count() < report.Designs.Count(one => one.Runs[0].Topology is not null)
                ? ", in some designs"
                : ""
            select $"{same.Key} ({DescribeComponent([.. same])}{scope})",
            ComponentsMax
        );

    /// <summary>Returns a phrase such as <c>raft database with 4 to 8 shards</c>, from all designs.</summary>
    private static string DescribeComponent((TopologyOutcome Topology, int Member)[] designs)
    {
        static string Shared(IEnumerable<string> texts) =>
            texts.Distinct(StringComparer.Ordinal).ToArray() is [var only] ? only : "";
        (TopologyMember Member, int Shards, bool IsReplicated)[] all =
        [
            .. from design in designs
            let shards = design
                .Topology.Units.Where(unit => unit.Member == design.Member && unit.States.Count > 0)
                .ToLookup(unit => unit.Shard)
            select (
                design.Topology.Members[design.Member],
                shards.Count(same =>
                    same.Key is not null && same.Any(unit => unit.States[0].Time == SimTime.Zero)
                ),
                shards.Any(same => same.Skip(1).Any())
            ),
        ];
        (int fewest, int most) = (Math.Max(1, all.Min(one => one.Shards)), all.Max(one => one.Shards));
        return Shared(
                all.Select(one =>
                    one is { IsReplicated: true, Member: { Product: null, Protocol: { } protocol } }
                        ? protocol + " "
                        : ""
                )
            )
            + string.Join(
                " or ",
                all.Select(one => one.Member.Product ?? one.Member.Kind).Distinct(StringComparer.Ordinal)
            )
            + (most > 1 ? $" with {(fewest < most ? $"{fewest} to " : "")}{most} shards" : "")
            + Shared(designs.Select(one => DescribeNodes(one.Topology, one.Member)))
            + Shared(
                all.Select(one => one.Member.Capacity is { } limit ? $", at most {limit} per replica" : "")
            );
    }

    /// <summary>Returns a phrase such as <c> on 3 nodes in region eu</c>, or nothing if the nodes changed.</summary>
    private static string DescribeNodes(TopologyOutcome topology, int member)
    {
        TopologyUnit[] units =
        [
            .. topology.Units.Where(unit => unit.Member == member && unit.States.Count > 0),
        ];
        TopologyNode[] nodes =
        [
            .. units.Select(unit => unit.Node).Distinct().Select(node => topology.Nodes[node]),
        ];
        if (units.Length == 0 || units.Any(unit => unit.States[0].Time != units[0].States[0].Time))
        {
            return "";
        }

        KeyValuePair<string, int>[] regions =
        [
            .. nodes.CountBy(node => node.Place?.Region ?? "", StringComparer.Ordinal),
        ];
        bool hasRegions = topology.Nodes.Any(node =>
            node.Place is { } place && place.Region != regions[0].Key
        );
        return " on "
            + (
                hasRegions && regions.Length <= NamesMax && nodes.All(node => node.Place is not null)
                    ? Prose.List(
                        regions.Select(
                            (one, index) =>
                                index == 0
                                    ? $"{Figures.Some(one.Value, "node")} in region {one.Key}"
                                    : $"{one.Value} in {one.Key}"
                        )
                    )
                : nodes.Length <= NamesMax ? Prose.List(nodes.Select(node => node.Name))
                : Figures.Some(nodes.Length, "node")
            );
    }

    private static string DescribeLoad(Report report)
    {
        IReadOnlyList<string> workloads = ClientView.Workloads(report);
        string load = Prose.List(
            workloads.Select(name =>
                DescribeRate(report, name) + DescribeClients(report, name, isNamed: workloads.Count > 1)
            ),
            NamesMax
        );
        SimDuration duration = report.Runs.Max(run => run.Duration);
        string length =
            duration < 1000.Seconds ? CausesView.Time(SimTime.Zero + duration) : Figures.Rough(duration);
        return $"{(workloads.Count == 0 ? "none" : load)}; {length} "
            + (report.Runs.All(run => run.IsRepeatable) ? "simulated" : "run")
            + $" with {DescribeSeeds(report.Seeds)}";
    }

    private static string DescribeSeeds(IReadOnlyList<ulong> seeds) =>
        seeds switch
        {
            [var only] => $"seed {only}",
            [_, _, _, ..] when seeds.Max() - seeds.Min() == (ulong)seeds.Count - 1 =>
                $"seeds {seeds.Min()} to {seeds.Max()}",
            _ => "seeds " + Prose.List(seeds.Select(seed => $"{seed}"), NamesMax),
        };

    /// <summary>Returns a phrase such as <c> from users (4 clients)</c>, with a range if the designs differ.</summary>
    private static string DescribeClients(Report report, string workload, bool isNamed)
    {
        int[] counts =
        [
            .. report
                .Designs.SelectMany(design => ClientView.OutcomesOf(design, workload))
                .SelectMany(outcome => outcome.Windows, (_, window) => window.Clients)
                .Where(count => count > 0)
                .Distinct()
                .Order(),
        ];
        if (counts is [])
        {
            return isNamed ? $" from {workload}" : "";
        }

        string clients = (counts.Length > 1 ? $"{counts[0]} to " : "") + Figures.Some(counts[^1], "client");
        return isNamed ? $" from {workload} ({clients})" : $" from {clients}";
    }

    /// <summary>Returns a workload's mean rate while it ran, as a range if the designs differ.</summary>
    private static string DescribeRate(Report report, string workload)
    {
        const int FewMax = 10;
        static int CountIn(SecondOutcome second) => second.Succeeded + second.Refused + second.Lost;
        static double RateOf(WorkloadOutcome outcome) =>
            outcome.Seconds.Where(one => CountIn(one) > 0).ToArray() is [_, ..] active
                ? active.Sum(CountIn) / (active[^1].Second - active[0].Second + 1.0)
                : 0;

        // A script's arrival can make any number of calls.
        string noun = report
            .Runs.SelectMany(run => run.Topology?.Members ?? [])
            .Any(one => one is { Role: MemberRole.Clients, Kind: "script" } && one.Name == workload)
            ? "call"
            : "request";
        List<WorkloadOutcome>[] designs =
        [
            .. report
                .Designs.Select(design => ClientView.OutcomesOf(design, workload))
                .Where(seeds => seeds.Count > 0),
        ];
        if (designs.Max(seeds => seeds[0].Seconds.Sum(CountIn)) is <= FewMax and int count)
        {
            return Figures.Some(count, noun);
        }

        double[] rates = [.. designs.Select(seeds => seeds.Average(RateOf))];
        (string low, string high) = (
            Figures.Approximate(rates.Min(), digits: 2),
            Figures.Approximate(rates.Max(), digits: 2)
        );
        return low == high ? $"about {low} {noun}s/s" : $"{low} to {high} {noun}s/s";
    }

    private static string[] DescribeFaults(Report report)
    {
        (RunResult Run, FaultOutcome Fault)[][] faults =
        [
            .. from run in report.Runs
            from fault in run.Faults
            orderby fault.Start
            group (run, fault) by (fault.Id, fault.Kind) into same
            select same.ToArray(),
        ];
        if (faults.Length <= FaultsMax)
        {
            return [.. faults.Select(same => DescribeFault(report, same))];
        }

        IEnumerable<string> kinds = faults
            .Select(same => same[0].Fault.Kind)
            .Distinct(StringComparer.Ordinal);
        return [$"{faults.Length} faults of these kinds: {Prose.List(kinds, FaultsMax)}"];
    }

    private static string DescribeFault(Report report, (RunResult Run, FaultOutcome Fault)[] runs)
    {
        string id = runs[0].Fault.Id;
        (RunResult Run, FaultOutcome Fault)[] applied = Array.FindAll(
            runs,
            one => one.Fault.Status != FaultStatus.NotApplied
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
        string when =
            ByDesign(report, applied.Zip(texts, (one, text) => (one.Run, text.When)))
            ?? "at times that vary by run";
        string? delay = ByDesign(
            report,
            from one in applied
            from fault in one.Run.Topology?.Faults ?? []
            where fault.Id == id && fault.Delay is not null
            select (one.Run, $"by {fault.Delay}")
        );
        string what = texts.All(one => one.What == texts[0].What)
            ? texts[0].What
            : $"{runs[0].Fault.Kind}, whose target varies by run";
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
                    ? $"; only for {Prose.List(designs.Select(one => one.Title), NamesMax)}"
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
        ILookup<string, string> designs = pairs.ToLookup(
            one => one.Text,
            one => report.Designs.First(design => design.Label == one.Design).ShortName,
            StringComparer.Ordinal
        );
        bool variesBySeed =
            pairs.DistinctBy(one => one.Design, StringComparer.Ordinal).Count() < pairs.Length;
        return designs.Count == 1 ? pairs[0].Text
            : pairs.Length is 0 or > NamesMax + 1 || variesBySeed ? null
            : string.Join(" or ", designs.Select(same => $"{same.Key} ({Prose.List(same)})"));
    }

    private static (string When, string What) DescribeFault(RunResult run, FaultOutcome fault)
    {
        FaultPeriod first =
            FaultPeriod.Of(run).FirstOrDefault(one => one.Fault.Id == fault.Id)
            ?? new(fault, fault.Start, fault.End, new([], [], []));
        string when =
            fault.Activations.Count > 1
                ? $"{fault.Activations.Count} times, first at {CausesView.Time(first.Start)}"
                : CausesView.When(run, first.Start, first.End ?? SimTime.MaxValue);
        TargetNames? names = run.Topology is null ? null : new(run.Topology);
        return (
            when,
            FaultSentences.Of(fault.Kind, first.Hit, names, fault.Target).Start
                + (FaultHit.DescribeMoves(fault.Hits) is null ? "" : "; its target then changes")
        );
    }
}
