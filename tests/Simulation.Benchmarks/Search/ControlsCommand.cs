using System.Globalization;
using Simulation.Kernel.Determinism;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simulation.Benchmarks.Search;

/// <summary>
/// The <c>controls</c> command, which runs correct designs with random faults. It prints the CPU time of a trial and
/// the
/// labels of the failures as a Markdown table.
/// </summary>
internal static class ControlsCommand
{
    /// <summary>Runs every design of some scenarios.</summary>
    /// <param name="scenarios">The name and the text of each scenario.</param>
    /// <param name="firstSeed">The first seed.</param>
    /// <param name="limit">The number of seeds, and the CPU time after which a scenario starts no further one.</param>
    public static void Run(
        IEnumerable<(string Name, string Text)> scenarios,
        int firstSeed,
        SearchLimit limit
    )
    {
        DeterminismLayer.Install();
        Console.WriteLine("| scenario | trials | CPU ms per trial | failures |");
        Console.WriteLine("|---|--:|--:|---|");
        foreach ((string name, string text) in scenarios)
        {
            TimeSpan end = Environment.CpuUsage.TotalTime + limit.Cpu;
            IEnumerable<Trial> trials =
                from seed in Enumerable
                    .Range(firstSeed, limit.Trials)
                    .TakeWhile(_ => Environment.CpuUsage.TotalTime < end)
                from cell in PlantedBug.Load(text, new TrialDraw(0, (ulong)seed, []))
                select RunTrial(cell);
            Console.WriteLine($"| `{name}` | {Describe([.. trials])} |");
        }
    }

    private static Trial RunTrial(ScenarioCell cell)
    {
        TimeSpan start = Environment.CpuUsage.TotalTime;
        RunResult run = ScenarioRunner.Run(cell, new RunOptions { NamesObserved = false });
        string name = string.Concat(cell.Cell.Select(pair => pair.Value + " ")) + $"seed {cell.Seed}";
        return new Trial(name, Environment.CpuUsage.TotalTime - start, FailureSignature.Of(run));
    }

    private static string Describe(Trial[] trials)
    {
        IEnumerable<string> failures =
            from trial in trials
            where trial.Failure is not null
            group trial.Name by trial.Failure into same
            select $"`{same.Key}` ({string.Join(", ", same)})";
        double cpu = trials.Average(trial => trial.Cpu.TotalMilliseconds);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{trials.Length} | {cpu:F0} | {string.Join(", ", failures)}"
        );
    }

    private sealed record Trial(string Name, TimeSpan Cpu, FailureSignature? Failure);
}
