using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Waits;

/// <summary>
/// The processes that applications have connected to. An application declares no dependencies, and its calls carry no
/// <see cref="RequestWaits"/>. Recording only observes, so no process may base a decision on it.
/// </summary>
internal sealed class ObservedLinks
{
    private const string PartName = "observed links";

    private readonly Dictionary<int, List<ObservedLink>> _linksByCaller = [];
    private readonly Dictionary<int, ProcessRef> _applicationByGateway = [];

    /// <summary>Returns the instance of a world, and creates it on first use.</summary>
    public static ObservedLinks Of(World world)
    {
        if (world.Installed<ObservedLinks>(PartName) is not { } links)
        {
            world.Install(PartName, links = new ObservedLinks());
        }

        return links;
    }

    /// <summary>Starts to observe an application, which receives requests through a gateway if it has one.</summary>
    public void Add(ProcessRef application, ProcessRef? gateway)
    {
        _linksByCaller.Add(application.Index, []);
        if (gateway is not null)
        {
            _applicationByGateway.Add(gateway.Index, application);
        }
    }

    /// <summary>Returns the application that a process is, or that it is the gateway of. Otherwise null.</summary>
    public ProcessRef? ApplicationOf(ProcessRef process) =>
        _linksByCaller.ContainsKey(process.Index)
            ? process
            : _applicationByGateway.GetValueOrDefault(process.Index);

    /// <summary>Returns the links of a process, in the order of their first use.</summary>
    public IReadOnlyList<ObservedLink> From(ProcessRef caller) =>
        _linksByCaller.GetValueOrDefault(caller.Index) ?? [];

    /// <summary>Records a new connection. Returns null if the caller is not an application.</summary>
    public ObservedConnection? Connect(ProcessRef caller, ProcessRef target)
    {
        if (!_linksByCaller.TryGetValue(caller.Index, out List<ObservedLink>? links))
        {
            return null;
        }

        if (links.Find(one => one.Target == target) is not { } link)
        {
            links.Add(link = new ObservedLink(caller, target));
        }

        return new ObservedConnection(link);
    }
}
