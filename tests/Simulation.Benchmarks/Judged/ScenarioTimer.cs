using System.Diagnostics;
using System.Globalization;
using Simulation.Catalogue;
using Simulation.Kernel.Determinism;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Benchmarks.Judged;

/// <summary>Times repeated runs of a scenario, including its checks.</summary>
internal static class ScenarioTimer
{
    /// <summary>
    /// Prints <c>simlab NAME OPERATIONS EVENTS wall_seconds speedup cpu_seconds cpu_speedup events_per_cpu_second
    /// cpu_speedup_without_checks</c> for each round. A speedup is simulated time divided by elapsed time. The
    /// first round includes JIT compilation. On a shared machine, CPU time is more reliable than wall time.
    /// </summary>
    public static void Run(string name, string scenario, int rounds)
    {
        ScenarioCell cell = Load(name, scenario);
        for (int round = 0; round < rounds; round++)
        {
            GC.Collect();
            TimeSpan before = Environment.CpuUsage.TotalTime;
            var watch = Stopwatch.StartNew();
            TimeSpan simulating = default;
            var options = new RunOptions
            {
                Progress = _ => simulating = Environment.CpuUsage.TotalTime - before,
            };
            RunResult result = ScenarioRunner.Run(cell, options);
            double seconds = watch.Elapsed.TotalSeconds;
            double cpuSeconds = (Environment.CpuUsage.TotalTime - before).TotalSeconds;
            CheckHeld(result);
            int operations = result.Workloads.Sum(workload => workload.History.Operations.Count);
            double simulated = cell.Options.Duration.TotalSeconds;
            Console.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"simlab {name} {operations} {result.EventCount} {seconds:F3} {simulated / seconds:F1}x "
                        + $"{cpuSeconds:F3} {simulated / cpuSeconds:F1}x {result.EventCount / cpuSeconds:F0}/s "
                        + $"{simulated / simulating.TotalSeconds:F1}x"
                )
            );
        }
    }

    /// <summary>Times a scenario file that has a single design.</summary>
    public static void RunFile(string path, int rounds) =>
        Run(Path.GetFileNameWithoutExtension(path), File.ReadAllText(path), rounds);

    /// <summary>
    /// Prints <c>simlab NAME-memory SIMULATED_SECONDS bytes_in_use</c> after each tenth of a run. Each sample
    /// forces a full garbage collection, so this does not measure speed.
    /// </summary>
    public static void RunForMemory(string name, string scenario)
    {
        const int tenths = 10;
        ScenarioCell cell = Load(name, scenario);
        int lastTenth = 0;
        ScenarioRunner.Run(cell, new RunOptions { Progress = PrintMemory });

        void PrintMemory(double progress)
        {
            if ((int)Math.Round(progress * tenths * tenths) / tenths is int tenth && tenth > lastTenth)
            {
                lastTenth = tenth;
                double simulated = cell.Options.Duration.TotalSeconds * tenth / tenths;
                Console.WriteLine(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"simlab {name}-memory {simulated:F0} {GC.GetTotalMemory(forceFullCollection: true)}"
                    )
                );
            }
        }
    }

    /// <summary>
    /// Runs scenarios alternately and prints <c>simlab NAME cpu_seconds ratio</c> for each. The figures are the
    /// median CPU time and the median ratio to the first scenario in the same round. A warm-up round runs first.
    /// </summary>
    public static void Compare(IReadOnlyList<(string Name, string Text)> scenarios, int rounds)
    {
        ScenarioCell[] cells = [.. scenarios.Select(one => Load(one.Name, one.Text))];
        Array.ForEach(cells, cell => ProcessorSeconds(cell));
        double[][] times =
        [
            .. Enumerable.Range(0, rounds).Select(_ => Array.ConvertAll(cells, ProcessorSeconds)),
        ];
        for (int index = 0; index < cells.Length; index++)
        {
            double seconds = times.Select(round => round[index]).Order().ElementAt(rounds / 2);
            double ratio = times.Select(round => round[index] / round[0]).Order().ElementAt(rounds / 2);
            Console.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"simlab {scenarios[index].Name} {seconds:F3} {ratio:F3}"
                )
            );
        }
    }

    /// <summary>
    /// Runs scenarios alternately and returns the least CPU time of each. The first one warms up the code.
    /// </summary>
    public static double[] LeastProcessorSeconds(string name, string[] scenarios, int rounds)
    {
        ScenarioCell[] cells = Array.ConvertAll(scenarios, text => Load(name, text));
        ProcessorSeconds(cells[0]);
        return Enumerable
            .Range(0, rounds)
            .Select(_ => Array.ConvertAll(cells, ProcessorSeconds))
            .Aggregate((least, round) => [.. least.Zip(round, Math.Min)]);
    }

    private static double ProcessorSeconds(ScenarioCell cell)
    {
        GC.Collect();
        TimeSpan before = Environment.CpuUsage.TotalTime;
        CheckHeld(ScenarioRunner.Run(cell, new RunOptions()));
        return (Environment.CpuUsage.TotalTime - before).TotalSeconds;
    }

    private static void CheckHeld(RunResult result)
    {
        if (result.Expectations.FirstOrDefault(one => one.Judgement != Judgement.Held) is { } broken)
        {
            throw new InvalidOperationException($"{broken.That}: {broken.Because}");
        }
    }

    private static ScenarioCell Load(string name, string scenario)
    {
        DeterminismLayer.Install();
        LoadResult loaded = ScenarioLoader.Load(
            name + ".yaml",
            scenario,
            new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
        );
        return loaded.Cells is [var cell]
            ? cell
            : throw new InvalidOperationException(
                $"{name} is not one valid design: {string.Join('\n', loaded.Problems)}"
            );
    }
}
