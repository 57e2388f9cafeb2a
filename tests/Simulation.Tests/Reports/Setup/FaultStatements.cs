using System.Globalization;
using System.Text.RegularExpressions;
using Simulation.Kernel.Nodes;
using Simulation.Results.Running;

namespace Simulation.Tests.Reports.Setup;

/// <summary>Reads the sentences below a fault as a user would, and compares them with what a witness saw.</summary>
internal sealed class FaultStatements(FaultWitness seen)
{
    private const string Part = @"(?<part>\d+ of \d+|the only|both|all \d+)";
    private const string Role = "(?:leader|primary|master|head)";
    private const string Of = @"(?: of (?<of>[\w.]+))?";

    private IEnumerable<(string Pattern, Func<Match, bool> IsTrue)> Forms =>
        [
            ($"It hits {Part} nodes? of the failover vote{Of}", one =>
                Counts(one, ProcessesOf(one).Where(IsVoter))
            ),
            ($"It hits the {Role}{Of}(?<rest>.*)", one =>
                LeadersOf(one).Any(seen.HasStopped) && HasRest(one)
            ),
            ($"It hits the coordinator's {Role}{Of}; .*", one => CoordinatorOf(one).Any(seen.HasStopped)),
            ($"It cuts the coordinator's {Role}{Of} off .*", one =>
                !HasMajority(CoordinatorOf(one).Single())
            ),
            ($"It hits {Part} shards?{Of}(?<rest>.*)", CountsShards),
            ($@"It hits {Part} \w+{Of}(?<rest>.*)", one => Counts(one, ReplicasOf(one)) && HasRest(one)),
            ($"It also hits {Part} clients?", one =>
                Counts(one, seen.Running.Where(process => process.Node.IsClient))
            ),
            ($"The {Role}{Of} (?:is in the|still reaches a) majority.*", one =>
                LeadersOf(one).All(HasMajority)
            ),
            ($"Every {Role}{Of} is in the majority", one => LeadersOf(one).All(HasMajority)),
            ($"The {Role} of {Part} shards?{Of} has no majority on its side", one =>
                LeadersOf(one).Count(term => !HasMajority(term)) == Numbers(one).Part
            ),
            ($"The {Role}{Of} (?:is in the minority|reaches no majority|has half).*", one =>
                !LeadersOf(one).Any(HasMajority)
            ),
            ($"It cuts (?:the leader|{Part} partition leaders?){Of} off from all .*", CountsIsolated),
            ($"(?i){Part} clients? (?:was|were) using .*", one =>
                CountClientsOfHitNodes() >= Numbers(one).Part
            ),
            ("The clients still reach every node", _ =>
                !seen.Dropped.Any(one => one.Source.Node.IsClient || one.Target.Node.IsClient)
            ),
            ($"The synchronous standbys?{Of} (?:is|are on) (?<nodes>.*)", NamesStandbys),
            ($@"Of \d+ equal successors{Of}, the model always picks (?<nodes>.*)", NamesStandbys),
            // FaultRoleTests compares the share of the keys with the keys that fail. The scenario declares the crash.
            (@"[\d%]+ of the .*keys ha(?:s|ve) a copy there.*|Unsynced writes are lost.*", _ =>
                seen.Stopped.Length > 0
            ),
        ];

    /// <summary>Returns whether a sentence is true. One of an unknown form is not.</summary>
    public bool IsTrue(string sentence) =>
        (
            from form in Forms
            let match = Regex.Match(sentence, $"^(?:{form.Pattern})$")
            where match.Success
            select form.IsTrue(match)
        ).FirstOrDefault();

    private static (int Part, int Whole) Numbers(Match match) =>
        match.Groups["part"].Value.ToLowerInvariant().Split(' ') switch
        {
            [var part, "of", var whole] => (Parse(part), Parse(whole)),
            ["all", var whole] => (Parse(whole), Parse(whole)),
            ["both"] => (2, 2),
            _ => (1, 1),
        };

    private static int Parse(string number) => int.Parse(number, CultureInfo.InvariantCulture);

    private static string ComponentOf(Match match) =>
        match.Groups["of"] is { Success: true } name ? name.Value : "db";

    /// <summary>An arbiter's processes are named after it.</summary>
    private static bool IsVoter(ProcessRef process) =>
        process.Name.Contains("arbiter", StringComparison.Ordinal);

    private IEnumerable<ProcessRef> ProcessesOf(Match match) =>
        seen.Running.Where(one => one.Owner?.Component == ComponentOf(match));

    private IEnumerable<ProcessRef> ReplicasOf(Match match) =>
        ProcessesOf(match)
            .Where(one => !IsVoter(one) && !one.Name.Contains("storage", StringComparison.Ordinal));

    private IEnumerable<LeaderTerm> CoordinatorOf(Match match) =>
        seen.LeadersOf(ComponentOf(match))
            .Where(term => term.Group.EndsWith(".coordinator", StringComparison.Ordinal));

    /// <summary>Returns the leaders of the data, without those of a controller or a shard map.</summary>
    private LeaderTerm[] LeadersOf(Match match) =>
        seen.LeadersOf(ComponentOf(match)) is var all
        && all.Any(term => (term.Shard ?? term.Partition) is not null)
            ? Array.FindAll(all, term => (term.Shard ?? term.Partition) is not null)
            : all;

