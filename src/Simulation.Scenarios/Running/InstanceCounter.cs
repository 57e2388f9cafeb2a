using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Running;

/// <summary>Counts the running replicas or pods of each component on each node.</summary>
/// <remarks>
/// A replica can consist of several processes, such as a log and its front end. Processes whose names differ only in
/// numbers are of one type, and the count is that of the most numerous type.
/// </remarks>
internal sealed class InstanceCounter(LiveRun live, TopologyMembers members)
{
    private Site[] _sites = [];
    private int _processCount;

    /// <summary>Adds a change for each count that differs from that of the previous call.</summary>
    public void Sample(SimTime time, List<TopologyChange> changes)
    {
        if (_processCount != live.World.Processes.Count)
        {
            _processCount = live.World.Processes.Count;
            FindSites();
        }

        foreach (Site site in _sites)
        {
            (Counts before, Counts now) = (site.Counts, site.Count());
            site.Counts = now;
            void Add(TopologyQuantity quantity, int previous, int value)
            {
                if (value != previous)
                {
                    changes.Add(new TopologyChange(time, quantity, site.Node, site.Member, value));
                }
            }

            Add(TopologyQuantity.Instances, before.Total, now.Total);
            Add(TopologyQuantity.CrashedInstances, before.Crashed, now.Crashed);
            Add(TopologyQuantity.PausedInstances, before.Paused, now.Paused);
        }
    }

    /// <summary>Returns the member that a process belongs to, or null if it is not part of a component.</summary>
    public int? MemberOf(ProcessRef process) =>
        !process.Node.IsClient && process.Owner?.Component is { } name ? members.FindComponent(name) : null;

    private static string TypeOf(ProcessRef process) =>
        string.Concat(process.GroupName.Where(letter => !char.IsAsciiDigit(letter)));

    private void FindSites()
    {
        Dictionary<(int, int), Counts> counts = _sites.ToDictionary(
            site => (site.Member, site.Node),
            site => site.Counts
        );
        Dictionary<ProcessRef, Component> servedBy = new(ReferenceEqualityComparer.Instance);
        foreach (Component component in live.Components)
        {
            foreach (ProcessRef replica in component.Replicas)
            {
                servedBy.TryAdd(replica, component);
            }
        }

        HashSet<int> arbiters = [.. live.Components.SelectMany(one => one.Arbiters).Select(one => one.Index)];
        _sites =
        [
            .. from process in live.World.Processes
            let member = MemberOf(process)
            where member is not null && !arbiters.Contains(process.Index)
            group process by (Member: member.Value, Node: process.Node.Index) into site
            let types = site.GroupBy(
                TypeOf,
                process => new Instance(process, servedBy.GetValueOrDefault(process))
            )
            select new Site(site.Key.Member, site.Key.Node, [.. types.Select(type => type.ToArray())])
            {
                Counts = counts.GetValueOrDefault(site.Key),
            },
        ];
    }

    /// <summary>A process, with the component that it is a replica of, if there is one.</summary>
    private sealed record Instance(ProcessRef Process, Component? ReplicaOf);

    /// <summary>The processes of one component on one node, grouped by type.</summary>
    private sealed record Site(int Member, int Node, Instance[][] Types)
    {
        /// <summary>The counts of the most recent sample.</summary>
        public Counts Counts { get; set; }

        public Counts Count()
        {
            Counts most = default;
            foreach (Instance[] type in Types)
            {
                (int total, int crashed, int paused) = (0, 0, 0);
                foreach ((ProcessRef process, Component? component) in type)
                {
                    if (process.IsOccupied && component?.ShouldBeRunning(process) != false)
                    {
                        total++;
                        crashed += process.Faults is { IsCrashed: true } ? 1 : 0;
                        paused += process.Faults is { IsCrashed: false, IsPaused: true } ? 1 : 0;
                    }
                }

                most = total > most.Total ? new Counts(total, crashed, paused) : most;
            }

            return most;
        }
    }

    private readonly record struct Counts(int Total, int Crashed, int Paused);
}
