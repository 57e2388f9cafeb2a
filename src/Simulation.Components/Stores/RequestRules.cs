using Simulation.Components.Products;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>Applies a product's <see cref="KeyRules"/> to requests.</summary>
internal static class RequestRules
{
    /// <summary>Returns why the product refuses a request, or null if it does not.</summary>
    public static string? RefusalOf(this KeyRules rules, KvRequest request) =>
        request.Ttl > SimDuration.Zero && rules.Expiry == KeyExpiry.None
            ? $"{rules.Product ?? "the store"} has no ttl"
            : null;

    /// <summary>
    /// Adds the server's clock to an update whose effect may depend on it. Call it once, before the update is logged
    /// or passed to <see cref="KvFunctions.Apply"/>.
    /// </summary>
    public static KvRequest Stamp(this KeyRules rules, KvRequest request, ProcessRef server, SimTime now)
    {
        if (LockFunctions.IsOfLock(request.Function))
        {
            return LockFunctions.WithWallClock(request, now);
        }

        bool needsPresence = request.NilMeansAbsent || request.Ttl > SimDuration.Zero;
        bool mayFindExpired = rules.Expiry == KeyExpiry.Exact && request.Function != KvFunction.Write;
        return needsPresence || mayFindExpired
            ? request with
            {
                Stamp = new(now, rules, needsPresence && PreloadedData.Contains(server, request.Key)),
            }
            : request;
    }
}
