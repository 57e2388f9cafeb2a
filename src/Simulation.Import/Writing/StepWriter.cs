using Simulation.Import.Inference;
using Simulation.Import.Model;

namespace Simulation.Import.Writing;

/// <summary>Writes the steps of an endpoint and records what they assume.</summary>
internal sealed class StepWriter(ScenarioDraft draft)
{
    /// <summary>A delay whose values are all within this range is written as its mean.</summary>
    private const long DelaySpreadNanoseconds = 200_000;

    /// <summary>The service to which each enclosing step holds a connection, or null if it holds none.</summary>
    private readonly Stack<ServiceModel?> _held = [];
    private readonly Transactions _transactions = new();

    /// <summary>Writes a list of steps, whose key has already been written.</summary>
    public void Write(IReadOnlyList<Step> steps, int indent, string path, bool isChoice = false)
    {
        string[] choices = isChoice ? Numbers.Percentages([.. steps.Select(step => step.Probability)]) : [];
        foreach (
            (int index, Step step) in steps.Select((step, index) => Resolve(step, $"{path}.{index}")).Index()
        )
        {
            List<(string Text, string? Comment)> lines = [];
            if (step is CallStep call)
            {
                lines.Add(
                    (
                        $"call: {ScenarioDraft.AddressOf(call.Dependency.Target)}",
                        call.Dependency.Exists.Origin
                    )
                );
                lines.AddRange(StoreWriter.OperationOf(call, draft));
            }

            if (isChoice || step.Probability < 1)
            {
                lines.Add(
                    ($"probability: {(isChoice ? choices[index] : Numbers.Percent(step.Probability))}", null)
                );
            }

            bool draws =
                (step.Probability < 1 && !isChoice)
                || step is GroupStep { Kind: GroupKind.OneOf } or { Repeats.Count: > 1 };
            if (draws && Redraws(step))
            {
                lines.Add(("redraw: true", "stated"));
            }

            WriteStep(step, lines, indent, $"{path}.{index}");
        }
    }

    private static bool Redraws(Step step) => Step.CallsIn([step]).Any(call => call.Dependency.Redraws);

    private static string Flag(bool value) => value ? "true" : "false";

    private static IEnumerable<(string, string?)> RepeatsOf(Step step)
    {
        int requests = step.Repeats.Sum(bin => bin.Requests);
        string[] percentages = Numbers.Percentages([
            .. step.Repeats.Select(bin => (double)bin.Requests / requests),
        ]);
        if (step.Repeats is not [(1, _)])
        {
            string histogram = string.Join(
                ", ",
                step.Repeats.Select((bin, index) => $"{bin.Calls}: {percentages[index]}")
            );
            yield return (
                step.Repeats is [var only]
                    ? $"repeat: {only.Calls}"
                    : $"repeat: {{histogram: {{{histogram}}}}}",
                null
            );
        }

        if (step.Concurrency > 1)
        {
            yield return ($"concurrency: {step.Concurrency}", null);
        }
    }

    /// <summary>
    /// Returns the step to write for a lookup. In a scenario, <c>on-miss</c> also runs if the cache fails, which is
    /// right only if the cache is optional. If that is not known, both forms are written and a survey tries each.
    /// </summary>
    private Step Resolve(Step step, string path)
    {
        if (
            step is not CallStep { OnMiss.Count: > 0, FallsBack: false, Dependency: var cache } lookup
            || cache is { IsOptional.Value: true, IsAsync.Value: false }
        )
        {
            return step;
        }

        if (!cache.IsOptional.IsAssumed || cache.IsAsync.Value)
        {
            return lookup.AsGroup();
        }

        Assume(Assumption.Required, cache, $"{path}.steps.0.probability", "100%", "0%");
        Assume(Assumption.Required, cache, $"{path}.steps.1.probability", "0%", "100%");
        CallStep once = new(cache) { OnMiss = lookup.OnMiss, HitRatio = lookup.HitRatio };
        return lookup.AsGroup() with
        {
            Steps = [once.AsGroup(), once with { Probability = 0, FallsBack = true }],
        };
    }

    private void WriteStep(Step step, List<(string Text, string? Comment)> lines, int indent, string path)
    {
        Sourced<ServiceModel>? hold = HoldOf(step, path);
        lines.AddRange(RepeatsOf(step));
        if (hold is not null)
        {
            lines.Add(($"hold: {ScenarioDraft.AddressOf(hold.Value)}", hold.Origin));
        }

        if (step is CallStep call)
        {
            lines.AddRange([
                .. DelayOf(call.Dependency),
                .. call.OnMiss.Count == 0
                    ? ModeOf(call.Dependency, path)
                    : [($"hit-ratio: {Numbers.Percent(call.HitRatio.Value)}", call.HitRatio.Origin)],
                .. PolicyOf(call.Dependency, path),
            ]);
        }
        else
        {
            lines.AddRange(KeysOf((GroupStep)step));
        }

        (string key, IReadOnlyList<Step> nested) = step switch
        {
            GroupStep { Kind: GroupKind.Parallel } group => ("parallel", group.Steps),
            GroupStep { Kind: GroupKind.OneOf } group => ("one-of", group.Steps),
            GroupStep group => ("steps", group.Steps),
            _ => ("on-miss", ((CallStep)step).OnMiss),
        };
        lines.AddRange(nested.Count == 0 ? [] : [($"{key}:", null)]);
        foreach ((int index, (string text, string? comment)) in lines.Index())
        {
            draft.Text.Line(indent, (index == 0 ? "- " : "  ") + text, comment);
        }

        _held.Push(hold?.Value);
        Write(nested, indent + 4, $"{path}.{key}", step is GroupStep { Kind: GroupKind.OneOf });
        _held.Pop();
    }

