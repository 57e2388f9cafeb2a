namespace Simulation.Histories.Reading;

/// <summary>Converts the transactions of Jepsen's Kafka workload to send and poll operations.</summary>
/// <remarks>
/// <c>[:send key value]</c> completes as <c>[:send key [offset value]]</c>, and <c>[:poll]</c> completes as
/// <c>[:poll {key [[offset value] ...]}]</c>.
/// </remarks>
internal static class LogSteps
{
    /// <summary>
    /// The name of a synthetic last step that lists the partitions rebalanced during a transaction.
    /// </summary>
    private const string Rebalanced = "rebalanced";

    private const string Assign = "assign";

    /// <summary>The workload's functions that do not access the log.</summary>
    private static readonly string[] OtherFunctions = ["crash", "debug-topic-partitions"];

    /// <summary>
    /// Returns an event's send and poll steps, plus a marker for any rebalance. Returns null for other
    /// events.
    /// </summary>
    public static Value? Read(Datum map, Datum? value)
    {
        if (value is not { Kind: DatumKind.List, Items.Length: > 0 } || !value.Items.All(IsStep))
        {
            return null;
        }

        Value steps = value.ToValue();
        if (map["rebalance-log"] is not { Items.Length: > 0 } rebalances)
        {
            return steps;
        }

        Value keys = rebalances.Items.Any(rebalance => rebalance["keys"] is null)
            ? Value.Nil
            : Value.Of([
                .. rebalances.Items.SelectMany(one => one["keys"]!.Items).Select(key => key.ToValue()),
            ]);
        return Value.Of([.. steps.Items, Value.Of(Value.Of(Rebalanced), keys)]);
    }

    /// <summary>Returns whether an event is an <c>assign</c> that rewinds all of its partitions.</summary>
    public static bool IsRewind(Datum map, string? function) =>
        function == Assign && map["seek-to-beginning?"] is { Kind: DatumKind.Flag, Text: "true" };

    /// <summary>Returns whether a value is a list of send and poll steps.</summary>
    public static bool AreSteps(Value value) => value.Items is [{ IsList: true } step, ..] && IsStep(step);

    /// <summary>Returns the first send step with the wrong number of elements, or null.</summary>
    public static Datum? FindMalformedSend(Datum? value) =>
        value is { Kind: DatumKind.List }
            ? value.Items.FirstOrDefault(step =>
                step is { Kind: DatumKind.List, Items: [{ Text: Functions.Send }, ..], Items.Length: not 3 }
            )
            : null;

    /// <summary>
    /// Splits a Kafka workload history into send and poll operations. Returns any other history unchanged.
    /// </summary>
    public static History Split(History history)
    {
        Operation? first = history.Operations.FirstOrDefault(operation =>
            operation.Function is Functions.Send or Functions.Poll or Functions.Transaction
            && operation.Argument is not { IsList: true, Items.Length: 0 }
        );
        return first is not null && AreSteps(first.Argument)
            ? new LogTransactionSplitter(history).Split()
            : history;
    }

    /// <summary>
    /// Returns a transaction's sends followed by its poll. Drops operations that do not access the log.
    /// </summary>
    /// <param name="operation">A transaction or another operation.</param>
    /// <param name="hasInvocations">Whether the file contains invocations as well as completions.</param>
    public static IReadOnlyList<Operation> SplitTransaction(Operation operation, bool hasInvocations)
    {
        if (operation.Function is not (Functions.Send or Functions.Poll or Functions.Transaction))
        {
            return OtherFunctions.Contains(operation.Function, StringComparer.Ordinal) ? [] : [operation];
        }

        IReadOnlyList<Value> invoked = operation.Argument.AsList ?? [];
        IReadOnlyList<Value> completed = operation.Result.AsList ?? invoked;
        Value[] polls = [.. completed.Where(step => FunctionOf(step) == Functions.Poll)];
        return
        [
            .. invoked
                .Select((step, place) => (step, place))
                .Where(one => FunctionOf(one.step) == Functions.Send && IsStep(one.step))
                .Select(one =>
                    CreateSend(operation, one.step, completed.ElementAtOrDefault(one.place), hasInvocations)
                ),
            .. polls.Length == 0
                ? []
                : CreatePollOperations(operation, [.. polls.SelectMany(ReadPolledRecords)], completed[^1]),
        ];
    }

    /// <summary>
    /// Returns one poll with all records of a transaction. If partitions were rebalanced during the transaction, an
    /// <c>assign</c> that lists them comes first.
    /// </summary>
    private static IEnumerable<Operation> CreatePollOperations(
        Operation operation,
        Value[] records,
        Value lastStep
    )
    {
        if (lastStep.Items is [{ AsText: Rebalanced }, Value keys])
        {
            yield return operation with
            {
                Function = Assign,
                Argument = keys,
                Result = Value.Nil,
            };
        }

        // Records returned to a transaction that later failed are still evidence of the log's content.
        bool hasResult = operation.Outcome == Outcome.Succeeded || records.Length > 0;
        yield return operation with
        {
            Function = Functions.Poll,
            Argument = Value.Nil,
            Result = hasResult ? Value.Of(records) : Value.Nil,
        };
    }

    private static Operation CreateSend(
        Operation operation,
        Value invoked,
        Value completed,
        bool hasInvocations
    )
    {
        Value value = invoked.Items[2];
        Value offset = Value.Nil;
        if (
            completed.Items is [_, _, { Items: [Value place, Value sent] }]
            && (!hasInvocations || sent == value)
        )
        {
            offset = place;
            value = sent;
        }

        return operation with
        {
            Function = Functions.Send,
            Key = NameOf(invoked.Items[1]),
            Argument = value,
            Result = offset,
        };
    }

    /// <summary>Returns a poll step's records as <c>[partition, offset, value]</c>.</summary>
    private static Value[] ReadPolledRecords(Value poll)
    {
        List<Value> records = [];
        foreach (Value partition in poll.Items.Length == 2 ? poll.Items[1].Items : [])
        {
            if (partition.Items is [Value key, { IsList: true } pairs])
            {
                Value name = Value.Of(NameOf(key));
                foreach (Value pair in pairs.Items)
                {
                    records.Add(Value.Of([name, .. pair.Items]));
                }
            }
        }

        return [.. records];
    }

    private static string NameOf(Value key) => key.AsText ?? key.ToString();

    private static string? FunctionOf(Value step) => step.Items is [Value word, ..] ? word.AsText : null;

    private static bool IsStep(Value step) =>
        (FunctionOf(step), step.Items.Length) is (Functions.Send, 3) or (Functions.Poll, 1 or 2);

    private static bool IsStep(Datum step) =>
        step is { Kind: DatumKind.List, Items: [{ Kind: DatumKind.Keyword or DatumKind.Text } word, ..] }
        && (word.Text, step.Items.Length) is (Functions.Send, 3) or (Functions.Poll, 1 or 2);
}
