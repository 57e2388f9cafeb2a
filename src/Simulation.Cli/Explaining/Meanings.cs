using System.CommandLine;
using System.Globalization;
using Simulation.Cli.Lab;
using Simulation.Cli.Reference;
using Simulation.Components;
using Simulation.Experiments.Lab;
using Simulation.Language.Options;
using Simulation.Language.Products;
using Simulation.Reports;
using Simulation.Results.Running;

namespace Simulation.Cli.Explaining;

/// <summary>Finds what a word means in the catalogues, the scenario format, the glossary and the topics.</summary>
/// <param name="known">The catalogues, including those of extensions.</param>
/// <param name="root">The command whose subcommands and flags are explained.</param>
/// <param name="isComplete">Whether to describe every option of a kind or key.</param>
internal sealed class Meanings(ILaboratory known, Command root, bool isComplete)
{
    private readonly KindCatalog _kinds = known.Kinds;
    private readonly IReadOnlyList<ScenarioKey> _keys = ScenarioKey.All(known.Schema);
    private readonly OptionUsage _usage = new(isComplete);

    /// <summary>Returns the meanings from the first of the searches that finds any.</summary>
    public IReadOnlyList<Explanation> Of(string word)
    {
        Func<string, IEnumerable<Explanation>>[] searches =
        [
            ByName,
            // A word such as 'timeout' is part of many real setting names, so those come after whole names.
            term => ProductText.Explain(_kinds, term),
            Parts,
            // Expectations write a component's metric as NAME.metric.
            term => ComponentMetricText.Explain(_kinds, term[(term.LastIndexOf('.') + 1)..]),
            term => Percentile(term).Concat(Flags(term)).Concat(Errors(term)),
            term => known.Entries.Where(entry => Words.AreAlike(entry.Name, term)).Select(Explain),
            ByFirstWordOfProduct,
            term => Mentions.Of(term, known.Entries, _keys),
        ];
        return searches.Select(search => search(word).ToList()).FirstOrDefault(found => found.Count > 0, []);
    }

    /// <summary>Returns what one entry of a catalogue is called, such as <c>fault</c>.</summary>
    public static string KindOf(CatalogueEntry entry) =>
        entry.Catalogue is [.. var stem, 'i', 'e', 's'] ? stem + "y" : entry.Catalogue.TrimEnd('s');

    private List<Explanation> ByName(string word)
    {
        List<CatalogueEntry> entries = [.. known.Entries.Where(entry => IsSame(entry.Name, word))];
        if (entries.Find(entry => entry.Catalogue == "products") is { } model)
        {
            return [Explain(model)];
        }

        bool isProduct = _kinds.Products.Any(product => product.Keywords.Any(one => IsSame(one, word)));
        List<Explanation> named =
        [
            .. entries.Select(Explain),
            .. ComponentMetricText.Explain(_kinds, word),
            .. isProduct ? ProductText.Explain(_kinds, word) : ProductText.ExplainExact(_kinds, word),
            .. Keys(word),
            .. ModelText.ExplainSetting(_kinds, word),
        ];
        Topic[] topics = [.. Topic.All.Where(topic => topic.HasKeyword(word))];
        if (named.Count == 0 && topics.Length > 0)
        {
            named.AddRange(ProductText.Explain(_kinds, word));
        }

        return
        [
            .. from term in GlossaryTerm.All
            from name in term.Names
            where Words.AreAlike(name, word)
            select new Explanation(name, "term", $"  {term.Definition}\n"),
            .. named.Count > 0 ? named : topics.Select(topic => ExplainKeyword(topic, word)),
            .. Roles(word),
            .. from command in root.Subcommands
            where IsSame(command.Name, word)
            select new Explanation(
                command.Name,
                "command",
                $"  'simlab {command.Name} --help' describes it, with examples.\n"
            ),
        ];
    }

    /// <summary>Explains the only product whose name starts with a word, such as <c>dynamodb</c>.</summary>
    private IEnumerable<Explanation> ByFirstWordOfProduct(string word) =>
        _kinds.Models.Where(model => IsSame(model.Name.Split('-')[0], word)).ToArray() is [var only]
            ? ByName(only.Name)
            : [];

    /// <summary>Resolves <c>WORD.KIND</c> to one meaning of the word, and <c>WORD.SECTION</c> to one section.</summary>
    private IEnumerable<Explanation> Parts(string word)
    {
        int dot = word.LastIndexOf('.');
        string part = word[(dot + 1)..];
        foreach (Explanation meaning in dot > 0 ? Of(word[..dot]) : [])
        {
            if (IsSame(Words.Hyphenate(meaning.Kind), part))
            {
                yield return meaning;
            }

            foreach (
                TextSection section in meaning.Sections.Where(one =>
                    one.Items.Count > 0 && IsSame(one.Name, part)
                )
            )
            {
                yield return new Explanation(
                    word,
                    $"section of the {meaning.Kind} {meaning.Name}",
                    TextSection.FormatList(section.Items)
                );
            }
        }
    }

