using System.Reflection;
using Simulation.Experiments.Reference;

namespace Simulation.Cli.Reference;

/// <summary>
/// The detailed rules of one subject, for <c>simlab explain</c> and the reference. Each is a Markdown file in the
/// folder <c>Topics</c> with a title, a summary, a line of keywords, an example, and then only headings and lists.
/// </summary>
/// <param name="Name">The title, which is also the word that prints the topic.</param>
/// <param name="Summary">A one-sentence description, in Markdown.</param>
/// <param name="Keywords">The other words that lead to the topic.</param>
/// <param name="Body">The example, headings and lists, in Markdown.</param>
internal sealed record Topic(string Name, string Summary, IReadOnlyList<string> Keywords, string Body)
{
    /// <summary>The name of the topics' catalogue in <c>simlab list</c>.</summary>
    public const string Catalogue = "topics";

    private const string KeywordsLabel = "Keywords:";
    private const string Fence = "```";
    private const string HeadingStart = "\n## ";

    /// <summary>All topics, in alphabetical order.</summary>
    public static IReadOnlyList<Topic> All { get; } = ReadAll(typeof(Topic).Assembly);

    /// <summary>The summary for a terminal.</summary>
    public string PlainSummary => PlainMarkdown.ToText(Summary);

    /// <summary>The lines of the fenced block, without its language.</summary>
    public IReadOnlyList<string> Example =>
        Body.Split(Fence) is [_, var block, _] ? block.Split('\n')[1..^1] : [];

    /// <summary>The list before the first heading, for a terminal.</summary>
    public IReadOnlyList<string> Introduction => PlainItems(Parts[0]);

    /// <summary>The lists that have a heading, for a terminal.</summary>
    public IReadOnlyList<TextSection> Sections =>
        [.. Parts.Skip(1).Select(part => new TextSection(part.Split('\n')[0], PlainItems(part)))];

    /// <summary>The example and the introduction, for a terminal.</summary>
    public string PlainLead =>
        "\n"
        + string.Concat(Example.Select(line => $"    {line}\n"))
        + (Introduction.Count == 0 ? "" : "\n" + TextSection.FormatList(Introduction));

    /// <summary>The whole body, for a terminal.</summary>
    public string PlainBody => PlainLead + string.Concat(Sections.Select(section => section.Text));

    private string[] Parts => ("\n" + Body.Split(Fence)[^1]).Split(HeadingStart);

    /// <summary>Returns whether the word is one of the keywords, in the singular or the plural.</summary>
    public bool HasKeyword(string word) =>
        Keywords.Append(Name).Any(keyword => Words.AreAlike(keyword, word));

    /// <summary>Returns the reference page of all topics.</summary>
    public static ReferencePage CreatePage() =>
        new(
            "topics.md",
            "Topics",
            "The detailed rules of the models and commands. `simlab explain TOPIC` prints one.",
            string.Join(
                '\n',
                All.Select(topic =>
                    $"## {topic.Name}\n\n{topic.Summary}\n\n"
                    + topic.Body.Replace("## ", "### ", StringComparison.Ordinal)
                )
            )
        );

    private static string[] PlainItems(string markdown) =>
        [.. PlainMarkdown.ListItems(markdown).Select(PlainMarkdown.ToText)];

    private static Topic[] ReadAll(Assembly assembly) =>
        [
            .. assembly
                .GetManifestResourceNames()
                .Where(name => name.StartsWith(Catalogue + "/", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
                .Select(Read),
        ];

    private static Topic Read(string resource)
    {
        string[] parts = PlainMarkdown.ReadResource(resource).Split("\n\n", 4);
        return new Topic(
            parts[0].TrimStart('#', ' '),
            parts[1],
            parts[2][KeywordsLabel.Length..].Split(',', StringSplitOptions.TrimEntries),
            parts[3]
        );
    }
}
