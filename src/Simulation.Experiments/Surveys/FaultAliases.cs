using Simulation.Language.Format;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Surveys;

/// <summary>Gives faults the further ids that a scenario declares with the marks of its assumptions.</summary>
internal static class FaultAliases
{
    private static readonly string[] Crashes = ["one-down", "leader-down", "primary-down"];
    private static readonly string[] Hangs = ["leader-hung", "primary-hung"];

    /// <summary>Returns the faults with their aliases. An id that is already in use does not become an alias.</summary>
    public static IReadOnlyList<SingleFault> Add(ScenarioCell cell, SingleFault[] faults)
    {
        HashSet<string> used = [.. faults.Select(fault => fault.Id)];
        ILookup<string, string> aliases = (
            from assumption in cell.Options.Assumptions
            where assumption.Marks == AssumptionMark.Alias
            let name = ServerOf(assumption, cell)
            from fault in faults
            where fault.Component == name && name is not null
            select (fault.Id, Alias: assumption.Value + fault.Id[fault.Id.LastIndexOf(':')..])
        )
            .Concat(OfSingleMembers(cell, faults))
            .Where(one => used.Add(one.Alias))
            .ToLookup(one => one.Id, one => one.Alias, StringComparer.Ordinal);
        return [.. faults.Select(fault => fault with { Aliases = [.. aliases[fault.Id]] })];
    }

    /// <summary>The only member has every role, so a gate on one member or on a leader must include it.</summary>
    private static IEnumerable<(string Id, string Alias)> OfSingleMembers(
        ScenarioCell cell,
        SingleFault[] faults
    ) =>
        from assumption in cell.Options.Assumptions
        where assumption.Marks == AssumptionMark.SingleMember
        let name = Assumptions.ComponentOf(assumption, cell)
        from fault in faults
        where fault.StopsAllReplicas && fault.Component == name
        from kind in fault.MakesCallersWait ? Hangs : Crashes
        select (fault.Id, $"{name}:{kind}");

    /// <summary>Returns the name of the aliased component, or of the whole that it is a part of.</summary>
    private static string? ServerOf(AssumptionOptions alias, ScenarioCell cell) =>
        cell.Options.Assumptions.FirstOrDefault(one =>
            one.Marks == AssumptionMark.PartOf && one.Path == alias.Path
        )?.Value
        ?? Assumptions.ComponentOf(alias, cell);
}
