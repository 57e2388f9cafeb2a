using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Tracing;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Explanations;

/// <summary>Describes a script's calls in terms of the values that they saw and wrote.</summary>
internal static class CallSteps
{
    public static StepKind KindOf(ScriptMethod method) =>
        method switch
        {
            ScriptMethod.Get => StepKind.Read,
            ScriptMethod.Scan => StepKind.Scan,
            ScriptMethod.Put or ScriptMethod.Delete => StepKind.Overwrite,
            ScriptMethod.Cas or ScriptMethod.PutIfAbsent => StepKind.ConditionalWrite,
            ScriptMethod.Add => StepKind.Add,
            ScriptMethod.Publish => StepKind.Publish,
            ScriptMethod.Endpoint => StepKind.Endpoint,
            _ => StepKind.Transaction,
        };

    /// <summary>Returns a step with what is known when its call starts.</summary>
    public static ScriptStep WithRequest(ScriptStep step, ScriptCall call) =>
        step with
        {
            Text =
                (
                    call.Transaction is null || step.Kind == StepKind.Transaction
                        ? ""
                        : $"{call.Component.Name}: "
                ) + ScriptCallText.Describe(call, reply: null),
            Key = new StepKey(call.Component.Name, call.Scan?.First ?? call.Key),
            Value = call.Method == ScriptMethod.Add ? null : Identify(call.Argument),
            Ttl = call.Options.Ttl ?? default,
            Status = KvStatus.Unknown,
        };

    /// <summary>Returns a step with the outcome of its call.</summary>
    public static ScriptStep WithReply(ScriptStep step, ScriptCall call, KvReply reply)
    {
        string? reason = reply.Reason is null ? null : FailureReason.Describe(reply.Reason);
        step = step with
        {
            Text = step.Text + ScriptCallText.OutcomeOf(call, reply with { Reason = reason }),
            Status = reply.Status,
        };
        return call.Method switch
        {
            _ when reply.Status != KvStatus.Done => step,
            ScriptMethod.Scan => step with
            {
                Rows = [.. (reply.Result.AsList ?? []).Select(row => row.Items[0].AsText!)],
                LastKey = call.Scan!.LastCoveredBy(reply.Result),
            },
            ScriptMethod.Get => step with { Seen = Identify(reply.Result), ReadFrom = reply.Write },
            ScriptMethod.Cas or ScriptMethod.PutIfAbsent => step with { Seen = Identify(call.Expected) },
            ScriptMethod.Add when reply.Result.IsNumber => step with
            {
                Seen = Identify(Value.Of(unchecked(reply.Result.AsNumber - call.Argument.AsNumber))),
                Value = Identify(reply.Result),
            },
            _ => step,
        };
    }

    /// <summary>Returns a read for each row of a scan, and nothing for another step.</summary>
    public static IEnumerable<ScriptStep> ReadsOfRows(ScriptStep scan, KvReply reply) =>
        scan.Rows.Zip(reply.Result.AsList ?? [], (key, row) =>
            scan with
            {
                Kind = StepKind.Read,
                Key = scan.Key with { Name = key },
                Text =
                    $"{scan.Key.Component}: scan finds {ScriptCallText.Quote(key)} = "
                    + ScriptCallText.Describe(row.Items[1]),
                Seen = Identify(row.Items[1]),
                Rows = [key],
                LastKey = null,
            }
        );

    /// <summary>Returns a short text that is equal for equal values.</summary>
    public static string Identify(Value value) =>
        value is { IsAbsent: false, AsText: { } json } && ScriptCallText.Shorten(json) != json
            ? FormattableString.Invariant($"#{Trace.Hash(json)}")
            : ScriptCallText.Describe(value);
}
