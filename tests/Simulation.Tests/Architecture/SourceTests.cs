using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Simulation.Tests.Architecture;

public sealed class SourceTests
{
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
    public void Deterministic_projects_use_no_nondeterministic_APIs() =>
        Assert.Empty(
            from tree in SourceTrees.All
            where !Exempt.Any(folder => tree.File.StartsWith(folder, StringComparison.Ordinal))
            let code = WithoutTrivia(tree.Root)
            from banned in BannedText
            where ContainsWord(code, banned)
            select $"{tree.File}: {banned}"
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

    /// <summary>Returns the code without comments and string literals, which may mention banned APIs.</summary>
    private static string WithoutTrivia(SyntaxNode root) =>
        string.Concat(
            root.DescendantTokens()
                .Where(token => !token.IsKind(SyntaxKind.StringLiteralToken))
                .Select(token =>
                    token.Text + (token.TrailingTrivia.Any(SyntaxKind.WhitespaceTrivia) ? " " : "")
                )
        );
}
