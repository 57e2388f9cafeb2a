using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Services.Jobs;

namespace Simulation.Services.Policies;

/// <summary>
/// Provides fallback results for failed reads. They may be stale, which the checkers are meant to detect.
/// </summary>
/// <param name="answer">The kind of fallback.</param>
internal sealed class FallbackAnswers(FallbackAnswer answer)
{
    private readonly Dictionary<(int Dependency, KvFunction Function, string Key), Value> _lastKnownValues =
    [];

    /// <summary>Remembers the result of a successful read.</summary>
    public void Remember(Call call, KvReply reply)
    {
        if (answer == FallbackAnswer.LastKnown && SupportsFallback(call) && reply.Status == KvStatus.Done)
        {
            _lastKnownValues[CacheKey(call)] = reply.Result;
        }
    }

    /// <summary>
    /// Returns the fallback for a failed call, or null if there is none. Writes have no fallback.
    /// </summary>
    public KvReply? FindFallback(Call call)
    {
        if (!SupportsFallback(call))
        {
            return null;
        }

        if (answer == FallbackAnswer.Nothing)
        {
            return KvReply.Done(
                call.Request.Operation,
                KvFunctions.ReadFrom(Value.Nil, call.Request.Function)
            );
        }

        return _lastKnownValues.TryGetValue(CacheKey(call), out Value known)
            ? KvReply.Done(call.Request.Operation, known)
            : null;
    }

    private static bool SupportsFallback(Call call) =>
        call.Request.Function is KvFunction.Read or KvFunction.ReadCounter or KvFunction.ReadSet;

    private static (int Dependency, KvFunction Function, string Key) CacheKey(Call call) =>
        (call.Dependency, call.Request.Function, call.Request.Key);
}
