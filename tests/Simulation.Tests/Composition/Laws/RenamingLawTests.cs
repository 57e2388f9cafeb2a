using System.Text.RegularExpressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>The names of regions, nodes, components and workloads change no verdict or explanation.</summary>
[Landing]
public sealed partial class RenamingLawTests
{
    /// <summary>Chance alone puts a finding into all runs of one side and none of the other once in 4^10.</summary>
    private const int SeedsMax = 10;

    private static readonly string[] Prefixes =
    [
        "West ",
        "eu.",
        "prod:",
        "leader ",
        "corporate-",
        "v1.2 ",
        "Zürich_",
    ];

    /// <summary>In a scenario with a script, the name of each component must give an identifier.</summary>
    private static readonly string[] ScriptPrefixes = ["eu.", "corporate-", "leader_"];

    /// <summary>The name of a workload also appears in expressions, where it is one word.</summary>
    private static readonly string[] WorkloadNames =
    [
        "corporate",
        "stale_shop",
        "web.leader",
        "destroyed-p99",
    ];

    private static readonly RunOptions Options = new()
    {
        NamesObserved = false,
        Blame = BlameScope.Likeliest,
    };

    [SlowFact]
    [Generator]
    public void Renaming_changes_no_verdict_tested_fault_cause_or_mechanism() =>
        Law.AssertHolds(seed => Check(seed, LawDesign.Generate(seed)));

    [SlowFact]
    [Generator]
    public void The_law_holds_for_a_class() =>
        Law.AssertHolds(seed => Check(seed, QuorumRegister.DesignOf(seed)));

    private static LawCase? Check(int seed, LawDesign design)
    {
        ArchitectureBuilder choices = LawDesign.ChoicesOf(seed);
        design = design with { Faults = PickFaults(choices) };
        string plain =
            design.Text + "expect: [{that: 'availability(workload=w) >= 99%'}, {that: lost_writes == 0}]\n";
        if (LawDesign.TryLoad(plain) is not { } cell)
        {
            return null;
        }

        string[] PrefixesOf(string name) =>
            cell.Script is not null && cell.Components.Any(one => one.Name == name)
                ? ScriptPrefixes
                : Prefixes;
        var names = cell
            .Components.Select(one => one.Name)
            .Concat(["lab", "edge", "a1", "a2", "a3", "b1", "b2", "b3"])
            .ToDictionary(
                name => name,
                name => choices.Pick(PrefixesOf(name)) + name,
                StringComparer.Ordinal
            );
        names["w"] = choices.Pick(WorkloadNames);
        string renamed = Word().Replace(plain, word => names.GetValueOrDefault(word.Value, word.Value));
        return new LawCase(FindDifference(cell, TestScenario.Load(renamed)[0]), plain, renamed);
    }

    private static string PickFaults(ArchitectureBuilder choices)
    {
        string brief = choices.Pick(
            "crash, roles: [primary, leader]",
            "partition, nodes: [a1]",
            "wipe, nodes: [a3]"
        );
        string decisive = choices.Pick(
            "crash, nodes: [a1, a2, b1, b2]",
            "pause, nodes: [a1, a2, a3]",
            "partition, groups: [[a1, a2, a3], [b1, b2, b3]]",
            "latency, add: 3s, nodes: [a1, a2, a3]"
        );
        return $"{{id: blip, at: 3s, for: 200ms, inject: {brief}}}, {{id: outage, at: 4s, for: 7s, inject: {decisive}}}";
    }

    /// <summary>
    /// Names seed random streams, so a finding differs only if one side always has it and the other never does.
    /// </summary>
    private static string? FindDifference(ScenarioCell plain, ScenarioCell renamed)
    {
        string[] differences = [.. DifferencesIn(1)];
        for (ulong seed = 2; seed <= SeedsMax && differences.Length > 0; seed++)
        {
            differences = [.. differences.Intersect(DifferencesIn(seed))];
        }

        return differences.Length == 0 ? null : string.Join(", ", differences);

        IEnumerable<string> DifferencesIn(ulong seed)
        {
            string[] before = FindingsOf(ScenarioRunner.Run(plain with { Seed = seed }, Options));
            string[] after = FindingsOf(ScenarioRunner.Run(renamed with { Seed = seed }, Options));
            return before
                .Except(after)
                .Select(one => "lost " + one)
                .Concat(after.Except(before).Select(one => "gained " + one));
        }
    }

    private static string[] FindingsOf(RunResult run) =>
        [
            .. run.Expectations.Select((one, index) => $"check {index} {one.Judgement}"),
            .. from check in run.Expectations.Index()
            from fault in run.Faults
            where check.Item.Blame?.Text.Contains(fault.Id, StringComparison.Ordinal) == true
            select $"check {check.Index} tested {fault.Id}",
            .. run.Faults.Select(one => $"fault {one.Id} {one.Status}"),
            .. run.Causes.Take(1).Select(one => $"main cause {one.Fault ?? "untraced"}"),
            .. run.Mechanisms.Select(one => $"mechanism {one.Name}"),
        ];

    /// <summary>Matches a word, except for <c>w:</c>, which is a store's write quorum.</summary>
    [GeneratedRegex(@"(?<![\w-])(?!w:)[\w-]+")]
    private static partial Regex Word();
}
