using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;

namespace Simulation.Scenarios.Causes;

/// <summary>Names the caller of a request in a cause.</summary>
internal sealed class CallerNames(ProcessGroups groups)
{
    /// <summary>Names a caller, with its region unless all replicas of its component are there.</summary>
    public string NameOf(ProcessRef caller)
    {
        (ProcessGroup group, string region) = (groups.Of(caller), caller.Node.Place.Region);
        return group.Component.Length == 0 ? $"clients in {PlaceOf(caller)}"
            : group.Members.TrueForAll(member => member.Node.Place.Region == region) ? group.Component
            : $"{group.Component} in {region}";
    }

    public string ShortNameOf(ProcessRef caller) =>
        groups.Of(caller).Component is { Length: > 0 } component ? component : PlaceOf(caller);

    /// <summary>Names the region of a caller, and the zone of a client that is in one.</summary>
    public static string PlaceOf(ProcessRef caller) =>
        caller.Node.IsClient ? caller.Node.Place.FullName() : caller.Node.Place.Region;
}