    /// <summary>Explains a key once, even if several faults or components have it.</summary>
    private IEnumerable<Explanation> Keys(string word)
    {
        // The options of a kind mark maps and lists, as in 'endpoints.NAME.steps[].call', but key paths do not.
        string path = word.Replace(".NAME", "", StringComparison.Ordinal)
            .Replace("[]", "", StringComparison.Ordinal);
        IEnumerable<ScenarioKey> shared = _keys
            .Where(key => path.StartsWith(key.Path + ".", StringComparison.Ordinal))
            .SelectMany(key => key.ChildrenIn(_keys));
        return from key in _keys.Union(shared)
            where key.HasName(path)
            orderby !IsSame(key.ShortPath, path), key.Path.AsSpan().Count('.'), key.ShortPath != key.Path
            group key by key.Summary into same
            select Explain([.. same]);
    }

    private Explanation Explain(ScenarioKey[] same)
    {
        ScenarioKey key = same[0];
        string others =
            same.Length == 1
                ? ""
                : $"  The same in {Figures.Some(same.Length - 1, "other place")}, such as {same[1].Path}.\n";
        return new Explanation(
            key.Path,
            "scenario key",
            $"  {key.Summary}\n{others}{_usage.OfKey(key, key.ChildrenIn(_keys))}"
        )
        {
            Address = key.ShortPath == key.Name ? null : key.ShortPath,
        };
    }

    private Explanation Explain(CatalogueEntry entry)
    {
        Explanation With(string lead, params IReadOnlyList<TextSection> sections) =>
            new(entry.Name, KindOf(entry), $"  {entry.Summary}\n{lead}".TrimEnd('\n') + "\n")
            {
                Sections = sections,
            };

        return entry.Catalogue switch
        {
            "components" when _kinds.FindComponent(entry.Name) is { } kind => With(
                ModelEvidence.Line(ModelEvidence.OfKind(kind.Name))
                    + _usage.OfKind(
                        entry.Catalogue,
                        kind.Name,
                        RealSetting.OptionRows(_kinds, kind.Name, kind.OptionsType)
                    ),
                new TextSection(
                    "Metrics",
                    [.. kind.Metrics.Select(metric => $"{metric.Name}: {metric.Summary}")]
                ),
                new TextSection(
                    "Series and labels in queries",
                    [.. kind.QueryTerms.Select(term => $"{term.Name}: {term.Summary}")]
                )
                {
                    Name = "queries",
                }
            ),
            "faults" when _kinds.Faults.FirstOrDefault(one => one.Name == entry.Name) is { } kind => With(
                _usage.OfKind(entry.Catalogue, kind.Name, OptionTable.Of(kind.OptionsType))
                    + "\n'simlab explain faults' lists the timing keys."
            ),
            "products" when _kinds.Models.FirstOrDefault(one => one.Name == entry.Name) is { } model => With(
                ModelText.Lead(model),
                ModelText.Sections(model)
            ),
            Topic.Catalogue => Explain(Topic.All.First(topic => topic.Name == entry.Name)),
            _ => With(entry.Detail),
        };
    }

    private static Explanation Explain(Topic topic) =>
        new(topic.Name, "topic", $"  {topic.PlainSummary}\n{topic.PlainLead}") { Sections = topic.Sections };

    /// <summary>Explains a topic, starting with the sections that are most about the keyword.</summary>
    private static Explanation ExplainKeyword(Topic topic, string word) =>
        Explain(topic) with
        {
            Address = topic.Name,
            Sections =
            [
                .. topic
                    .Sections.OrderByDescending(section => Words.AreAlike(section.Name, word))
                    .ThenByDescending(section => Words.Contains(section.Text, word)),
            ],
        };

    private IEnumerable<Explanation> Roles(string word) =>
        from kind in _kinds.Components
        from role in kind.Roles
        where IsSame(role, word)
        group kind.Name by role into owners
        select new Explanation(
            owners.Key,
            "role",
            $"  A fault with 'roles: [{owners.Key}]' selects the nodes that have this role.\n"
                + $"  in: {string.Join(", ", owners)}\n"
        );

    private IEnumerable<Explanation> Flags(string word) =>
        from command in root.Subcommands
        from flag in command.Options
        where !flag.Hidden && IsSame(flag.Name, "--" + word.TrimStart('-'))
        group command.Name by (flag.Name, flag.Description) into same
        select new Explanation(
            same.Key.Name,
            "flag",
            $"  {same.Key.Description}\n  in: {string.Join(", ", same)}\n"
        );

    private static IEnumerable<Explanation> Errors(string word) =>
        from error in KnownError.All
        where
            error.Text.Length > 0
            && (Words.AreAlike(error.Text, word) || Words.AreAlike(error.Label ?? error.Text, word))
        select new Explanation(
            error.Label ?? error.Text,
            "error of a request",
            $"  {Describe(error.Class)}\n  in a history: {error.Text}\n"
        );

    private static string Describe(ErrorClass errorClass) =>
        errorClass switch
        {
            ErrorClass.Timeout => "No replica served the request before its caller stopped waiting.",
            ErrorClass.Overload => "A queue was full, or the request had waited in it for too long.",
            ErrorClass.Refusal => "A component or a policy declined the request.",
            _ => "The request failed in a component or in one of its dependencies.",
        };

    private static IEnumerable<Explanation> Percentile(string word)
    {
        if (word is ['p', .. var number] && decimal.TryParse(number, CultureInfo.InvariantCulture, out _))
        {
            yield return new Explanation(
                word,
                "percentile",
                $"  {number}% of all values are at or below this value.\n  in an expectation: {word}(latency) < 50ms\n"
            );
        }
    }

    private static bool IsSame(string name, string word) =>
        name.Equals(word, StringComparison.OrdinalIgnoreCase);
}
