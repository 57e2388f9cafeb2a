using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Runtime.InteropServices;

namespace Simulation.Runtime;

/// <summary>The folders of one installed .NET runtime.</summary>
/// <param name="frameworkDirectory">The folder of Microsoft.NETCore.App.</param>
internal sealed class DotnetInstallation(string frameworkDirectory)
{
    /// <summary>The name of the shared framework of ASP.NET Core.</summary>
    public const string AspNetCore = "Microsoft.AspNetCore.App";

    /// <summary>The major version of .NET whose private members the hooks name.</summary>
    public const int SupportedMajorVersion = 11;

    /// <summary>The runtime of this process.</summary>
    public static DotnetInstallation Current { get; } =
        new(Path.TrimEndingDirectorySeparator(RuntimeEnvironment.GetRuntimeDirectory()));

    /// <summary>The file name of the <c>dotnet</c> executable.</summary>
    public static string HostName => OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet";

    public string FrameworkDirectory => frameworkDirectory;

    /// <summary>The full version, such as <c>11.0.0</c>.</summary>
    public string Version => Path.GetFileName(frameworkDirectory);

    public int MajorVersion { get; } =
        AssemblyName.GetAssemblyName(CoreLibraryIn(frameworkDirectory)).Version!.Major;

    /// <summary>The folder that contains the <c>dotnet</c> executable.</summary>
    public string Root => Path.GetFullPath(Path.Combine(frameworkDirectory, "..", "..", ".."));

    /// <summary>The folder of ASP.NET Core with the runtime's major version, or null if there is none.</summary>
    public string? AspNetCoreDirectory =>
        field ??= LatestVersionIn(Path.Combine(Root, "shared", AspNetCore), MajorVersion);

    /// <summary>The folder of the library that selects the runtime, or null if there is none.</summary>
    public string? HostResolverDirectory => LatestVersionIn(Path.Combine(Root, "host", "fxr"), major: null);

    /// <summary>The id that the compiler gave to this build of the core library.</summary>
    public Guid BuildId
    {
        get
        {
            using var file = new PEReader(File.OpenRead(CoreLibraryIn(frameworkDirectory)));
            MetadataReader metadata = file.GetMetadataReader();
            return metadata.GetGuid(metadata.GetModuleDefinition().Mvid);
        }
    }

    /// <summary>Returns the path of an assembly in a folder, or null if the folder or the file is missing.</summary>
    public static string? FindAssembly(string? directory, string name) =>
        directory is not null && Path.Combine(directory, name + ".dll") is var path && File.Exists(path)
            ? path
            : null;

    /// <summary>Returns the names of the managed assemblies in a folder, in a fixed order.</summary>
    public static IEnumerable<string> AssembliesIn(string? directory) =>
        from file in (directory is null ? [] : Directory.GetFiles(directory, "*.dll")).Order(
            StringComparer.Ordinal
        )
        where IsManaged(file)
        select Path.GetFileNameWithoutExtension(file);

    /// <summary>Returns the path of an assembly of either framework, or null if there is none.</summary>
    public string? FindAssembly(string name) =>
        FindAssembly(frameworkDirectory, name) ?? FindAssembly(AspNetCoreDirectory, name);

    private static bool IsManaged(string path)
    {
        using var file = new PEReader(File.OpenRead(path));
        return file.HasMetadata;
    }

    private static string CoreLibraryIn(string directory) =>
        Path.Combine(directory, HookAttribute.CoreLibrary + ".dll");

    private static string? LatestVersionIn(string directory, int? major) =>
        Directory.Exists(directory)
            ? Directory
                .GetDirectories(directory, major is null ? "*" : $"{major}.*")
                .Order(StringComparer.Ordinal)
                .MaxBy(path =>
                    System.Version.TryParse(Path.GetFileName(path).Split('-')[0], out var number)
                        ? number
                        : null
                )
            : null;
}
