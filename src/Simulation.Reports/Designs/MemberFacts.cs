using Simulation.Kernel.Topologies;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Words the facts of one component or workload in all designs, grouped by who chose them.</summary>
internal static class MemberFacts
{
    /// <summary>The most values of one fact that the first screen lists.</summary>
    private const int ValuesMax = 8;

    /// <summary>The most values that the first screen lists with the names of their designs.</summary>
    private const int NamedValuesMax = 3;

    /// <summary>Returns a line such as <c>service, 8 workers; by default: 1 replica, unlimited queue</c>.</summary>
    /// <param name="title">The words before the facts, or an empty string.</param>
    /// <param name="designs">The matrix values and the facts of each design that has the member.</param>
    /// <param name="isFull">Whether to include the details, and the facts that have many values.</param>
    /// <param name="lengthMax">The length above which the first screen leaves out written facts.</param>
    public static string Describe(
        string title,
        (IReadOnlyList<CellValue> Cell, IEnumerable<BuiltFact> Facts)[] designs,
        bool isFull,
        int lengthMax
    )
    {
        bool haveOneProtocol = designs.All(design =>
            ProtocolOf(design.Facts).SequenceEqual(ProtocolOf(designs[0].Facts))
        );
        List<Merged> facts =
        [
            .. designs
                .SelectMany(design => design.Facts, (design, built) => (design.Cell, Built: built))
                .GroupBy(one =>
                    (one.Built.Fact.Topic, one.Built.Fact.InstanceNoun is null ? one.Built.Fact.Path : null)
                )
                .OrderBy(same => same.Key.Topic)
                .Select(same =>
                    Merge([.. same], [.. designs.Select(design => design.Cell)], isFull, haveOneProtocol)
                )
                .OfType<Merged>(),
        ];

        // The reader knows what the file says, so those facts give way first.
        while (
            !isFull
            && Join(title, facts).Length > lengthMax
            && facts.FindLastIndex(one =>
                one is { Source: FactSource.Written, Fact.Topic: not FactTopic.Size, Differs: false }
            )
                is >= 0
                    and int written
        )
        {
            facts.RemoveAt(written);
        }

        return Join(title, facts);
    }

    /// <summary>Returns how a design replicates, apart from the guarantee that results from it.</summary>
    private static IEnumerable<(string Path, string? Value)> ProtocolOf(IEnumerable<BuiltFact> facts) =>
        from built in facts
        where built.Fact is { Topic: FactTopic.Replication, Path: not SetupFact.Guarantee }
        select (built.Fact.Path, built.Fact.Value);

    /// <summary>Returns one phrase for a fact in all designs, or null if it is left out.</summary>
    private static Merged? Merge(
        (IReadOnlyList<CellValue> Cell, BuiltFact Built)[] present,
        IReadOnlyList<CellValue>[] all,
        bool isFull,
        bool haveOneProtocol
    )
    {
        SetupFact fact = present[0].Built.Fact;
        FactSource source = present.Min(one => one.Built.Source);
        FactPhrase[] phrases = [.. present.Select(one => one.Built.Fact.Phrase).Distinct()];
        bool isEverywhere = present.Length == all.Length;

        // Designs with different protocols share no replication facts, and their names say what they are.
        if (
            !isFull
            && (
                present.All(one => one.Built.Fact.IsDetail)
                || phrases.Length > (fact.Topic == FactTopic.Replication ? NamedValuesMax : ValuesMax)
                || (!isEverywhere && !haveOneProtocol && fact.Topic == FactTopic.Replication)
            )
        )
        {
            return null;
        }

        if (isEverywhere && phrases is [var only])
        {
            return new(fact, source, only);
        }

        // The results name the designs by their matrix values, so those need no second mention.
        bool isOfMatrix =
            isEverywhere
            && present.All(one =>
                one.Cell.Any(value =>
                    value.Value == one.Built.Fact.Value || value.Value == one.Built.Fact.Phrase.Amount
                )
            );

        // A size that follows the matrix was chosen through the topology.
        if (isOfMatrix && fact.Topic == FactTopic.Size && source == FactSource.Default)
        {
            source = FactSource.Written;
        }

        string? NameOf(FactPhrase phrase)
        {
            var same = Array.FindAll(present, one => one.Built.Fact.Phrase == phrase);
            bool isOddDefault =
                source != FactSource.Default && same.All(one => one.Built.Source == FactSource.Default);
            return BuiltDesign.NameOf([.. same.Select(one => one.Cell)], all) is { } name
                ? name + (isOddDefault ? ", by default" : "")
                : null;
        }

        bool isNamed = !isOfMatrix && (isFull || phrases.Length <= NamedValuesMax);
        string?[] names = Array.ConvertAll(phrases, phrase => isNamed ? NameOf(phrase) : null);
        FactPhrase merged =
            !names.Contains(null)
                ? new("", Or(phrases.Zip(names, (phrase, name) => $"{phrase} [{name}]")), "")
            : isEverywhere ? WithAllAmounts(phrases)
            : new("", $"{WithAllAmounts(phrases)} in some designs", "");
        return new(fact, source, merged)
        {
            Differs = true,
            IsJoinable = isEverywhere && names.Contains(null) && merged.After.Length > 0,
        };
    }

