using Simulation.Components.Stores;
using Simulation.Kernel;

namespace Simulation.Components.Calls;

/// <summary>
/// Gives each retry of a write its own session at a store that remembers no requests, so that it applies again.
/// Every store deduplicates by session, which then only absorbs the copies that its own servers resend.
/// </summary>
/// <param name="ids">The source of session numbers.</param>
internal sealed class StoreSessions(CallIdAllocator ids)
{
    private const string PartPrefix = "retries at ";

    private readonly Dictionary<int, (int TryId, int Session)> _latestByClient = [];

    /// <summary>Records that a store without a product has been sent the retry of a write.</summary>
    public static void RecordRetry(World world, string store)
    {
        if (!HasSeenRetry(world, store))
        {
            world.Install(PartPrefix + store, new object());
        }
    }

    public static bool HasSeenRetry(World world, string store) =>
        world.Installed<object>(PartPrefix + store) is not null;

    /// <summary>
    /// Returns a request under the session of its client's latest retry. Later writes stay in that session, so they
    /// never make the store discard an earlier try that arrives late.
    /// </summary>
    public KvRequest Renew(KvRequest request)
    {
        if (
            (request.TryId == 0 && _latestByClient.Count == 0)
            || request.IsIdempotent
            || KvFunctions.IsRead(request.Function)
        )
        {
            return request;
        }

        (int TryId, int Session) latest = _latestByClient.GetValueOrDefault(request.Client);
        if (request.TryId > latest.TryId)
        {
            _latestByClient[request.Client] = latest = (request.TryId, ids.Next());
        }

        return latest.TryId == 0 ? request : request with { Client = latest.Session };
    }
}
