using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Services.Dependencies;
using Simulation.Services.Options;

namespace Simulation.Services.Handlers;

/// <summary>Runs the steps of requests. Callbacks receive the reason for a failure, or null for success.</summary>
/// <remarks>
/// Each random choice is a hash of the request's seed and the step's position. A retry therefore takes the same path
/// on any replica, and a fault does not change the paths of the requests that it does not affect.
/// </remarks>
/// <param name="calls">Makes the calls.</param>
/// <param name="random">The random stream for delays and for choices that are drawn again.</param>
/// <param name="asyncSteps">Counts the steps that no request waits for.</param>
internal sealed class StepRunner(StepCalls calls, RandomStream random, AsyncSteps asyncSteps)
{
    // Children and repetitions use their indexes, so these are negative.
    private const int ProbabilityDraw = -1;
    private const int RepeatDraw = -2;
    private const int AlternativeDraw = -3;
    private const int HitDraw = -4;

    /// <summary>Runs the steps of a request's endpoint.</summary>
    public void Run(EndpointRequest request, Action<string?> onEnded)
    {
        KvRequest received = request.Job.Request;
        ulong identity = received.Endpoint?.Seed ?? Mix(Mix(0, received.Client), received.Operation);
        var scope = new StepScope(request, Mix(request.Endpoint.Seed ^ identity, 0), IsAsync: false);
        RunGroup(request.Endpoint.Options.Steps, concurrency: 1, scope, onEnded);
    }

    /// <summary>Returns a value that is statistically independent for each seed and index.</summary>
    private static ulong Mix(ulong seed, int index) =>
        new RandomStream(unchecked(seed + (ulong)index * 0xD1B54A32D192ED03)).NextBits();

    private static StepScope Nested(StepScope scope, int index) =>
        scope with
        {
            Seed = Mix(scope.Seed, index),
        };

    /// <summary>Returns a uniform number below one million.</summary>
    private int Draw(StepOptions step, StepScope scope, int purpose) =>
        (int)((step.Redraw ? random.NextBits() : Mix(scope.Seed, purpose)) % (ulong)Ratio.One.Millionths);

    private void RunGroup(
        IReadOnlyList<StepOptions> steps,
        int concurrency,
        StepScope scope,
        Action<string?> onEnded
    ) =>
        new StepBatch(
            steps.Count,
            concurrency,
            (index, onStepEnded) => RunIfDrawn(steps[index], Nested(scope, index), onStepEnded),
            onEnded
        ).Run();

    private void RunIfDrawn(StepOptions step, StepScope scope, Action<string?> onEnded)
    {
        if (IsDrawn(step, scope))
        {
            RunStep(step, scope, onEnded);
        }
        else
        {
            onEnded(null);
        }
    }

    private bool IsDrawn(StepOptions step, StepScope scope) =>
        step.Probability is not { } probability
        || Draw(step, scope, ProbabilityDraw) < probability.Millionths;

    private void RunStep(StepOptions step, StepScope scope, Action<string?> onEnded)
    {
        if (scope.IsAbandoned)
        {
            onEnded(scope.Request.Job.FailureReason);
        }
        else if (step.Async)
        {
            RunRepetitions(step, scope with { IsAsync = true, Enclosing = null }, asyncSteps.Start());
            onEnded(null);
        }
        else
        {
            RunRepetitions(step, scope, onEnded);
        }
    }

    private void RunRepetitions(StepOptions step, StepScope scope, Action<string?> onEnded)
    {
        if (step.Repeat is { } repeat)
        {
            RunTimes(repeat.CountAt(Draw(step, scope, RepeatDraw)), step, scope, onEnded);
        }
        else
        {
            RunOnce(step, scope, onEnded);
        }
    }

    private void RunTimes(int count, StepOptions step, StepScope scope, Action<string?> onEnded) =>
        new StepBatch(
            count,
            step.Concurrency,
            (index, onRepetitionEnded) => RunOnce(step, Nested(scope, index), onRepetitionEnded),
            onEnded
        ).Run();

    private void RunOnce(StepOptions step, StepScope scope, Action<string?> onEnded)
    {
        Action<string?> end = step.Optional ? _ => onEnded(null) : onEnded;
        end = step.Write || step.Async || step.Optional ? TakeWrites(step, scope, end) : end;
        if (step.Delay is null || scope.IsAbandoned)
        {
            RunHolding(step, scope, end);
        }
        else
        {
            calls.After(new SimDuration(step.Delay.Draw(random)), () => RunHolding(step, scope, end));
        }
    }

