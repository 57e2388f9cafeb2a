namespace Simulation.Components;

/// <summary>One subcomponent.</summary>
/// <param name="Name">The name within the parent.</param>
/// <param name="Kind">The kind, which need not be in the catalogue.</param>
/// <param name="Options">The options record.</param>
public sealed record ComponentPiece(string Name, ComponentKind Kind, object Options);
