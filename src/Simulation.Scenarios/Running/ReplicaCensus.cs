using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Scenarios.Running;

/// <summary>A running replica of a component.</summary>
/// <param name="Node">The name of its node.</param>
/// <param name="Roles">The roles of its processes, sorted by name.</param>
/// <param name="LeadingRole">Its role if it is a leader or primary, and null otherwise.</param>
/// <param name="ReceivedCount">The number of messages that it has been sent.</param>
internal sealed record CensusEntry(
    string Node,
    IReadOnlyList<string> Roles,
    string? LeadingRole,
    long ReceivedCount
);

/// <summary>Records the replicas of each component at the end of a run, without changing the run.</summary>
internal sealed class ReplicaCensus
{
    /// <summary>The role of the processes that decide a store's failovers.</summary>
    public const string ArbiterRole = "arbiter";

    private readonly Dictionary<string, IReadOnlyList<string>> _hosts = new(StringComparer.Ordinal);
    private readonly HashSet<string> _arbitrated = new(StringComparer.Ordinal);
    private readonly MessageCounter _counter = new();
    private readonly Dictionary<string, IReadOnlyList<CensusEntry>> _replicas = new(StringComparer.Ordinal);
    private readonly HashSet<string> _usedNodes = new(StringComparer.Ordinal);

    /// <summary>The nodes that host a process, apart from those of clients.</summary>
    public IEnumerable<string> UsedNodes => _usedNodes.Order(StringComparer.Ordinal);

    /// <inheritdoc cref="RunNotes.AddedVoters"/>
    public IReadOnlyList<string> AddedVoters { get; private set; } = [];

    /// <summary>Returns whether a node hosts a process.</summary>
    public bool IsUsed(string node) => _usedNodes.Contains(node);

    /// <summary>Returns a component's running replicas, or null if it has no processes.</summary>
    public IReadOnlyList<CensusEntry>? Of(string component) => _replicas.GetValueOrDefault(component);

    /// <summary>Returns the nodes on which a component has a replica, or can start one.</summary>
    public IReadOnlyList<string> HostsOf(string component) => _hosts.GetValueOrDefault(component, []);

    /// <summary>Returns whether separate processes decide a component's failovers.</summary>
    public bool HasArbiter(string component) => _arbitrated.Contains(component);

    /// <summary>Starts to count the messages that each process is sent.</summary>
    public void Attach(World world) => world.Network.AddRule(_counter);

    /// <summary>Returns the recorded data, for a census in another process.</summary>
    public CensusSnapshot ToSnapshot() => new(_replicas, [.. _usedNodes], _hosts, [.. _arbitrated]);

    /// <summary>Adds the data that a census in another process has recorded.</summary>
    public void Restore(CensusSnapshot snapshot)
    {
        _usedNodes.UnionWith(snapshot.UsedNodes);
        _arbitrated.UnionWith(snapshot.Arbitrated);
        foreach (var (component, replicas) in snapshot.Replicas)
        {
            (_replicas[component], _hosts[component]) = (replicas, snapshot.Hosts[component]);
        }
    }

    /// <summary>Records the current replicas.</summary>
    public void Take(World world, IEnumerable<string> components)
    {
        AddedVoters = RunNotes.Of(world).AddedVoters;
        _usedNodes.UnionWith(
            world.Processes.Where(process => !process.Node.IsClient).Select(process => process.Node.Name)
        );
        foreach (string component in components)
        {
            if (FaultTargets.ReplicasOf(world, component) is { } replicas)
            {
                _replicas[component] = [.. replicas.Select(processes => StateOf(world.Roles, processes))];
                var own = ComponentProcesses.Of(world, component);
                _hosts[component] =
                [
                    .. own.All.Select(one => one.Node.Name).Distinct(StringComparer.Ordinal),
                ];
                if (own.Applications.Any(one => world.Roles.Of(one) == ArbiterRole))
                {
                    _arbitrated.Add(component);
                }
            }
        }
    }

    private CensusEntry StateOf(Roles roles, ProcessRef[] processes) =>
        new(
            processes[0].Node.Name,
            [
                .. processes
                    .Select(roles.Of)
                    .Except([""], StringComparer.Ordinal)
                    .Order(StringComparer.Ordinal),
            ],
            processes.Where(roles.IsLeading).Select(roles.Of).FirstOrDefault(),
            processes.Sum(process => _counter.Counts.GetValueOrDefault(process))
        );

    private sealed class MessageCounter : PacketRule
    {
        public Dictionary<ProcessRef, long> Counts { get; } = new(ReferenceEqualityComparer.Instance);

        public override PacketFate Decide(in Packet packet)
        {
            Counts[packet.Target] = Counts.GetValueOrDefault(packet.Target) + 1;
            return PacketFate.Pass;
        }
    }
}
