namespace Simulation.Components.Clusters.Objects;

/// <summary>Identifies a cluster object. Names are unique within a kind.</summary>
/// <param name="Kind">The object's kind, such as <c>pod</c>.</param>
/// <param name="Name">The object's name.</param>
public readonly record struct ObjectKey(string Kind, string Name)
{
    /// <inheritdoc/>
    public override string ToString() => $"{Kind}/{Name}";
}
