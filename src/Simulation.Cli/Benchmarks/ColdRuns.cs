using System.Diagnostics;
using Simulation.Reports;
using Simulation.Reports.Benchmarks;

namespace Simulation.Cli.Benchmarks;

/// <summary>Measures what a user waits for: commands of the installed tool, each in a new process.</summary>
/// <param name="sampler">Runs the commands.</param>
/// <param name="tool">The simlab to measure.</param>
/// <param name="rounds">The number of samples.</param>
/// <param name="isQuick">Whether to run only the first scenario.</param>
internal sealed class ColdRuns(ProcessSampler sampler, MeasuredTool tool, int rounds, bool isQuick)
{
    private const int SweepSeeds = 20;

    private static readonly string[] Scenarios =
    [
        "hello-partition",
        "consistency-under-partition",
        "isolation-ladder",
        "hot-shard",
        "exactly-once",
        "shop-in-two-clouds",
        "node-lost",
    ];

    /// <summary>Measures the bundled scenarios and a sweep.</summary>
    /// <param name="folder">A temporary folder for their results.</param>
    public IReadOnlyList<ProcessFigure> Run(string folder)
    {
        List<(string What, string[] Words)> commands =
        [
            .. Scenarios.Select(name => (name, (string[])["run", name])),
            ("a sweep of swarm", ["sweep", "swarm", "--seeds", $"1..{SweepSeeds}"]),
        ];
        return
        [
            .. commands
                .Take(isQuick ? 1 : commands.Count)
                .Select(command => Measure(command.What, command.Words, folder)),
        ];
    }

    private ProcessFigure Measure(string what, string[] words, string folder)
    {
        // Each sample gets an empty folder, because a sweep would otherwise resume.
        string results = "";
        ProcessStartInfo Start()
        {
            results = Path.Combine(folder, Path.GetRandomFileName());
            return tool.CreateStartInfo(words[0], [.. words[1..], "--out", results]);
        }

        List<FinishedProcess> runs = sampler.Measure(what, Start, rounds, ExitCode.Failed);
        EnumerationOptions withoutLinks = new()
        {
            RecurseSubdirectories = true,
            AttributesToSkip = FileAttributes.ReparsePoint,
        };
        long bytes = new DirectoryInfo(results).EnumerateFiles("*", withoutLinks).Sum(file => file.Length);
        return new ProcessFigure(
            "Cold runs of the installed tool",
            what,
            $"simlab {string.Join(' ', words)}",
            [
                ProcessMeasure.Of("seconds", [.. runs.Select(run => run.WallSeconds)]),
                ProcessMeasure.Of("CPU seconds", [.. runs.Select(run => run.ProcessorSeconds)]),
                ProcessMeasure.Of("MB written", [bytes / 1e6]),
            ]
        )
        {
            Build = tool.Build,
        };
    }
}
