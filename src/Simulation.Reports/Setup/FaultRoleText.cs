using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Setup;

/// <summary>Says what a fault hit in all runs of a report. A statement that holds only in some names them.</summary>
internal static class FaultRoleText
{
    private const int AlternativesMax = 3;

    /// <summary>The number of keys up to which their share on a node is largely chance.</summary>
    private const int FewKeys = 20;

    /// <summary>Returns the sentences, or an empty string if the fault hit no replica and cut no link.</summary>
    /// <param name="runs">The runs in which the fault took place.</param>
    public static string Of(string id, RunResult[] runs)
    {
        (RunResult Run, TopologyFault Fault)[] described =
        [
            .. from run in runs
            from fault in run.Topology?.Faults ?? []
            where fault.Id == id && fault.Roles is not null
            select (run, fault),
        ];

        // Designs that call the role by different names share the general one.
        string LeaderOf(string component) =>
            described
                .SelectMany(one => one.Run.Topology!.Members)
                .Where(one => one.Role != MemberRole.Clients && one.Name == component)
                .Select(one => one.LeaderRole)
                .Distinct(StringComparer.Ordinal)
                .ToArray()
                is [var shared]
                ? shared
                : "leader";
        ILookup<bool, string> sentences = described
            .SelectMany(
                one => new RoleSentences(one.Run.Topology!, one.Fault, LeaderOf).All(),
                (one, statement) => (one.Run, Statement: statement)
            )
            .GroupBy(one => one.Statement.Topic, StringComparer.Ordinal)
            .SelectMany(
                topic => Merge([.. topic], runs),
                (topic, text) => (IsOfCrash: topic.Key == RoleSentences.CrashTopic, Text: text)
            )
            .ToLookup(one => one.IsOfCrash, one => one.Text);
        return string.Join(' ', [.. sentences[false], .. OfKeys(described, runs), .. sentences[true]]);
    }

    private static IEnumerable<string> Merge(
        (RunResult Run, RoleStatement Statement)[] topic,
        RunResult[] all
    ) =>
        topic
            .Where(one =>
                !one.Statement.IsHarmless || Array.TrueForAll(topic, other => other.Statement.IsHarmless)
            )
            .GroupBy(one => one.Statement, one => one.Run)
            .OrderByDescending(same => same.Count())
            .Take(AlternativesMax)
            .Select(same => $"{same.Key.Text}{ScopeOf([.. same], all)}{same.Key.Rest}.");

    /// <summary>Names the designs of some runs, as in <c> for quorum</c>. Empty for all.</summary>
    private static string ScopeOf(RunResult[] some, RunResult[] all)
    {
        if (some.Length == all.Length)
        {
            return "";
        }

        IReadOnlyList<CellValue>[] own = [.. some.Select(run => run.Cell)];
        string? name = BuiltDesign.NameOf(own, [.. all.Select(run => run.Cell)]);

        // A design's name can be any word, so it needs its noun.
        string noun =
            name is null || own[0] is not [{ Key: "design" }] ? ""
            : own.Length == 1 ? "design "
            : "designs ";
        return $" for {noun}{name ?? $"{own.Length} of {all.Length} designs"}";
    }

    /// <summary>Returns the share of the keys that are hit, as a range if runs or workloads differ.</summary>
    private static IEnumerable<string> OfKeys(
        (RunResult Run, TopologyFault Fault)[] described,
        RunResult[] all
    )
    {
        static IEnumerable<KeyShare> SharesOf(TopologyFault fault) =>
            fault.Roles!.Workloads.Select(one => one.Keys).OfType<KeyShare>();
        KeyShare[] shares = [.. described.SelectMany(one => SharesOf(one.Fault)).Distinct()];
        if (Array.TrueForAll(shares, one => one.Hit == one.Examined))
        {
            yield break;
        }

        string Percent(KeyShare share) => $"{Math.Round(100.0 * share.Hit / share.Examined)}%";
        KeyShare[] sorted = [.. shares.OrderBy(one => (double)one.Hit / one.Examined)];
        (string low, string high) = (Percent(sorted[0]), Percent(sorted[^1]));
        string part =
            shares is [{ Total: <= 100 } few] ? $"{few.Hit} of the {Figures.Some(few.Total, "key")}"
            : low == high ? $"{low} of the keys"
            : $"{low} to {high} of the keys";
        string verb = shares is [{ Total: <= 100, Hit: 1 }] ? "has" : "have";
        yield return $"{part} {verb} a copy there"
            // A store that keeps every key on every node has no share.
            + ScopeOf([.. described.Where(one => SharesOf(one.Fault).Any()).Select(one => one.Run)], all)
            + (
                Array.TrueForAll(shares, one => one.Total <= FewKeys)
                    ? "; more keys would spread evenly."
                    : "."
            );
    }
}
