using Simulation.Experiments.Invocation;

namespace Simulation.Cli.Learning;

/// <summary>The screens of <c>simlab learn</c>. None ends with a line feed.</summary>
internal static class LearningText
{
    private const int LabelWidth = 11;

    public static string Overview()
    {
        int width = Exercise.All.Max(one => one.Name.Length);
        return Join([
            "Exercises, from easy to hard. Each is a design that fails until you change it.",
            .. Exercise.All.Select(one => $"      {one.Name.PadRight(width)}  {one.Topic}"),
            "",
            "Lessons. In each, you predict a result and then run the scenario.",
            .. Course.Lessons.Select((one, index) => $"{index + 1, 4}  {one.Title, -38}  {one.Scenario}"),
            "",
            $"start with: simlab learn {Exercise.All[0].Name}",
            "or with:    simlab learn 1",
        ]);
    }

    /// <summary>Returns a lesson. Its observation comes last, because it answers the prediction.</summary>
    public static string Lesson(int number)
    {
        Lesson lesson = Course.Lessons[number - 1];
        return Join([
            $"Lesson {number} of {Course.Lessons.Count}: {lesson.Title}",
            "",
            Paragraph("Predict", $"{lesson.Guess} Do you agree?"),
            Paragraph("Run", lesson.Command),
            Paragraph("Try next", lesson.FollowUp),
            Paragraph("", lesson.FollowUpCommand),
            "",
            "After the run",
            Paragraph("Look at", lesson.Observation),
            .. number < Course.Lessons.Count
                ? ["", $"then: simlab learn {number + 1}"]
                : Array.Empty<string>(),
        ]);
    }

    /// <summary>Returns the brief of an exercise, and the commands that the learner needs.</summary>
    /// <param name="isNew">Whether the learner's file was just written.</param>
    public static string Brief(Exercise exercise, bool isNew) =>
        Join([
            $"Exercise {exercise.Number} of {Exercise.All.Count}: {exercise.Title}",
            "",
            exercise.Brief,
            "",
            ListRules(exercise),
            "",
            isNew
                ? $"Wrote {exercise.FileName}. Edit it until every line of 'expect' holds."
                : $"{exercise.FileName} already exists, and is unchanged. Delete it to start again.",
            "",
            Paragraph("Grade", $"simlab learn {exercise.FileName}"),
            Paragraph("Look up", "simlab explain KIND, for the options of a component or workload"),
            Paragraph("Hint", $"simlab learn {exercise.Name} --hint 1"),
        ]);

    public static string ListRules(Exercise exercise) =>
        Join(["You may change:", .. exercise.Rules.Descriptions.Select(rule => "  " + rule)]);

    /// <summary>Returns the hints up to a number, and the command for the next one or for the solution.</summary>
    public static string Hints(Exercise exercise, int count) =>
        Join([
            .. exercise.Hints.Take(count).Select((hint, index) => Paragraph($"Hint {index + 1}", hint)),
            "",
            count < exercise.Hints.Count
                ? $"next hint: simlab learn {exercise.Name} --hint {count + 1}"
                : $"There are no more hints. For a solution: simlab learn {exercise.Name} --solution",
        ]);

    public static string Solution(Exercise exercise) =>
        Join(["One solution changes these paths:", "", exercise.SolutionText, exercise.Explanation]);

    public static string Solved(Exercise exercise) =>
        Join([
            "Solved.",
            "",
            Paragraph("Read why", $"simlab learn {exercise.Name} --solution"),
            Paragraph(
                "Next",
                exercise.Next is { } next ? $"simlab learn {next.Name}" : "This was the last exercise."
            ),
        ]);

    /// <summary>Returns the advice for a name that no exercise has.</summary>
    public static string SuggestExercise(string name)
    {
        string[] names = [.. Exercise.All.Select(one => one.Name)];
        string? nearest = Likeness.Nearest(name, names)
            ?? Exercise
                .All.FirstOrDefault(one =>
                    name.Length > 2
                    && $"{one.Name} {one.Topic}".Contains(name, StringComparison.OrdinalIgnoreCase)
                )
                ?.Name;
        return nearest is null ? "'simlab learn' lists the exercises" : $"did you mean '{nearest}'?";
    }

    private static string Paragraph(string label, string text) => label.PadRight(LabelWidth) + text;

    private static string Join(IEnumerable<string> lines) => string.Join('\n', lines);
}
