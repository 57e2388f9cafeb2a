using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Learning;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>Hands out and grades the exercises, and prints the lessons of the tutorial.</summary>
internal sealed class LearnCommand : Command
{
    private const string HelpText = """
        Solve graded exercises, or follow a tutorial. An exercise is a design that fails until you change it.

        Examples:
          simlab learn                           list the exercises and lessons
          simlab learn lose-a-cloud              print the brief, and write lose-a-cloud.yaml unless it exists
          simlab learn lose-a-cloud.yaml         grade the file
          simlab learn lose-a-cloud --hint 2     print two hints
          simlab learn 1                         show the first lesson
        """;

    private readonly Argument<string?> _subject = new("WHAT")
    {
        Description = "An exercise's name, a file to grade, or a lesson's number. Default: list them all.",
        HelpName = "WHAT",
        Arity = ArgumentArity.ZeroOrOne,
    };
    private readonly Option<int?> _hint = new("--hint")
    {
        Description = "Print the exercise's first N hints.",
        HelpName = "N",
    };
    private readonly Option<bool> _solution = CommonOptions.Flag(
        "--solution",
        "Print a solution of the exercise, and why it works."
    );
    private readonly BatchFlags _batch = new(
        "An answer with unfinished runs is not graded. Default: no limit."
    );
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public LearnCommand(Shell shell, ILaboratory laboratory)
        : base("learn", HelpText)
    {
        _shell = shell;
        _laboratory = laboratory;
        _hint.RequirePositive();
        _subject.CompletionSources.Add(_ => Exercise.All.Select(one => one.Name));
        Add(_subject);
        Array.ForEach<Option>([_hint, _solution, .. _batch.All], Add);
        Validators.Add(result =>
        {
            if (FindMistake(result) is { } mistake)
            {
                result.AddError(mistake);
            }
        });
        SetAction(parsed => (int)Run(parsed));
    }

    /// <summary>Returns whether the argument names a file. The name of an exercise never does.</summary>
    private static bool IsFile(string subject) =>
        Exercise.Find(subject) is null
        && (subject == ScenarioInput.StdinName || Path.HasExtension(subject) || File.Exists(subject));

    private static int? NumberIn(string? subject) =>
        int.TryParse(subject, CultureInfo.InvariantCulture, out int number) ? number : null;

    /// <summary>Writes the learner's file. Returns false if the name is taken, because that is their work.</summary>
    private static bool TryWriteStart(Exercise exercise)
    {
        if (Path.Exists(exercise.FileName))
        {
            return false;
        }

        CommandFailure.Write(exercise.FileName, exercise.Write(exercise.Rules.Start));
        return true;
    }

    private string? FindMistake(CommandResult result)
    {
        string? subject = result.GetValue(_subject);
        int? lesson = NumberIn(subject);
        if (lesson < 1 || lesson > Course.Lessons.Count)
        {
            return $"choose a lesson from 1 to {Course.Lessons.Count}, or an exercise by its name";
        }

        bool isLessonOrList = subject is null || lesson is not null;
        if (!isLessonOrList && !IsFile(subject!) && Exercise.Find(subject) is null)
        {
            return $"unknown exercise '{subject}'; {LearningText.SuggestExercise(subject!)}";
        }

        Option? GivenOf(Option[] options) =>
            Array.Find(options, one => result.GetResult(one) is { Implicit: false });
        Option? help = GivenOf([_hint, _solution]);
        if (isLessonOrList && help is not null)
        {
            return $"{help.Name} needs an exercise, as in 'simlab learn {Exercise.All[0].Name}'";
        }

        bool isGraded = !isLessonOrList && help is null && IsFile(subject!);
        return !isGraded && GivenOf(_batch.All) is { } flag
            ? $"{flag.Name} applies only when a file is graded"
            : null;
    }

    private ExitCode Run(ParseResult parsed)
    {
        if (parsed.GetValue(_subject) is not { } subject)
        {
            return Print(LearningText.Overview());
        }

        if (NumberIn(subject) is { } lesson)
        {
            return Print(LearningText.Lesson(lesson));
        }

        Answer? answer = IsFile(subject) ? Answer.Read(subject, _shell) : null;
        Exercise exercise = answer?.Exercise ?? Exercise.Find(subject)!;
        string[] help =
        [
            .. parsed.GetValue(_hint) is { } count
                ? [LearningText.Hints(exercise, count)]
                : Array.Empty<string>(),
            .. parsed.GetValue(_solution) ? [LearningText.Solution(exercise)] : Array.Empty<string>(),
        ];
        if (help.Length > 0)
        {
            return Print(string.Join("\n\n", help));
        }

        return answer is null
            ? Print(LearningText.Brief(exercise, TryWriteStart(exercise)))
            : new Grader(_shell, _laboratory, _batch.Start(parsed, _shell)).Grade(answer);
    }

    private ExitCode Print(string text)
    {
        _shell.Print(text + "\n");
        return ExitCode.Held;
    }
}
