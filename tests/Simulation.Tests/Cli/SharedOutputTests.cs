using System.Net;
using System.Text.RegularExpressions;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Searches the output of commands for planted secrets, and runs the commands that it contains.</summary>
public sealed class SharedOutputTests : IDisposable
{
    private const string Scenario = """
        scenario: v1
        name: test
        title: "Against ${url} with ${password}"
        duration: 2s
        warmup: 0s
        params: {mode: false, password: made-up-default, url: none, api_key: none}
        matrix: {mode: [false, quorum]}
        include: [shared.yaml]
        components: {db: {product: patroni, synchronous_mode: "${mode}"}}
        workload: [{name: users, target: db, rate: 20/s, timeout: 100ms}]
        faults: [{id: die, at: 1s, inject: crash, roles: [primary]}]
        expect: [{that: availability > 99%, when: {mode: quorum}}]
        """;

    private const string Input =
        "'my file.yaml' --params p.yaml --set password=made-up-set --set url=amqp://me:made-up-url@a";

    private readonly OutputFolder _folder = new();

    [SlowTheory]
    [InlineData("run", "--out 'out/my results' --summary out/summary -v", "replay run")]
    [InlineData("sweep", "--seeds 1..1 --out out -o github", "replay shrink")]
    [InlineData("compare", "--seeds 2 -o md", "compare")]
    [InlineData("survey", "--set mode=quorum --fault db:down --fault-for 2s --out out -o md", "run")]
    public void Output_has_no_secret_and_its_commands_work(string verb, string options, string verbs)
    {
        File.WriteAllText(_folder["my file.yaml"], Scenario);
        File.WriteAllText(_folder["p.yaml"], "api_key: made-up-params");
        File.WriteAllText(
            _folder["shared.yaml"],
            "description: '${api_key} at Host=a;Password=made-up-include'"
        );
        Directory.CreateDirectory(_folder["out"]);

        string printed = Shell($"simlab {verb} {Input} {options} --html out/page.html");
        string all =
            printed
            + "\n"
            + _folder.Sh(
                "find out -type f ! -name 'scenario.*.yaml' ! -name 'campaigns.db*' -exec gzip -dcf {} +"
            );

        Assert.DoesNotContain("made-up", all);
        string[] commands =
        [
            .. Regex
                .Matches(all, @"simlab (\w+ (&apos;|')my file|replay [0-9a-f]{6})[^<`\n]*")
                .Select(match => WebUtility.HtmlDecode(match.Value))
                .Where(command => !command.Contains("; summary.md"))
                .DistinctBy(command =>
                    command.Split(' ')[1] + string.Concat(Regex.Matches(command, " --[a-z]+"))
                ),
        ];
        Assert.Empty(verbs.Split(' ').Except(commands.Select(command => command.Split(' ')[1])));
        foreach (string command in commands)
        {
            // Shrinking repeats the failure before its time limit starts.
            string limit = command.StartsWith("simlab shrink", StringComparison.Ordinal)
                ? " --time-limit 1s"
                : "";
            string output = Shell(
                $"SECRET_PASSWORD=made-up-set SECRET_URL=amqp://me:made-up-url@a; {command}{limit}"
            );
            Assert.True(Regex.IsMatch(output, "exit [012]$"), $"{command}\n{output}");
            Assert.DoesNotContain("made-up", output);
        }
    }

    [SlowFact]
    public void The_command_that_resumes_a_sweep_runs_its_remaining_trials()
    {
        File.WriteAllText(_folder["my file.yaml"], Scenario);
        File.WriteAllText(_folder["shared.yaml"], "description: '${api_key}'");
        const string sweep =
            "simlab sweep 'my file.yaml' --set password=made-up-set --seeds 1..2 --out 'my out'";

        string stopped = Shell($"{sweep} --time-limit 1ms");
        string command = Regex.Match(stopped, @"to resume it, run:\s+(simlab .*)").Groups[1].Value;
        Assert.StartsWith("simlab sweep", command);

        string resumed = Shell($"SECRET_PASSWORD=made-up-set; {command.Replace("1ms", "5m")}");
        Assert.DoesNotContain("made-up", stopped + resumed);
        Assert.DoesNotContain("incomplete", resumed);
        Assert.EndsWith("exit 1", resumed.TrimEnd());
        Assert.Single(Directory.GetFiles(_folder["my out"], "campaigns.db", SearchOption.AllDirectories));
    }

