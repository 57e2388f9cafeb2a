using Simulation.Runtime;

namespace Simulation.Applications.Processes;

/// <summary>The environment variables, folders, command line and processors of one application process.</summary>
internal sealed class ProcessEnvironment
{
    private readonly ApplicationOptions _options;

    public ProcessEnvironment(ApplicationOptions options, string hostName)
    {
        _options = options;
        Variables = new Dictionary<string, string>(options.Environment, StringComparer.Ordinal);
        Variables.TryAdd("HOSTNAME", hostName);
        MinThreads = (options.ProcessorCount, 1);
        BaseDirectory = options.AssemblyPath is { } path
            ? Path.GetDirectoryName(path) + Path.DirectorySeparatorChar
            : AppContext.BaseDirectory;
        CurrentDirectory = Path.TrimEndingDirectorySeparator(
            Path.GetFullPath(options.WorkingDirectory ?? BaseDirectory)
        );
    }

    public Dictionary<string, string> Variables { get; }

    /// <summary>The folder of the main assembly, with a trailing separator.</summary>
    public string BaseDirectory { get; }

    public string CurrentDirectory { get; set; }

    public int ProcessorCount => _options.ProcessorCount;

    /// <summary>The lower limits of the thread pool.</summary>
    public (int Workers, int Ports) MinThreads { get; set; }

    /// <summary>The upper limits of the thread pool.</summary>
    public (int Workers, int Ports) MaxThreads { get; set; } = (short.MaxValue, 1_000);

    /// <inheritdoc cref="ApplicationOptions.HomeDirectory"/>
    public string? HomeDirectory => _options.HomeDirectory;

    /// <summary>The path of the main assembly, or null if the process runs a delegate.</summary>
    public string? AssemblyPath => _options.AssemblyPath;

    /// <summary>The program's path and its arguments.</summary>
    public string[] CommandLine => [AssemblyPath ?? "delegate", .. _options.Arguments];

    /// <summary>The context that holds the application's assemblies, or null if the process runs a delegate.</summary>
    public ApplicationLoadContext? LoadContext =>
        field ??= AssemblyPath is null
            ? null
            : ApplicationLoadContext.For(AssemblyPath, _options.IsolatedAssemblies);
}
