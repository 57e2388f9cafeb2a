namespace Simulation.Components;

/// <summary>Describes the options with which a component kind names the user's programs.</summary>
/// <param name="Keys">The path to each option that holds a program's file, as keys from the component's map.</param>
/// <param name="ProblemsOf">Returns why the file at a full path cannot be run, or an empty list.</param>
/// <param name="FilesOf">Returns the files whose contents identify a program's build, starting with its own.</param>
public sealed record ProgramOptions(
    IReadOnlyList<string[]> Keys,
    Func<string, IReadOnlyList<string>> ProblemsOf,
    Func<string, IReadOnlyList<string>> FilesOf
)
{
    /// <summary>How to find the program if it is an installed server, or null if the user builds it.</summary>
    internal InstalledServer? Server { get; init; }

    /// <summary>The key that lists the SQL files that the server loads, or null.</summary>
    internal string? SqlFilesKey { get; init; }
}

/// <summary>Describes a real server that a scenario may name without a path, or not at all.</summary>
/// <param name="Title">The server's name in messages.</param>
/// <param name="Find">Returns the path of a program with a name, or of the usual one for null. Null if absent.</param>
/// <param name="InstallAdvice">The suggestion if it is not found.</param>
/// <param name="Model">The name of the product that models the server.</param>
internal sealed record InstalledServer(
    string Title,
    Func<string?, string?> Find,
    string InstallAdvice,
    string Model
);
