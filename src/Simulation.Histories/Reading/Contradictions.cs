namespace Simulation.Histories.Reading;

/// <summary>Compares what a completion repeats of its invocation.</summary>
internal static class Contradictions
{
    /// <summary>Returns what the completion and the invocation say where they differ, or null.</summary>
    public static (string Completed, string Invoked)? Find(OperationFields invoked, in HistoryEvent e)
    {
        if (e.Function is not null && e.Function != invoked.Function)
        {
            return (e.Function, invoked.Function);
        }

        if (e.Key is not null && invoked.Key is not null && e.Key != invoked.Key)
        {
            return ($"an operation on key {e.Key}", $"it on key {invoked.Key}");
        }

        // A failure may carry anything as its value, such as the error or the steps that it reached.
        if (e.Type != "ok" || e.Value.IsNil || invoked.Argument.IsNil)
        {
            return null;
        }

        return invoked.Function switch
        {
            Functions.Transaction => FindInSteps(invoked.Argument.Items, e.Value.Items),
            Functions.Write
            or Functions.Put
            or Functions.Cas when HasSameShape(invoked.Argument, e.Value) && invoked.Argument != e.Value => (
                $"{invoked.Function} {e.Value}",
                $"{invoked.Function} {invoked.Argument}"
            ),
            _ => null,
        };
    }

    /// <summary>A value of another shape is a status, such as "OK" or true, and not the argument.</summary>
    private static bool HasSameShape(Value argument, Value result) =>
        argument.IsNumber ? result.IsNumber
        : argument.IsList ? argument.Items.Length == result.Items.Length
        : argument.AsText is not null
            && result.AsText?.Equals("ok", StringComparison.OrdinalIgnoreCase) == false;

    private static (string, string)? FindInSteps(ReadOnlySpan<Value> invoked, ReadOnlySpan<Value> completed)
    {
        for (int i = 0; i < invoked.Length; i++)
        {
            if (i == completed.Length)
            {
                return ($"a transaction without step {i + 1}", invoked[i].ToString());
            }

            if (
                invoked[i].Items is [Value function, Value key, Value argument]
                && completed[i].Items is [Value done, Value doneKey, Value result]
                && (
                    function != done
                    || (!key.IsNil && key != doneKey)
                    || (
                        function.AsText is Functions.StepWrite or Functions.StepAppend
                        && !argument.IsNil
                        && argument != result
                    )
                )
            )
            {
                return ($"step {i + 1} as {completed[i]}", invoked[i].ToString());
            }
        }

        return null;
    }
}
