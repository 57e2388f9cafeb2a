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

    /// <summary>Returns whether each attempt of an update takes effect, whatever its client's session says.</summary>
    public static bool Repeats(this KeyRules rules, KvRequest request) =>
        rules.RepeatsUpdates
        && !request.IsIdempotent
        && !KvFunctions.IsOfRegister(request.Function)
        && !LockFunctions.Includes(request.Function);

    /// <summary>
    /// Returns whether a leader logs a write that it has seen before. A client that has closed its earlier try sends a
    /// new command, which takes as long to commit as the first, even if applying it then changes nothing.
    /// </summary>
    public static bool LogsAgain(this KeyRules rules, KvRequest request) =>
        request.ReplacesEarlierTries || rules.Repeats(request);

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
        return needsPresence || mayFindExpired || rules.Repeats(request)
            ? request with
            {
                Stamp = new(now, rules, needsPresence && PreloadedData.Contains(server, request.Key)),
            }
            : request;
    }
}
