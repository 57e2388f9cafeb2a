using System.Globalization;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Stores.Quorum;

namespace Simulation.KnownAnswers.Replication;

/// <summary>
/// Runs a five-node quorum store. Three nodes replicate the probed keys, one coordinates writes and one
/// coordinates reads, so that each message leg has its own latency. Disks take no time, and all repair
/// mechanisms are off.
/// </summary>
/// <remarks>
/// Source: the WARS model of Bailis et al., "Probabilistically Bounded Staleness for Practical Partial
/// Quorums", PVLDB 5(8), 2012, section 4.1.
/// </remarks>
internal sealed record QuorumTrial
{
    private const int ReplicaCount = 3;
    private const int ProbeCount = 20;

    public required int WriteQuorum { get; init; }

    public required int ReadQuorum { get; init; }

    /// <summary>The latency of a write request to a replica (W in WARS), in nanoseconds.</summary>
    public required Distribution WriteLeg { get; init; }

    /// <summary>
    /// The latency of the acknowledgement, the read request and the read response (A, R and S).
    /// </summary>
    public required Distribution OtherLegs { get; init; }

    /// <summary>The delays between a write's acknowledgement and its reads, in ascending order.</summary>
    public required IReadOnlyList<SimDuration> ReadDelays { get; init; }

    /// <summary>The time between the last read of a version and the next write.</summary>
    public required SimDuration PauseBeforeWrite { get; init; }

    /// <summary>The number of writes.</summary>
    public required int WriteCount { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>Whether each request reaches only a random quorum instead of all replicas.</summary>
    public bool HasFixedQuorums { get; init; }

    /// <summary>The rule that limits which replicas are reached, or null for all.</summary>
    public FixedQuorumRule? QuorumRule { get; private init; }

    public QuorumFindings Run()
    {
        using World world = Simulator.Current.CreateWorld(Seed);
        var truth = new GroundTruth();
        Node[] nodes =
        [
            .. Enumerable.Range(1, ReplicaCount).Select(home => AddNode(world, $"home-{home}", "homes")),
            AddNode(world, "writer", "writer"),
            AddNode(world, "reader", "reader"),
        ];
        SetLegLatencies(world);
        IReadOnlyList<ProcessRef> replicas = QuorumStore.Deploy(
            // The regions only set the latencies, so the replicas must not be spread over them.
            new StoreDeployment(world, "store", nodes, truth)
            {
                Placement = new() { Rule = PlacementRule.InOrder },
            },
            CreateOptions()
        );
        QuorumTrial trial = this;
        if (HasFixedQuorums)
        {
            var reach = new FixedQuorumRule(
                nodes[..ReplicaCount],
                world.Random.Split("reach"),
                WriteQuorum,
                ReadQuorum
            );
            world.Network.AddRule(reach);
            trial = this with { QuorumRule = reach };
        }

        var findings = new QuorumFindings(ReadDelays.Count);
        Node client = world.Topology.AddNode("client", new Place("", "client", ""), isClient: true);
        int probes = HasFixedQuorums ? 1 : ProbeCount;
        string[] keys = [.. KeysOnReplicasOnly(truth).Take(probes)];
        for (int probe = 0; probe < probes; probe++)
        {
            int number = probe;
            world.Deploy(client, string.Create(CultureInfo.InvariantCulture, $"probe-{number}"), () =>
                new QuorumProbe(number, keys[number], trial, findings, (replicas[ReplicaCount], replicas[^1]))
            );
        }

        while (findings.WriteLatencies.Count < WriteCount)
        {
            world.RunUntil(world.Loop.Now + 10.Seconds);
        }

        return findings;
    }

    /// <summary>Returns keys that neither coordinator replicates.</summary>
    private static IEnumerable<string> KeysOnReplicasOnly(GroundTruth truth) =>
        Enumerable
            .Range(0, 1_000_000)
            .Select(number => string.Create(CultureInfo.InvariantCulture, $"k{number}"))
            .Where(key => truth.HomesOf!(key).All(home => home < ReplicaCount));

    private static Node AddNode(World world, string name, string region)
    {
        Node node = world.Topology.AddNode(name, new Place("", region, ""));
        node.Device.SyncLatency = Distribution.Constant(0);
        return node;
    }

    private void SetLegLatencies(World world)
    {
        world.Topology.SetLinks((_, _) => true, new LinkProfile { Latency = Distribution.Constant(0) });
        world.Topology.SetLinks(
            (source, target) => source.Region == "homes" || target.Region == "homes",
            new LinkProfile { Latency = OtherLegs }
        );
        world.Topology.SetLinks(
            (source, target) => source.Region == "writer" && target.Region == "homes",
            new LinkProfile { Latency = WriteLeg }
        );
    }

    private QuorumOptions CreateOptions() =>
        new()
        {
            Copies = ReplicaCount,
            ReadQuorum = ReadQuorum,
            WriteQuorum = WriteQuorum,
            Versions = VersionOrder.LastWriterWins,
            HintedHandoff = false,
            HandoffInterval = 1_000_000.Seconds,
            ReadRepair = false,
            AntiEntropyInterval = null,
            FallbackAfter = 1.Milliseconds,
            RequestTimeout = HasFixedQuorums ? 10.Milliseconds : 60.Seconds,
            SuspectFor = 1.Milliseconds,
        };
}