    /// <summary>Returns a phrase such as <c>pool of 4 or 40</c>, if the phrases differ only in their amounts.</summary>
    private static FactPhrase WithAllAmounts(FactPhrase[] phrases)
    {
        FactPhrase plural = phrases.MaxBy(one => one.After.Length);
        return Array.TrueForAll(phrases, one =>
            one.Before == plural.Before && (one.After == plural.After || one.After + "s" == plural.After)
        )
            ? plural with
            {
                Amount = Or(phrases.Select(one => one.Amount)),
            }
            : new("", Or(phrases.Select(one => one.ToString())), "");
    }

    private static string Or(IEnumerable<string> texts) =>
        texts.ToArray() is [_, _, _, _, ..] many
            ? $"{string.Join(", ", many[..^1])} or {many[^1]}"
            : string.Join(" or ", texts);

    private static string Join(string title, List<Merged> facts)
    {
        List<string> groups = [];
        foreach (FactSource source in Enum.GetValues<FactSource>())
        {
            IEnumerable<string> phrases = Qualified(facts.FindAll(one => one.Source == source));
            string text = string.Join(
                ", ",
                source == FactSource.Written && title.Length > 0 ? phrases.Prepend(title) : phrases
            );
            if (text.Length > 0)
            {
                groups.Add(LabelOf(source) + text);
            }
        }

        return string.Join("; ", groups);
    }

    /// <summary>Returns the phrases, of which some join others, as in <c>1 non-blocking worker of 1 ms</c>.</summary>
    private static IEnumerable<string> Qualified(List<Merged> facts)
    {
        List<Merged> joinable = facts.FindAll(one => one.IsJoinable);
        foreach (Merged one in facts)
        {
            if (!one.IsJoinable)
            {
                yield return one.Phrase.ToString();
            }
            else if (!joinable.Exists(head => head.Fact.Path == (one.Fact.Precedes ?? one.Fact.Follows)))
            {
                string? adjective = joinable
                    .Find(other => other.Fact.Precedes == one.Fact.Path)
                    ?.Phrase.Amount;
                string? complement = joinable
                    .Find(other => other.Fact.Follows == one.Fact.Path)
                    ?.Phrase.Amount;
                yield return one.Phrase.Before
                    + one.Phrase.Amount
                    + (adjective is null ? "" : " " + adjective)
                    + one.Phrase.After
                    + (complement is null ? "" : " of " + complement);
            }
        }
    }

    private static string LabelOf(FactSource source) =>
        source switch
        {
            FactSource.Assumed => "assumed: ",
            FactSource.Guessed => "guessed by import: ",
            FactSource.Default => "by default: ",
            _ => "",
        };

    /// <summary>A fact with the phrase that covers all designs.</summary>
    private sealed record Merged(SetupFact Fact, FactSource Source, FactPhrase Phrase)
    {
        public bool Differs { get; init; }

        /// <summary>Whether the phrase still has one amount and one noun, so that others can join it.</summary>
        public bool IsJoinable { get; init; } = true;
    }
}
