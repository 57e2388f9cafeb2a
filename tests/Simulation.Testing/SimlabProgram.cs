using System.Diagnostics;

namespace Simulation.Testing;

/// <summary>
/// Starts the <c>simlab</c> program for tests. It is the build beside the tests, unless
/// <c>SIMLAB_PROGRAM_FOLDER</c> names another folder, such as that of the precompiled tool.
/// </summary>
public static class SimlabProgram
{
    private static readonly string Folder = Environment.GetEnvironmentVariable("SIMLAB_PROGRAM_FOLDER")
        ?? AppContext.BaseDirectory;

    /// <summary>The time after which a process or a wait counts as hung. It is long enough for a busy machine.</summary>
    public static TimeSpan HangTimeout { get; } = TimeSpan.FromMinutes(30);

    /// <summary>The path to pass to <c>dotnet</c>.</summary>
    public static string Assembly { get; } = Path.Combine(Folder, "simlab.dll");

    /// <summary>The path of the native launcher.</summary>
    public static string Executable { get; } =
        Path.Combine(Folder, OperatingSystem.IsWindows() ? "simlab.exe" : "simlab");

    /// <summary>Describes a start through <c>dotnet</c>, with both output streams redirected and unwrapped.</summary>
    public static ProcessStartInfo Command(string[] words, string folder = "") =>
        Describe("dotnet", [Assembly, .. words], folder);

    /// <summary>Describes a start through the native launcher, with the same streams as <see cref="Command"/>.</summary>
    public static ProcessStartInfo LauncherCommand(string[] words, string folder = "") =>
        Describe(Executable, words, folder);

    /// <summary>Starts simlab. It is killed with its children if it outlives <see cref="HangTimeout"/>.</summary>
    public static Process Start(ProcessStartInfo command)
    {
        Process process = Process.Start(command)!;
        _ = KillIfHungAsync(process);
        return process;
    }

    /// <summary>Runs simlab to its end in a working folder, with an empty standard input.</summary>
    public static (int Exit, string Output, string Error) Run(string[] words, string folder = "") =>
        Run(Command(words, folder));

    /// <summary>Runs simlab to its end, with an empty standard input.</summary>
    /// <exception cref="TimeoutException">The process did not end within <see cref="HangTimeout"/>.</exception>
    public static (int Exit, string Output, string Error) Run(ProcessStartInfo command)
    {
        command.RedirectStandardInput = true;
        var watch = Stopwatch.StartNew();
        using Process process = Start(command);
        process.StandardInput.Close();
        Task<string> output = process.StandardOutput.ReadToEndAsync();
        Task<string> error = process.StandardError.ReadToEndAsync();
        process.WaitForExit();

        // A child that outlives simlab can keep the streams open.
        return watch.Elapsed < HangTimeout && Task.WaitAll([output, error], HangTimeout)
            ? (process.ExitCode, output.GetAwaiter().GetResult(), error.GetAwaiter().GetResult())
            : throw new TimeoutException($"simlab {ArgumentsOf(command)} did not end within {HangTimeout}");
    }

    private static ProcessStartInfo Describe(string program, string[] arguments, string folder) =>
        new(program, arguments)
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["COLUMNS"] = "0" },
        };

    private static string ArgumentsOf(ProcessStartInfo command) =>
        string.Join(' ', command.ArgumentList.Where(word => word != Assembly)).ReplaceLineEndings(" ");

    private static async Task KillIfHungAsync(Process process)
    {
        await Task.Delay(HangTimeout).ConfigureAwait(false);
        try
        {
            process.Kill(entireProcessTree: true);
        }
        catch (InvalidOperationException)
        {
            // The test has disposed of the process.
        }
    }
}
