namespace Simulation.Testing;

/// <summary>
/// Third-party traces and manifests. They are read in place, never copied, from <c>SIMLAB_SHARED_IMPORTS</c> if it
/// is set and otherwise from <c>../shared/imports</c>.
/// </summary>
public static class SharedImports
{
    /// <summary>Returns the path of a file or folder, and skips the calling test if it is missing.</summary>
    public static string Require(string input) =>
        OutsideInput.Require(
            Path.Combine(OutsideInput.Folder("SIMLAB_SHARED_IMPORTS", "imports"), input),
            "The import of a public application"
        );
}