    /// <summary>Returns whether a phrase counts the nodes on which some processes stopped, and those of all.</summary>
    private bool Counts(Match match, IEnumerable<ProcessRef> processes) =>
        Numbers(match) == (CountInstances(processes.Intersect(seen.Stopped)), CountInstances(processes));

    /// <summary>Each pod is one instance. Any other processes on one node form one.</summary>
    private static int CountInstances(IEnumerable<ProcessRef> processes) =>
        processes.DistinctBy(one => (one.Node, one.Slot is null ? null : one.Name)).Count();

    /// <summary>Returns whether the first named node runs a replica, and not that of the only leader.</summary>
    private bool NamesStandbys(Match match) =>
        ReplicasOf(match)
            .FirstOrDefault(one => one.Node.Name == match.Groups["nodes"].Value.Split(',', ' ')[0])
            is { } replica
        && !(LeadersOf(match) is [var only] && only.Node == replica.Node.Index);

    private bool CountsShards(Match match)
    {
        IGrouping<int?, ProcessRef>[] shards =
        [
            .. ReplicasOf(match).Where(one => one.Shard is not null).GroupBy(one => one.Shard),
        ];
        int Losing(string what) =>
            Regex.Match(match.Groups["rest"].Value, $@"(which|\d+) loses? (?:its |their )?{what}")
                is { Success: true } loss
                ? (loss.Groups[1].Value == "which" ? 1 : Parse(loss.Groups[1].Value))
                : 0;
        int WithStopped(Func<int, int, bool> test) =>
            shards.Count(shard => test(shard.Count(seen.Stopped.Contains), shard.Count()));
        return Numbers(match) == (WithStopped((stopped, _) => stopped > 0), shards.Length)
            && Losing("every replica") == WithStopped((stopped, all) => stopped == all)
            && Losing("majority") <= WithStopped((stopped, all) => 2 * stopped >= all)
            && (Losing(Role) == 0 || Losing(Role) == LeadersOf(match).Count(seen.HasStopped));
    }

    /// <summary>Checks the words after a count, which name the leaders, a lost majority or more components.</summary>
    private bool HasRest(Match match)
    {
        string rest = match.Groups["rest"].Value;
        int hitLeaders = LeadersOf(match).Count(seen.HasStopped);
        bool Says(string pattern) => Regex.IsMatch(rest, pattern);
        Match some = Regex.Match(rest, $"with {Part} {Role}");
        return (!Says($"but not the {Role}") || hitLeaders == 0)
            && (!Says($"including the {Role}") || hitLeaders == 1)
            && (!some.Success || Numbers(some) == (hitLeaders, LeadersOf(match).Length))
            && (
                !Says("leaves no majority")
                || LeadersOf(match).All(term => seen.HasStopped(term) || !HasMajority(term))
            )
            && Regex
                .Matches(rest, $@"(?:, | and ){Part} \w+{Of}")
                .All(more => Counts(more, ReplicasOf(more)));
    }

    /// <summary>Returns whether no message was dropped between a leader and most of those who vote on it.</summary>
    private bool HasMajority(LeaderTerm term)
    {
        ProcessRef[] own = Array.FindAll(seen.Running, one => one.Owner?.Component == term.Component);
        ProcessRef[] voters = own.Any(IsVoter)
            ? Array.FindAll(own, IsVoter)
            : Array.FindAll(own, one => one.GroupName == term.Group);
        int[] nodes = [.. voters.Select(one => one.Node.Index).Distinct()];
        int reached = voters
            .Except(seen.Stopped)
            .Select(one => one.Node.Index)
            .Distinct()
            .Count(node => !IsCut(term.Node, node));
        return 2 * reached > nodes.Length;
    }

    /// <summary>The tested cuts separate whole regions, so a message that one drops stands for all of them.</summary>
    private bool IsCut(int one, int other)
    {
        string[] regions = [seen.Run.Nodes[one].Place.Region, seen.Run.Nodes[other].Place.Region];
        bool Crosses((ProcessRef Source, ProcessRef Target) pair) =>
            !pair.Source.Node.IsClient
            && !pair.Target.Node.IsClient
            && regions
                .Order()
                .SequenceEqual(
                    new[] { pair.Source.Node.Place.Region, pair.Target.Node.Place.Region }.Order()
                );
        return regions[0] != regions[1] && !seen.Delivered.Any(Crosses);
    }

    private bool CountsIsolated(Match match) =>
        LeadersOf(match)
            .Count(term =>
                ReplicasOf(match).All(one => one.Node.Index == term.Node || IsCut(term.Node, one.Node.Index))
            ) <= Numbers(match).Part
        && LeadersOf(match).Count(term => seen.Dropped.Any(one => one.Target.Node.Index == term.Node))
            >= Numbers(match).Part;

    private int CountClientsOfHitNodes() =>
        seen
            .SentBefore.Where(pair =>
                pair.Source.Node.IsClient
                && (seen.Stopped.Contains(pair.Target) || seen.Dropped.Contains(pair))
            )
            .DistinctBy(pair => pair.Source)
            .Count();
}
