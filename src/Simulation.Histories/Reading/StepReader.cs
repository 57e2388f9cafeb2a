namespace Simulation.Histories.Reading;

/// <summary>
/// Recognizes transaction steps by their shape, whatever the operation's function. A step is <c>[:r key
/// value]</c> or a map with f, key and value. <c>:read</c> is accepted for <c>:r</c>, and a read may omit its
/// value.
/// </summary>
internal static class StepReader
{
    private static readonly Value ReadWord = Value.Of(Functions.StepRead);
    private static readonly Value WriteWord = Value.Of(Functions.StepWrite);
    private static readonly Value AppendWord = Value.Of(Functions.StepAppend);

    /// <summary>
    /// Returns the steps in the form of <see cref="Functions.Transaction"/>, or null if the value is not a
    /// list of steps.
    /// </summary>
    public static Value? Read(Datum? value)
    {
        if (value is not { Kind: DatumKind.List, Items.Length: > 0 } || FunctionOf(value.Items[0]) is null)
        {
            return null;
        }

        var steps = new Value[value.Items.Length];
        for (int i = 0; i < steps.Length; i++)
        {
            Datum step = value.Items[i];
            if (FunctionOf(step) is not { } word)
            {
                return null;
            }

            bool isMap = step.Kind == DatumKind.Map;
            Datum? key = isMap ? step["key"] ?? step["k"] : step.Items[1];
            Datum? stepValue =
                isMap ? step["value"] ?? step["v"]
                : step.Items.Length == 3 ? step.Items[2]
                : null;
            if (key is null || (stepValue is null && word != ReadWord))
            {
                return null;
            }

            steps[i] = Value.Of(word, key.ToValue(), stepValue?.ToValue() ?? Value.Nil);
        }

        return Value.Of(steps);
    }

    private static Value? FunctionOf(Datum step)
    {
        Datum? word = step.Kind switch
        {
            DatumKind.List when step.Items.Length is 2 or 3 => step.Items[0],
            DatumKind.Map => step["f"],
            _ => null,
        };
        return word is not { Kind: DatumKind.Text or DatumKind.Keyword }
            ? null
            : word.Text switch
            {
                Functions.StepRead or Functions.Read => ReadWord,
                Functions.StepWrite or Functions.Write => WriteWord,
                Functions.StepAppend => AppendWord,
                _ => null,
            };
    }
}
