using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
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

    private static readonly string[] SideSeparators = [" | ", " - "];

    /// <summary>Returns the interval in which the fault was active. An open interval ends with the run.</summary>
    public static string FormatInterval(RunResult run, FaultOutcome fault) =>
        fault is { IsOneOff: true, Activations.Count: 1 }
            ? $"at {fault.Start}"
            : Figures.Stretch(fault.Start, fault.End ?? SimTime.Zero + run.Duration);

    /// <summary>Returns the fault's kind, such as <c>one-way partition</c>.</summary>
    public static string KindOf(FaultOutcome fault) =>
        fault.Direction == Direction.Both ? fault.Kind : $"one-way {fault.Kind}";

    /// <summary>Returns the fault's kind and target, with the direction of the affected messages.</summary>
    public static string KindAndTarget(RunResult run, FaultOutcome fault)
    {
        string target = DescribeTarget(run, fault);
        string directed = (
            fault.Direction,
            target.Split(SideSeparators, StringSplitOptions.RemoveEmptyEntries)
        ) switch
        {
            (Direction.From, [var near]) => $"from {near}",
            (Direction.To, [var near]) => $"to {near}",
            (Direction.From, [var near, var far]) => $"from {near} to {far}",
            (Direction.To, [var near, var far]) => $"from {far} to {near}",
            _ => target,
        };
        return $"{KindOf(fault)} {directed}".TrimEnd();
    }

    /// <summary>Returns the fault's target, with each long list of client nodes replaced by their number.</summary>
    private static string DescribeTarget(RunResult run, FaultOutcome fault)
    {
        HashSet<string> clients = [.. run.Nodes.Where(node => node.IsClient).Select(node => node.Name)];
        string[] names = fault.Target.Split(' ');
        List<string> shown = [];
        for (int index = 0; index < names.Length; )
        {
            int count = names.Skip(index).TakeWhile(clients.Contains).Count();
            shown.Add(count > ClientNamesMax ? $"({Figures.Some(count, "client")})" : names[index]);
            index += count > ClientNamesMax ? count : 1;
        }

        return string.Join(' ', shown);
    }

    /// <summary>Returns the fault's effect, qualified where its stored form would overstate it.</summary>
    public static string DescribeEffect(RunResult run, FaultOutcome fault)
    {
        HashSet<string> names = [.. fault.Target.Split(' ')];

        // A server on neither side of a partition still reaches both.
        bool isPartial =
            names.Contains("|")
            && run.Nodes.Any(node =>
                node is { IsClient: false, Processes.Count: > 0 }
                && !names.Overlaps([node.Name, node.Place.Zone, node.Place.Region, node.Place.Cloud])
            );
        string effect = fault.Effect.Replace(" times: ", " times, which sum to ", StringComparison.Ordinal);
        return isPartial ? effect.Replace(" cut off", " cut off in part", StringComparison.Ordinal) : effect;
    }
}
