using System.Diagnostics;
using System.Globalization;

namespace Simulation.Benchmarks.Checkers;

/// <summary>The <c>checkers</c> command, which times the checkers.</summary>
internal static class CheckersCommand
{
    private static readonly IReadOnlyList<CheckerRow> Rows =
    [
        .. LinearizabilityRow.All,
        .. SessionRow.All,
        ListAppendRow.Long,
        ListAppendRow.AllModels,
        ListAppendRow.Broken,
        ListAppendRow.VeryLong,
        .. RegisterRow.All,
        LogRow.Polled,
        LogRow.WithEffects,
    ];

    /// <summary>
    /// Prints each row's verdict, first and best wall time, best CPU time, allocation per round and peak memory.
    /// Peak memory is per process, so it is meaningful only if the row runs alone.
    /// </summary>
    /// <param name="name">The row to run, or null for all.</param>
    /// <param name="rounds">The number of times to check each history, at least 1.</param>
    public static void Run(string? name, int rounds)
    {
        foreach (CheckerRow row in Rows.Where(row => name is null || row.Name == name))
        {
            Func<string> judge = row.Prepare();
            List<double> seconds = [];
            List<double> processorSeconds = [];
            using var process = Process.GetCurrentProcess();
            string verdict = "";
            long before = GC.GetTotalAllocatedBytes();
            for (int round = 0; round < rounds; round++)
            {
                // Collect garbage from earlier rounds so that it does not count against this one.
                GC.Collect();
                process.Refresh();
                TimeSpan spent = process.TotalProcessorTime;
                var watch = Stopwatch.StartNew();
                verdict = judge();
                seconds.Add(watch.Elapsed.TotalSeconds);
                process.Refresh();
                processorSeconds.Add((process.TotalProcessorTime - spent).TotalSeconds);
            }

            long allocated = (GC.GetTotalAllocatedBytes() - before) / rounds;
            Console.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{row.Name}: {verdict}; first {seconds[0]:F3} s, best {seconds.Min():F3} s, CPU {processorSeconds.Min():F3} s, "
                )
                    + string.Create(
                        CultureInfo.InvariantCulture,
                        $"{allocated >> 20} MB per round, peak {process.PeakWorkingSet64 >> 20} MB "
                    )
                    + $"(goal: {row.Goal})"
            );
        }
    }
}
