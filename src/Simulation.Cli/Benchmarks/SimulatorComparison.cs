using System.Diagnostics;
using System.Globalization;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Reports;
using Simulation.Reports.Benchmarks;

namespace Simulation.Cli.Benchmarks;

/// <summary>
/// Runs one workload on simlab and other simulators, interleaved so that background load affects all alike.
/// </summary>
/// <param name="shell">Receives progress messages.</param>
/// <param name="root">The root of the clone, whose benchmarks are already built.</param>
/// <param name="messageFraction">The fraction of the messages to send, up to 1.</param>
internal sealed class SimulatorComparison(Shell shell, string root, double messageFraction)
{
    private static readonly int[] NodeCounts = [100, 10_000, 100_000];

    /// <summary>Measures each simulator at each size.</summary>
    /// <param name="simulators">The simulators. Those that are not installed are reported as missing.</param>
    /// <param name="rounds">The number of samples per simulator and size.</param>
    public IReadOnlyList<SimulatorFigure> Run(IReadOnlyList<OtherSimulator> simulators, int rounds)
    {
        string folder = Directory.CreateTempSubdirectory("simlab-bench-").FullName;
        try
        {
            string?[] versions = [.. simulators.Select(one => Prepare(one, folder))];
            List<SimulatorLap>[] laps = [.. simulators.Select(_ => new List<SimulatorLap>())];
            for (int round = 1; round <= rounds; round++)
            {
                shell.Say($"comparing simulators, round {round} of {rounds}");
                foreach (int size in Enumerable.Range(0, NodeCounts.Length))
                {
                    foreach (
                        int index in Enumerable.Range(0, laps.Length).Where(one => versions[one] != null)
                    )
                    {
                        laps[index].AddRange(Measure(simulators[index], size, folder));
                    }
                }
            }

            return
            [
                .. simulators.Select(
                    (one, index) =>
                        new SimulatorFigure(one.Name, versions[index], one.InstallHint, Merge(laps[index]))
                ),
            ];
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Builds a simulator's benchmark. Returns its version, or null if it is unavailable.</summary>
    private string? Prepare(OtherSimulator simulator, string folder)
    {
        FinishedProcess? version =
            simulator.VersionCommand.Count == 0 ? null : Start(simulator.VersionCommand, folder, 0, 0);
        FinishedProcess? build =
            version is { ExitCode: not 0 } || simulator.BuildCommand.Count == 0
                ? null
                : Start(simulator.BuildCommand, folder, 0, 0);
        if (build is { ExitCode: not 0 })
        {
            shell.Say($"{simulator.Name} failed to build:\n{build.Output}{build.Error}");
        }

        if ((version ?? build) is { ExitCode: not 0 } || build is { ExitCode: not 0 })
        {
            shell.Say($"skipping {simulator.Name}; it needs: {simulator.InstallHint}");
            return null;
        }

        return version?.Output.Trim()
            ?? (
                simulator.Key == OtherSimulator.SimlabKey
                    ? ConditionsWatch.Version
                    : $".NET {Environment.Version}"
            );
    }

    private IEnumerable<SimulatorLap> Measure(OtherSimulator simulator, int size, string folder)
    {
        if (shell.IsInterrupted)
        {
            throw new CommandFailure(ExitCode.Interrupted, "interrupted");
        }

        long messages = (long)(simulator.MillionMessages[size] * 1e6 * messageFraction);
        FinishedProcess run = Start(simulator.RunCommand, folder, NodeCounts[size], messages);
        if (run.ExitCode == 0 && SimulatorLap.Find(run.Output) is { } lap)
        {
            return [lap];
        }

        shell.Say($"{simulator.Name} failed with {NodeCounts[size]} nodes:\n{run.Output}{run.Error}");
        return [];
    }

    private FinishedProcess Start(IReadOnlyList<string> command, string folder, int nodes, long messages)
    {
        string[] words =
        [
            .. command.Select(word =>
                word.Replace(
                        "{sources}",
                        Path.Combine(root, "tests/OtherSimulators"),
                        StringComparison.Ordinal
                    )
                    .Replace("{folder}", folder, StringComparison.Ordinal)
                    .Replace(
                        "{nodes}",
                        nodes.ToString(CultureInfo.InvariantCulture),
                        StringComparison.Ordinal
                    )
                    .Replace(
                        "{messages}",
                        messages.ToString(CultureInfo.InvariantCulture),
                        StringComparison.Ordinal
                    )
            ),
        ];
        return FinishedProcess.Run(new ProcessStartInfo(words[0], words[1..]));
    }

    private static IReadOnlyList<SimulatorLap> Merge(List<SimulatorLap> laps) =>
        [
            .. laps.GroupBy(lap => (lap.Nodes, lap.Messages))
                .Select(size => new SimulatorLap(
                    size.Key.Nodes,
                    size.Key.Messages,
                    [.. size.SelectMany(lap => lap.Seconds)]
                )),
        ];
}
