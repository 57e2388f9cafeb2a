using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Simulation.Runtime;

/// <summary>A private copy of the installed .NET runtime with hooks. The installation is only read.</summary>
/// <param name="directory">The folder that contains the copy's <c>dotnet</c> executable.</param>
/// <param name="cache">The cache in which processes on this runtime store rewritten assemblies.</param>
internal sealed class PatchedRuntime(string directory, RuntimeCache cache)
{
    /// <summary>The variable that turns on debugging and tracing. Their pipes remain if a process is killed.</summary>
    public const string DiagnosticsVariable = "DOTNET_EnableDiagnostics";

    /// <summary>The runtime settings that every process on the patched runtime needs.</summary>
    private static readonly (string Name, string Value)[] Settings =
    [
        // .NET sizes its pools and spin loops by the processor count, so it must not depend on the machine.
        ("DOTNET_PROCESSOR_COUNT", "1"),
        ("TZ", "UTC"),
        ("LC_ALL", "C"),
        ("DOTNET_SYSTEM_GLOBALIZATION_PREDEFINED_CULTURES_ONLY", "false"),
        // The patched assemblies have no precompiled code, and write-xor-execute slows the JIT compiler down.
        ("DOTNET_EnableWriteXorExecute", "0"),
        // With one processor, .NET would wait ten times as long before it optimizes hot methods.
        ("DOTNET_TC_DelaySingleProcMultiplier", "1"),
        // With 64 MB for new objects, most objects of a run die before the first collection.
        ("DOTNET_GCgen0size", "4000000"),
        (DiagnosticsVariable, "0"),
    ];

    /// <summary>The variables that .NET reads once per OS process, and that applications would therefore see.</summary>
    private static readonly string[] ProxyVariables = ["http_proxy", "https_proxy", "all_proxy"];

    /// <summary>Whether the machine has the ICU library, without which .NET knows only the invariant culture.</summary>
    private static readonly Lazy<bool> HasIcu = new(() => !OperatingSystem.IsLinux() || LoadIcu() != 0);

    public string Directory => directory;

    /// <summary>The path of the copy's <c>dotnet</c> executable.</summary>
    public string HostPath => Path.Combine(directory, DotnetInstallation.HostName);

    /// <summary>Returns the patched copy of a runtime, and builds it if the cache has none.</summary>
    /// <param name="runtime">The installed runtime.</param>
    /// <param name="hooks">The hooks to add.</param>
    /// <param name="cache">The cache that holds the copy.</param>
    /// <param name="progress">Receives a message for the user before the copy is built.</param>
    /// <exception cref="RuntimeSetupException">The runtime is not supported, or the cache is not writable.</exception>
    public static PatchedRuntime Prepare(
        DotnetInstallation runtime,
        HookSet hooks,
        RuntimeCache cache,
        Action<string>? progress = null
    )
    {
        string key = RuntimeCache.KeyOf(
            hooks.Signature(),
            runtime.BuildId.ToString(),
            runtime.FrameworkDirectory,
            runtime.AspNetCoreDirectory ?? ""
        );
        string entry = cache.GetOrBuild($"dotnet-{runtime.Version}-{key}", temporary =>
        {
            progress?.Invoke(
                $"Preparing an instrumented copy of .NET {runtime.Version} in {cache.Root} (first use only)"
            );
            Build(runtime, hooks, temporary);
        });
        return new PatchedRuntime(entry, cache);
    }

    /// <summary>Returns the reasons why a runtime cannot be patched, or an empty list.</summary>
    public static IReadOnlyList<string> FindProblems(DotnetInstallation runtime, FrameworkPatcher patcher)
    {
        if (runtime.MajorVersion != DotnetInstallation.SupportedMajorVersion)
        {
            return [$"only .NET {DotnetInstallation.SupportedMajorVersion} is supported"];
        }

        // The hooks are checked against the runtime packs of these platforms only.
        if (
            RuntimeInformation.ProcessArchitecture is not (Architecture.X64 or Architecture.Arm64)
            || !(OperatingSystem.IsLinux() || OperatingSystem.IsWindows() || OperatingSystem.IsMacOS())
        )
        {
            return [$"the platform {RuntimeInformation.RuntimeIdentifier} is not supported"];
        }

        string host = Path.Combine(runtime.Root, DotnetInstallation.HostName);
        return File.Exists(host) && runtime.HostResolverDirectory is not null
            ? patcher.Problems
            : [$"{runtime.Root} is not a complete .NET installation"];
    }

    /// <summary>Returns the settings that start a framework-dependent assembly on this runtime.</summary>
    /// <param name="usesCultures">Whether to provide the cultures and zone names of ICU, if it is installed.</param>
    public ProcessStartInfo CreateStartInfo(
        string assemblyPath,
        IEnumerable<string> arguments,
        bool usesCultures
    )
    {
        var start = new ProcessStartInfo(
            HostPath,
            ["exec", "--roll-forward", "Major", assemblyPath, .. arguments]
        );
        start.Environment["DOTNET_SYSTEM_GLOBALIZATION_INVARIANT"] =
            usesCultures && HasIcu.Value ? "false" : "true";
        foreach ((string name, string value) in Settings)
        {
            start.Environment[name] = value;
        }

        foreach (string name in ProxyVariables)
        {
            start.Environment.Remove(name);
            start.Environment.Remove(name.ToUpperInvariant());
        }

        start.Environment[RuntimeCache.LocationVariable] = cache.Root;
        return start;
    }

    private static void Build(DotnetInstallation runtime, HookSet hooks, string target)
    {
        using var patcher = new FrameworkPatcher(runtime, hooks);
        if (FindProblems(runtime, patcher) is { Count: > 0 } problems)
        {
            throw new RuntimeSetupException(
                $"cannot run applications on .NET {runtime.Version}: {string.Join("; ", problems)}. "
                    + "Run simlab on 64-bit Linux with a supported version of .NET, for example in a container "
                    + "or, on Windows, in WSL."
            );
        }

        string?[] folders =
        [
            runtime.HostResolverDirectory,
            runtime.FrameworkDirectory,
            runtime.AspNetCoreDirectory,
        ];
        IEnumerable<string> files = folders
            .OfType<string>()
            .SelectMany(System.IO.Directory.GetFiles)
            .Append(Path.Combine(runtime.Root, DotnetInstallation.HostName));
        foreach (string file in files)
        {
            var copy = new FileInfo(CopyOf(file));
            copy.Directory!.Create();
            File.Copy(file, copy.FullName);
            copy.IsReadOnly = false;
        }

        patcher.WriteTo(CopyOf);

        string CopyOf(string path) => Path.Combine(target, Path.GetRelativePath(runtime.Root, path));
    }

    [DllImport("libSystem.Globalization.Native", EntryPoint = "GlobalizationNative_LoadICU")]
    private static extern int LoadIcu();
}
