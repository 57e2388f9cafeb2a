using Simulation.Language.Format;
using Simulation.Language.Problems;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Simulation.Language.Yaml;

/// <summary>Checks a file against the limits on YAML nodes and designs before its node tree is built.</summary>
/// <remarks>
/// The values of an <c>empirical</c> list are not counted. A stored scenario contains its measured tables, which
/// only the file size limits.
/// </remarks>
internal static class NodeLimit
{
    /// <summary>Adds a file's nodes to the scenario's total. Returns true if it reports an excess.</summary>
    /// <param name="file">The file's name.</param>
    /// <param name="text">The file's text.</param>
    /// <param name="depthMax">The nesting depth beyond which the reader refuses the file anyway.</param>
    /// <param name="problems">The list that holds the total and receives the error.</param>
    public static bool ReportExcess(string file, string text, int depthMax, ProblemList problems)
    {
        bool Report(ParsingEvent node, ScenarioLimits limit, string noun)
        {
            problems.IsPastLimit = true;
            problems.Error(
                ProblemCode.OutOfRange,
                new SourceSpan(file, (int)node.Start.Line, (int)node.Start.Column, 1),
                $"the scenario has more than {limit.Most} {noun}",
                limit.Instead
            );
            return true;
        }

        try
        {
            string? block = null;
            int designNodes = 0;
            foreach ((ParsingEvent node, int depth) in NodeEvents(text, depthMax))
            {
                if (++problems.YamlNodeCount > ScenarioLimits.YamlNodes.Most)
                {
                    return Report(
                        node,
                        ScenarioLimits.YamlNodes,
                        "YAML nodes (keys, values, lists and maps)"
                    );
                }

                // Each design is a key and a value directly in its block.
                block = depth == 1 && node is Scalar key ? key.Value : block;
                if (depth == 2 && block == "designs" && ++designNodes > 2 * ScenarioLimits.Runs.Most)
                {
                    return Report(node, ScenarioLimits.Runs, "designs");
                }
            }

            return false;
        }
        catch (Exception error)
            when (error is YamlException or (SystemException and not OutOfMemoryException))
        {
            // The reader stops at the same syntax error and reports it with more context.
            return false;
        }
    }

    private static IEnumerable<(ParsingEvent Node, int Depth)> NodeEvents(string text, int depthMax)
    {
        var parser = new Parser(new StringReader(text));
        ParsingEvent? previous = null;
        bool isInTable = false;
        int depth = 0;
        while (depth <= depthMax && parser.MoveNext() && parser.Current is { } current)
        {
            depth += current is SequenceStart or SequenceEnd or MappingStart or MappingEnd
                ? current.NestingIncrease
                : 0;
            isInTable =
                current is Scalar
                    ? isInTable
                    : current is SequenceStart && previous is Scalar { Value: "empirical" };
            previous = current;
            if (current is NodeEvent or AnchorAlias && !isInTable)
            {
                yield return (current, depth - current.NestingIncrease);
            }
        }
    }
}
