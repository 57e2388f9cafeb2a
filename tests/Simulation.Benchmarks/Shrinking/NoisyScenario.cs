using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Scenarios.Search;

namespace Simulation.Benchmarks.Shrinking;

/// <summary>Hides a planted bug among unrelated faults, and sets the total number of clients to five.</summary>
internal static class NoisyScenario
{
    private const int Clients = 5;

    /// <summary>Faults that a correct store tolerates.</summary>
    private const string Noise = """
        swarm:
          chance: 100%
          at: 3s
          faults: [packet-loss, latency, bandwidth, duplicate, reorder, flap, slow-cpu, slow-node, lossy-nic,
            one-way-slow, brownout, disk-latency, limping-disk, disk-stall, disk-error, clock-skew, clock-drift,
            clock-jump, clock-strobe, ntp-lost]
        """;

    /// <summary>Returns the text of the scenario with the noise added.</summary>
    public static string Of(string planted)
    {
        YamlMap root = Read(planted);
        YamlMap swarm = Read(Noise);
        root = root.With(swarm.EntryOf("swarm")!.Key, swarm["swarm"]!);
        YamlEntry load = root.EntryOf("workload")!;
        var list = (YamlList)load.Value;
        return ResolvedYamlWriter.Write(
            root.With(
                load.Key,
                list with
                {
                    Items =
                    [
                        .. list.Items.Select(
                            (item, workloadIndex) =>
                                LimitClients((YamlMap)item, workloadIndex, list.Items.Count)
                        ),
                    ],
                }
            )
        );
    }

    /// <summary>Runs a scenario with a seed and returns its first failure, or null if it passes.</summary>
    public static (ScenarioCell Cell, RunResult Run, FailureSignature Signature)? Failure(
        string text,
        ulong? seed
    )
    {
        LoadResult loaded = ScenarioLoader.Load(
            "noisy.yaml",
            text,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds,
                ReadFile = _ => null,
                Seed = seed,
                IsLargeMeant = true,
            }
        );
        foreach (ScenarioCell cell in loaded.Cells)
        {
            RunResult run = ScenarioRunner.Run(cell, new RunOptions());
            if (FailureSignature.Of(run) is { } signature)
            {
                return (cell, run, signature);
            }
        }

        return null;
    }

    private static YamlMap Read(string text) => (YamlMap)YamlReader.Read("noise", text, new ProblemList())!;

    /// <summary>Gives a workload its part of the clients, spread over its regions.</summary>
    private static YamlMap LimitClients(YamlMap workload, int workloadIndex, int count)
    {
        int own = Share(Clients, workloadIndex, count);
        if (workload["clients"] is not YamlMap clients)
        {
            return workload;
        }

        IReadOnlyList<YamlEntry> regions = clients.Entries;
        return workload.With(
            workload.EntryOf("clients")!.Key,
            clients with
            {
                Entries =
                [
                    .. regions.Select(
                        (region, index) =>
                            region with
                            {
                                Value = new YamlScalar(
                                    clients.Span,
                                    $"{Share(own, index, regions.Count)}",
                                    IsPlain: true
                                ),
                            }
                    ),
                ],
            }
        );
    }

    private static int Share(int all, int index, int count) => Math.Max(1, (all + count - 1 - index) / count);
}
