using System.Reflection.PortableExecutable;
using System.Text.Json;

namespace Simulation.Runtime;

/// <summary>Reads the files of a built application without loading its code.</summary>
internal static class ApplicationFiles
{
    private const string BuildAdvice = "Build the project with 'dotnet build'";

    /// <summary>Returns the reasons why a file cannot run as an application, or an empty list.</summary>
    /// <param name="path">The path of the application's main assembly.</param>
    public static IReadOnlyList<string> Check(string path)
    {
        try
        {
            return (CheckAssembly(path) ?? CheckDependencies(path) ?? CheckFrameworks(path)) is { } problem
                ? [problem]
                : [];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return [$"cannot read {path}: {failure.Message}"];
        }
        catch (Exception failure)
            when (failure is JsonException or InvalidOperationException or KeyNotFoundException)
        {
            return [$"the .deps.json or .runtimeconfig.json file of {path} is not valid. {BuildAdvice}."];
        }
    }

    /// <summary>Returns the path of the file that lists an application's dependencies.</summary>
    public static string DependenciesPath(string path) => Path.ChangeExtension(path, ".deps.json");

    /// <summary>Returns the names of the application's assemblies that do not come from packages.</summary>
    public static HashSet<string> ProjectAssemblies(string path) =>
        Assemblies(path, type => type is "project" or "reference");

    /// <summary>Returns the names of the assemblies of the application's projects and packages.</summary>
    public static HashSet<string> Assemblies(string path) => Assemblies(path, _ => true);

    private static HashSet<string> Assemblies(string path, Func<string?, bool> hasType)
    {
        using JsonDocument file = JsonDocument.Parse(File.ReadAllText(DependenciesPath(path)));
        JsonElement libraries = file.RootElement.GetProperty("libraries");
        IEnumerable<string> names =
            from target in file.RootElement.GetProperty("targets").EnumerateObject()
            from library in target.Value.EnumerateObject()
            where hasType(libraries.GetProperty(library.Name).GetProperty("type").GetString())
            from assets in library.Value.EnumerateObject()
            where assets.Name == "runtime"
            from asset in assets.Value.EnumerateObject()
            select Path.GetFileNameWithoutExtension(asset.Name);
        return new HashSet<string>(names, StringComparer.OrdinalIgnoreCase);
    }

    private static string? CheckAssembly(string path)
    {
        if (!File.Exists(path))
        {
            string what = Directory.Exists(path) ? "is a folder" : "does not exist";
            return $"{path} {what}. {BuildAdvice}, and use the path of its .dll file.";
        }

        if (ReadHeader(path) is { } header)
        {
            return header.EntryPointTokenOrRelativeVirtualAddress == 0
                ? $"{path} is a library without an entry point. Use the .dll file of an executable project."
                : null;
        }

        string? sibling = new[] { path + ".dll", Path.ChangeExtension(path, ".dll") }.FirstOrDefault(other =>
            other != path && File.Exists(other)
        );
        return sibling is not null
            ? $"{path} is not a .NET assembly. Use {sibling}."
            : $"{path} is not a .NET assembly. Single-file and Native AOT applications are not supported. "
                + $"{BuildAdvice}, and use the path of its .dll file.";
    }

    private static CorHeader? ReadHeader(string path)
    {
        // Opening a named pipe would block. Like a device, it has no length.
        var file = new FileInfo(path);
        if (((FileInfo?)file.ResolveLinkTarget(returnFinalTarget: true) ?? file).Length == 0)
        {
            return null;
        }

        try
        {
            using FileStream stream = file.OpenRead();
            return new PEHeaders(stream).CorHeader;
        }
        catch (Exception failure) when (failure is BadImageFormatException or ArgumentException)
        {
            return null;
        }
    }

    private static string? CheckDependencies(string path) =>
        File.Exists(DependenciesPath(path)) && ProjectAssemblies(path).Count > 0
            ? null
            : $"{DependenciesPath(path)} is missing or empty. {BuildAdvice}, and use the .dll file in its bin folder.";

    private static string? CheckFrameworks(string path)
    {
        // A worker sees only its own runtime, and the process that started it has made this check.
        if (HookTable.IsPresent)
        {
            return null;
        }

        const int Newest = DotnetInstallation.SupportedMajorVersion;
        foreach ((string name, int major) in RuntimeConfig.Of(path)?.Frameworks ?? [])
        {
            if (major > Newest)
            {
                return $"{path} needs .NET {major}, but simlab supports versions up to .NET {Newest}. "
                    + $"Build it for net{Newest}.0.";
            }

            if (
                name != "Microsoft.NETCore.App"
                && (
                    name != DotnetInstallation.AspNetCore
                    || DotnetInstallation.Current.AspNetCoreDirectory is null
                )
            )
            {
                return $"{path} needs the framework {name}, which is not available in the simulation.";
            }
        }

        return null;
    }
}
