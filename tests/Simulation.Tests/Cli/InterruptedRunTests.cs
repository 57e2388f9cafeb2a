using System.Diagnostics;
using System.Text.Json;
using System.Xml.Linq;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

public sealed class InterruptedRunTests : IDisposable
{
    private const string Scenario = """
        scenario: v1
        name: cut
        params: {length: 1s}
        matrix: {length: [1s, 10h]}
        duration: ${length}
        topology: {regions: {a: {nodes: 3}}}
        components: {db: {kind: kv-store, protocol: raft}}
        workload: [{name: users, target: db, rate: 50/s}]
        expect: [{that: lost_writes == 0}]
        report: {store: lean}
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-interrupted-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("junit", 1, "errors=\"1\"")]
    [InlineData("junit", 2, "errors=\"2\"")]
    [InlineData("github", 2, "::error ")]
    public void Formats_for_CI_record_a_scenario_without_a_finished_run(
        string format,
        int count,
        string expected
    )
    {
        string file = Path.Combine(_folder, "cut.yaml");
        File.WriteAllText(file, Scenario.MustReplace("[1s, 10h]", "[10h]"));

        (int exit, string output, _) = InProcessCli.Run(
            "",
            ["run", .. Enumerable.Repeat(file, count), "--no-report", "--time-limit", "0s", "-o", format]
        );

        Assert.Equal(2, exit);
        Assert.Contains(expected, output, StringComparison.Ordinal);
        Assert.Contains("no run finished", output, StringComparison.Ordinal);
    }

    [Fact]
    public void Quiet_junit_output_records_a_pass()
    {
        string file = Path.Combine(_folder, "cut.yaml");
        File.WriteAllText(file, Scenario.MustReplace("[1s, 10h]", "[2s]"));

        string output = InProcessCli
            .Run("", "run", file, "--no-report", "-q", "--seed=1", "-o", "junit")
            .Output;

        Assert.Single(XDocument.Parse(output).Descendants("testcase"));
    }

    [SlowFact]
    public async Task Reports_of_an_interrupted_run_do_not_record_a_pass()
    {
        string file = Path.Combine(_folder, "cut.yaml");
        await File.WriteAllTextAsync(file, Scenario, Cancel);
        using Process simlab = SimlabProgram.Start(
            SimlabProgram.Command(["run", file, "--seed=1", "--jobs", "1", "--out", _folder, "-q"])
        );
        while (
            !simlab.HasExited && Directory.GetFiles(_folder, "summary.md", SearchOption.AllDirectories) is []
        )
        {
            await Task.Delay(10, Cancel);
        }

        using Process terminate = Process.Start("kill", ["-TERM", $"{simlab.Id}"]);
        await simlab.WaitForExitAsync(Cancel);

        using JsonDocument result = JsonDocument.Parse(Read("result.json"));
        XElement junit = XElement.Parse(Read("junit.xml"));
        Assert.Equal(130, simlab.ExitCode);
        Assert.Equal(0, result.RootElement.GetProperty("runs")[0].GetProperty("exit").GetInt32());
        Assert.Equal(2, result.RootElement.GetProperty("exit").GetInt32());
        Assert.Equal(1, result.RootElement.GetProperty("missing_runs").GetInt32());
        Assert.Equal(("2", "1"), (junit.Attribute("tests")!.Value, junit.Attribute("errors")!.Value));
        Assert.All(["summary.md", "report.html", "junit.xml"], name =>
            Assert.Contains("only 1 of 2 planned runs finished", Read(name), StringComparison.Ordinal)
        );
    }

    private string Read(string name) => File.ReadAllText(Path.Combine(_folder, "cut", "latest", name));
}
