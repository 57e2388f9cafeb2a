using Simulation.Cli.Learning;
using Simulation.Experiments.Invocation;
using Simulation.Reports;
using Simulation.Scenarios.Settings;
using Simulation.Scenarios.Yaml;
using Simulation.Server.Lab;

namespace Simulation.Cli.Serving;

/// <summary>Applies the rules of an exercise to the player's menu and to its requests.</summary>
internal sealed class ExerciseWhatIf(Exercise exercise)
{
    /// <summary>The exercises as the server shows them, from easy to hard.</summary>
    public static IReadOnlyList<OfferedExercise> Pages { get; } =
    [
        .. Exercise.All.Select(one => new OfferedExercise(
            one.Name,
            one.Topic,
            one.Title,
            one.Brief,
            [.. one.Rules.Descriptions],
            one.Hints,
            one.SolutionText,
            one.Explanation,
            one.IsPlayable
        )),
    ];

    /// <summary>Refuses a request that changes the question, or that asks for the answer.</summary>
    /// <exception cref="CommandFailure">The menu of the exercise does not offer the request.</exception>
    public void Check(RerunRequest request)
    {
        if (!exercise.IsPlayable)
        {
            throw Refusal($"this exercise needs an editor; start with 'simlab learn {exercise.Name}'");
        }

        if (request.Faults.Count > 0 || request.Action == RerunAction.Vary)
        {
            throw Refusal("an exercise takes no further faults and no search; change its settings");
        }

        foreach ((string path, string? value) in request.Changes)
        {
            bool isAllowed =
                path == WhatIfScenario.SeedPath
                    ? exercise.Seeds.Contains(value)
                    : exercise.Rules.Allows(path);
            if (!isAllowed)
            {
                throw Refusal(
                    $"{path} is fixed in this exercise; you may change {string.Join(", ", exercise.Rules.Descriptions)}"
                );
            }
        }
    }

    /// <summary>Returns the file that <c>simlab learn</c> grades, which has all the exercise's seeds.</summary>
    /// <exception cref="CommandFailure">A value exceeds its limit.</exception>
    public string WriteAnswer(WhatIfScenario scenario)
    {
        ScenarioDocument answer = exercise.Rules.TakeChangesFrom(new(scenario.Cell.AsWritten!.Root));
        return exercise.Rules.Check(answer) is [var broken, ..]
            ? throw Refusal(broken.Message)
            : exercise.Write(answer);
    }

    /// <summary>
    /// Returns the controls that the rules allow. A default that a rule names is as visible as a written value, and the
    /// other defaults are folded.
    /// </summary>
    public IEnumerable<Control> Offer(WhatIfScenario scenario) =>
        from control in Controls.Of(scenario.Cell)
        where exercise.Rules.Allows(control.Path)
        select control with
        {
            IsMain =
                control.IsMain
                || control.Source == SettingSource.Written
                || exercise.Rules.Paths.Contains(control.Path),
        };

    /// <summary>Returns the other values of a control that stay within its limit, and the limit itself.</summary>
    public IEnumerable<string> ChoicesOf(Control control) =>
        control
            .Alternatives.Where(value => exercise.Rules.IsWithinLimit(control.Path, value))
            .Union(
                from limit in exercise.Rules.Limits
                where limit.Path == control.Path && $"{limit.Max}" != control.Value
                select $"{limit.Max}"
            );

    private static CommandFailure Refusal(string problem) => new(ExitCode.WrongInput, problem);
}