    /// <summary>Returns the connection that a step takes, and records one that it is assumed not to take.</summary>
    private Sourced<ServiceModel>? HoldOf(Step step, string path)
    {
        if (step is not CallStep { Dependency: { IsAsync.Value: false } call })
        {
            return (step as GroupStep)?.Hold;
        }

        // More of these calls at once than the pool has connections prove that they hold none.
        if (
            call is { Holds: null, MayHold: var (store, peak) }
            && !_held.Contains(store)
            && peak <= call.Caller.Service.PoolFor(store).Size.Value
        )
        {
            Assume(Assumption.Released, call, $"{path}.hold", "none", ScenarioDraft.AddressOf(store));
        }

        return call.Holds is { } stated && !_held.Contains(stated.Value) ? stated : null;
    }

    private IEnumerable<(string, string?)> KeysOf(GroupStep group)
    {
        IEnumerable<Dependency> calls = Step.CallsIn(group.Steps).Select(step => step.Dependency);
        if (group.OwnTime.Length > 0)
        {
            string table = $"{ScenarioDraft.TableOf(calls.First().Caller)}.held.{draft.Tables.Count}";
            yield return (
                $"delay: {draft.Distribution(group.OwnTime, table)}",
                "observed: own time while the connection is held"
            );
        }

        if (group.Hold is not null && calls.All(call => call.IsOptional.Value || call.IsAsync.Value))
        {
            yield return ("optional: true", "like all its calls");
        }
    }

    private IEnumerable<(string, string?)> DelayOf(Dependency call)
    {
        if (call.Delay is [.., >= 1000])
        {
            long[] values =
                call.Delay[^1] - call.Delay[0] < DelaySpreadNanoseconds
                    ? [(long)call.Delay.Average(value => (double)value)]
                    : call.Delay;
            string table = $"{ScenarioDraft.TableOf(call.Caller)}.to.{ScenarioDraft.TableOf(call.Target)}";
            yield return ($"delay: {draft.Distribution(values, table)}", null);
        }
    }

    private IEnumerable<(string, string?)> ModeOf(Dependency call, string path)
    {
        if (call.Exists.IsAssumed)
        {
            Assume(Assumption.Candidates, call, $"{path}.probability", "0%", "100%");
            yield break;
        }

        (string key, Sourced<bool> mode, Assumption assumption) = call.IsAsync.Value
            ? ("async", call.IsAsync, Assumption.AsyncPublish)
            : (
                "optional",
                call.IsOptional,
                _transactions.Need(call) ? Assumption.Committed : Assumption.Required
            );
        if (mode.IsAssumed)
        {
            string? alternative = assumption == Assumption.Committed ? null : Flag(!mode.Value);
            Assume(assumption, call, $"{path}.{key}", Flag(mode.Value), alternative);
        }

        bool IsItsLookup(CallStep step) => step.OnMiss.Count > 0 && step.Dependency.Edge == call.Edge;
        bool isFill = call.Target.Writes && Step.CallsIn(call.Caller.Steps).Any(IsItsLookup);
        if (!call.IsAsync.Value && call.IsOptional.Value && !isFill)
        {
            draft.Assumed.Add(new(Assumption.NoFallback, call.Edge.ToString()));
        }

        yield return (
            $"{key}: {Flag(mode.Value)}",
            mode.IsAssumed ? $"assumed: {assumption.Id}" : mode.Origin
        );
    }

    private IEnumerable<(string, string?)> PolicyOf(Dependency call, string path)
    {
        bool isAwaited = !call.IsAsync.Value && !call.Exists.IsAssumed;
        if (call.Timeout.IsAssumed && isAwaited)
        {
            string? guess = call.P99 is { } p99
                ? Numbers.Duration(
                    Math.Max(
                        Math.Min(p99, DependencyInference.TimeoutNanosecondsMax / 4) * 3,
                        DependencyInference.TimeoutNanosecondsMin
                    ),
                    2
                )
                : null;
            Assume(Assumption.NoTimeout, call, $"{path}.policy.timeout", "none", guess);
        }

        // A retry can hide the failure of one replica. If the call may be optional, that alternative covers it.
        bool isRequired = call.IsOptional.IsAssumed ? _transactions.Need(call) : !call.IsOptional.Value;
        if (call.Retry.IsAssumed && isAwaited && isRequired)
        {
            draft.Assumed.Add(
                new(Assumption.NoTimeout, call.Edge.ToString())
                {
                    Path = $"{path}.policy.retry.max",
                    Value = "0",
                    Alternative = "1",
                    Effect = "better",
                }
            );
        }
        else if (call.Retry.IsAssumed && isAwaited && !call.Timeout.IsAssumed)
        {
            Assume(Assumption.NoTimeout, call, $"{path}.policy.retry", "none", null);
        }

        List<(string, string?)> lines = [];
        if (call.Timeout.Value is not null)
        {
            lines.Add(($"  timeout: {Numbers.Timeout(call.Timeout.Value)}", call.Timeout.Origin));
        }

        if (call.Retry.Value is { } retry)
        {
            lines.Add(($"  retry: {retry}", call.Retry.Origin));
        }

        if (call.Bulkhead is { } bulkhead)
        {
            lines.Add(($"  bulkhead: {bulkhead.Value}", bulkhead.Origin));
        }

        return lines.Count == 0 ? [] : lines.Prepend(("policy:", null));
    }

    private void Assume(
        Assumption assumption,
        Dependency call,
        string path,
        string value,
        string? alternative
    ) =>
        draft.Assumed.Add(
            new(assumption, call.Edge.ToString())
            {
                Path = path,
                Value = value,
                Alternative = alternative,
            }
        );
}
