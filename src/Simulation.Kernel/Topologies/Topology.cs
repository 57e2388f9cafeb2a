using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Topologies;

/// <summary>A world's locations, its nodes and the links between them.</summary>
public sealed class Topology
{
    private const int MedianSampleCount = 33;

    private readonly World _world;
    private readonly List<Node> _nodes = [];
    private readonly Dictionary<string, Node> _nodesByName = new(StringComparer.Ordinal);
    private readonly List<Place> _places = [];
    private readonly List<LinkRule> _rules = [];
    private readonly Dictionary<(int Rule, object Ends), LinkQueue> _queues = [];
    private readonly RandomStream _random;
    private Link?[] _linkMatrix = [];
    private int _matrixWidth;

    internal Topology(World world)
    {
        _world = world;
        _random = world.Random.Split("links");
    }

    /// <summary>The region in which every store has its first leader, or null if the scenario names none.</summary>
    internal string? Home { get; set; }

    /// <summary>All nodes, indexed by <see cref="Node.Index"/>.</summary>
    public IReadOnlyList<Node> Nodes => _nodes;

    /// <summary>Adds a node at a location.</summary>
    /// <param name="name">The node's name. It gets a suffix if it already names something else.</param>
    /// <param name="place">The node's location. Nodes at the same location share their links.</param>
    /// <param name="isClient">Whether the node hosts clients. Faults skip client nodes unless they select
    /// them explicitly.</param>
    /// <param name="isDedicated">Whether the node is reserved for one component.</param>
    public Node AddNode(string name, Place place, bool isClient = false, bool isDedicated = false)
    {
        var node = new Node(_world, _nodes.Count, FreeName(name, place, isClient), place, PlaceIndex(place))
        {
            IsClient = isClient,
            IsDedicated = isDedicated,
        };
        _nodes.Add(node);
        _nodesByName.Add(node.Name, node);
        return node;
    }

    /// <summary>Adds a dedicated node with the location, CPU and clock error of another, before the run.</summary>
    internal Node AddNodeLike(string name, Node model)
    {
        Node node = AddNode(name, model.Place, isDedicated: true);
        node.LimitProcessor(model.MessageCost);
        node.Clock.Shift(model.Clock.Offset);
        node.Clock.SetDrift(model.Clock.DriftPartsPerMillion);
        if (model.Processor is { } cores)
        {
            node.LimitCores((int)cores.Capacity);
        }

        return node;
    }

    /// <summary>Adds a dedicated node that the scenario does not describe, such as one of a cloud provider.</summary>
    internal Node AddImplicitNode(string name, Place place)
    {
        Node node = AddNode(name, place, isDedicated: true);
        node.IsImplicit = true;
        return node;
    }

    /// <summary>
    /// Sets the link profile for the matching pairs of locations. The last matching rule wins. Pairs without
    /// a rule use <see cref="DefaultLinks"/>.
    /// </summary>
    public void SetLinks(Func<Place, Place, bool> matches, LinkProfile profile) =>
        SetLinks(new LinkRule(matches, profile));

    internal void SetLinks(LinkRule rule) => _rules.Add(rule);

    /// <summary>Returns the node with this name, or null if there is none.</summary>
    public Node? Find(string name) => _nodesByName.GetValueOrDefault(name);

    /// <summary>
    /// Returns the nodes on which components may run, in index order. Excludes client and dedicated nodes.
    /// </summary>
    /// <param name="places">The names of nodes, regions, zones or clouds to include. Empty to include
    /// all.</param>
    public Node[] ServersIn(IReadOnlyCollection<string> places) =>
        [
            .. _nodes.Where(node =>
                !node.IsClient && !node.IsDedicated && (places.Count == 0 || places.Any(node.IsIn))
            ),
        ];

    /// <summary>
    /// Returns the bytes sent between each pair of locations, in the order in which the locations were added.
    /// </summary>
    public IEnumerable<PlaceTraffic> Traffic() => Traffic(link => link.SentBytes);

    /// <summary>Returns the traffic in a time window. Requires that the network counts by time.</summary>
    public IEnumerable<PlaceTraffic> TrafficIn(SimTime start, SimTime end) =>
        Traffic(link => _world.Network.Counts!.BytesIn(link, start, end));

    /// <summary>
    /// Returns the pairs of regions that exchanged messages over <see cref="DefaultLinks"/> because no rule
    /// matched. Each pair appears once, in the order in which the locations were added.
    /// </summary>
    public IReadOnlyList<(string One, string Other)> Unlinked()
    {
        List<(string One, string Other)> found = [];
        foreach (PlaceTraffic sent in Traffic())
        {
            (string one, string other) = (sent.Source.Region, sent.Target.Region);
            bool isNew = one != other && !found.Contains((one, other)) && !found.Contains((other, one));
            if (isNew && !_rules.Exists(rule => rule.Matches(sent.Source, sent.Target)))
            {
                found.Add((one, other));
            }
        }

        return found;
    }

    /// <summary>Returns the CPUs, disks and links that have a limited throughput.</summary>
    internal IEnumerable<Resource> Resources()
    {
        IEnumerable<Resource> links =
            from source in _places
            from target in _places
            let queue = QueueOf(source, target)
            where queue is not null
            group (Source: source, Target: target) by queue into pairs
            select pairs.Key.AsResource(
                _world,
                "bandwidth",
                $"{NameOf([.. pairs.Select(one => one.Source)])} to {NameOf([.. pairs.Select(one => one.Target)])}",
                [.. pairs]
            );
        return _nodes.Where(node => !node.IsClient).SelectMany(ResourcesOf).Concat(links);
    }

