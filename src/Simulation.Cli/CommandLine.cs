using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using Simulation.Cli.Commands;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Serving;
using Simulation.Components.Extensions;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Results.Problems;

namespace Simulation.Cli;

/// <summary>Parses the <c>simlab</c> command line, runs the command and reports errors.</summary>
internal static class CommandLine
{
    private const string Description =
        "A deterministic simulator for distributed systems, with fault injection and consistency checking.";

    private static readonly Lock ExitLock = new();

    /// <summary>
    /// Returns whether the command runs simulations, which need the determinism layer from process start.
    /// </summary>
    public static bool Simulates(IReadOnlyList<string> words)
    {
        string? verb = words.FirstOrDefault(word => !word.StartsWith('-'));
        return (
                verb
                    is "run"
                        or "replay"
                        or "slot"
                        or "try"
                        or "compare"
                        or "export"
                        or "fill"
                        or "shrink"
                        or "import"
                        or "survey"
                        or "capacity"
                        or "vary"
                        or "real"
                        or "validate-models"
                        or ValidatorProcess.CommandName
                || (verb is "bench" && words.Contains("models"))
                || (verb is "check" && !HistorySource.AreAllFiles(FollowLatest(words)))
            ) && !words.Any(word => word is "--help" or "-h" or "-?");
    }

    /// <summary>
    /// Returns whether the command runs simulations on threads and leaves the thread pool to a cluster.
    /// </summary>
    public static bool SimulatesOnThreads(IReadOnlyList<string> words) =>
        words.FirstOrDefault(word => !word.StartsWith('-')) is "sweep" or "worker";

    /// <summary>Runs the command that the arguments describe.</summary>
    /// <returns>The process exit code. See <see cref="ExitCode"/>.</returns>
    public static int Run(IReadOnlyList<string> words, Shell shell, ILaboratory laboratory)
    {
        Redaction.RegisterArguments(words);
        shell.ExitWithoutStuckThread = failure => ExitWithoutStuckThread(failure, words, shell);
        int exit = ReportFailures(() => Execute(words, shell, laboratory), words, shell);
        return shell.IsInterrupted ? (int)ExitCode.Interrupted : exit;
    }

