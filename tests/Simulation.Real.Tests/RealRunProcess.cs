using System.Diagnostics;
using System.Text.Json;
using Simulation.Testing;

namespace Simulation.Real.Tests;

/// <summary>Runs <c>simlab real</c> in a child process.</summary>
internal sealed class RealRunProcess : IDisposable
{
    private readonly Process _process;
    private readonly Task<string> _stdout;
    private readonly Task<string> _stderr;

    private RealRunProcess(Process process)
    {
        _process = process;
        _stdout = process.StandardOutput.ReadToEndAsync();
        _stderr = process.StandardError.ReadToEndAsync();
    }

    /// <summary>Starts a scenario.</summary>
    /// <param name="text">The scenario text.</param>
    /// <param name="folder">The folder for the scenario file and the run's temporary files.</param>
    /// <param name="extraArguments">Extra command-line arguments.</param>
    public static RealRunProcess Start(string text, TestFolder folder, params string[] extraArguments) =>
        Start(text, folder, _ => { }, extraArguments);

    /// <summary>Starts a scenario with changed environment variables.</summary>
    public static RealRunProcess Start(
        string text,
        TestFolder folder,
        Action<IDictionary<string, string?>> changeEnvironment,
        params string[] extraArguments
    )
    {
        string file = Path.Combine(folder.Path, "scenario.yaml");
        File.WriteAllText(file, text);
        string[] kept = extraArguments.Contains("--out") ? [] : ["--no-report"];
        ProcessStartInfo start = SimlabProgram.LauncherCommand([
            "real",
            file,
            "-o",
            "json",
            .. kept,
            .. extraArguments,
        ]);
        start.Environment["TMPDIR"] = folder.Path;

        // Fake programs in the test folder take precedence over installed ones.
        start.Environment["PATH"] =
            Path.Combine(folder.Path, "bin") + Path.PathSeparator + start.Environment["PATH"];
        changeEnvironment(start.Environment);
        return new RealRunProcess(SimlabProgram.Start(start));
    }

    /// <summary>Runs a scenario to completion and asserts that it left no files behind.</summary>
    public static RealReport Run(string text, params string[] extraArguments)
    {
        using TestFolder folder = new();
        using RealRunProcess lab = Start(text, folder, extraArguments);
        RealReport report = lab.Finish();
        Assert.Equal(["scenario.yaml"], folder.Entries);
        return report;
    }

    /// <summary>Sends SIGTERM, which simlab handles like Ctrl+C.</summary>
    public void Interrupt()
    {
        using var asking = Process.Start("kill", ["-TERM", $"{_process.Id}"]);
        asking.WaitForExit();
    }

    /// <summary>Kills the process immediately, optionally with its children.</summary>
    public void Kill(bool withChildren = false)
    {
        _process.Kill(withChildren);
        _process.WaitForExit();
    }

    /// <summary>Waits for the process to exit and returns its output.</summary>
    public RealReport Finish()
    {
        Assert.True(Task.WaitAll([_stdout, _stderr], SimlabProgram.HangTimeout), "it did not end");
        _process.WaitForExit();
        return new RealReport(_process.ExitCode, _stdout.Result, _stderr.Result);
    }

    public void Dispose()
    {
        if (!_process.HasExited)
        {
            Kill();
        }

        _process.Dispose();
    }
}

/// <summary>The exit code and output of <c>simlab real</c>.</summary>
internal sealed record RealReport(int Exit, string Stdout, string Stderr)
{
    /// <summary>The results of the simulated run and the real run, in that order.</summary>
    public JsonElement[] Runs =>
        Stdout.Length == 0
            ? throw new InvalidDataException($"exit {Exit}: {Stderr}")
            : [.. JsonElement.Parse(Stdout).GetProperty("runs").EnumerateArray()];

    /// <summary>The expectations that did not hold in the real run, each with the reason.</summary>
    public string[] FailedExpectations =>
        [
            .. from one in Runs[1].GetProperty("expectations").EnumerateArray()
            where one.GetProperty("judgement").GetString() != "held"
            select $"{one.GetProperty("that")}: {one.GetProperty("because")}",
        ];
}
