namespace Simulation.Components.Placement;

/// <summary>A kind of group of nodes that can fail together, from the narrowest to the widest.</summary>
public enum FailureDomain
{
    /// <summary>One node.</summary>
    Node,

    /// <summary>One zone of one region. A region without zones counts as one zone.</summary>
    Zone,

    /// <summary>One region.</summary>
    Region,

    /// <summary>One cloud. All regions without a cloud count as one cloud.</summary>
    Cloud,
}
