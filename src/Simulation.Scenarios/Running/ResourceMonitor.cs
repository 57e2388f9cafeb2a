using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Samples the utilization and queue length of every resource after the warm-up.</summary>
internal sealed class ResourceMonitor
{
    private const int SamplesPerThird = 16;

    private readonly World _world;
    private readonly List<Usage> _usages = [];
    private int _sampleCount;

    /// <summary>Makes the world record its resources. Call this before any component is deployed.</summary>
    public ResourceMonitor(World world, ScenarioCell cell)
    {
        _world = world;
        world.Resources = [];
        SimDuration measured = cell.Options.Duration - cell.Options.Warmup;
        Times =
        [
            .. Enumerable
                .Range(0, (3 * SamplesPerThird) + 1)
                .Select(index =>
                    SimTime.Zero + cell.Options.Warmup + measured.Scale(index, 3 * SamplesPerThird)
                ),
        ];
    }

    /// <summary>The times at which <see cref="Sample"/> must be called.</summary>
    public IReadOnlyList<SimTime> Times { get; }

    /// <summary>Reads all resources whose process is still running.</summary>
    public void Sample()
    {
        if (_sampleCount == 0)
        {
            _world.Resources!.AddRange(_world.Topology.Resources());
        }

        _usages.AddRange(
            _world.Resources!.Skip(_usages.Count).Select(resource => new Usage(resource)).ToList()
        );
        foreach (Usage usage in _usages.Where(usage => usage.Resource.IsLive))
        {
            usage.Add(
                _world.Loop.Now,
                third: _sampleCount == 0 ? null : (_sampleCount - 1) / SamplesPerThird
            );
            usage.WasLiveAtEnd = _sampleCount == Times.Count - 1;
            if (usage.WasLiveAtEnd && usage.Resource.Node is { } node)
            {
                usage.Tenants = TenantsOf(node);
            }
        }

        _sampleCount++;
    }

    /// <summary>Returns the resources that did any work.</summary>
    public IReadOnlyList<ResourceLoad> Outcomes()
    {
        ResourceLoad[] loads = [.. _usages.Select(usage => usage.ToOutcome(OwnerOf(usage.Resource)))];
        (ResourceLoad Load, string? Shard, bool IsLive)[] all =
        [
            .. loads.Zip(_usages, (load, usage) =>
                (load, usage.Resource.Shard?.Invoke(), usage.WasLiveAtEnd)
            ),
        ];
        ILookup<(string?, string), double> shards = all.Where(one => one.Shard is not null)
            .GroupBy(one => (one.Load.Component, one.Load.Kind, one.Shard), one => one.Load.Utilization)
            .ToLookup(shard => (shard.Key.Component, shard.Key.Kind), shard => shard.Max());

        // A server without a shard is no replica, and only forwards requests.
        ILookup<(string?, string), double?> running = all.Where(one =>
                one is { Load.Component: not null, IsLive: true }
            )
            .Where(one => one.Shard is not null || !shards.Contains((one.Load.Component, one.Load.Kind)))
            .ToLookup(one => (one.Load.Component, one.Load.Kind), one => (double?)one.Load.Utilization);
        return
        [
            .. loads
                .Where(load => load.Utilization > 0 || load.Queue.Mean > 0)
                .Select(load =>
                    load with
                    {
                        LeastPeerUtilization = running[(load.Component, load.Kind)].Min(),
                        LeastShardUtilization = shards[(load.Component, load.Kind)].Order().ToArray()
                            is [var least, _, ..]
                            ? least
                            : null,
                    }
                ),
        ];
    }

    private string? OwnerOf(Resource resource) =>
        resource.Component
        ?? (resource.Process is { } process ? process.Owner?.Component ?? process.GroupName : null);

    private List<string> TenantsOf(Node node) =>
        [
            .. from process in node.Processes
            where process.IsAlive
            group process by process.Owner?.Component into component
            where component.Key is not null
            let leader = component.FirstOrDefault(_world.Roles.IsLeading)
            select leader is null ? component.Key : $"{component.Key} {_world.Roles.Of(leader)}",
        ];

    /// <summary>The samples of one resource.</summary>
    private sealed class Usage(Resource resource)
    {
        private readonly double[] _meanWaiting = new double[3];
        private (SimTime At, ResourceReading Reading)? _first;
        private (SimTime At, ResourceReading Reading) _last;

        public Resource Resource => resource;

        public IReadOnlyList<string> Tenants { get; set; } = [];

        public bool WasLiveAtEnd { get; set; }

        public void Add(SimTime now, int? third)
        {
            _last = (now, resource.Read());
            _first ??= _last;
            if (third is { } index)
            {
                _meanWaiting[index] += _last.Reading.Waiting / SamplesPerThird;
            }
        }

        public ResourceLoad ToOutcome(string? component)
        {
            (SimTime start, ResourceReading before) = _first ?? _last;
            double available = (_last.At - start).Nanoseconds * resource.Size;
            double busy = _last.Reading.BusyNanoseconds - before.BusyNanoseconds;
            double blocked = _last.Reading.BlockedNanoseconds - before.BlockedNanoseconds;
            double offered = _last.Reading.Offered - before.Offered;
            double Fraction(double time) => available > 0 ? Math.Clamp(time / available, 0, 1) : 0;
            string? node = (resource.Node ?? resource.Process?.Node)?.Name;
            string location = resource.Location ?? node!;
            return new ResourceLoad(component, resource.Kind, location, resource.Setting, resource.Size)
            {
                Node = node,
                Utilization = Fraction(busy),
                OwnUtilization = Fraction(busy - blocked),
                HottestKeyUtilization =
                    resource.Size == 0 && busy > 0 ? busy / (_last.At - start).Nanoseconds : 0,
                Jobs = _last.Reading.Jobs - before.Jobs,
                StartedShare = offered > 0 ? (_last.Reading.Started - before.Started) / offered : 1,
                Queue = new QueueTrend(_meanWaiting[0], _meanWaiting[1], _meanWaiting[2]),
                DelaysWorkers = resource.DelaysWorkers,
                Tenants = Tenants,
            };
        }
    }
}
