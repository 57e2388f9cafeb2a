namespace Simulation.Kernel.Nodes;

/// <summary>The component that deployed a process.</summary>
/// <param name="Component">The component's name, such as <c>shop.web</c>.</param>
/// <param name="Parent">The component that contains it, such as the cluster <c>shop</c>, or null.</param>
internal sealed record ProcessOwner(string Component, string? Parent)
{
    /// <summary>The parent, or the component itself if it has none.</summary>
    public string Root => Parent ?? Component;

    /// <summary>Returns whether the owner is the named component or one of its parts.</summary>
    public bool IsIn(string? component) => component == Component || component == Root;
}
