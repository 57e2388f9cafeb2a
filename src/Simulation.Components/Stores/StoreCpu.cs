using Simulation.Components.Products;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>
/// Gives each process of a component its CPU when the process starts, so shards and replicas that are added during a
/// run pay too.
/// </summary>
internal sealed class StoreCpu(World world, string component, CpuPlan plan)
{
    private const string OwnerPrefix = "cpu owner/";

    private readonly OrderedDictionary<Node, ServerCpu> _servers = [];
    private readonly Dictionary<Node, string> _firstShardByNode = [];

    /// <summary>The CPU time that requests have demanded of each node's coordinator, less that of its shards.</summary>
    private readonly Dictionary<Node, SimDuration> _routingExcessByNode = [];

    private bool _isShared;

    public string Component => component;

    public CpuPlan Plan => plan;

    /// <summary>Applies a component's <c>cpu</c>, if it has one. Call this before its processes start.</summary>
    public static void Install(World world, string component, object options)
    {
        Separate(world, component);
        if (options is not ICpuOptions { CpuPlan: { } plan })
        {
            return;
        }

        var cpu = new StoreCpu(world, component, plan);
        world.ProcessCreated += cpu.Attach;
        if (plan is { Written.Costs: not null, Product.Typical.Source: var source })
        {
            RunNotes
                .Of(world)
                .State(
                    "typical-cpu",
                    $"typical CPU costs for {component}",
                    $"'{component}' spends {plan.Read} of CPU on a read and {plan.Write} on a write. The typical costs "
                        + $"are those of {source}, and give only an order of magnitude for values of up to 10 KB. "
                        + "Set 'cpu.read' and 'cpu.write' to your own."
                );
        }

        if (plan is { Written.Route: null, Product.Route.Source: var benchmark })
        {
            RunNotes
                .Of(world)
                .State(
                    "route-cpu",
                    $"a typical CPU cost for the coordinator of {component}",
                    $"The coordinator of '{component}' spends {plan.Route} of CPU on each statement. That is from "
                        + $"{benchmark}, and gives only an order of magnitude. Set 'cpu.route' to your own."
                );
        }
    }

    /// <summary>Keeps a group's processes from paying the costs of a component whose name is a prefix.</summary>
    public static void Separate(World world, string group)
    {
        if (world.Installed<string>(OwnerPrefix + group) is null)
        {
            world.Install(OwnerPrefix + group, group);
        }
    }

    /// <summary>Records the CPU time that a request demands of a node's coordinator or of one of its shards.</summary>
    public void OnRequest(Node node, SimDuration time, bool isRouting)
    {
        if (plan.HasSingleCoordinator)
        {
            SimDuration excess = _routingExcessByNode.GetValueOrDefault(node);
            _routingExcessByNode[node] = isRouting ? excess + time : excess - time;
        }
    }

    /// <summary>Records that the real product would be saturated sooner.</summary>
    public void OnUnmodelledWork(GapCondition gap) => RunNotes.Of(world).Meet(component, gap, world.Loop.Now);

    /// <summary>Records that an admission limit has had an effect.</summary>
    public void OnRefused() =>
        CircumstanceLog.Of(world).Add(component, Circumstance.Overloaded, world.Loop.Now);

    private void Attach(Process process)
    {
        // A process is named component[.shard][.part]@node.
        ProcessRef address = process.Address;
        if (OwnerOf(address.GroupName) != component || address.Node.IsClient)
        {
            return;
        }

        var replica = process as IExecutesOperations;
        string[] path = address.GroupName[component.Length..].Split('.');
        string? shard = path is [_, string number, ..] && number.All(char.IsAsciiDigit) ? number : null;
        address.Cpu = new ReplicaCpu(process, ServerOn(address.Node), this, replica, shard ?? "0");
        if (
            replica is not null
            && shard is not null
            && !_firstShardByNode.TryAdd(address.Node, shard)
            && _firstShardByNode[address.Node] != shard
            && !_isShared
        )
        {
            _isShared = true;
            RunNotes
                .Of(world)
                .Assume(
                    "shared-cpu",
                    $"Shards {_firstShardByNode[address.Node]} and {shard} of '{component}' share the CPU of "
                        + $"{address.Node.Name}, so more shards add little capacity. For separate servers, provide "
                        + "'replication.factor' nodes for each shard."
                );
        }
    }

    /// <summary>Returns the longest registered prefix of a dotted name, or null if there is none.</summary>
    private string? OwnerOf(string name) =>
        world.Installed<string>(OwnerPrefix + name)
        ?? (name.LastIndexOf('.') is > 0 and int dot ? OwnerOf(name[..dot]) : null);

    private ServerCpu ServerOn(Node node)
    {
        if (_servers.TryGetValue(node, out ServerCpu? server))
        {
            return server;
        }

        // A node that joins without 'cores' is like the first server.
        int cores = node.Processor?.Cores ?? plan.Threads ?? _servers.Values.FirstOrDefault()?.Threads ?? 1;
        int threads = Math.Min(Math.Min(plan.Threads ?? cores, cores), plan.Product.Connections ?? cores);
        _servers[node] = server = new ServerCpu(world.Loop, node, threads, plan.LimitsWith(threads));

        // Reports name a server's CPU after most of its work.
        bool MostlyRoutes() => _routingExcessByNode.GetValueOrDefault(node) > SimDuration.Zero;
        Resource resource = new("CPU", "cpu", server.Read)
        {
            Component = component,
            Node = node,
            Size = server.Threads,
            Shard = () => _isShared ? null : _firstShardByNode.GetValueOrDefault(node),
            IsDuplicate = MostlyRoutes,
        };
        world.Resources?.Add(resource);
        if (plan.Route > SimDuration.Zero)
        {
            world.Resources?.Add(
                resource with
                {
                    Kind = "coordinator CPU",
                    Setting = "cpu.route",
                    IsDuplicate = () => !MostlyRoutes(),
                }
            );
        }

        return server;
    }
}
