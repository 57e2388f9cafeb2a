using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Determinism;
using Simulation.Reports;
using Simulation.Reports.Documents;
using Simulation.Reports.Terminal;
using Simulation.Results.Problems;
using Spectre.Console;

namespace Simulation.Cli.Invocation;

/// <summary>
/// A command's environment: standard streams, terminal, environment variables, clock and Ctrl+C.
/// </summary>
internal sealed class Shell : IDisposable
{
    /// <summary>
    /// If this variable is <c>always</c>, the progress bar is drawn even when standard error is redirected.
    /// </summary>
    internal const string ProgressVariable = "SIMLAB_PROGRESS";

    private const int DefaultWidth = 80;

#pragma warning disable CA2213 // It has no timer, and a signal may still cancel it while the process exits.
    private readonly CancellationTokenSource _interrupt = new();
#pragma warning restore CA2213
    private PosixSignalRegistration? _sigterm;

    /// <summary>Creates a shell that does not react to signals.</summary>
    public Shell() => Stop = new StopRule(_interrupt.Token);

    /// <summary>Standard output, for results.</summary>
    public required TextWriter Out { get; init; }

    /// <summary>Standard error, for diagnostics and progress.</summary>
    public required TextWriter Error { get; init; }

    /// <summary>Standard input, which the file name <c>-</c> refers to.</summary>
    public required TextReader In { get; init; }

    /// <summary>Whether <see cref="Out"/> is a terminal.</summary>
    public required bool IsTerminal { get; init; }

    /// <summary>Whether a progress bar may be drawn on <see cref="Error"/>.</summary>
    public required bool HasProgress { get; init; }

    /// <summary>Whether <see cref="In"/> is interactive.</summary>
    public bool HasKeyboard { get; init; }

    /// <summary>Returns the value of an environment variable, or null if it is not set.</summary>
    public required Func<string, string?> Variable { get; init; }

    /// <summary>
    /// The reasons why runs may not be deterministic in this process. Empty if there are none.
    /// </summary>
    public IReadOnlyList<string> DeterminismProblems { get; init; } = DeterminismLayer.Problems;

    /// <summary>Raised on another thread when the user interrupts the command.</summary>
    public event Action? Interrupted;

    /// <summary>Whether the command received Ctrl+C or SIGTERM.</summary>
    public bool IsInterrupted => Stop.IsInterrupted;

    /// <summary>Wall-clock time since the command began.</summary>
    public TimeSpan Elapsed => Stop.Elapsed;

    /// <summary>Returns the time from which a command's duration is estimated. Null means no estimates.</summary>
    internal Func<TimeSpan>? EstimateClock { get; set; }

    /// <summary>The rule that stops the command's runs and aborts its user code.</summary>
    internal StopRule Stop { get; }

    /// <summary>The files that the current command writes.</summary>
    internal NamedOutputs Outputs { get; set; } = NamedOutputs.None;

    /// <summary>Ends the command and the process on behalf of a thread that cannot be stopped.</summary>
    internal Action<CommandFailure> ExitWithoutStuckThread { get; set; } =
        failure => Environment.Exit((int)failure.Exit);

    /// <summary>Cancelled when the user interrupts the command.</summary>
    internal CancellationToken Cancellation => _interrupt.Token;

    /// <summary>The number of columns at which text is wrapped, or null for no wrapping.</summary>
    internal int? Width { get; init; }

    /// <summary>
    /// Creates the shell of this process. Ctrl+C and SIGTERM ask the command to stop, so that finished runs are still
    /// written. A command that has nothing to save and does not stop is ended after a second, with exit code 130.
    /// </summary>
    public static Shell OfProcess()
    {
        UseUtf8();
        Shell shell = new()
        {
            Out = Console.Out,
            Error = Console.Error,
            In = Console.IsInputRedirected ? new StreamReader(Console.OpenStandardInput()) : Console.In,
            IsTerminal = !Console.IsOutputRedirected,
            HasProgress =
                !Console.IsErrorRedirected
                || Environment.GetEnvironmentVariable(ProgressVariable) == "always",
            HasKeyboard = !Console.IsInputRedirected,
            Variable = Environment.GetEnvironmentVariable,
            Width = ChooseWidth(
                Environment.GetEnvironmentVariable(SimlabExecutable.WidthVariable),
                Console.IsOutputRedirected ? 0 : Console.WindowWidth
            ),
        };
        shell.EstimateClock = () => shell.Elapsed;
        Console.CancelKeyPress += shell.OnCancelKey;
        shell._sigterm = PosixSignalRegistration.Create(PosixSignal.SIGTERM, shell.OnSigterm);
        return shell;
    }

