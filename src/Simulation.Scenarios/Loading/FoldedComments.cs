using Simulation.Components.Scripts;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Finds the line comments of an inline script to which YAML has joined the lines that follow them.</summary>
internal static class FoldedComments
{
    private const string Remedy = "write the code below 'script: |'";

    /// <summary>Warns of a check in a comment of stored code that was folded. Its line breaks are not stored.</summary>
    public static void CheckStored(LoadedScript script, ProblemList problems)
    {
        foreach ((int index, string line) in script.Compiled.Source.Text.Split('\n').Index())
        {
            if (
                CommentStartIn(line) is >= 0 and int start
                && line.AsSpan(start).Contains("check(", StringComparison.Ordinal)
            )
            {
                problems.Warning(
                    ProblemCode.Ambiguous,
                    script.SpanOf(new(index + 1, start + 1)),
                    "this comment contains a check, which does not run",
                    "put the check on its own line, or remove it"
                );
            }
        }
    }

    /// <summary>Warns about the first such comment, and returns the script with the checks that they hide.</summary>
    public static LoadedScript Check(LoadedScript script, ScalarPositions positions, ProblemList problems)
    {
        (SourceSpan Comment, SourceSpan LastCheck)[] folded =
        [
            .. from line in script.Compiled.Source.Text.Split('\n').Index()
            let start = CommentStartIn(line.Item)
            where start >= 0
            let comment = positions.SpanOf(line.Index + 1, start + 1)
            where positions.SpanOf(line.Index + 1, line.Item.TrimEnd().Length).Line > comment.Line
            let check = Math.Max(start, line.Item.LastIndexOf("check(", StringComparison.Ordinal))
            select (comment, positions.SpanOf(line.Index + 1, check + 1)),
        ];
        if (folded is [var first, ..])
        {
            problems.Warning(
                ProblemCode.Ambiguous,
                first.Comment,
                "YAML joins the next line to this comment, so its code does not run",
                Remedy
            );
        }

        // Slashes in a string hide nothing, so the compiler has seen the code after them.
        IEnumerable<int> compiledLines = script
            .Compiled.Declarations.SelectMany(one => one.Uses)
            .Select(use => script.SpanOf(use.Site).Line);
        return script with
        {
            FoldedChecks =
            [
                .. from one in folded
                let line = one.LastCheck.Line
                where line > one.Comment.Line && !compiledLines.Contains(line)
                select new ScriptDoubt(
                    $"the check on line {line} can run",
                    one.Comment.File,
                    line,
                    $"YAML joins the check to the comment on line {one.Comment.Line}. To get a verdict, {Remedy}."
                ),
            ],
        };
    }

    /// <summary>Returns the index of a line comment, or -1. The slashes of a URL do not start one.</summary>
    private static int CommentStartIn(string line) =>
        line.Replace("://", "   ", StringComparison.Ordinal).IndexOf("//", StringComparison.Ordinal);
}
