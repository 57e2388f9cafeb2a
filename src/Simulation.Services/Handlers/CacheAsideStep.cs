using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Services.Jobs;
using Simulation.Services.Options;

namespace Simulation.Services.Handlers;

/// <summary>
/// One run of a step that looks up a cache and has <c>on-miss</c>. A read that misses runs those steps and fills the
/// cache. A write that one of them forwards skips the lookup, and invalidates the key afterwards.
/// </summary>
/// <param name="calls">Makes the calls.</param>
/// <param name="step">The step.</param>
/// <param name="scope">The step's context.</param>
/// <param name="runOnMiss">Runs the steps of <c>on-miss</c> in a context.</param>
/// <param name="onEnded">Receives the reason for a failure, or null for success.</param>
internal sealed class CacheAsideStep(
    StepCalls calls,
    StepOptions step,
    StepScope scope,
    Action<StepScope, Action<string?>> runOnMiss,
    Action<string?> onEnded
)
{
    private readonly EnclosingStep _state = new(scope.Enclosing)
    {
        CachedStore = calls.CalledBy(step).CachedStore,
    };
    private readonly bool _forwards = Contains(step, scope.Request.Endpoint.ForwardingStep);

    private Job Job => scope.Request.Job;

    private StepScope Inner => scope with { Enclosing = _state };

    /// <summary>Starts the step.</summary>
    public void Run()
    {
        if (_forwards && Job.Request.Function != KvFunction.Read)
        {
            runOnMiss(Inner, OnWritten);
        }
        else
        {
            calls.Begin(step, Inner, _ => OnLookedUp());
        }
    }

    private static bool Contains(StepOptions outer, StepOptions? inner) =>
        ReferenceEquals(outer, inner) || outer.Group.Steps.Any(nested => Contains(nested, inner));

    private void OnLookedUp()
    {
        calls.CalledBy(step).CountLookup!(_state.LookupReply?.Lookup ?? LookupOutcome.Error);
        if (_state.LookupReply is not { Status: KvStatus.Done } hit)
        {
            runOnMiss(Inner, OnLoaded);
            return;
        }

        Job.Reply = _forwards ? hit.For(Job.Request) : Job.Reply;
        scope.Enclosing?.OnRead(_state.CachedStore!, hit.Result);
        onEnded(null);
    }

    private void OnLoaded(string? failure)
    {
        // Code that falls back to the store fills the cache as after a miss. But it has no lease if the lookup failed,
        // and a policy that refused the lookup refuses the fill too.
        bool fills =
            _state.LookupReply is not null
            || !(calls.CalledBy(step).NeedsLeaseToFill || _state.IsLookupRejected);
        if (fills && _state.Loaded is { } value)
        {
            Update(new(CacheAccess.Fill, value, _state.LookupReply?.Result ?? Value.Of(0)), failure);
        }
        else
        {
            onEnded(failure);
        }
    }

    private void OnWritten(string? failure)
    {
        if (!KvFunctions.IsRead(Job.Request.Function) && (Job.Reply is not null || Job.MayHaveTakenEffect))
        {
            Update(new(CacheAccess.Invalidate), failure);
        }
        else
        {
            onEnded(failure);
        }
    }

    private void Update(CacheUpdate update, string? failure) =>
        calls.UpdateCache(step, Inner, update, () => onEnded(failure));
}

/// <summary>A fill or delete of the entry that a step has looked up.</summary>
/// <param name="Access">The operation.</param>
/// <param name="Value">The value of a fill.</param>
/// <param name="Lease">The lease of a fill, which is 0 if the lookup gave none.</param>
internal readonly record struct CacheUpdate(CacheAccess Access, Value Value = default, Value Lease = default);
