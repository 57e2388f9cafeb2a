using Simulation.Components.Services.Balancing;
using Simulation.Services.Jobs;

namespace Simulation.Services.Dependencies;

/// <summary>
/// One caller's connections to the replicas of a mesh member, and the tries that wait for one. An HTTP/1.1 connection
/// is busy while the load balancer counts its request. It is closed unless the request ends with a response.
/// </summary>
/// <param name="balancer">Counts the open requests of each replica.</param>
/// <param name="connectionsMax">The limit on busy and idle connections to all replicas.</param>
/// <param name="isMultiplexed">Whether all tries share one HTTP/2 connection per replica.</param>
/// <remarks>Source: Envoy, <c>conn_pool_base.cc</c>. A try waits for the replica that was picked for it.</remarks>
internal sealed class MeshConnectionPool(LoadBalancer balancer, int connectionsMax, bool isMultiplexed)
{
    private readonly int[] _idleCounts = new int[balancer.Count];
    private readonly LinkedList<Attempt>?[] _queues = new LinkedList<Attempt>?[balancer.Count];

    /// <summary>The number of tries that wait for a connection.</summary>
    public int PendingCount { get; private set; }

    /// <summary>
    /// Returns whether a try can have a connection now. A replica's first connection is allowed beyond the limit.
    /// </summary>
    public bool CanConnect(int index) =>
        isMultiplexed || _idleCounts[index] > 0 || !balancer.IsBusy(index) || IsBelowLimit();

    /// <summary>Takes an idle connection. Returns false if the try needs a new one.</summary>
    public bool TryReuse(int index)
    {
        bool hasIdle = _idleCounts[index] > 0;
        _idleCounts[index] -= hasIdle && !isMultiplexed ? 1 : 0;
        return hasIdle;
    }

    /// <summary>Returns a connection to the pool after a response.</summary>
    public void Release(int index) => _idleCounts[index] = isMultiplexed ? 1 : _idleCounts[index] + 1;

    /// <summary>Forgets the idle connections to a replica that has refused or reset one.</summary>
    public void CloseIdle(int index) => _idleCounts[index] = 0;

    /// <summary>Queues a try for a connection to its replica.</summary>
    public void Enqueue(Attempt attempt)
    {
        attempt.PoolEntry = (_queues[attempt.ReplicaIndex] ??= []).AddLast(attempt);
        PendingCount++;
    }

    /// <summary>Removes a try from its queue, if it is in one.</summary>
    public void Remove(Attempt attempt)
    {
        if (attempt.PoolEntry is { } entry)
        {
            entry.List!.Remove(entry);
            attempt.PoolEntry = null;
            PendingCount--;
        }
    }

    /// <summary>Returns the oldest try that waits for a replica, or null.</summary>
    public Attempt? FirstPendingAt(int index) => _queues[index]?.First?.Value;

    /// <summary>Returns a waiting try that can now have a connection, or null.</summary>
    public Attempt? FindUnblocked()
    {
        for (int index = 0; PendingCount > 0 && index < _queues.Length; index++)
        {
            if (FirstPendingAt(index) is { } attempt && CanConnect(index))
            {
                return attempt;
            }
        }

        return null;
    }

    /// <summary>Connections to a replica that service discovery has removed are closed once they are idle.</summary>
    private bool IsBelowLimit()
    {
        int count = balancer.InFlightCount;
        for (int index = 0; connectionsMax < int.MaxValue && index < _idleCounts.Length; index++)
        {
            count += balancer.IsDiscovered(index) ? _idleCounts[index] : 0;
        }

        return count < connectionsMax;
    }
}
