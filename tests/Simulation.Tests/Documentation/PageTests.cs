using System.CommandLine;
using System.CommandLine.Parsing;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Testing;

namespace Simulation.Tests.Documentation;

/// <summary>Checks that links in the documentation resolve and that its commands parse.</summary>
public sealed class PageTests : IDisposable
{
    private const string Secret = "cluster.secret";

    /// <summary>Files that readers supply themselves, such as histories and CI baselines.</summary>
    private static readonly string[] UserSuppliedFiles =
    [
        "orders.yaml",
        "register.yaml",
        "upgrade.yaml",
        "history.edn",
        "history.jsonl",
        "shop.yaml",
        "tickets.yaml",
        "old.yaml",
        "what-if.yaml",
        "baseline.json",
        "failover.yaml",
        "levels.yaml",
        "stock.yaml",
        "payments.yaml",
        "first-seed-node.yaml",
        "split-brain.yaml",
        "rollout.yaml",
        "throughput.yaml",
        "lost-update.yaml",
        "lock.yaml",
        "patroni.yaml",
        "stale-cache.yaml",
        "dual-write.yaml",
        "Shop.AppHost/aspire-manifest.json",
    ];

    private static readonly string[] FileEndings = [".yaml", ".edn", ".jsonl", ".json"];

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-pages-").FullName;

    public static TheoryData<string> Pages => [.. MarkdownPage.Files];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [MemberData(nameof(Pages))]
    public void Links_lead_to_files_and_headings_that_exist(string path)
    {
        MarkdownPage page = new(path);

        IEnumerable<string> broken = page
            .Links.Select(link => link.Target)
            .Where(target => !target.Contains("://", StringComparison.Ordinal) && !Exists(page, target));

        Assert.Empty(broken);
    }

    [Theory]
    [MemberData(nameof(Pages))]
    public void Commands_parse_and_name_files_that_exist(string path)
    {
        MarkdownPage page = new(path);
        HashSet<string> files = [.. UserSuppliedFiles, .. page.Scenarios.Select(FileOf)];
        List<string> problems = [];
        foreach ((string language, string line) in page.CodeLines)
        {
            if (ShellLine.Simlab(line) is { } words && language is "sh" or "text" or "console")
            {
                problems.AddRange(Problems(words, files).Select(problem => $"{line}: {problem}"));
            }
        }

        foreach (string code in page.CodeWords)
        {
            // A command without arguments is only a mention, so it is not parsed.
            if (ShellLine.Simlab(code) is { Count: > 1 } words)
            {
                problems.AddRange(Problems(words, files).Select(problem => $"{code}: {problem}"));
            }
        }

        Assert.Empty(problems);
    }

    [Theory]
    [MemberData(nameof(Pages))]
    public void A_linked_figure_appears_in_the_linked_section(string path)
    {
        MarkdownPage page = new(path);

        IEnumerable<string> lost = page
            .Links.Where(link => char.IsAsciiDigit(link.Text[0]))
            // A recording's name starts with a commit, which is no figure.
            .Where(link => !link.Target.EndsWith(".json", StringComparison.Ordinal))
            .Where(link =>
            {
                string[] parts = link.Target.Split('#');
                MarkdownPage target = new(Resolve(page, parts[0]));
                return !target.ContainsFigure(link.Text, anchor: parts.ElementAtOrDefault(1));
            })
            .Select(link => $"{link.Text} is not in {link.Target}");

        Assert.Empty(lost);
    }

    [Theory]
    [InlineData("simlab run scenarios/no-such-file.yaml")]
    [InlineData("simlab run scenarios/hello-partition.yaml --no-such-option")]
    [InlineData("see it   simlab replai 7f3c91")]
    [InlineData("source <(simlab completion tcsh)")]
    public void An_invalid_command_is_detected(string line) =>
        Assert.NotEmpty(Problems(ShellLine.Simlab(line)!, []));

    [Fact]
    public void A_link_to_a_missing_heading_is_detected()
    {
        MarkdownPage page = new("scenarios/README.md");

        Assert.True(Exists(page, "../README.md#limits"));
        Assert.False(Exists(page, "../README.md#no-such-heading"));
        Assert.False(Exists(page, "no-such-page.md"));
    }

    /// <summary>Returns the file in which a reader saves a scenario, whose second line has its name.</summary>
    private static string FileOf(string scenario) => scenario.Split('\n')[1].Split(' ')[1] + ".yaml";

    private static string Resolve(MarkdownPage page, string target) =>
        target.Length == 0
            ? page.File
            : Path.GetRelativePath(
                    Repository.Root,
                    Path.Combine(Path.GetDirectoryName(Repository.PathOf(page.File))!, target)
                )
                .Replace('\\', '/');

    private static bool Exists(MarkdownPage page, string target)
    {
        string[] parts = target.Split('#');
        string file = Resolve(page, parts[0]);
        return Path.Exists(Repository.PathOf(file))
            && (parts.Length == 1 || new MarkdownPage(file).Anchors.Contains(parts[1]));
    }

    /// <summary>Returns the problems with a command, given the files that earlier commands created.</summary>
    /// <param name="words">The arguments after <c>simlab</c>.</param>
    /// <param name="files">The files outside the repository. Files that the command writes are added.</param>
    private IEnumerable<string> Problems(IReadOnlyList<string> words, HashSet<string> files)
    {
        using var shell = Shell.OfProcess();
        ParseResult parsed = CommandLine
            .CreateRootCommand(shell, Laboratory.Create())
            .Parse([.. words.Select(word => word == Secret ? SecretFile() : word)]);
        IEnumerable<string> missing = parsed
            .CommandResult.Children.OfType<ArgumentResult>()
            .SelectMany(result => result.Tokens)
            .Select(token => token.Value)
            .Where(word => FileEndings.Contains(Path.GetExtension(word)))
            .Where(word => !files.Contains(word) && !IsInCheckout(word))
            .Select(word => $"there is no {word}");
        List<string> problems = [.. parsed.Errors.Select(error => error.Message), .. missing];
        files.UnionWith(Written(words));
        return problems;
    }

    private static IEnumerable<string> Written(IReadOnlyList<string> words) =>
        words switch
        {
            ["new", _, "--file", var file] => [file],
            ["new" or "learn", var name] => [name + ".yaml"],
            ["import", .., "--name", var name] => [name + ".yaml"],
            _ => [],
        };

    private static bool IsInCheckout(string file)
    {
        string folder = Repository.PathOf(Path.GetDirectoryName(file) ?? "");
        return Directory.Exists(folder) && Directory.EnumerateFiles(folder, Path.GetFileName(file)).Any();
    }

    /// <summary>Creates the <c>--tls</c> file, which is read during parsing and so must exist.</summary>
    private string SecretFile()
    {
        string file = Path.Combine(_folder, Secret);
        File.WriteAllText(file, new string('a', 64));
        return file;
    }
}
