using System.Globalization;

namespace Simulation.Scenarios.Search;

/// <summary>
/// Identifies a trial's random faults by a seed and a sequence of mutations. This is enough to reproduce the
/// trial.
/// </summary>
/// <param name="Cell">The index of the matrix cell.</param>
/// <param name="Seed">The seed, which also determines the rest of the run.</param>
/// <param name="Mutations">The mutation ids. Each mutation applies to the result of the previous ones.</param>
internal sealed record TrialDraw(int Cell, ulong Seed, IReadOnlyList<int> Mutations)
{
    /// <summary>The maximum number of mutations in a trial.</summary>
    public const int MutationsMax = 32;

    /// <summary>Formats mutation ids, such as <c>3+1</c>. Returns an empty string if there are none.</summary>
    public static string Write(IReadOnlyList<int> mutations) =>
        string.Join('+', mutations.Select(number => number.ToString(CultureInfo.InvariantCulture)));

    /// <summary>Parses mutation ids, such as <c>3+1</c>. Returns null if the text is invalid.</summary>
    public static IReadOnlyList<int>? Parse(string text)
    {
        string[] parts = text.Split('+');
        List<int> numbers = [];
        foreach (string part in parts)
        {
            if (
                !int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out int number)
                || number < 1
            )
            {
                return null;
            }

            numbers.Add(number);
        }

        return numbers.Count <= MutationsMax ? numbers : null;
    }

    /// <summary>Returns this trial with one more mutation.</summary>
    public TrialDraw With(int mutation) => this with { Mutations = [.. Mutations, mutation] };

    /// <summary>Seed and mutations, such as <c>17+3+1</c>.</summary>
    public override string ToString() => Mutations.Count == 0 ? $"{Seed}" : $"{Seed}+{Write(Mutations)}";
}
