using Simulation.Components.Stores;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Scenarios.Setup;

/// <summary>Warns about the stores whose first leaders were outside <c>topology.home</c>.</summary>
internal static class HomeLeaders
{
    /// <summary>The keys with which a store places its own leaders, and which take precedence.</summary>
    private static readonly string[] PlacingKeys = ["primary", "primary-backup.primary", "raft.layout"];

    /// <summary>Returns one note for each such store.</summary>
    public static IEnumerable<string> NotesOn(ScenarioCell cell, RunFacts run) =>
        from home in cell.Options.Topology.Home is { } written ? [written] : Array.Empty<string>()
        from component in cell.Components
        where component.Kind.HoldsData
        let leaders = FirstLeaders(component.Name, run)
        let away = leaders.Count(term => run.Nodes[term.Node].Place.Region != home)
        let runsAtHome = run.Nodes.Any(node =>
            node.Place.Region == home && node.Components.Contains(component.Name, StringComparer.Ordinal)
        )
        where away > 0 && !PlacesItself(cell, component.Name, runsAtHome)
        select (
            leaders.Length == 1
                ? $"The first leader of '{component.Name}' was"
                : $"{away} of the {leaders.Length} first leaders of '{component.Name}' {(away == 1 ? "was" : "were")}"
        ) + $" not in the home region {home}. {Remedy(component, home)}";

    /// <summary>Returns the first leader of each shard or partition, unless a fault came before it.</summary>
    private static LeaderTerm[] FirstLeaders(string component, RunFacts run)
    {
        SimTime firstFault = run.Faults.SelectMany(one => one.Activations).Min(one => (SimTime?)one.Start)
            ?? SimTime.MaxValue;
        LeaderTerm[] first =
        [
            .. run
                .LeaderTerms.Where(term => term.Component == component && term.Start < firstFault)
                .DistinctBy(term => (term.Group, term.Partition)),
        ];

        // A controller or a shard map takes no writes of clients.
        return Array.FindAll(first, term => (term.Shard ?? term.Partition) is not null) is [_, ..] parts
            ? parts
            : first;
    }

    /// <summary>Returns whether a store names its leaders, or its <c>runs-on</c> excludes the home region.</summary>
    private static bool PlacesItself(ScenarioCell cell, string component, bool runsAtHome) =>
        (cell.Written?["components"] as YamlMap)?[component] is YamlMap keys
        && (
            PlacingKeys.Any(key => new ScenarioDocument(keys).Find(key) is not null)
            || (keys["runs-on"] is not null && !runsAtHome)
        );

    private static string Remedy(PlannedComponent component, string home) =>
        (component.Options as IKeyStoreOptions)?.LeaderSetting(home) is { } setting
            ? $"To lead from there, set {setting}."
            : $"Only 'runs-on: [{home}]' keeps them there.";
}