    [Theory]
    [InlineData("--store postgres://me:made-up-store@db/a", "--store \"${SECRET_STORE:?}\"")]
    [InlineData("--set=db=Host=a;Pwd=made-up-pair", "--set=db=\"${SECRET_DB:?}\"")]
    [InlineData("--set max_tokens=4096", "--set max_tokens=4096")]
    public void A_printed_command_takes_a_secret_from_a_variable(string words, string printed) =>
        Assert.Equal(printed, Simulation.Reports.PrintedCommand.Arguments(words.Split(' ')));

    [Theory]
    [InlineData("大阪", "京都", "kind: service")]
    [InlineData("shard#1", "shard%231", "product: patroni")]
    [InlineData("a b", "A-b", "product: patroni")]
    [InlineData("a-b", "a_b", "kind: service")]
    public void Distinct_names_get_their_own_charts_and_metrics(string one, string other, string model)
    {
        _folder.Scenario = $$"""
            duration: 1s
            warmup: 0s
            components: {"{{one}}": { {{model}} }, "{{other}}": { {{model}} } }
            workload:
              - {name: "{{one}}", target: "{{one}}", rate: 20/s}
              - {name: "{{other}}", target: "{{other}}", rate: 20/s}
            """;

        _folder.Expect(0, "run - --out @");

        Assert.Equal(
            2,
            Directory
                .GetFiles(_folder["test/latest"], "availability*")
                .Distinct(StringComparer.OrdinalIgnoreCase)
                .Count()
        );
        Assert.Distinct(
            _folder.Read("test/latest/openmetrics.txt").Split('\n').Select(line => line.Split('}')[0])
        );
    }

    [Fact]
    public void A_metric_keeps_its_name_if_only_another_design_has_a_similar_one()
    {
        _folder.Scenario = """
            duration: 1s
            warmup: 0s
            designs:
              one:
                components: {a-b: {kind: service}}
                workload: [{name: users, target: a-b, rate: 20/s}]
              other:
                components: {a_b: {kind: service}}
                workload: [{name: users, target: a_b, rate: 20/s}]
            """;

        _folder.Expect(0, "run - --out @");

        string metrics = _folder.Read("test/latest/openmetrics.txt");
        Assert.Contains("simlab_a_b_", metrics);
        Assert.DoesNotMatch(@"(?m)^simlab_\w*[0-9a-f]{16}", metrics);
    }

    [SlowTheory]
    [InlineData("sweep a.yaml --seeds 1..1")]
    [InlineData("survey a.yaml --fault '*down' --fault-for 2s")]
    public void A_name_cannot_start_a_workflow_command(string command)
    {
        File.WriteAllText(
            _folder["a.yaml"],
            """
            scenario: v1
            name: test
            duration: 2s
            components: {db: {kind: service}}
            workload: [{name: "::notice::a\n::notice::b", target: db, rate: 20/s}]
            expect: [{that: p50(latency) < 1us}]
            designs: {"::notice::c\n::notice::d": {}}
            """
        );

        string output = Shell($"simlab {command} -o github");

        Assert.Contains("::notice::", output);
        Assert.DoesNotMatch(@"(?m)^\s*::notice|exit \d\d$", output);
    }

    public void Dispose() => _folder.Dispose();

    private string Shell(string line) =>
        _folder.Sh(
            $"simlab() {{ COLUMNS=0 dotnet '{SimlabProgram.Assembly}' \"$@\"; }}; {line} 2>&1; echo exit $?"
        );
}
