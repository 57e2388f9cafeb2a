namespace Simulation.Runtime;

/// <summary>The method that <see cref="SwitchPointRewriter"/> makes code call before it synchronizes.</summary>
internal static class SwitchPoints
{
    /// <summary>Receives the points that application threads reach. Null ignores them.</summary>
    public static Action<SwitchPoint>? Handler { get; set; }

    public static void Reach(int id, bool isInProject, string description)
    {
        if (Handler is { } handler && HookTable.IsEnabled)
        {
            handler(new SwitchPoint(id, isInProject, description));
        }
    }
}

/// <summary>A place at which another thread may run first.</summary>
/// <param name="Id">A hash of the method and the position among its points. Other edits do not change it.</param>
/// <param name="IsInProject">Whether the code is the user's, and not that of a package.</param>
/// <param name="Description">The operation and its place, as in <c>lock (_gate) in Bank.Pay (Bank.cs:12)</c>.</param>
internal readonly record struct SwitchPoint(int Id, bool IsInProject, string Description)
{
    /// <summary>The file and line, such as <c>Bank.cs:12</c>, or the method if the assembly has no symbols.</summary>
    public string Place =>
        Description.EndsWith(')')
            ? Description[(Description.LastIndexOf(" (", StringComparison.Ordinal) + 2)..^1]
            : Description[(Description.LastIndexOf(' ') + 1)..];
}
