using System.Diagnostics;
using System.Text;
using Simulation.Cli.Verification;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Tests the simlab process with parallel runs, signals and piped output.</summary>
public sealed class RunProcessTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-runs-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowFact]
    public void Output_is_identical_for_any_number_of_jobs()
    {
        string file = Scenario("{length: [1s, 2s, 3s]}");

        (int alone, byte[] one) = Simlab("run", file, "--jobs", "1", "--out", At("one"), "-o", "json");
        (int together, byte[] all) = Simlab("run", file, "--jobs", "3", "--out", At("all"), "-o", "json");

        Assert.Equal((0, 0), (alone, together));
        Assert.Equal(one, all);
        Assert.Null(FolderDifference.Describe(At("one", "small", "latest"), At("all", "small", "latest")));
    }

    [SlowFact]
    public void Standard_output_is_UTF_8_in_any_locale()
    {
        (_, byte[] output) = Simlab("run", Scenario("{length: [1s]}"), "--no-report", "-o", "json");

        string text = new UTF8Encoding(false, throwOnInvalidBytes: true).GetString(output);
        Assert.Contains("größe", text, StringComparison.Ordinal);
    }

    [SlowFact]
    public async Task Sigterm_keeps_finished_runs()
    {
        CancellationToken cancel = TestContext.Current.CancellationToken;
        using Process process = Start(
            "run",
            Scenario("{length: [1s, 90000s]}"),
            "--seed=1",
            "--jobs",
            "1",
            "--out",
            _folder
        );
        Task<string> output = process.StandardOutput.ReadToEndAsync(cancel);
        while (!Directory.EnumerateFiles(_folder, "junit.xml", SearchOption.AllDirectories).Any())
        {
            Assert.False(process.HasExited);
            await Task.Delay(10, cancel);
        }

        using Process kill = Process.Start("kill", ["-TERM", $"{process.Id}"]);
        await process.WaitForExitAsync(cancel);

        Assert.Equal(130, process.ExitCode);
        Assert.Contains("1/2", await output, StringComparison.Ordinal);
        Assert.Single(Directory.GetFiles(At("small", "latest"), "events*", SearchOption.AllDirectories));
        Assert.Empty(Directory.GetFileSystemEntries(At("small"), ".staging*"));
    }

    private string At(params string[] parts) => Path.Combine([_folder, .. parts]);

    private string Scenario(string matrix)
    {
        string file = At("small.yaml");
        File.WriteAllText(
            file,
            $$$"""
            scenario: v1
            name: small
            duration: ${length}
            params: {length: 1s}
            matrix: {{{matrix}}}
            topology:
              regions: {lab: {nodes: [n1, n2, n3]}}
              links: [{within: [lab], latency: 1ms}]
            components:
              store: {kind: kv-store, protocol: raft}
            workload:
              - name: größe
                clients: {lab: 2}
                target: store
                rate: 50/s
                keys: {count: 3}
                mix: {read: 50%, write: 50%}
            expect:
              - that: availability > 1%
            """
        );
        return file;
    }

    private static (int Exit, byte[] Output) Simlab(params string[] words)
    {
        using Process process = Start(words);
        using MemoryStream output = new();
        process.StandardOutput.BaseStream.CopyTo(output);
        process.WaitForExit();
        return (process.ExitCode, output.ToArray());
    }

    private static Process Start(params string[] words)
    {
        ProcessStartInfo start = SimlabProgram.Command(words);
        start.RedirectStandardError = false;
        start.Environment["LC_ALL"] = "de_DE.ISO-8859-1";
        return SimlabProgram.Start(start);
    }
}
