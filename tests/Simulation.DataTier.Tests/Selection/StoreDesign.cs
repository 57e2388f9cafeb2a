using Simulation.Catalogue;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Stores;

namespace Simulation.DataTier.Tests.Selection;

/// <summary>A generated store, in a scenario with a light load.</summary>
/// <param name="Kind">The component kind.</param>
/// <param name="Keys">Other keys, as entries of a YAML flow map.</param>
/// <param name="Choices">The keys that help to select the protocol.</param>
internal sealed record StoreDesign(string Kind, string Keys, params (string Key, string Value)[] Choices)
{
    public const string Serializable = "isolation: serializable";
    public const string Primary = "primary: n1, replicas: [n2, n3]";

    /// <summary>Every value of every key that selects a protocol, and a typo for each key.</summary>
    public static (string Key, string Value)[] AllChoices { get; } =
    [
        .. ValuesOf("mode", ["auto", "async", "semi-sync", "sync"]),
        .. ValuesOf("protocol", StoreProtocol.All.Select(one => one.Name)),
        .. ValuesOf("consistency", ConsistencyLevel.All.Select(one => one.Name).Append("strong")),
        .. ValuesOf("product", LabCatalog.Kinds.Models.Select(one => one.Name)),
    ];

    /// <summary>Loads a scenario whose component <c>db</c> has the given keys.</summary>
    public static LoadResult Load(string component, string blocks = "", string workload = "rate: 10/s") =>
        ScenarioLoader.Load(
            "test.yaml",
            $$"""
            scenario: v1
            name: selection
            duration: 20s
            topology: {regions: {dc: {zones: [a, b, c], nodes: [n1, n2, n3, n4, n5, n6]} } }
            components: {db: { {{component}} } }
            workload: [{name: users, target: db, {{workload}} }]
            {{blocks}}
            """,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );

    /// <summary>Deploys a cell without running it, and returns the store's description.</summary>
    public static string Deploy(ScenarioCell cell)
    {
        using var run = new LiveRun(cell, new RunOptions());
        return run.Components[0].Description;
    }

    /// <summary>Returns the component's keys.</summary>
    public override string ToString()
    {
        ILookup<bool, string> byNesting = Choices.ToLookup(
            one =>
                one.Key is "mode" or "factor"
                || (Kind == "database" && one.Key is "protocol" or "consistency"),
            one => $"{one.Key}: {one.Value}"
        );
        string replication = byNesting[true].Any()
            ? $"replication: {{{string.Join(", ", byNesting[true])}}}"
            : "";
        string[] entries = [$"kind: {Kind}", Keys, .. byNesting[false], replication];
        return string.Join(", ", entries.Where(entry => entry.Length > 0));
    }

    private static IEnumerable<(string, string)> ValuesOf(string key, IEnumerable<string> values) =>
        values.Append("typo").Select(value => (key, value));
}
