using System.CommandLine;
using System.Globalization;
using Simulation.Checkers;
using Simulation.Experiments.Invocation;
using Simulation.Histories;

namespace Simulation.Cli.Flags;

/// <summary>The value that registers hold before their first write, if it is not null.</summary>
internal sealed class InitialValueFlag
{
    public Option<string?> Option { get; } =
        new("--initial-value")
        {
            Description = "The integer or text that every register holds at the start. Default: null.",
            HelpName = "V",
        };

    /// <summary>
    /// Exchanges the initial value and null. Registers only compare values, so that is exact for every model. A
    /// synthetic first write would not be, because a weak model may order it after other writes.
    /// </summary>
    /// <exception cref="CommandFailure">The history has other operations than those of registers.</exception>
    public History Apply(ParseResult parsed, History history)
    {
        if (ValueIn(parsed) is not { } initial)
        {
            return history;
        }

        if (!HasOnlyRegisters(history))
        {
            IgnoredOptions.Reject(parsed, "applies only to histories of read, write and cas", Option.Name);
        }

        Value Swap(Value value) =>
            value.Equals(initial) ? Value.Nil
            : value.IsNil ? initial
            : value;
        Operation Exchange(Operation operation) =>
            operation switch
            {
                { Function: Functions.Read, Outcome: Outcome.Succeeded } => operation with
                {
                    Result = Swap(operation.Result),
                },
                { Function: Functions.Write } => operation with { Argument = Swap(operation.Argument) },
                { Function: Functions.Cas, Argument.Items: [var expected, var written] } => operation with
                {
                    Argument = Value.Of(Swap(expected), Swap(written)),
                },
                _ => operation,
            };
        return history with { Operations = history.Operations.Select(Exchange).ToArray() };
    }

    /// <summary>Returns a note on how the flag affects a violation or could remove it, or null.</summary>
    public string? NoteOn(ParseResult parsed, History history, Verdict? verdict) =>
        verdict switch
        {
            Verdict.Violated when ValueIn(parsed) is { } initial =>
                $"Counterexamples show the initial value {initial} as null, and null as {initial}.",
            Verdict.Violated when FindUnwrittenValue(history) is { } value =>
                $"The first read returned {value} before any write. If registers start with that value, "
                    + $"pass --initial-value {value}.",
            _ => null,
        };

    private static Value? FindUnwrittenValue(History history) =>
        HasOnlyRegisters(history)
        && history.Operations.FirstOrDefault(one =>
            one is { Function: Functions.Read, Outcome: Outcome.Succeeded }
        )
            is { Result: { IsNil: false, AsList: null } } read
        && history
            .Operations.TakeWhile(one => one.InvokedOrder < read.CompletedOrder)
            .All(one => one.OnlyReads || one.Key != read.Key)
            ? read.Result
            : null;

    private static bool HasOnlyRegisters(History history) =>
        history.Lend().All(one => one.Function is Functions.Read or Functions.Write or Functions.Cas);

    private Value? ValueIn(ParseResult parsed) =>
        parsed.GetValue(Option) switch
        {
            null or "null" or "nil" => null,
            var text when long.TryParse(text, CultureInfo.InvariantCulture, out long number) => Value.Of(
                number
            ),
            var text => Value.Of(text.Trim('"')),
        };
}
