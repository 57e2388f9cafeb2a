using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Records the state of each component, or of each of its shards, on each node.</summary>
internal sealed class UnitRecorder
{
    private readonly World _world;
    private readonly TopologyMembers _members;
    private readonly HashSet<int> _spareNodes;
    private readonly HashSet<int> _startingProcesses = [];
    private readonly OrderedDictionary<(int Member, int? Shard, int Node), Site> _sites = [];
    private readonly Dictionary<int, List<Site>> _sitesByNode = [];

    /// <summary>The last incarnation in which each process was seen alive, by its index.</summary>
    private readonly Dictionary<int, int> _liveIncarnations = [];
    private int _processCount;

    public UnitRecorder(World world, TopologyMembers members)
    {
        (_world, _members) = (world, members);
        _spareNodes =
        [
            .. from node in world.Topology.Nodes where node.State == NodeState.Down select node.Index,
        ];
        world.Roles.StartUpChanged += SetStarting;
        world.Roles.LeaderChanged += change =>
        {
            if (!change.Leads)
            {
                SetStarting(change.Process, isStarting: false);
            }
        };
        Sample();
    }

    /// <summary>Records the changes that raise no event, such as a new pod.</summary>
    public void Sample()
    {
        if (_processCount < _world.Processes.Count)
        {
            AddNewProcesses();
        }

        foreach (Site site in _sites.Values)
        {
            Sample(site);
        }
    }

    /// <summary>Returns whether a node started switched off, so that being down is no failure.</summary>
    public bool IsSpare(Node node) => _spareNodes.Contains(node.Index);

    /// <summary>Returns the units that ever ran. The routers and helpers of a sharded store are left out.</summary>
    public IEnumerable<TopologyUnit> ToUnits()
    {
        HashSet<int> sharded = [.. from key in _sites.Keys where key.Shard is not null select key.Member];
        return from site in _sites
            where
                site.Value.States.Count > 0
                && (site.Key.Shard is not null || !sharded.Contains(site.Key.Member))
            orderby site.Key
            select new TopologyUnit(site.Key.Member, site.Key.Shard, site.Key.Node, [.. site.Value.States]);
    }

    private void SetStarting(ProcessRef process, bool isStarting)
    {
        if (isStarting ? _startingProcesses.Add(process.Index) : _startingProcesses.Remove(process.Index))
        {
            _sitesByNode.GetValueOrDefault(process.Node.Index)?.ForEach(Sample);
        }
    }

    private void AddNewProcesses()
    {
        foreach (
            IGrouping<int?, ProcessRef> added in _world.Processes.Skip(_processCount).GroupBy(_members.Of)
        )
        {
            if (added.Key is not { } member || _members.ComponentAt(member) is not { } component)
            {
                continue;
            }

            // A service's autoscaler and a store's arbiter are not replicas.
            IEnumerable<ProcessRef> replicas = component.IsService
                ? added.IntersectBy(component.Replicas.Select(one => one.Index), one => one.Index)
                : added.ExceptBy(component.Applications.Select(one => one.Index), one => one.Index);
            foreach (ProcessRef process in replicas.Any() ? replicas : added)
            {
                SiteOf(member, component, process).Processes.Add(process);
            }
        }

        _processCount = _world.Processes.Count;
    }

    private Site SiteOf(int member, Component component, ProcessRef process)
    {
        Node node = process.Node;
        if (!_sitesByNode.TryGetValue(node.Index, out List<Site>? neighbours))
        {
            _sitesByNode[node.Index] = neighbours = [];
            node.StateChanged += () => neighbours.ForEach(Sample);
            node.ProcessFaultChanged += () => neighbours.ForEach(Sample);
        }

        (int, int?, int) key = (member, process.Shard, node.Index);
        if (!_sites.TryGetValue(key, out Site? site))
        {
            neighbours.Add(_sites[key] = site = new Site(component, node));
        }

        return site;
    }

    private void Sample(Site site)
    {
        UnitState before = site.States is [.., var last] ? last : default;
        UnitState now = Count(site);
        if (site.Node.State == NodeState.Down)
        {
            // Pods leave their slots when their node fails.
            int total = IsSpare(site.Node) ? 0 : before.Total;
            now = new UnitState { Total = total, Down = total };
        }

        if (now != before with { Time = SimTime.Zero })
        {
            site.States.Add(now with { Time = _world.Loop.Now });
        }
    }

    private UnitState Count(Site site)
    {
        (int total, int down, int paused, bool isStarting) = (0, 0, 0, false);
        foreach (ProcessRef process in site.Processes)
        {
            bool isCrashed = process.Faults is { IsCrashed: true } || HasExited(process);
            if ((process.IsOccupied || isCrashed) && site.Component.ShouldBeRunning(process))
            {
                total++;
                down += isCrashed ? 1 : 0;
                paused += isCrashed || process.IsUp ? 0 : 1;
                isStarting |= _startingProcesses.Contains(process.Index);
            }
        }

        // Except in a service, the processes on a node are the parts of one replica, such as a log and its front end.
        int most = site.Component.IsService ? total : Math.Min(total, 1);
        return new UnitState(SimTime.Zero, most, Math.Min(down, most), Math.Min(paused, most), isStarting);
    }

    /// <summary>Returns whether a process has ended without a fault, and has not restarted yet.</summary>
    private bool HasExited(ProcessRef process)
    {
        if (process.CurrentProcess is { } current)
        {
            _liveIncarnations[process.Index] = process.Incarnation;
            return current.HasProgramExited;
        }

        return process.Slot is null
            && _liveIncarnations.GetValueOrDefault(process.Index, -1) == process.Incarnation;
    }

    private sealed record Site(Component Component, Node Node)
    {
        public List<ProcessRef> Processes { get; } = [];

        public List<UnitState> States { get; } = [];
    }
}
