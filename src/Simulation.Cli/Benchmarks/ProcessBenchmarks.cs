using System.Diagnostics;
using System.Text.Json;
using Simulation.Reports;
using Simulation.Reports.Benchmarks;

namespace Simulation.Cli.Benchmarks;

/// <summary>Measures end-to-end times: the first build, start-up, bundled scenarios and large runs.</summary>
/// <param name="sampler">Runs the commands.</param>
/// <param name="tool">The simlab to measure, except in the first steps.</param>
/// <param name="root">The root of the clone.</param>
/// <param name="rounds">The number of samples. The slowest benchmarks run only once.</param>
/// <param name="isQuick">Whether to run only one scenario and one size.</param>
internal sealed class ProcessBenchmarks(
    ProcessSampler sampler,
    MeasuredTool tool,
    string root,
    int rounds,
    bool isQuick
)
{
    private const string CpuLabel = "CPU seconds";
    private const string SpeedLabel = "simulated seconds a CPU second";
    private const string GrowthFolder = "tests/Simulation.Benchmarks/Growth/";
    private const string VaryFolder = "tests/data/vary/";
    private const string SurviveFolder = "tests/data/survive/";

    private static readonly (string File, string Level)[] SurviveInputs =
    [
        ("any-cloud.yaml", "cloud"),
        ("local-quorum.yaml", "zone"),
        ("shards-for-rate.yaml", "node"),
        ("two-clouds.yaml", "cloud"),
        ("zones-suffice.yaml", "zone"),
    ];
    private const string CliProjectPath = "src/Simulation.Cli";
    private const string HelloScenarioPath = "scenarios/hello-partition.yaml";

    /// <summary>
    /// Scenarios for clouds, caches, recovery, policies and retries, which <see cref="ColdRuns"/> lacks.
    /// </summary>
    private static readonly string[] Scenarios =
    [
        "raft-across-three-clouds",
        "cache-invalidation",
        "dr-strategies",
        "polly-policies",
        "metastable-retry-storm",
    ];

    /// <summary>The folders that a build needs, in addition to the files in the root.</summary>
    private static readonly string[] BuiltFolders = ["src", "scenarios"];

    private static readonly (string What, string File, string Size)[] Sizes =
    [
        ("one Raft store of 200 replicas", "raft-replicas.yaml", "replicas=200"),
        ("one Raft store of 800 replicas", "raft-replicas.yaml", "replicas=800"),
        ("10,000 clients, 2,000 operations/s together", "clients.yaml", "clients=10000"),
        ("100,000 clients, 2,000 operations/s together", "clients.yaml", "clients=100000"),
    ];

    /// <summary>Takes the measurements.</summary>
    /// <param name="folder">A temporary folder for results and the first build.</param>
    public IReadOnlyList<ProcessFigure> Run(string folder) =>
        [
            .. FirstIfQuick(Scenarios)
                .Select(name =>
                    MeasureSimulation("Real scenarios", name, [$"scenarios/{name}.yaml"], rounds, folder)
                ),
            .. (isQuick ? [] : Directory.GetFiles(Path.Combine(root, VaryFolder), "*.yaml"))
                .Order(StringComparer.Ordinal)
                .Select(path => MeasureVary(VaryFolder + Path.GetFileName(path))),
            .. (isQuick ? [] : SurviveInputs).Select(one =>
                MeasureVary(SurviveFolder + one.File, "--survive", one.Level)
            ),
            .. MeasureFirstSteps(folder),
            .. FirstIfQuick(Sizes)
                .Select(one =>
                    MeasureSimulation(
                        "Growth",
                        one.What,
                        [GrowthFolder + one.File, "--set", one.Size],
                        1,
                        folder
                    )
                ),
            .. FirstIfQuick(["lean", "full"]).Select(storage => MeasureLargeRun(storage, folder)),
        ];

    /// <summary>Returns the total simulated seconds in the output of <c>simlab run -o json</c>.</summary>
    /// <exception cref="FormatException">The text is not such output.</exception>
    internal static double SimulatedSeconds(string json)
    {
        try
        {
            using JsonDocument document = JsonDocument.Parse(json);
            return document
                    .RootElement.GetProperty("runs")
                    .EnumerateArray()
                    .Sum(run => run.GetProperty("duration_ns").GetInt64()) / 1e9;
        }
        catch (Exception unreadable)
            when (unreadable is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new FormatException("not the output of 'simlab run -o json'", unreadable);
        }
    }

    /// <summary>Returns the number of requests after the warm-up in the output of <c>simlab run -o json</c>.</summary>
    internal static long CountRequests(string json)
    {
        using JsonDocument document = JsonDocument.Parse(json);
        return (
            from run in document.RootElement.GetProperty("runs").EnumerateArray()
            from workload in run.GetProperty("workloads").EnumerateArray()
            from outcome in (string[])["succeeded", "refused", "lost"]
            select workload.GetProperty("windows")[0].GetProperty(outcome).GetInt64()
        ).Sum();
    }

    private ProcessFigure MeasureLargeRun(string storage, string folder)
    {
        string what = $"10,000 requests/s, {storage} results";
        string[] shortened = isQuick ? ["--set", "workload.0.rate=100/s"] : [];
        string[] arguments = [GrowthFolder + "big.yaml", "--store", storage, .. shortened];
        ProcessStartInfo Start() =>
            tool.CreateStartInfo("run", [.. arguments, "-o", "json", "--out", Path.Combine(folder, "large")]);
        FinishedProcess run = sampler.Measure(what, Start, 1, ExitCode.Unknown)[0];
        return new(
            "Large runs",
            what,
            $"simlab run {string.Join(' ', arguments)}",
            [
                ProcessMeasure.Of(CpuLabel, [run.ProcessorSeconds]),
                ProcessMeasure.Of(
                    "requests a CPU second",
                    [CountRequests(run.Output) / run.ProcessorSeconds]
                ),
                ProcessMeasure.Of("peak MB", [run.PeakBytes / 1e6]),
            ]
        )
        {
            Build = tool.Build,
        };
    }

    private T[] FirstIfQuick<T>(T[] all) => isQuick ? all[..1] : all;

    private ProcessFigure MeasureSimulation(
        string part,
        string what,
        string[] arguments,
        int times,
        string folder
    )
    {
        ProcessStartInfo Start() =>
            tool.CreateStartInfo(
                "run",
                [.. arguments, "-o", "json", "--out", Path.Combine(folder, "results")]
            );
        List<FinishedProcess> runs = sampler.Measure(what, Start, times, ExitCode.Unknown);
        double simulated = SimulatedSeconds(runs[0].Output);
        return new ProcessFigure(
            part,
            what,
            $"simlab run {string.Join(' ', arguments)}",
            [
                ProcessMeasure.Of(CpuLabel, [.. runs.Select(run => run.ProcessorSeconds)]),
                ProcessMeasure.Of(SpeedLabel, [.. runs.Select(run => simulated / run.ProcessorSeconds)]),
            ]
        )
        {
            Build = tool.Build,
        };
    }

    /// <summary>
    /// Measures the first build, start-up and the first scenario in a fresh copy of the repository.
    /// </summary>
    private IEnumerable<ProcessFigure> MeasureFirstSteps(string folder)
    {
        string fresh = Path.Combine(folder, "fresh");
        CopySources(fresh);
        string simlab = Path.Combine(fresh, CliProjectPath, "bin/Release/net11.0/simlab");
        string[] build = ["build", CliProjectPath, "-c", "Release"];
        yield return MeasureStep(
            "first build, packages at hand",
            $"git clone . fresh && cd fresh && dotnet {string.Join(' ', build)}",
            () =>
                new ProcessStartInfo("dotnet", [.. build, "--disable-build-servers"])
                {
                    WorkingDirectory = fresh,
                },
            1
        );
        yield return MeasureStep(
            "start",
            "simlab --version",
            () => new ProcessStartInfo(simlab, ["--version"]),
            rounds
        );
        yield return MeasureStep(
            "first scenario",
            $"simlab run {HelloScenarioPath}",
            () => new ProcessStartInfo(simlab, ["run", HelloScenarioPath]) { WorkingDirectory = fresh },
            rounds,
            ExitCode.Failed
        );
    }

    private ProcessFigure MeasureVary(string path, params string[] flags)
    {
        string name = Path.GetFileName(path);
        string[] arguments = [path, .. flags, "--jobs", "1"];
        List<FinishedProcess> runs = sampler.Measure(
            name,
            () => tool.CreateStartInfo("vary", arguments),
            1,
            ExitCode.Unknown
        );
        return new(
            "Searches for settings",
            name,
            $"simlab vary {string.Join(' ', arguments)}",
            [ProcessMeasure.Of(CpuLabel, [.. runs.Select(run => run.ProcessorSeconds)])]
        )
        {
            Build = tool.Build,
        };
    }

    private ProcessFigure MeasureStep(
        string what,
        string command,
        Func<ProcessStartInfo> start,
        int times,
        ExitCode maxExitCode = ExitCode.Held
    ) =>
        new(
            "First build and start",
            what,
            command,
            [
                ProcessMeasure.Of(
                    "seconds",
                    [.. sampler.Measure(what, start, times, maxExitCode).Select(run => run.WallSeconds)]
                ),
            ]
        )
        {
            Build = "the output of this first build, which is not precompiled",
        };

    /// <summary>Copies the sources without build output.</summary>
    private void CopySources(string target)
    {
        IEnumerable<string> files = Directory
            .EnumerateFiles(root)
            .Concat(
                BuiltFolders.SelectMany(folder =>
                    Directory.EnumerateFiles(Path.Combine(root, folder), "*", SearchOption.AllDirectories)
                )
            );
        foreach (string path in files.Select(file => Path.GetRelativePath(root, file)))
        {
            if (!path.Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj"))
            {
                string copy = Path.Combine(target, path);
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.Copy(Path.Combine(root, path), copy);
            }
        }
    }
}
