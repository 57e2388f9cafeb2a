using System.Diagnostics;
using System.Globalization;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Reports;
using Simulation.Reports.Benchmarks;

namespace Simulation.Cli.Benchmarks;

/// <summary>Runs the repository's microbenchmarks in several processes and merges the results.</summary>
internal sealed class Microbenchmarks(Shell shell, string glob, int rounds)
{
    private const string ProjectPath = "tests/Simulation.Benchmarks";

    /// <summary>Runs the benchmarks, which must be built.</summary>
    /// <param name="launches">The number of processes to run in sequence.</param>
    /// <exception cref="CommandFailure">There is no repository, or no benchmark matches.</exception>
    public BenchmarkRecord Measure(int launches)
    {
        string project = Path.Combine(FindRepositoryRoot(), ProjectPath);
        ConditionsWatch watch = new();
        List<IReadOnlyList<BenchmarkFigure>> all = [];
        for (int launch = 1; launch <= launches; launch++)
        {
            shell.Say($"launch {launch} of {launches}");
            all.Add(Launch(project));
            if (shell.IsInterrupted)
            {
                throw new CommandFailure(ExitCode.Interrupted, "interrupted");
            }
        }

        return BenchmarkRecord.Of(watch.Stop(rounds), all);
    }

    /// <summary>Returns the root of the simlab clone that contains the current folder.</summary>
    /// <exception cref="CommandFailure">The current folder is not in a clone.</exception>
    public static string FindRepositoryRoot()
    {
        for (
            string? folder = Environment.CurrentDirectory;
            folder is not null;
            folder = Path.GetDirectoryName(folder)
        )
        {
            if (Directory.Exists(Path.Combine(folder, ProjectPath)))
            {
                return folder;
            }
        }

        throw new CommandFailure(
            ExitCode.NoSuchFile,
            $"cannot find {ProjectPath} in this folder or its parents; run 'simlab bench' in a clone of simlab"
        );
    }

    /// <summary>Builds the benchmark project.</summary>
    /// <exception cref="CommandFailure">There is no repository, or the build fails.</exception>
    public void Build()
    {
        string project = Path.Combine(FindRepositoryRoot(), ProjectPath);
        shell.Say("building the benchmarks");

        // Build servers outlive the build and would keep the output pipe open.
        RunDotnet(
            "the benchmarks failed to build",
            ["build", project, "-c", "Release", "-v", "quiet", "--nologo", "--disable-build-servers"]
        );
    }

    private IReadOnlyList<BenchmarkFigure> Launch(string project)
    {
        string file = Path.GetTempFileName();
        try
        {
            string[] arguments =
            [
                "run",
                "-c",
                "Release",
                "--no-build",
                "--project",
                project,
                "--",
                "suites",
                file,
                glob,
                "--rounds",
                rounds.ToString(CultureInfo.InvariantCulture),
            ];
            RunDotnet($"no benchmark matches '{glob}', or one failed", arguments);
            return BenchmarkRecord.Parse(File.ReadAllText(file)).Figures;
        }
        finally
        {
            File.Delete(file);
        }
    }

    /// <summary>Runs dotnet and forwards its output to standard error.</summary>
    private void RunDotnet(string failure, IEnumerable<string> arguments)
    {
        ProcessStartInfo start = new("dotnet", arguments)
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
        };
        using Process process = Process.Start(start)!;
        while (process.StandardOutput.ReadLine() is { } line)
        {
            shell.Say(line);
        }

        process.WaitForExit();
        if (process.ExitCode != 0)
        {
            throw new CommandFailure(ExitCode.WrongCommand, failure);
        }
    }
}
