using System.Text.RegularExpressions;

namespace Simulation.Tests.Cli;

/// <summary>Runs each command on a scenario in which every name has an unusual form.</summary>
public sealed class OddNameCommandTests : IDisposable
{
    /// <summary>Each word in angle brackets is a name.</summary>
    private const string Scenario = """
        scenario: v1
        name: odd
        title: <title>
        duration: 6s
        topology: {regions: {<eu>: {zones: [<za>], nodes: 2}, <us>: {nodes: [<u>]}}}
        components:
          <network>: {kind: kv-store, protocol: raft}
          <spans>: {kind: cache, of: <network>}
          <client>: {kind: service, calls: [<spans>]}
        designs: {<one>: {}, <two>: {components: {<network>: {protocol: multi-leader}}}}
        workload:
          - {name: <eu>, target: <client>, rate: 10/s, keys: {count: 2}}
          - {name: <network>, target: <network>, rate: 10/s, keys: {count: 2}}
        faults:
          - {id: <cut>, at: 2s, for: 2s, inject: partition, groups: [[<eu>], [<us>]]}
          - {id: <die>, at: 4s, for: 1s, inject: crash, service: <client>, replicas: 1}
        check: [{history: <eu>, models: [linearizable]}]
        report: {table: {<row>: availability}}
        expect: [{that: availability == 100%, during: <cut>}, {that: lost_writes == 0}]
        """;

    private static readonly string[] Exports =
    [
        "shiviz",
        "jepsen",
        "otlp",
        "openmetrics",
        "chrome-trace",
        "csv",
    ];

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-odd-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowTheory]
    [InlineData("$1")]
    [InlineData("West $1.db")]
    [InlineData("$1:1")]
    [InlineData("team/$1@home")]
    [InlineData("{$1}, b")]
    [InlineData("東京$1ü")]
    [InlineData("$1=1 (o|d) \"#*")]
    public void Every_command_gives_a_verdict(string form)
    {
        string file = Path.Combine(_folder, "odd.yaml");
        File.WriteAllText(file, Regex.Replace(Scenario, @"<(\w+)>", $"'{form}'"));

        AssertVerdict(["run", file, "--verbose"]);
        string run = Directory.GetDirectories(Path.Combine(_folder, "odd", "latest", "runs"))[0];
        Assert.All<string[]>(
            [
                ["compare", file, "--seeds", "2", "--html", Path.Combine(_folder, "compare.html")],
                ["survey", file, "--fault-at", "2s", "--fault-for", "2s", "--recover-for", "1s"],
                ["replay", run, "--at", "3s"],
                .. Exports.Select(format => new[] { "export", run, "--to", format, "--file", "-" }),
            ],
            AssertVerdict
        );
    }

    private void AssertVerdict(string[] words)
    {
        (int exit, _, string error) = InProcessCli.Run(
            "",
            words[0] == "compare" ? words : [.. words, "--out", _folder]
        );
        Assert.True(exit is 0 or 1 or 2, $"exit {exit}: {error}");
    }
}
