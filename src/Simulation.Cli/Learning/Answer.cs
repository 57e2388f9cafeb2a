using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Invocation;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Reports;
using Simulation.Scenarios.Yaml;

namespace Simulation.Cli.Learning;

/// <summary>A learner's file, and the exercise that it answers.</summary>
/// <param name="Path">The file's path, as the user wrote it.</param>
internal sealed record Answer(string Path, string Text, ScenarioDocument Document, Exercise Exercise)
{
    /// <summary>Reads a file or standard input, and finds its exercise by its <c>name</c> or its file name.</summary>
    /// <exception cref="CommandFailure">The file is missing, is invalid YAML or belongs to no exercise.</exception>
    public static Answer Read(string path, Shell shell)
    {
        var ofFileName = Exercise.Find(System.IO.Path.GetFileNameWithoutExtension(path));
        if (ofFileName is not null && !System.IO.Path.Exists(path))
        {
            throw new CommandFailure(
                ExitCode.NoSuchFile,
                $"no such file: {path}; 'simlab learn {ofFileName.Name}' writes {ofFileName.FileName}"
            );
        }

        ScenarioFileReader files = new(root: null);
        string text = new ScenarioInput(shell).ReadText(path)
            ?? files.ReadArgument(path)
            ?? throw new CommandFailure(ExitCode.WrongInput, files.RefusalOf(path) ?? $"cannot read {path}");
        ProblemList problems = new();
        YamlNode? root = YamlReader.Read(path, text, problems);
        if (!problems.HasErrors && root is YamlMap map)
        {
            ScenarioDocument document = new(map);
            if ((Exercise.Find(document.TextAt("name")) ?? ofFileName) is { } exercise)
            {
                return new(path, text, document, exercise);
            }

            problems.Error(
                ProblemCode.ExerciseRule,
                document.Deepest("name").Node.Span,
                "'name' must be the name of an exercise",
                LearningText.SuggestExercise(document.TextAt("name") ?? "")
            );
        }

        throw new CommandFailure(
            ExitCode.WrongInput,
            $"cannot grade {path}"
                + (
                    problems.HasErrors
                        ? "\n" + ProblemPrinter.Render(problems.Sorted(), _ => text).TrimEnd()
                        : ", because it is not a scenario"
                )
        );
    }
}
