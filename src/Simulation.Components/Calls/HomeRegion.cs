using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Calls;

/// <summary>The region to whose endpoint one client of a product with regional endpoints is bound.</summary>
internal sealed class HomeRegion
{
    private const string PartName = "witness regions";

    private readonly ProcessRef _client;
    private readonly RegionalEndpoints _endpoints;
    private readonly ProcessRef[] _replicas;
    private ModelAssumption? _assumption;
    private bool _isLost;
    private bool _isRedirected;

    private HomeRegion(ProcessRef client, RegionalEndpoints endpoints, ProcessRef[] replicas)
    {
        (_client, _endpoints, _replicas) = (client, endpoints, replicas);
        if (client.Node.IsClient)
        {
            OnFaultsChanged();
            client.CurrentProcess!.ObserveFaults(OnFaultsChanged);
        }
    }

    private Place Place => _replicas[0].Node.Place;

    /// <summary>Records that a region of a component serves no clients, so that it is no client's home.</summary>
    public static void Exclude(World world, string component, string region)
    {
        if (world.Installed<ExcludedRegions>(PartName) is not { } excluded)
        {
            world.Install(PartName, excluded = []);
        }

        excluded.Add((component, region));
    }

    /// <summary>Returns the home region of a client, or null if the real client may use any region.</summary>
    /// <param name="nearest">All replicas of the called component, nearest first.</param>
    public static HomeRegion? Of(ProcessRef client, ProcessRef[] nearest)
    {
        World world = client.World;
        if (
            nearest is not [{ Owner.Component: { } component }, ..]
            || component == client.Owner?.Component
            || KeyRules.Of(world, component).Endpoints is not { } endpoints
        )
        {
            return null;
        }

        string? home = nearest
            .Select(replica => replica.Node.Place.Region)
            .FirstOrDefault(region => !IsExcluded(world, component, region));
        return new HomeRegion(
            client,
            endpoints,
            Array.FindAll(nearest, one => one.Node.Place.Region == home)
        );
    }

    /// <summary>
    /// Returns the only region that a call may use, or null for any. The users of a workload are redirected while their
    /// region is lost, and return once it answers.
    /// </summary>
    /// <param name="read">The consistency that a read requests, or null.</param>
    /// <param name="hosts">The client's host monitor.</param>
    public string? RegionFor(RequestConsistency? read, HostMonitor hosts)
    {
        _isRedirected = _isRedirected && (_isLost || !Array.Exists(_replicas, hosts.AnswersHeartbeats));
        return _isRedirected || !IsRegional(read) ? null : Place.Region;
    }

    /// <summary>Counts a call that a replica has answered, if that replica is in another region.</summary>
    /// <param name="read">The consistency that a read requests, or null.</param>
    public void OnServed(ProcessRef replica, RequestConsistency? read)
    {
        if (!IsRegional(read) || replica.Node.Place.Region == Place.Region)
        {
            return;
        }

        _assumption ??= RunNotes
            .Of(_client.World)
            .Assume(
                ModelAssumption.OtherRegion,
                $"Clients of '{replica.Owner!.Component}' sent requests to a region other than their nearest. "
                    + $"{_endpoints.Rule} "
                    + "Your application can send such requests only if it switches regions itself."
            );
        _assumption.Count++;
    }

    private bool IsRegional(RequestConsistency? read) =>
        !_endpoints.AreOnlyForReaders || read?.From is ReadFrom.Replica or ReadFrom.Nearest;

    private void OnFaultsChanged()
    {
        _isLost = _client.World.ActiveFaults.SelectRegionOf(
            Place,
            mustSpareClients: Place.Region == _client.Node.Place.Region
        );
        _isRedirected |= _isLost;
    }

    private static bool IsExcluded(World world, string component, string region) =>
        world.Installed<ExcludedRegions>(PartName)?.Contains((component, region)) == true;

    private sealed class ExcludedRegions : HashSet<(string Component, string Region)>;
}
