using Simulation.Kernel.Faults;

namespace Simulation.Components.Stores.Raft;

/// <summary>The rule that the members of a Raft group with a layout cannot change.</summary>
internal static class FixedMembers
{
    /// <summary>The path of the layout in a component's options.</summary>
    public const string Section = "raft.layout";

    /// <summary>Returns whether a kind of fault needs to change the members.</summary>
    public static bool Excludes(FaultKind fault) =>
        fault.Requires is StoreAbilities.MemberChanges or StoreAbilities.ReplicaMoves;
}
