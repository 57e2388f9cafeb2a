using Simulation.Kernel.Tracing;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>Detects whether two runs had the same faults.</summary>
internal static class FaultPlan
{
    private static readonly string[] FaultBlockKeys = ["faults:", "swarm:"];

    /// <summary>
    /// Returns a hash of the scenario's fault definitions and injection times. It excludes the affected
    /// nodes, because <c>the leader</c> differs between designs, and the times of triggered faults.
    /// </summary>
    public static ulong Fingerprint(RunResult run) =>
        Trace.Hash(
            string.Join('\n', Lines(run.ResolvedScenario))
                + string.Concat(
                    run.Faults.Select(fault =>
                        $"\n{fault.Id} {fault.Kind} {fault.SetOffBy ?? $"{fault.Start.Nanoseconds}"}"
                    )
                )
        );

    /// <summary>Returns a warning if runs that differ only in their <c>design</c> have different faults.</summary>
    internal static IEnumerable<string> Differences(Report report) =>
        (
            from run in report.Runs
            from design in run.Cell
            where design.Key == "design"
            group (Name: design.Value, Faults: string.Join('\n', Lines(run.ResolvedScenario))) by (
                run.Seed,
                string.Join(' ', run.Cell.Except([design]))
            ) into alike
            let first = alike.First()
            let others = alike.Where(one => one.Faults != first.Faults).Select(one => one.Name).ToList()
            where others.Count > 0
            select $"The faults of {string.Join(", ", others)} differ from those of {first.Name}."
        ).Take(1);

    private static IEnumerable<string> Lines(string resolved)
    {
        bool isInside = false;
        foreach (string line in resolved.Split('\n'))
        {
            if (line.Length > 0 && !char.IsWhiteSpace(line[0]))
            {
                isInside = Array.Exists(FaultBlockKeys, block =>
                    line.StartsWith(block, StringComparison.Ordinal)
                );
            }

            if (isInside)
            {
                yield return line;
            }
        }
    }
}