    /// <summary>Creates a console with the given colour mode.</summary>
    /// <param name="color">always, never, or auto to use colour in a terminal unless NO_COLOR is set.</param>
    public IAnsiConsole Terminal(string color)
    {
        bool isColorless =
            color == "never" || (color == "auto" && (!IsTerminal || Variable("NO_COLOR") is { Length: > 0 }));
        return AnsiConsole.Create(
            new AnsiConsoleSettings
            {
                Ansi = isColorless ? AnsiSupport.No : AnsiSupport.Yes,
                ColorSystem = isColorless ? ColorSystemSupport.NoColors : ColorSystemSupport.EightBit,
                Out = new AnsiConsoleOutput(Out),
            }
        );
    }

    /// <summary>
    /// Writes text to standard output, with control characters replaced by visible symbols.
    /// </summary>
    public void Print(string text) => Out.Write(LineWrapper.Wrap(VisibleText.Of(text), Width));

    /// <summary>Writes wrapped report lines to standard output, in colour if a colour mode is given.</summary>
    internal void Print(IReadOnlyList<Line> lines, string? color)
    {
        lines = [.. LineWrapper.Wrap(lines, Width).Select(EscapeWorkflowCommand)];
        if (color is null)
        {
            Out.Write(TerminalReport.Plain(lines));
            return;
        }

        IAnsiConsole console = Terminal(color);
        console.Profile.Width = int.MaxValue / 2;
        ColouredTerminal.Write(lines, console);
    }

    /// <summary>Returns the value of COLUMNS, or else the terminal's width if it is positive, or else 80.</summary>
    internal static int? ChooseWidth(string? columns, int terminalWidth) =>
        int.TryParse(columns, NumberStyles.None, CultureInfo.InvariantCulture, out int width)
            ? (width == 0 ? null : width)
        : terminalWidth > 0 ? terminalWidth
        : DefaultWidth;

    /// <summary>Writes a diagnostic message and a line feed to standard error.</summary>
    public void Say(string text) =>
        Error.Write(
            LineWrapper.Wrap(VisibleText.Of(text).ReplaceLineEndings("\n").TrimEnd('\n'), Width) + "\n"
        );

    /// <summary>
    /// Treats SIGTERM as Ctrl+C until the result is disposed. Exits with code 130 if shutdown takes over 30
    /// seconds.
    /// </summary>
    public IDisposable HeedKill()
    {
        Stop.DelayExit();
        return PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSigterm);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Console.CancelKeyPress -= OnCancelKey;
        _sigterm?.Dispose();
    }

    /// <summary>Keeps GitHub Actions from running a line that starts with a name such as <c>::notice::</c>.</summary>
    private static Line EscapeWorkflowCommand(Line line) =>
        line.ToString().AsSpan().TrimStart().StartsWith("::")
            ? line with
            {
                Spans = [new Span("\\"), .. line.Spans],
            }
            : line;

    /// <summary>Uses UTF-8 for the standard streams regardless of the locale.</summary>
    private static void UseUtf8()
    {
        try
        {
            Console.OutputEncoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);
            Console.InputEncoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);
        }
        catch (IOException)
        {
            // The process has no console.
        }
    }

    private void OnCancelKey(object? sender, ConsoleCancelEventArgs arguments)
    {
        // A second Ctrl+C ends the process immediately.
        arguments.Cancel |= !IsInterrupted;
        OnSignal();
    }

    private void OnSigterm(PosixSignalContext signal)
    {
        signal.Cancel = true;
        OnSignal();
    }

    private void OnSignal()
    {
        TimeSpan timeout = Stop.ExitTimeout;
        void ExitAfterTimeout()
        {
            Thread.Sleep(timeout);
            Environment.Exit((int)ExitCode.Interrupted);
        }

        // A timer would need the thread pool, which a simulation takes over.
        new Thread(ExitAfterTimeout) { IsBackground = true, Name = "end" }.Start();
        Interrupt();
    }

    /// <summary>Asks the command to stop, as Ctrl+C does.</summary>
    internal void Interrupt()
    {
        _interrupt.Cancel();
        Interrupted?.Invoke();
    }
}
