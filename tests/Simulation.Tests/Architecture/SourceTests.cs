using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Simulation.Testing;

namespace Simulation.Tests.Architecture;

public sealed partial class SourceTests
{
    private const int FileLinesMax = 400;
    private const int MethodLinesMax = 60;

    /// <summary>The formatter wraps at 110 columns, but cannot wrap comments and literals.</summary>
    private const int LineLengthMax = 120;

    /// <summary>
    /// APIs that deterministic projects must not use, even where the analyzer cannot detect them.
    /// </summary>
    private static readonly string[] BannedText =
    [
        "DateTime.Now",
        "DateTime.UtcNow",
        "DateTimeOffset.Now",
        "DateTimeOffset.UtcNow",
        "Stopwatch",
        "Environment.TickCount",
        "Guid.NewGuid",
        "Random.Shared",
        "new Random(",
        "Thread.Sleep",
        "Task.Run(",
        "Parallel.",
        "ToImmutableDictionary",
        "ToImmutableHashSet",
        "ImmutableDictionary<",
        "ImmutableHashSet<",
        "ConcurrentDictionary<",
        "ConcurrentBag<",
        "Math.Log(",
        "Math.Exp(",
        "Math.Pow(",
        "lock (",
    ];

    /// <summary>The folder that manages the thread pool, and the projects that use the real clock.</summary>
    private static readonly string[] Exempt =
    [
        "Simulation.Kernel/Determinism/",
        "Simulation.Cli/",
        "Simulation.Experiments/",
        "Simulation.Campaigns/",
        "Simulation.Server/",
        "Simulation.Real/",
        "samples/",
        "Simlab.Testing/",
        "Simlab.Testing.Host/",
        "Simulation.Runtime/",
        "Simulation.Applications/Workers/",
        // The checks before a run use these caches from several threads.
        "Simulation.Applications/Servers/PostgresTemplate.cs",
        "Simulation.Applications/Servers/ServerChecks.cs",
        "Simulation.Applications/Servers/ServerEngine.cs",
    ];

    [Fact]
    public void No_file_exceeds_the_line_limit() =>
        AssertNone(
            from tree in SourceTrees.All
            let lines = SourceTrees.CodeLinesOf(tree.Root)
            where lines > FileLinesMax
            select $"{tree.File}: {lines} lines of code"
        );

    [Fact]
    public void Comments_and_blank_lines_do_not_count_towards_a_line_limit()
    {
        const string Code = """
            /// <summary>A comment.</summary>
            class Sample
            {
                /* A comment
                   on two lines. */

                string _text = @"a literal
                    on two lines"; // A comment after code.
            }

            """;

        Assert.Equal(5, SourceTrees.CodeLinesOf(SyntaxFactory.ParseCompilationUnit(Code)));
    }

    [Fact]
    public void No_line_exceeds_the_column_limit() =>
        AssertNone(
            from file in Repository.SourceFiles
            from line in Repository
                .Source(file)
                .Split('\n')
                .Select((text, index) => (text, number: index + 1))
            where line.text.Length > LineLengthMax
            select $"{file}:{line.number}: {line.text.Length} columns"
        );

    [Fact]
    public void No_method_exceeds_the_line_limit() =>
        AssertNone(
            from tree in SourceTrees.All
            from method in tree.Root.DescendantNodes().OfType<BaseMethodDeclarationSyntax>()
            let lines = SourceTrees.CodeLinesOf(method)
            where lines > MethodLinesMax
            select $"{tree.File}:{SourceTrees.LineOf(method)}: {lines} lines of code"
        );

    [Fact]
    public void No_partial_type_exceeds_the_file_line_limit_in_total() =>
        AssertNone(
            from tree in SourceTrees.All
            from type in tree.Root.DescendantNodes().OfType<TypeDeclarationSyntax>()
            group SourceTrees.CodeLinesOf(type) by SourceTrees.FullName(type) into parts
            where parts.Sum() > FileLinesMax
            select $"{parts.Key}: {parts.Sum()} lines of code"
        );

    [Fact]
    public void Deterministic_projects_use_no_nondeterministic_APIs() =>
        AssertNone(
            from tree in SourceTrees.All
            where !Exempt.Any(folder => tree.File.StartsWith(folder, StringComparison.Ordinal))
            let code = WithoutTrivia(tree.Root)
            from banned in BannedText
            where ContainsWord(code, banned)
            select $"{tree.File}: {banned}"
        );

    [Fact]
    public void No_type_has_a_generic_name_suffix() =>
        AssertNone(
            from tree in SourceTrees.All
            from type in tree.Root.DescendantNodes().OfType<BaseTypeDeclarationSyntax>()
            where EmptyName().IsMatch(type.Identifier.Text)
            select $"{tree.File}: {type.Identifier.Text}"
        );

    [Fact]
    public void No_folder_has_a_generic_name() =>
        AssertNone(
            from file in Repository.SourceFiles
            where
                file.Split('/').Any(part => part is "Common" or "Core" or "Utils" or "Models" or "Interfaces")
            select file
        );

    [Fact]
    public void Source_files_contain_no_unfinished_work_markers() =>
        AssertNone(
            from file in Repository.SourceFiles
            where Unfinished().IsMatch(Repository.Source(file))
            select file
        );

    /// <summary>Returns whether the code contains the text other than as the suffix of a longer word.</summary>
    private static bool ContainsWord(string code, string banned)
    {
        for (
            int at = code.IndexOf(banned, StringComparison.Ordinal);
            at >= 0;
            at = code.IndexOf(banned, at + 1, StringComparison.Ordinal)
        )
        {
            if (at == 0 || !char.IsLetterOrDigit(code[at - 1]))
            {
                return true;
            }
        }

        return false;
    }

    private static void AssertNone(IEnumerable<string> violations) => Assert.Empty(violations);

    /// <summary>Returns the code without comments and string literals, which may mention banned APIs.</summary>
    private static string WithoutTrivia(SyntaxNode root) =>
        string.Concat(
            root.DescendantTokens()
                .Where(token => !token.IsKind(SyntaxKind.StringLiteralToken))
                .Select(token =>
                    token.Text + (token.TrailingTrivia.Any(SyntaxKind.WhitespaceTrivia) ? " " : "")
                )
        );

    [GeneratedRegex("(Manager|Helper|Helpers|Util|Utils|Info|Impl)$")]
    private static partial Regex EmptyName();

    [GeneratedRegex(@"\b(TODO|FIXME|TBD|XXX)\b")]
    private static partial Regex Unfinished();
}