    /// <summary>
    /// Records a step's write, or the writes that its group will make unless a step fails first. Returns the callback
    /// for the step's end.
    /// </summary>
    private Action<string?> TakeWrites(StepOptions step, StepScope scope, Action<string?> onEnded)
    {
        Action<string?> end = step.Write ? calls.Writes.Take(step, scope, onEnded) : onEnded;
        int? chosen = step is { OneOf.Count: > 0, Redraw: false } ? DrawAlternative(step, scope) : null;
        for (int index = 0; step.Call is null && index < step.Group.Steps.Count; index++)
        {
            (StepOptions child, StepScope inner) = (step.Group.Steps[index], Nested(scope, index));
            if (child.Redraw || (step.OneOf.Count > 0 ? index != chosen : !IsDrawn(child, inner)))
            {
                continue;
            }

            // The last repetition represents all, because a failure skips it whenever it skips any.
            int count = child.Repeat?.CountAt(Draw(child, inner, RepeatDraw)) ?? 1;
            if (count > 0)
            {
                end = TakeWrites(child, child.Repeat is null ? inner : Nested(inner, count - 1), end);
            }
        }

        return end;
    }

    private void RunHolding(StepOptions step, StepScope scope, Action<string?> onEnded)
    {
        if (
            step.Hold is { } name
            && !scope.IsAbandoned
            && calls.Calls.Pools!.Find(name, scope.Request.Job.Request.Key) is { } pool
        )
        {
            Hold(
                pool,
                step,
                scope with
                {
                    Enclosing = new EnclosingStep(scope.Enclosing) { Held = (name, pool) },
                },
                onEnded
            );
        }
        else
        {
            RunBody(step, scope, onEnded);
        }
    }

    /// <summary>Waits for a connection, and releases it however the step ends.</summary>
    private void Hold(ConnectionPool pool, StepOptions step, StepScope scope, Action<string?> onEnded)
    {
        void Release(string? failure)
        {
            pool.Release();
            onEnded(failure);
        }

        pool.Acquire(
            scope.IsAsync ? null : scope.Request.Job,
            scope.IsAsync ? default : scope.Request.Job.Request.Waits,
            isGranted =>
            {
                if (isGranted)
                {
                    RunBody(step, scope, Release);
                }
                else
                {
                    onEnded(ConnectionPool.Exhausted);
                }
            }
        );
    }

    private void RunBody(StepOptions step, StepScope scope, Action<string?> onEnded)
    {
        if (step.HitRatio is { } ratio)
        {
            RunWithHitRatio(ratio, step, scope, onEnded);
        }
        else if (step.OnMiss.Count > 0)
        {
            RunCacheAside(step, scope, onEnded);
        }
        else if (step.Call is not null)
        {
            calls.Begin(step, scope, onEnded);
        }
        else if (step.OneOf.Count > 0)
        {
            RunAlternative(step, scope, onEnded);
        }
        else
        {
            RunGroup(step.Group.Steps, step.Parallel is [] ? 1 : int.MaxValue, scope, onEnded);
        }
    }

    private void RunWithHitRatio(Ratio ratio, StepOptions step, StepScope scope, Action<string?> onEnded) =>
        calls.Begin(step, scope, failure =>
        {
            bool isHit = failure is null && Draw(step, scope, HitDraw) < ratio.Millionths;
            RunGroup(isHit ? [] : step.OnMiss, concurrency: 1, scope, onEnded);
        });

    private void RunCacheAside(StepOptions step, StepScope scope, Action<string?> onEnded) =>
        new CacheAsideStep(
            calls,
            step,
            scope,
            (inner, onMissEnded) => RunGroup(step.OnMiss, concurrency: 1, inner, onMissEnded),
            onEnded
        ).Run();

    private void RunAlternative(StepOptions step, StepScope scope, Action<string?> onEnded)
    {
        if (DrawAlternative(step, scope) is { } index)
        {
            RunStep(step.OneOf[index], Nested(scope, index), onEnded);
        }
        else
        {
            onEnded(null);
        }
    }

    /// <summary>Returns the index of the alternative that runs, or null if none does.</summary>
    private int? DrawAlternative(StepOptions step, StepScope scope)
    {
        int draw = Draw(step, scope, AlternativeDraw);
        for (int index = 0; index < step.OneOf.Count; index++)
        {
            draw -= step.OneOf[index].Probability!.Value.Millionths;
            if (draw < 0)
            {
                return index;
            }
        }

        return null;
    }
}
