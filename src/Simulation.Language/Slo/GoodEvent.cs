using Simulation.Histories;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Language.Slo;

/// <summary>
/// The service level indicator of an SLO, which defines the eligible operations and the good ones.
/// </summary>
/// <param name="Function">The operation type that counts, or null for any.</param>
/// <param name="Bound">The latency threshold, or null if there is none.</param>
internal sealed record GoodEvent(string? Function, SimDuration? Bound)
{
    private const string AnyOperation = "any";

    /// <summary>The built-in operation names. A workload can add its own with <c>op</c>.</summary>
    public static IReadOnlyList<string> BuiltInOperations { get; } =
    [
        AnyOperation,
        Functions.Read,
        Functions.Write,
        Functions.Cas,
        Functions.Delete,
        Functions.Transaction,
        Functions.Add,
        Functions.Remove,
        Functions.Enqueue,
        Functions.Dequeue,
        Functions.Generate,
        Functions.Query,
        Functions.Scan,
    ];

    /// <summary>
    /// Parses text such as <c>write succeeded within 800ms</c>, or returns null. Does not validate the
    /// operation name.
    /// </summary>
    public static GoodEvent? Parse(string text, out string problem)
    {
        string[] words = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        problem = "write OPERATION succeeded, or OPERATION succeeded within 800ms";
        if (
            words.Length is not (2 or 4)
            || words[1] != "succeeded"
            || (words.Length == 4 && words[2] != "within")
        )
        {
            return null;
        }

        SimDuration? bound = null;
        if (words.Length == 4)
        {
            if (!QuantityText.TryDuration(words[3], out SimDuration length, out problem))
            {
                return null;
            }

            bound = length;
        }

        return new GoodEvent(words[0] == AnyOperation ? null : words[0], bound);
    }

    public bool IsEligible(Operation operation) => Function is null || operation.Function == Function;

    /// <summary>Whether an operation is good.</summary>
    public bool IsGood(Operation operation) =>
        operation is { IsAnswered: true, Completed: { } completed }
        && (Bound is not { } bound || completed - operation.Invoked <= bound);

    /// <summary>
    /// Returns when the outcome is known, which is at completion or at the latency threshold. Null if never.
    /// </summary>
    public SimTime? KnownAt(Operation operation) =>
        Bound is not { } bound ? operation.Completed
        : operation.Completed is { } completed && completed < operation.Invoked + bound ? completed
        : operation.Invoked + bound;
}
