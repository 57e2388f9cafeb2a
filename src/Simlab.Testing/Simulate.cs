using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Simlab.Testing;

/// <summary>Runs deterministic simulations from a test of any test framework.</summary>
/// <remarks>
/// The calls of one test process run one at a time, and each uses all cores. If the environment variable
/// <c>SIMLAB_SEED</c> is set, only that seed runs, and a passing test prints a warning.
/// </remarks>
public static class Simulate
{
    private const int SeedsMax = 1_000_000;

    /// <summary>Runs a test body once for each seed, with simulated time, threads and networking.</summary>
    /// <param name="seeds">The number of seeds, from 1 to 1,000,000. The first seed is 1.</param>
    /// <param name="body">
    /// Declares the nodes and faults, and then acts as a client. It runs in another process, so it must not capture
    /// variables.
    /// </param>
    /// <param name="name">The name of the report's folder. The default is the name of the calling method.</param>
    /// <exception cref="SimulationException">A seed did not pass, or the test cannot run.</exception>
    public static Task Run(int seeds, Func<Lab, Task> body, [CallerMemberName] string name = "") =>
        RunBody(seeds, body, argument: null, name);

    /// <summary>Runs a test body with an argument once for each seed, as in a parameterized test.</summary>
    /// <typeparam name="T">A type that System.Text.Json can serialize and deserialize.</typeparam>
    /// <param name="seeds">The number of seeds, from 1 to 1,000,000. The first seed is 1.</param>
    /// <param name="argument">The value that is copied to each run of the body.</param>
    /// <param name="body">The test body, which receives the argument and must not capture variables.</param>
    /// <param name="name">The name of the report's folder. The default is the name of the calling method.</param>
    /// <exception cref="SimulationException">A seed did not pass, or the test cannot run.</exception>
    public static Task Run<T>(
        int seeds,
        T argument,
        Func<Lab, T, Task> body,
        [CallerMemberName] string name = ""
    ) => RunBody(seeds, body, Serialize(argument), name);

    /// <summary>Runs a scenario file, and fails unless all expectations hold. An unknown verdict fails too.</summary>
    /// <param name="path">The file, relative to the calling source file or to the test's output folder.</param>
    /// <param name="seeds">The number of seeds, starting at 1, or null for the scenario's own seeds.</param>
    /// <param name="set">The parameters to override, each as <c>name=value</c>.</param>
    /// <param name="callerFile">The calling source file. The compiler supplies it.</param>
    /// <exception cref="SimulationException">The scenario did not pass, is invalid or asserts nothing.</exception>
    public static async Task Scenario(
        string path,
        int? seeds = null,
        IReadOnlyList<string>? set = null,
        [CallerFilePath] string callerFile = ""
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        CheckSeeds(seeds ?? 1);
        var project = TestProject.OfThisProcess();
        string[] candidates =
        [
            Path.GetFullPath(Path.Combine(Path.GetDirectoryName(callerFile) ?? "", path)),
            Path.GetFullPath(path, project.Folder),
        ];
        string file = Array.Find(candidates, File.Exists)
            ?? throw new SimulationException(
                $"The scenario file was not found at {string.Join(" or ", candidates.Distinct())}."
            );
        await HostProcess
            .Run(project, new HostRequest(file, Text: null, seeds, set ?? [], project.ResultsFolder))
            .ConfigureAwait(false);
    }

    private static async Task RunBody(int seeds, Delegate body, string? argument, string name)
    {
        CheckSeeds(seeds);
        var project = TestProject.OfThisProcess();
        var reference = DelegateReference.To(body, "The test body", project.Folder, name) with
        {
            IsBody = true,
            Argument = argument,
        };
        string text = new ScenarioBuilder(reference).ToYaml();
        await HostProcess
            .Run(project, new HostRequest("test.yaml", text, seeds, [], project.ResultsFolder))
            .ConfigureAwait(false);
    }

    /// <summary>Returns an argument as JSON, after checking that the body would receive the same value.</summary>
    private static string Serialize<T>(T argument)
    {
        JsonSerializerOptions format = DelegateReference.ArgumentFormat;
        string sent = JsonSerializer.Serialize(argument, format);
        string received = JsonSerializer.Serialize(JsonSerializer.Deserialize<T>(sent, format), format);
        return sent == received
            ? sent
            : throw new SimulationException(
                $"The argument is passed as JSON, which turns {sent} into {received}. Use a record, or public setters."
            );
    }

    private static void CheckSeeds(int seeds)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(seeds, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(seeds, SeedsMax);
    }
}
