using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports;

/// <summary>Formats faults for display.</summary>
internal static class FaultText
{
    /// <summary>Returns whether a fault was <c>applied</c>, <c>not applied</c> or <c>unfinished</c>.</summary>
    internal static string StatusOf(FaultOutcome fault) =>
        fault.Status switch
        {
            FaultStatus.Applied => "applied",
            FaultStatus.Unfinished => "unfinished",
            _ => "not applied",
        };

    private const int ClientNamesMax = 2;

    /// <summary>Returns the interval in which the fault was active. An open interval ends with the run.</summary>
    public static string FormatInterval(RunResult run, FaultOutcome fault) =>
        fault switch
        {
            { IsUnused: true } => "never",
            { IsOneOff: true, Activations.Count: 1 } => $"at {fault.Start}",
            { IsOneOff: true, End: null, Activations: [.., var last] } => Figures.Stretch(
                fault.Start,
                last.Start
            ),
            _ => Figures.Stretch(fault.Start, fault.End ?? SimTime.Zero + run.Duration),
        };

    /// <summary>Returns the fault's kind, such as <c>one-way partition</c>.</summary>
    public static string KindOf(FaultOutcome fault) =>
        fault.Direction == Direction.Both ? fault.Kind : $"one-way {fault.Kind}";

    /// <summary>Returns the fault's kind and target, with the direction of the affected messages.</summary>
    public static string KindAndTarget(RunResult run, FaultOutcome fault)
    {
        if (FaultHit.DescribeMoves(fault.Hits) is { } targets)
        {
            return $"{KindOf(fault)} {targets}";
        }

        IReadOnlyList<IReadOnlyList<string>> sides = fault.Hits is [.., var last] ? last.Sides : [];
        HashSet<string> clients = [.. run.Nodes.Where(node => node.IsClient).Select(node => node.Name)];
        string[] labels = [.. sides.Where(side => side.Count > 0).Select(side => Describe(side, clients))];
        string directed = (fault.Direction, labels) switch
        {
            (Direction.From, [var near]) => $"from {near}",
            (Direction.To, [var near]) => $"to {near}",
            (Direction.From, [var near, var far]) => $"from {near} to {far}",
            (Direction.To, [var near, var far]) => $"from {far} to {near}",
            _ when sides.Any(side => side.Count > ClientNamesMax) => string.Join(" | ", labels),
            _ => fault.Target,
        };
        return $"{KindOf(fault)} {directed}".TrimEnd();
    }

    /// <summary>Returns the trigger that ended an activation of the fault early, or null.</summary>
    public static string? EndTriggerOf(FaultOutcome fault) =>
        fault.Hits.Select(hit => hit.EndedBy).FirstOrDefault(trigger => trigger is not null);

    /// <summary>Lists the names of one side, with many client nodes replaced by their number.</summary>
    private static string Describe(IReadOnlyList<string> side, HashSet<string> clients) =>
        string.Join(
            ' ',
            side.Count(clients.Contains) is > ClientNamesMax and int count
                ? side.Where(name => !clients.Contains(name)).Append($"({Figures.Some(count, "client")})")
                : side
        );
}
