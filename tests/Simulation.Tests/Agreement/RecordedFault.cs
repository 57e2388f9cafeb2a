using System.Text.Json;

namespace Simulation.Tests.Agreement;

/// <summary>A fault of a lab's nodes, with its times in seconds from the client's first write.</summary>
/// <param name="Kind">A <c>crash</c> of a machine, a <c>kill</c>, a <c>pause</c> or a <c>partition</c>.</param>
/// <param name="At">The start.</param>
/// <param name="For">The duration, or null for a permanent fault.</param>
/// <param name="Node">The target. A partition does not need one.</param>
/// <param name="Groups">The sides of a partition, or null.</param>
internal sealed record RecordedFault(
    string Kind,
    double At,
    double? For = null,
    string? Node = null,
    string[][]? Groups = null
)
{
    /// <summary>Returns the fault as an entry of a scenario's <c>faults</c>.</summary>
    /// <param name="id">The fault's id, which seeds its random choices.</param>
    /// <param name="startSeconds">The simulated time of the client's first write.</param>
    /// <param name="startupSeconds">The start-up time of the real server, which prolongs the fault.</param>
    public string ToYaml(string id, double startSeconds, double startupSeconds)
    {
        string duration = For is { } seconds ? $", for: {Time(seconds + startupSeconds)}" : "";
        string kind = Kind == "kill" ? "crash, lose-unsynced: false" : Kind;
        string target = Groups is null ? $"nodes: [{Node}]" : $"groups: {JsonSerializer.Serialize(Groups)}";
        return $"{{id: {id}, at: {Time(startSeconds + At)}{duration}, inject: {kind}, {target}}}";
    }

    /// <summary>Returns seconds as a scenario's duration.</summary>
    public static string Time(double seconds) => $"{(long)Math.Round(1000 * seconds)}ms";
}
