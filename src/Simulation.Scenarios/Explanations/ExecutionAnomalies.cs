using Simulation.Components.Stores;

namespace Simulation.Scenarios.Explanations;

/// <summary>Finds the requests that took effect twice, in part, or without their callers knowing.</summary>
internal sealed class ExecutionAnomalies(VersionHistory history)
{
    private WriteEvidence Evidence => history.Evidence;

    /// <summary>Returns the anomalies that a step completes.</summary>
    public IEnumerable<StepAnomaly?> At(ScriptStep step) =>
        step.Kind switch
        {
            StepKind.Stop or StepKind.Error => [FindInterruption(step)],
            StepKind.Endpoint when step.Status == KvStatus.Unknown => [FindHiddenEffect(step)],
            _ when Evidence.TookEffect(step) => [FindRepeat(step), FindUnknownWrite(step)],
            _ => [],
        };

    private StepAnomaly? FindRepeat(ScriptStep step)
    {
        if (Evidence.TimesApplied(step).Count() is > 1 and var times)
        {
            return Repeat(
                "Retried write",
                $"{step.Request}'s write of {step.Key} was retried, and took effect {times} times.",
                step
            );
        }

        ScriptStep? first = history
            .Around(step)
            .LastOrDefault(one =>
                one.Site == step.Site
                && one.Order < step.Order
                && one.Key == step.Key
                && one.Owner.Id != step.Owner.Id
                && one.Owner.DoesSameWorkAs(step.Owner)
                && Evidence.TookEffect(one)
            );
        return first is null ? null
            : step.Owner.Message is null ? FindRetry(first, step)
            : step.Owner.Message == first.Owner.Message
                ? Repeat("Redelivered message", RanTwice(step, "the same message"), first, step)
            : Repeat("Duplicate message", RanTwice(step, "two copies of a message"), first, step);
    }

    /// <summary>Finds why a handler ran again. A second call after a success is no retry.</summary>
    private StepAnomaly? FindRetry(ScriptStep first, ScriptStep second)
    {
        ScriptStep[] calls =
        [
            .. history.Around(second).Where(one => one.Kind == StepKind.Endpoint && one.Order < second.Order),
        ];
        ScriptStep? retried = Array.Find(calls, call =>
            call.Order < first.Order
            && (
                call.Attempts.Count > 1
                    ? call.End >= second.Start
                    : call.Status != KvStatus.Done && call.End >= first.Start
            )
        );

        // A gateway or a mesh retries within one attempt of the script.
        ScriptStep[] same = Array.FindAll(calls, call => call.Value == second.Owner.Input);
        retried ??= same is [var only] && only.Order < first.Order ? only : null;

        // A workload's retries leave no steps. A replica's own method has no such caller.
        return retried is null && (same.Length > 0 || second.Owner.Replica is not null)
            ? null
            : Repeat(
                "Retried request",
                RanTwice(second, "the same argument"),
                retried is null ? [first, second] : [first, retried, second]
            );
    }

    private static string RanTwice(ScriptStep step, string input) =>
        $"{step.Owner.Function}() ran twice for {step.Request}, with {input}.";

    private static StepAnomaly Repeat(string name, string text, params ScriptStep[] steps) =>
        new(AnomalyPattern.Repeated, steps[^1], steps, () => new(name, text))
        {
            IsOftenHarmless = steps[0].Kind == StepKind.Overwrite && steps[0].Value == steps[^1].Value,
        };

    private StepAnomaly? FindUnknownWrite(ScriptStep write) =>
        write.Status == KvStatus.Done ? null
        : history
            .Around(write)
            .FirstOrDefault(one =>
                one is { IsUpdate: true, Status: KvStatus.Unknown }
                && one.Attempts.Intersect(write.Attempts).Any()
                && !Evidence.TookEffect(one)
            )
            is { } dropped
            ? new(AnomalyPattern.UnknownOutcome, write, [write, dropped], () =>
                new(
                    "Partial commit",
                    $"{write.Request}'s transaction wrote {write.Key}, but not {dropped.Key}."
                )
            )
        : Unknown(
            write,
            write,
            $"{write.Request}'s write of {write.Key} took effect, but was not acknowledged."
        );

    private StepAnomaly? FindHiddenEffect(ScriptStep call) =>
        history
            .Around(call)
            .FirstOrDefault(one =>
                one.Owner.Id > call.Order
                && one.Owner.Input == call.Value
                && one.Start <= call.End
                && Evidence.TookEffect(one)
            )
            is { } effect
        && history.ByExecution[effect.Owner.Id].Last().Kind is not (StepKind.Stop or StepKind.Error)
        && !HasParallelTwin(call)
            ? Unknown(
                call,
                effect,
                $"{call.Request} got no result from {call.Key.Component}, "
                    + $"but {effect.Owner.Function}() had taken effect."
            )
            : null;

    /// <summary>Returns whether another endpoint got the same body meanwhile, and so may own the effect.</summary>
    private bool HasParallelTwin(ScriptStep call) =>
        history
            .Around(call)
            .Any(one =>
                one.Kind == StepKind.Endpoint
                && one.Owner == call.Owner
                && one.Key != call.Key
                && one.Value == call.Value
                && one.Start < call.End
                && call.Start < one.End
            );

    private static StepAnomaly Unknown(ScriptStep call, ScriptStep effect, string text) =>
        new(AnomalyPattern.UnknownOutcome, call, [call, effect], () => new("Unknown outcome", text))
        {
            IsOftenHarmless = true,
        };

    private StepAnomaly? FindInterruption(ScriptStep end)
    {
        ScriptStep[] writes = [.. history.Before(end).Where(one => one.HasKey && Evidence.TookEffect(one))];
        ScriptStep? last = history.Before(end).FirstOrDefault(one => one.Site == end.Site);
        if (
            writes is not [var write, ..]
            || (end.Kind == StepKind.Error && writes.Any(one => one.Order >= last?.Order))
        )
        {
            return null;
        }

        string handler = $"{end.Owner.Function}() of {end.Request}";
        string done = write.Kind == StepKind.Count ? $"had reached {write.Text}" : $"had changed {write.Key}";
        return new(AnomalyPattern.Interrupted, end, last is null ? [write, end] : [write, last, end], () =>
            end.Kind == StepKind.Stop
                ? new(
                    "Interrupted handler",
                    $"{end.Text} while code started by {handler} waited at line {end.Site.Line}. It {done}."
                )
                : new("Partial failure", $"{handler} {done}, and then ended with an error.")
        )
        {
            Keys = [.. writes.Select(one => one.Key)],
            IsOftenHarmless = true,
        };
    }
}
