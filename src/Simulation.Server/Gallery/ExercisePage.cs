using Simulation.Reports.Html.Parts;
using Simulation.Server.Lab;

namespace Simulation.Server.Gallery;

/// <summary>The parts of an exercise's page.</summary>
internal static class ExercisePage
{
    /// <summary>Returns the recorded run of the failing design.</summary>
    public static Example Start(this OfferedExercise exercise) =>
        new(exercise.Topic, exercise.Title, exercise.Name, [0]);

    /// <summary>
    /// Returns the section above the player: the brief, the rules, and the folded hints and solution.
    /// </summary>
    /// <param name="canSolve">Whether the player's menu can change the design.</param>
    /// <param name="next">The next exercise, or null after the last one.</param>
    public static HtmlText WriteBrief(this OfferedExercise exercise, bool canSolve, OfferedExercise? next)
    {
        HtmlText html = new();
        html.Raw("<section id=\"brief\" aria-label=\"Exercise\">\n")
            .Element("p", exercise.Brief)
            .Raw("<div>\n");
        if (!canSolve)
        {
            html.Raw("<p>Solve this exercise in your editor. Start with ")
                .Element("code", $"simlab learn {exercise.Name}", "command")
                .Raw("</p>\n");
        }

        WriteFolded(html, "What may change", () => html.Element("pre", string.Join('\n', exercise.Rules)));
        foreach ((int index, string hint) in exercise.Hints.Index())
        {
            WriteFolded(html, $"Hint {index + 1}", () => html.Element("p", hint));
        }

        WriteFolded(html, "Solution", () =>
            html.Element("pre", exercise.Solution).Element("p", exercise.Explanation)
        );
        if (next is not null)
        {
            html.Raw($"<a href=\"{next.Start().Address}\">Next exercise</a>\n");
        }

        return html.Raw("</div>\n</section>\n");
    }

    private static void WriteFolded(HtmlText html, string summary, Action writeContent)
    {
        html.Raw("<details>").Element("summary", summary);
        writeContent();
        html.Raw("</details>\n");
    }
}
