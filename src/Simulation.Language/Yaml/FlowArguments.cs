using Simulation.Language.Problems;

namespace Simulation.Language.Yaml;

/// <summary>
/// Rejoins values such as <c>{pick: hot(1, 33%)}</c>. In flow style, YAML splits a value at every comma, even
/// inside parentheses, and reads the rest as keys without values.
/// </summary>
internal static class FlowArguments
{
    /// <summary>Limits the search for a closing parenthesis, which would otherwise take quadratic time.</summary>
    private const int ArgumentsMax = 256;

    /// <summary>Rejoins the values of a map. A value with unbalanced parentheses is left unchanged.</summary>
    public static void Join(List<(YamlNode? Key, YamlNode? Value)> pairs)
    {
        for (int index = 0; index < pairs.Count; index++)
        {
            IEnumerable<YamlScalar> rest = pairs
                .Skip(index + 1)
                .TakeWhile(pair =>
                    pair is { Key: YamlScalar { IsPlain: true }, Value: YamlScalar { IsNull: true } }
                )
                .Select(pair => (YamlScalar)pair.Key!);
            if (
                pairs[index].Value is YamlScalar value
                && JoinUntilBalanced(value, rest) is var (whole, taken)
                && taken > 0
            )
            {
                pairs[index] = (pairs[index].Key, whole);
                pairs.RemoveRange(index + 1, taken);
            }

            JoinThousands(pairs, index);
        }
    }

    /// <summary>
    /// Rejoins <c>{rate: 1,000/s}</c>, so that the error is about the number and not a key <c>000/s</c>.
    /// </summary>
    private static void JoinThousands(List<(YamlNode? Key, YamlNode? Value)> pairs, int index)
    {
        while (
            pairs[index].Value is YamlScalar { IsPlain: true } value
            && char.IsAsciiDigit(value.Text.LastOrDefault())
            && index + 1 < pairs.Count
            && pairs[index + 1]
                is { Key: YamlScalar { IsPlain: true } rest, Value: YamlScalar { IsNull: true } }
            && char.IsAsciiDigit(rest.Text.FirstOrDefault())
            && AreAdjacent(value, rest)
        )
        {
            SourceSpan whole = value.Span with { Length = value.Span.Length + 1 + rest.Span.Length };
            pairs[index] = (
                pairs[index].Key,
                value with
                {
                    Text = $"{value.Text},{rest.Text}",
                    Span = whole,
                }
            );
            pairs.RemoveAt(index + 1);
        }
    }

    /// <summary>Rejoins the items of a list.</summary>
    public static IReadOnlyList<YamlNode> Join(IReadOnlyList<YamlNode> items)
    {
        var joined = new List<YamlNode>();
        for (int index = 0; index < items.Count; index++)
        {
            YamlNode item = items[index];
            if (item is YamlScalar value)
            {
                IEnumerable<YamlScalar> rest = items
                    .Skip(index + 1)
                    .TakeWhile(next => next is YamlScalar)
                    .Cast<YamlScalar>();
                (item, int taken) = JoinUntilBalanced(value, rest);
                index += taken;
            }

            joined.Add(item);
        }

        return joined;
    }

    /// <summary>
    /// Warns about the first comma of a list that may be a thousands or decimal separator. The other commas decide:
    /// <c>[100, 1,500]</c> gets a warning, and <c>[1,10,100]</c> does not.
    /// </summary>
    public static void WarnAboutSplitNumber(IReadOnlyList<YamlNode> items, ProblemList problems)
    {
        IEnumerable<(YamlNode First, YamlNode Second)> neighbours = items.Zip(items.Skip(1));
        bool hasSpaces = neighbours.Any(pair => !AreAdjacent(pair.First, pair.Second));
        foreach ((YamlNode, YamlNode) pair in neighbours)
        {
            if (
                pair is not (YamlScalar { IsPlain: true } left, YamlScalar { IsPlain: true } right)
                || !AreAdjacent(left, right)
                || left.Text.Length > 3
                || !left.Text.All(char.IsAsciiDigit)
            )
            {
                continue;
            }

            int digits = right.Text.TakeWhile(char.IsAsciiDigit).Count();
            bool isOnlyNumber = items.Count == 2 && left.Text.Length < 3;
            if (hasSpaces ? digits > 0 : digits == 3 && (right.Text[0] == '0' || isOnlyNumber))
            {
                problems.Warning(
                    ProblemCode.Ambiguous,
                    left.Span with
                    {
                        Length = left.Span.Length + 1 + right.Span.Length,
                    },
                    $"'{left.Text},{right.Text}' is read as two values, {left.Text} and {right.Text}",
                    $"write {left.Text}{(digits == 3 ? "" : ".")}{right.Text}, or put a space after the comma"
                );
                return;
            }
        }
    }

    /// <summary>Returns whether only a comma separates two nodes.</summary>
    private static bool AreAdjacent(YamlNode left, YamlNode right) =>
        right.Span == left.Span.Part(left.Span.Length + 1, right.Span.Length);

    /// <summary>Appends following values until the parentheses balance. Takes none if they never do.</summary>
    private static (YamlScalar Whole, int Taken) JoinUntilBalanced(
        YamlScalar value,
        IEnumerable<YamlScalar> following
    )
    {
        int open = value.IsPlain ? ParenthesisDepth(value.Text) : 0;
        List<YamlScalar> rest = open > 0 ? [.. following.Take(ArgumentsMax)] : [];
        int taken = 0;
        while (open > 0 && taken < rest.Count)
        {
            open += ParenthesisDepth(rest[taken++].Text);
        }

        if (taken == 0 || open != 0)
        {
            return (value, 0);
        }

        string text = string.Join(", ", rest.Take(taken).Prepend(value).Select(part => part.Text));
        SourceSpan last = rest[taken - 1].Span;
        int length =
            last.Line == value.Span.Line ? last.Column + last.Length - value.Span.Column : value.Span.Length;
        return (value with { Text = text, Span = value.Span with { Length = length } }, taken);
    }

    private static int ParenthesisDepth(string text) => text.AsSpan().Count('(') - text.AsSpan().Count(')');
}
