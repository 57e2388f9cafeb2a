using System.Text.Json;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;

namespace Simulation.Components.Scripts;

/// <summary>Converts a method's result to the reply that a client expects. A wrong type ends the run.</summary>
internal static class ActorResults
{
    public static KvReply Check(ActorTask task, KvRequest request, KvReply outcome)
    {
        Value result = outcome.Result;
        return request.Function switch
        {
            _ when outcome.Status != KvStatus.Done => outcome,
            KvFunction.Cas => result.AsText switch
            {
                "true" => KvReply.Done(0),
                "false" => KvReply.Mismatch(0),
                _ => throw Refuse(task, result, "true or false", "return whether it wrote"),
            },
            KvFunction.Read
                when result.AsText is not null
                    && !task.Replica.Group.HasTextValues
                    && !request.NilMeansAbsent => throw Refuse(
                task,
                result,
                "a number that a client wrote, or null",
                "return only the stored value"
            ),
            KvFunction.Read => outcome,
            KvFunction.ReadCounter => result.IsNil || result.IsNumber
                ? KvReply.Done(0, KvFunctions.ReadFrom(result, request.Function))
                : throw Refuse(task, result, "an integer for a counter", "return the sum of the amounts"),
            KvFunction.ReadSet => KvFunctions.ReadFrom(Parse(result), request.Function) is var set
            && IsNumbers(set)
                ? KvReply.Done(0, Value.Of([.. set.AsList!.OrderBy(one => one.AsNumber)]))
                : throw Refuse(
                    task,
                    result,
                    "an array of the inserted numbers for a set",
                    "return [...elements]"
                ),
            KvFunction.Increment when request.ReturnsValue && result.IsNumber => outcome,
            _ => KvReply.Done(0),
        };
    }

    public static KvReply Check(ActorTask task, TransactionRequest request, KvReply outcome)
    {
        if (outcome.Status != KvStatus.Done)
        {
            return outcome;
        }

        if (Parse(outcome.Result).AsList is not { } results || results.Count != request.Steps.Count)
        {
            throw Refuse(
                task,
                outcome.Result,
                $"an array of length {request.Steps.Count}",
                "return one result for each step"
            );
        }

        Value ResultOf(TransactionStep step, Value result) =>
            step.IsWrite || result is { IsNil: true } or { IsList: true, Items: [] } ? Value.Nil
            : result.IsNumber || IsNumbers(result) ? result
            : throw Refuse(
                task,
                outcome.Result,
                "a number, an array of numbers or null for a read",
                "return only the key's value"
            );
        return KvReply.Done(0, Value.Of([.. request.Steps.Zip(results, ResultOf)]));
    }

    private static bool IsNumbers(Value list) => list.AsList?.All(one => one.IsNumber) == true;

    private static ScriptException Refuse(ActorTask task, Value result, string needed, string suggestion) =>
        task.Run.MistakeAt(
            task.EndSite,
            $"{task.Method.Name}() must return {needed}, but it returned "
                + $"{(result.IsNil ? "nothing" : ScriptCallText.Describe(result))}: {suggestion}"
        );

    /// <summary>Converts a JSON array to the list that histories use.</summary>
    private static Value Parse(Value json) =>
        json.AsText is ['[', ..] text ? Parse(JsonElement.Parse(text)) : json;

    private static Value Parse(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Array => Value.Of([.. json.EnumerateArray().Select(Parse)]),
            JsonValueKind.Number when json.TryGetInt64(out long number) => Value.Of(number),
            JsonValueKind.Null => Value.Nil,
            _ => Value.Of(json.GetRawText()),
        };
}
