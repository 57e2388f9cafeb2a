using Acornima;
using Acornima.Ast;

namespace Simulation.Scripts.Syntax;

/// <summary>Parses a script into a tree that is shallow enough for recursive code.</summary>
internal static class ScriptParser
{
    private const int LengthMax = 250_000;
    private const int DepthMax = 200;

    /// <summary>Returns the tree, or null after adding a problem.</summary>
    public static Module? Parse(string code, ScriptProblems problems)
    {
        if (code.Length > LengthMax)
        {
            problems.Add(
                0,
                $"the script has more than {LengthMax:N0} characters",
                "generate its data in a loop"
            );
            return null;
        }

        int reached = 0;
        var options = new ParserOptions
        {
            EcmaVersion = EcmaVersion.ES2024,
            OnToken = (in Token token) => reached = token.Start,
        };
        try
        {
            Module tree = new Parser(options).ParseModule(code);
            if (Link(tree, 0) is not { } tooDeep)
            {
                return tree;
            }

            reached = tooDeep.Start;
        }
        catch (ParseErrorException failure)
        {
            int offset = Math.Clamp(failure.Error.Index, 0, code.TrimEnd().Length);
            problems.Add(
                offset,
                $"syntax error ({failure.Description})",
                SuggestionFor(code[..offset], code[offset..])
            );
            return null;
        }
        catch (InsufficientExecutionStackException)
        {
            // The last token is inside the nesting.
        }

        ReportNesting(reached, problems);
        return null;
    }

    public static void ReportNesting(int offset, ScriptProblems problems) =>
        problems.Add(offset, "the code is nested too deeply", "move parts of it to variables or functions");

    /// <summary>Returns whether a name is an identifier that is not a reserved word.</summary>
    public static bool IsVariableName(string name)
    {
        try
        {
            return new Parser().ParseExpression(name, strict: true) is Identifier;
        }
        catch (ParseErrorException)
        {
            return false;
        }
    }

    /// <summary>Sets each node's parent. Returns the first node that is nested too deeply, or null.</summary>
    private static Node? Link(Node node, int depth)
    {
        foreach (Node child in node.ChildNodes)
        {
            child.UserData = node;
            if ((depth == DepthMax ? child : Link(child, depth + 1)) is { } tooDeep)
            {
                return tooDeep;
            }
        }

        return null;
    }

    private static bool IsTypeScript(string before, string rest) =>
        rest.Split(' ', 2)[0] is "as" or "satisfies" or "interface" or "enum" or "type" or "implements"
        || before.TrimEnd().Split(' ', '\n')[^1] is "interface" or "type" or "declare";

    private static string SuggestionFor(string before, string rest) =>
        rest.TrimEnd() switch
        {
            "" => "close the last open bracket",
            ['a', 'w', 'a', 'i', 't', ..] => "write 'async' before the function that contains this 'await'",
            [':', ..] => "scripts are JavaScript, so remove any type annotation",
            ['#', ..] => "start a comment with //",
            ['\u2018' or '\u2019' or '\u201C' or '\u201D', ..] =>
                "replace the typographic quotes with \" or '",
            [>= '0' and <= '9', ..]
                when char.IsLetter(
                    rest.FirstOrDefault(letter => !char.IsAsciiDigit(letter) && letter != '.')
                ) => "write a duration in quotes, as in sleep(\"40ms\"), and any other number without a unit",
            _ when IsTypeScript(before, rest) =>
                "scripts are JavaScript, so remove TypeScript's types and casts",
            _ => "check the names, brackets, commas and quotes up to this position",
        };
}