    /// <summary>Returns the name of the smallest zone, region or cloud that contains some places.</summary>
    private string NameOf(Place[] places)
    {
        Place first = places[0];
        if (places.Any(other => other.Region != first.Region))
        {
            bool isOneCloud = first.Cloud.Length > 0 && places.All(other => other.Cloud == first.Cloud);
            return isOneCloud ? first.Cloud : first.Zone;
        }

        bool isOneOfSeveralZones =
            first.Zone.Length > 0
            && places.All(other => other == first)
            && _places.Exists(other => other.Region == first.Region && other.Zone != first.Zone);
        return isOneOfSeveralZones ? first.Zone : first.Region;
    }

    private static IEnumerable<Resource> ResourcesOf(Node node)
    {
        if (node.MessageCost != SimDuration.Zero)
        {
            yield return new Resource("CPU", "topology.message-cost", node.MessageCpu.Read) { Node = node };
        }

        if (node.Processor is { } cores)
        {
            yield return new Resource("cores", "cores", cores.Read)
            {
                Node = node,
                Size = cores.Capacity,
                IsDuplicate = () =>
                    node.Processes.Any(process => process.Cpu?.Server.IsOnlyUserOfCores == true),
                DelaysWorkers = true,
            };
        }

        // Syncs alone do not limit throughput, because waiting writes share the next sync.
        if (node.Device is { WriteRate: { } rate })
        {
            yield return new Resource("disk", "disk.rate", () => ReadDisk(node, rate))
            {
                Node = node,
                Bandwidth = rate,
            };
        }
    }

    /// <summary>Reads a disk, whose offered work includes the writes that wait for the next sync.</summary>
    private static ResourceReading ReadDisk(Node node, Bandwidth rate)
    {
        DiskDevice disk = node.Device;
        SimDuration waiting = rate.TimeFor(node.Processes.Sum(process => process.UnsyncedBytes));
        return ResourceReading.Of(disk.Writing, disk.Backlog) with
        {
            OfferedNanoseconds = disk.Writing.Plus(waiting * disk.SlowdownFactor).Nanoseconds,
        };
    }

    private IEnumerable<PlaceTraffic> Traffic(Func<Link, long> bytes)
    {
        for (int source = 0; source < _matrixWidth; source++)
        {
            for (int target = 0; target < _matrixWidth; target++)
            {
                if (
                    _linkMatrix[source * _matrixWidth + target] is { } link
                    && bytes(link) is > 0 and long sent
                )
                {
                    yield return new PlaceTraffic(_places[source], _places[target], sent);
                }
            }
        }
    }

    /// <summary>Returns the typical one-way latency between two processes, as the median of 33 samples.</summary>
    public SimDuration TypicalLatency(ProcessRef source, ProcessRef target) =>
        MedianOf(LinkBetween(source, target).Profile.Latency);

    /// <summary>Returns the median one-way latency that the scenario configures between two places.</summary>
    internal SimDuration TypicalLatency(Place source, Place target) =>
        MedianOf(ProfileOf(source, target).Latency);

    private SimDuration MedianOf(Distribution latency)
    {
        RandomStream random = _world.Random.Split("typical-latency");
        long[] draws = new long[MedianSampleCount];
        for (int draw = 0; draw < MedianSampleCount; draw++)
        {
            draws[draw] = latency.Draw(random);
        }

        Array.Sort(draws);
        return new SimDuration(draws[MedianSampleCount / 2]);
    }

    /// <summary>Returns the link from one process to another, creating it on first use.</summary>
    internal Link LinkBetween(ProcessRef source, ProcessRef target)
    {
        if (_matrixWidth < _places.Count)
        {
            WidenMatrix();
        }

        return _linkMatrix[source.PlaceIndex * _matrixWidth + target.PlaceIndex] ??= MakeLink(
            _places[source.PlaceIndex],
            _places[target.PlaceIndex]
        );
    }

    private Link MakeLink(Place source, Place target) =>
        new(
            ProfileOf(source, target),
            _random.Split($"{source.Region}/{source.Zone} to {target.Region}/{target.Zone}"),
            QueueOf(source, target)
        );

    /// <summary>Returns the queue of a pair of locations, or null if its bandwidth is unlimited.</summary>
    private LinkQueue? QueueOf(Place source, Place target)
    {
        int index = _rules.FindLastIndex(one => one.Matches(source, target));
        if (index < 0 || _rules[index] is not { Profile.Bandwidth: { } bandwidth } rule)
        {
            return null;
        }

        object ends = (object?)rule.EndsOf?.Invoke(source, target) ?? (source, target);
        if (!_queues.TryGetValue((index, ends), out LinkQueue? queue))
        {
            _queues.Add((index, ends), queue = new LinkQueue(bandwidth, rule.Profile.QueueLimit));
        }

        return queue;
    }

    private LinkProfile ProfileOf(Place source, Place target) =>
        _rules.FindLast(rule => rule.Matches(source, target))?.Profile
        ?? DefaultLinks.Between(source, target);

    /// <summary>Keeps a generated name apart from the scenario's own, whose nodes are added first.</summary>
    private string FreeName(string name, Place place, bool isClient)
    {
        // Faults select locations by name too, so a client must not have the name of one that it is not in.
        bool IsNamed(Place location) => location.IsIn(name);
        while (_nodesByName.ContainsKey(name) || (isClient && !IsNamed(place) && _places.Exists(IsNamed)))
        {
            name += isClient ? "-client" : "-own";
        }

        return name;
    }

    private int PlaceIndex(Place place)
    {
        int index = _places.IndexOf(place);
        if (index < 0)
        {
            index = _places.Count;
            _places.Add(place);
        }

        return index;
    }

    private void WidenMatrix()
    {
        _matrixWidth = _places.Count;
        _linkMatrix = new Link?[_matrixWidth * _matrixWidth];
    }
}
