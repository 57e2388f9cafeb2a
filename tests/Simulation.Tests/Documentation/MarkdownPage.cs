using System.Text.RegularExpressions;
using Simulation.Testing;

namespace Simulation.Tests.Documentation;

/// <summary>A Markdown page in the repository, with its links, headings and commands.</summary>
/// <param name="file">The path relative to the repository root, with forward slashes.</param>
internal sealed partial class MarkdownPage(string file)
{
    private const string Fence = "```";
    private readonly string _text = System.IO.File.ReadAllText(Repository.PathOf(file));

    /// <summary>The committed pages, excluding local results and test data.</summary>
    public static IReadOnlyList<string> Files { get; } =
    [
        .. Directory
            .EnumerateFiles(Repository.Root, "*.md", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(Repository.Root, file).Replace('\\', '/'))
            .Where(IsKept)
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>The path relative to the repository root.</summary>
    public string File { get; } = file;

    /// <summary>The text and target of each link and picture.</summary>
    public IEnumerable<(string Text, string Target)> Links =>
        Link().Matches(Prose).Select(match => (match.Groups[1].Value, match.Groups[2].Value));

    /// <summary>The link anchors of the page's headings.</summary>
    public IEnumerable<string> Anchors => Heading().Matches(Prose).Select(AnchorOf);

    /// <summary>Each line of the fenced blocks, with the language of its block.</summary>
    public IEnumerable<(string Language, string Line)> CodeLines
    {
        get
        {
            string? language = null;
            foreach (string line in _text.Split('\n'))
            {
                if (line.StartsWith(Fence, StringComparison.Ordinal))
                {
                    language = language is null ? line[Fence.Length..] : null;
                }
                else if (language is not null)
                {
                    yield return (language, line);
                }
            }
        }
    }

    /// <summary>The fenced blocks that are complete scenarios.</summary>
    public IEnumerable<string> Scenarios =>
        _text
            .Split(Fence + "yaml\n")
            .Skip(1)
            .Select(rest => rest.Split(Fence)[0])
            .Where(block =>
                block.StartsWith("scenario: v1\n", StringComparison.Ordinal)
                || block.StartsWith("name: ", StringComparison.Ordinal)
            );

    /// <summary>The cells of each row of each table, including the header row.</summary>
    public IEnumerable<string[][]> Tables =>
        Prose
            .Split("\n\n")
            .Where(paragraph => paragraph.StartsWith('|'))
            .Select(table =>
                table
                    .Split('\n')
                    .Where(line => line.StartsWith("| ", StringComparison.Ordinal))
                    .Select(line => line.Split('|', StringSplitOptions.TrimEntries)[1..^1])
                    .Where(cells => cells[0] is not "---")
                    .ToArray()
            );

    /// <summary>The inline code spans.</summary>
    public IEnumerable<string> CodeWords => Code().Matches(Prose).Select(match => match.Groups[1].Value);

    /// <summary>The page without its fenced blocks.</summary>
    private string Prose => Block().Replace(_text, "");

    /// <summary>Returns whether the figure appears under a heading, and not as part of another number.</summary>
    /// <param name="figure">A number, optionally followed by its unit.</param>
    /// <param name="anchor">The heading's anchor, or null to search the whole page.</param>
    public bool ContainsFigure(string figure, string? anchor) =>
        Regex.IsMatch(
            Space().Replace(anchor is null ? _text : Section(anchor), " "),
            $@"(?<![\d.,]){Regex.Escape(figure)}(?![.,]?\d)"
        );

    /// <summary>Returns the text between the heading with this anchor and the next heading.</summary>
    private string Section(string anchor)
    {
        string prose = Prose;
        Match heading = Heading().Matches(prose).First(match => AnchorOf(match) == anchor);
        Match next = heading.NextMatch();
        return prose[heading.Index..(next.Success ? next.Index : prose.Length)];
    }

    private static string AnchorOf(Match heading) =>
        NotInAnchors().Replace(heading.Groups["text"].Value.ToLowerInvariant(), "").Replace(' ', '-');

    private static bool IsKept(string file)
    {
        string[] folders = file.Split('/')[..^1];
        return !folders.Any(folder =>
                folder is "bin" or "obj" or "node_modules" or "Goldens" || folder.StartsWith('.')
            )
            && folders is not ["tests", "data", ..]
            && (
                folders is not ["results", var results, ..]
                || System.IO.File.ReadLines(Repository.PathOf(".gitignore")).Contains($"!/results/{results}/")
            );
    }

    [GeneratedRegex(@"\[((?:[^\[\]]|\[[^\]]*\])*)\]\(([^)\s]+)\)")]
    private static partial Regex Link();

    [GeneratedRegex("^#+ (?<text>.+)$", RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex NotInAnchors();

    [GeneratedRegex("^```.*?^```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Block();

    [GeneratedRegex("`([^`]+)`")]
    private static partial Regex Code();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Space();
}
