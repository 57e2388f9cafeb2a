using Simulation.Histories;

namespace Simulation.Reports;

/// <summary>Formats an operation and its result for display.</summary>
internal static class OperationWords
{
    /// <summary>Names a client by its node, if that is known, and by the number that explanations use.</summary>
    internal static string ClientOf(Operation operation, string? node) =>
        node is null ? $"client {operation.Process}" : $"{node} (client {operation.Process} in the history)";

    private const int ItemsShown = 6;

    /// <summary>
    /// Returns text such as <c>write k3 = 18</c>, <c>read k3: 18</c> or <c>read k1: [3, 9], append k2 17</c>.
    /// </summary>
    public static string Of(Operation operation)
    {
        string what = Describe(operation);
        return operation.Outcome switch
        {
            Outcome.Succeeded => what,
            Outcome.Lost => what + ", no response",
            Outcome.Refused => operation.Error is { Length: > 0 } error
                ? $"{what}, refused: {error}"
                : $"{what}, refused",
        };
    }

    /// <summary>Returns the span name for exports, such as <c>write k3</c>.</summary>
    internal static string Title(Operation operation) =>
        operation.Key is null ? operation.Function : $"{operation.Function} {operation.Key}";

    private static string Describe(Operation operation)
    {
        if (operation.Function == Functions.Transaction && DescribeSteps(operation) is { } steps)
        {
            return steps;
        }

        bool isAnswered = operation.Outcome == Outcome.Succeeded;
        string key = operation.Key is null ? "" : " " + operation.Key;
        if (operation.Function == Functions.Read)
        {
            return $"read{key}" + (isAnswered ? ": " + FormatValue(operation.Result) : "");
        }

        if (operation.Function == Functions.Poll)
        {
            return "poll" + (isAnswered ? $": {Figures.Some(operation.Result.Items.Length, "record")}" : "");
        }

        return operation.Function == Functions.Write
            ? $"write{key} = {FormatValue(operation.Argument)}"
            : $"{operation.Function}{key}"
                + (
                    operation.Argument.IsNil || operation.Function == Functions.Delete
                        ? ""
                        : " " + FormatValue(operation.Argument)
                );
    }

    /// <summary>
    /// Formats a transaction's micro-operations, given in Jepsen's form
    /// <c>[["r","x",[1]],["append","x",2]]</c>. Returns null for any other form.
    /// </summary>
    private static string? DescribeSteps(Operation operation)
    {
        Value value = operation.Result.IsNil ? operation.Argument : operation.Result;
        if (value.AsList is not { Count: > 0 } steps || !steps.All(step => step.AsList is { Count: 3 }))
        {
            return null;
        }

        return string.Join(", ", steps.Select(step => DescribeStep(step.AsList!, !operation.Result.IsNil)));
    }

    private static string DescribeStep(IReadOnlyList<Value> step, bool isAnswered)
    {
        string function = step[0].AsText ?? step[0].ToString();
        string key = step[1].AsText ?? step[1].ToString();
        return function switch
        {
            "r" => $"read {key}" + (isAnswered ? ": " + FormatValue(step[2]) : ""),
            "w" => $"write {key} = {FormatValue(step[2])}",
            _ => $"{function} {key} {FormatValue(step[2])}",
        };
    }

    private static string FormatValue(Value value)
    {
        if (value.IsNil)
        {
            return "nothing";
        }

        if (value.AsList is not { } items)
        {
            return value.AsText ?? value.ToString();
        }

        string more = items.Count > ItemsShown ? $"{items.Count - ItemsShown} more, " : "";
        return $"[{more}{string.Join(", ", items.TakeLast(ItemsShown).Select(FormatValue))}]";
    }
}
