using System.Globalization;
using Simulation.Kernel.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Options;

/// <summary>Reports errors inside the text of an option, such as a query.</summary>
internal static class TextMistakes
{
    /// <summary>Reports an error at its position in the file. Its path starts at <paramref name="within"/>.</summary>
    public static void Report(ProblemList problems, YamlNode within, TextMistake mistake)
    {
        foreach (string step in mistake.Path)
        {
            within = within switch
            {
                YamlMap map => map[step] ?? map,
                YamlList list => list.Items[int.Parse(step, CultureInfo.InvariantCulture)],
                _ => within,
            };
        }

        var problem = new Problem(
            within is YamlScalar text ? text.PartOf(text.Text, mistake.Offset, mistake.Length) : within.Span,
            ProblemCode.Query,
            mistake.IsWarning ? ProblemSeverity.Warning : ProblemSeverity.Error,
            mistake.Message,
            mistake.Suggestion
        );
        if (mistake.DependsOnCell)
        {
            problems.PerCell.Add(problem);
        }
        else
        {
            problems.Add(problem);
        }
    }
}
