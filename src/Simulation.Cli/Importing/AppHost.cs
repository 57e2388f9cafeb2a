using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Import.Aspire;
using Simulation.Import.Input;
using Simulation.Reports;

namespace Simulation.Cli.Importing;

/// <summary>Builds and runs an Aspire AppHost, which is the user's code, so that it writes its manifest.</summary>
/// <param name="file">The full path of its project file or its single C# file.</param>
internal sealed class AppHost(Shell shell, string file)
{
    private const int LinesShown = 8;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan TimeMax = TimeSpan.FromMinutes(15);
    private static readonly string[] Markers =
    [
        "Aspire.AppHost.Sdk",
        "Aspire.Hosting.AppHost",
        "<IsAspireHost>",
    ];

    public string Folder => Path.GetDirectoryName(file)!;

    /// <summary>What the AppHost has reported in <see cref="Publish"/> besides its manifest.</summary>
    public AppHostModel Model { get; private set; } = new();

    /// <summary>Returns the full path of the AppHost that a file or folder is, or null if it is none.</summary>
    public static string? Find(string path) =>
        (Directory.Exists(path) ? Directory.GetFiles(path) : [path])
            .Where(one =>
                Path.GetExtension(one) is ".csproj" or ".fsproj" or ".cs"
                && new FileInfo(one) is { Exists: true, Length: > 0 }
            )
            .Order(StringComparer.Ordinal)
            .Select(Path.GetFullPath)
            .FirstOrDefault(one =>
                File.ReadLines(one)
                    .Any(line =>
                        (!IsSingleFile(one) || line.StartsWith("#:", StringComparison.Ordinal))
                        && Markers.Any(line.Contains)
                    )
            );

    /// <summary>Writes the manifest into a folder, and returns its path. No container or project is started.</summary>
    /// <exception cref="ImportException">The build or the AppHost fails.</exception>
    public string Publish(string folder)
    {
        string manifest = Path.Join(folder, "aspire-manifest.json");
        string[] run = ["run", IsSingleFile(file) ? "--file" : "--project", file];
        string[] publish = ["--", "--publisher", "manifest", "--output-path", manifest];
        try
        {
            // The hook cannot load on an earlier .NET than that of simlab.
            string hook = "DOTNET_STARTUP_HOOKS=" + typeof(StartupHook).Assembly.Location;
            string[] variables = ["--environment", hook, "--environment", "DOTNET_ROLL_FORWARD=LatestMajor"];
            Model = AppHostModel.Parse(Dotnet([.. run, .. variables, .. publish]));
        }
        catch (ImportException failure)
            when (failure.Message.Contains("'System.Runtime, Version=", StringComparison.Ordinal))
        {
            shell.Say(
                "the AppHost's .NET is too old to report its model, so check 'replicas' and 'init' in the scenario"
            );
            Dotnet([.. run, .. publish]);
        }

        return File.Exists(manifest)
            ? manifest
            : throw new ImportException(
                $"{file} wrote no manifest; pass 'args' to DistributedApplication.CreateBuilder"
            );
    }

    /// <summary>Returns a project's assembly, and builds the project if it is not in a usual place.</summary>
    public string? FindAssembly(string project) =>
        ProjectBuild.Find(project)
        ?? Dotnet("build", project, "-target:Build", "-getProperty:TargetPath").LastOrDefault(File.Exists);

    private static bool IsSingleFile(string path) => Path.GetExtension(path) == ".cs";

    private ConcurrentQueue<string> Dotnet(params string[] arguments)
    {
        ConcurrentQueue<string> lines = [];
        ProcessStartInfo start = new("dotnet", arguments) { WorkingDirectory = Folder };

        // Otherwise Aspire 17 replaces 'dotnet run' with 'aspire run', which is for starting the application.
        start.Environment["ASPIRE_SUPPRESS_CLI_RUN_HOOK"] = "true";
        using ChildProcess child = Start(start, lines.Enqueue);
        child.CloseInput();
        Thread reader = new(() =>
        {
            while (child.ReadLine() is { } line)
            {
                lines.Enqueue(line);
            }
        })
        {
            IsBackground = true,
        };
        reader.Start();

        TimeSpan deadline = shell.Elapsed + TimeMax;
        int? exit = null;
        while (exit is null && shell.Elapsed < deadline && !shell.IsInterrupted)
        {
            exit = child.WaitForExit(PollInterval);
        }

        if (shell.IsInterrupted)
        {
            throw new CommandFailure(ExitCode.Interrupted, "interrupted; nothing was written");
        }

        // A build server can inherit the output and keep it open.
        reader.Join(10 * PollInterval);
        string outcome = exit is null
            ? $"did not end in {TimeMax.TotalMinutes} minutes"
            : $"exited with code {exit}";
        return exit == 0
            ? lines
            : throw new ImportException(
                string.Join("\n  ", [$"'dotnet {arguments[0]}' in {Folder} {outcome}:", .. Excerpt(lines)])
            );
    }

    private static IEnumerable<string> Excerpt(IEnumerable<string> lines) =>
        lines
            .Select(line => line.Trim())
            .Where(line =>
                line.Length > 0
                && !line.StartsWith("at ", StringComparison.Ordinal)
                && !line.StartsWith(StartupHook.Prefix, StringComparison.Ordinal)
                && !line.Contains(": warning ", StringComparison.Ordinal)
            )
            .Distinct()
            .TakeLast(LinesShown);

    private static ChildProcess Start(ProcessStartInfo start, Action<string> onErrorLine)
    {
        try
        {
            return new(start, onErrorLine);
        }
        catch (Win32Exception)
        {
            throw new ImportException(
                "cannot start 'dotnet'; put the .NET SDK in PATH, or import a manifest file"
            );
        }
    }
}