    private static int Execute(IReadOnlyList<string> words, Shell shell, ILaboratory laboratory)
    {
        if (words is [] or ["--help" or "-h" or "-?" or "help"])
        {
            (words.Count == 0 ? shell.Error : shell.Out).Write(
                LineWrapper.Wrap(Overview.Format(), shell.Width)
            );
            return (int)(words.Count == 0 ? ExitCode.WrongCommand : ExitCode.Held);
        }

        ParseResult parsed = CreateRootCommand(shell, laboratory, words[0])
            .Parse(FollowLatest(words), new() { ResponseFileTokenReplacer = null });
        if (parsed.Action is ParseErrorAction || (parsed.Action is null && parsed.Errors.Count > 0))
        {
            shell.Say(UsageErrors.Explain(parsed));
            return (int)ExitCode.WrongCommand;
        }

        if (parsed.Action is HelpAction help)
        {
            return HelpPrinter.Print(parsed, help, shell);
        }

        if (parsed.Action == parsed.CommandResult.Command.Action)
        {
            IgnoredOptions.Check(parsed, shell);
            shell.Outputs = NamedOutputs.Of(parsed);
        }

        return parsed.Invoke(
            new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                Output = shell.Out,
                Error = shell.Error,
            }
        );
    }

    private static void ExitWithoutStuckThread(
        CommandFailure failure,
        IReadOnlyList<string> words,
        Shell shell
    )
    {
        StuckRunRecovery? recovery = shell.Stop.Recovery;
        recovery?.AbandonRun();

        // If several threads are stuck, only the first is reported.
        lock (ExitLock)
        {
            int exit = ReportFailures(() => (int)(recovery?.Report() ?? failure.Exit), words, shell);
            shell.Say("simlab: " + failure.Message);
            Environment.Exit(shell.IsInterrupted ? (int)ExitCode.Interrupted : exit);
        }
    }

    /// <summary>Calls a command, and turns its exception into a message and an exit code.</summary>
    private static int ReportFailures(Func<int> command, IReadOnlyList<string> words, Shell shell)
    {
        try
        {
            return command();
        }
        catch (OperationCanceledException) when (shell.IsInterrupted)
        {
            return (int)ExitCode.Interrupted;
        }
        catch (Exception failure)
        {
            try
            {
                PrintFailure(failure, words, shell);
            }
            catch (IOException full) when (DiskSpace.IsUsedUp(full))
            {
                // Standard error is on a full disk, so only the exit code can report the failure.
            }

            return (int)FailureExitCode.Of(failure);
        }
    }

    private static void PrintFailure(Exception failure, IReadOnlyList<string> words, Shell shell)
    {
        if (failure is CommandFailure)
        {
            shell.Say("simlab: " + failure.Message);
        }
        else if (failure is IOException full && DiskSpace.IsUsedUp(full))
        {
            shell.Say("simlab: cannot write the output: " + full.Message);
        }
        else if (failure is ScriptMistake mistake)
        {
            ReportMistake(mistake, words, shell);
        }
        else if (Failures.IsOutOfMemory(failure))
        {
            shell.Say("simlab: not enough memory, so the result is unknown");
            shell.Say("reduce the duration, rate, clients, keys or --jobs, or give simlab more memory");
        }
        else
        {
            ReportBug(failure, words, shell);
        }
    }

    /// <summary>
    /// Makes paths through <c>results/NAME/latest</c> work in every argument, even if it is a text file.
    /// </summary>
    private static string[] FollowLatest(IReadOnlyList<string> words) =>
        [
            .. words.Select(word =>
                word.StartsWith("--", StringComparison.Ordinal)
                && word.Split('=', 2) is [var option, var value]
                    ? $"{option}={LatestLink.Resolve(value)}"
                    : LatestLink.Resolve(word)
            ),
        ];

    private static void ReportMistake(ScriptMistake mistake, IReadOnlyList<string> words, Shell shell)
    {
        shell.Say(mistake.Report);
        shell.Say(
            mistake is { RunArguments: { } arguments, At: not null }
                ? "to see what led to it: " + PrintedCommand.Of(["replay", .. arguments])
                : "to reproduce: " + PrintedCommand.Of(words)
        );
    }

    /// <summary>Prints the command that reproduces a bug, and the stack trace with <c>--verbose</c>.</summary>
    private static void ReportBug(Exception bug, IReadOnlyList<string> words, Shell shell)
    {
        string place = UserAssembly.FileOfDefect(bug) ?? "simlab";
        shell.Say($"simlab: a bug in {place}: {bug.Message.ReplaceLineEndings(" ")}");
        shell.Say("to reproduce: " + PrintedCommand.Of(words));
        if (GlobalFlags.IsVerbose(words))
        {
            shell.Error.Write(VisibleText.Of(bug.ToString()) + "\n");
        }
    }

    /// <summary>
    /// Creates the parser for one command, or for all if <paramref name="verb"/> names none. Some commands build
    /// large catalogues for their help, which would slow down the start of the others.
    /// </summary>
    internal static RootCommand CreateRootCommand(Shell shell, ILaboratory laboratory, string verb = "")
    {
        OrderedDictionary<string, Func<Command>> factories = CommandFactories(shell, laboratory);
        RootCommand root = new(Description);
        foreach ((string name, Func<Command> create) in factories)
        {
            if (name == verb || !factories.ContainsKey(verb))
            {
                root.Add(create());
            }
        }

        GlobalFlags.AddTo(root.Subcommands);
        return root;
    }

    private static OrderedDictionary<string, Func<Command>> CommandFactories(
        Shell shell,
        ILaboratory laboratory
    ) =>
        new(StringComparer.Ordinal)
        {
            ["run"] = () => new RunCommand(shell, laboratory),
            ["compare"] = () => new CompareCommand(shell, laboratory),
            ["vary"] = () => new VaryCommand(shell, laboratory),
            ["capacity"] = () => new CapacityCommand(shell, laboratory),
            ["real"] = () => new RealCommand(shell, laboratory),
            ["calibrate"] = () => new CalibrateCommand(shell, laboratory),
            [GuardCommand.Verb] = () => new GuardCommand(shell),
            ["validate"] = () => new ValidateCommand(shell, laboratory),
            ["validate-models"] = () => new ValidateModelsCommand(shell),
            ["validate-real"] = () => new ValidateRealCommand(shell, laboratory),
            ["list"] = () => new ListCommand(shell, laboratory),
            ["explain"] = () => new ExplainCommand(shell, laboratory),
            ["check"] = () => new CheckCommand(shell, laboratory),
            ["replay"] = () => new ReplayCommand(shell, laboratory),
            ["sweep"] = () => new SweepCommand(shell, laboratory),
            ["survey"] = () => new SurveyCommand(shell, laboratory),
            ["shrink"] = () => new ShrinkCommand(shell, laboratory),
            ["slot"] = () => new SlotCommand(shell, laboratory),
            ["try"] = () => new TryCommand(shell, laboratory),
            [ValidatorProcess.CommandName] = () => new ValidatorCommand(shell, laboratory),
            ["worker"] = () => new WorkerCommand(shell, laboratory),
            ["coordinator"] = () => new CoordinatorCommand(shell),
            ["report"] = () => new ReportCommand(shell),
            ["serve"] = () => new ServeCommand(shell, laboratory),
            ["export"] = () => new ExportCommand(shell, laboratory),
            ["fill"] = () => new FillCommand(shell, laboratory),
            ["bench"] = () => new BenchCommand(shell, laboratory),
            ["learn"] = () => new LearnCommand(shell, laboratory),
            ["init"] = () => new InitCommand(shell, laboratory),
            ["new"] = () => new NewCommand(shell, laboratory),
            ["import"] = () => new ImportCommand(shell, laboratory),
            ["schema"] = () => new SchemaCommand(shell, laboratory),
            ["completion"] = () => new CompletionCommand(shell),
            ["doctor"] = () => new DoctorCommand(shell),
        };
}
