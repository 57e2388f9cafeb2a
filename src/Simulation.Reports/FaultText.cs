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

    /// <summary>Returns the interval in which the fault was active. An open interval ends with the run.</summary>
    public static string FormatInterval(RunResult run, FaultOutcome fault) =>
        fault is { IsOneOff: true, Activations.Count: 1 }
            ? $"at {fault.Start}"
            : Figures.Stretch(fault.Start, fault.End ?? SimTime.Zero + run.Duration);

    /// <summary>Returns the fault's kind and target.</summary>
    public static string KindAndTarget(RunResult run, FaultOutcome fault) =>
        $"{fault.Kind} {DescribeTarget(run, fault)}".TrimEnd();

    /// <summary>Returns the fault's target, with each long list of client nodes replaced by their number.</summary>
    public static string DescribeTarget(RunResult run, FaultOutcome fault)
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
}
