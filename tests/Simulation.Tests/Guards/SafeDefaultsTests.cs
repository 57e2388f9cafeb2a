using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Guards;

/// <summary>Tests that default settings give no false pass, leak no secret and replace no file.</summary>
[Landing]
public sealed class SafeDefaultsTests : IDisposable
{
    private const string Secret = "made-up-5f4e3d";

    private readonly Site _site = new();

    public SafeDefaultsTests()
    {
        foreach (string file in Directory.GetFiles(Case(""), "*", SearchOption.AllDirectories))
        {
            File.Copy(file, _site.PathOf(Path.GetFileName(file)));
        }
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _site.Dispose();

    [Theory]
    [InlineData("[linearizable]", "availability > 99%", 1)]
    [InlineData("[linearizable], severity: warn", "availability > 99%", 0)]
    [InlineData("[linearizable]", "history(users) is not linearizable", 0)]
    [InlineData("[linearizable]", "history(users) is not sequential", 0)]
    [InlineData("[linearizable, read-your-writes]", "history(users) is not linearizable", 1)]
    [InlineData("[all]", "availability > 99%", 0)]
    [InlineData("[all], severity: error", "availability > 99%", 1)]
    public void A_violated_check_fails_unless_it_is_expected_or_only_warns(
        string models,
        string that,
        int exit
    )
    {
        string text = File.ReadAllText(Case("violated-check.yaml"))
            .Replace("[linearizable]", models, StringComparison.Ordinal)
            .Replace("availability > 99%", that, StringComparison.Ordinal);

        Assert.Equal(
            exit,
            InProcessCli
                .Run(text[text.IndexOf("duration:", StringComparison.Ordinal)..], "run", "-", "--no-report")
                .Exit
        );
    }

    [Theory]
    [InlineData("check timestamp.jsonl --model linearizable", 65, "'timestamp', which simlab does not read")]
    [InlineData("check key.jsonl --model linearizable", 65, "but no 'key'")]
    [InlineData("check other-completion.edn --model strict-serializable", 65, "completes step 1 as")]
    [InlineData("check other-text.jsonl --model linearizable", 65, "write \"b\"")]
    [InlineData("validate value.yaml", 65, "requires mode: fixed")]
    [InlineData("validate tabs.json", 0, "no problems")]
    [InlineData("validate @tabs.json", 66, "@tabs.json")]
    [InlineData("sweep headers.yaml --only-coordinate", 64, "add --listen")]
    public async Task Input_has_one_meaning_or_is_refused(string command, int exit, string message)
    {
        (int Exit, string Output) result = await _site.RunAsync(command.Split(' '));

        Assert.Contains(message, result.Output, StringComparison.Ordinal);
        Assert.Equal(exit, result.Exit);
    }

    [Theory]
    [InlineData("redis-snapshots.k8s.yaml", "*:down", "lost_writes > 0", 1)]
    [InlineData("pg1.yml pg2.yml", "*:primary-down", "recovery > 60s", 2)]
    public async Task An_imported_gate_passes_only_on_the_real_settings(
        string files,
        string fault,
        string rule,
        int exit
    )
    {
        string name = $"shop{exit}";
        (int imported, string output) = await _site.RunAsync(["import", .. files.Split(' '), "--name", name]);
        Assert.True(imported == 0, output);

        Assert.Equal(
            exit,
            (await _site.RunAsync("survey", name + ".yaml", "--fault", fault, "--fail-on", rule)).Exit
        );
    }

    [Theory]
    [InlineData("run parameter.yaml --set db_password=" + Secret)]
    [InlineData("validate parameter.yaml --resolved --set db_password=" + Secret)]
    [InlineData("sweep parameter.yaml --seeds 2 --isolate --set db_password=" + Secret)]
    [InlineData("sweep headers.yaml --seeds 1 --set api_token=" + Secret)]
    public async Task No_output_has_a_secret(string command)
    {
        (int exit, string output) = await _site.RunAsync(command.Split(' '));

        Assert.True(exit == 0, output);
        Assert.DoesNotContain("made-up", output, StringComparison.Ordinal);
        Assert.DoesNotContain(
            Directory.GetFiles(_site.PathOf("results"), "*", SearchOption.AllDirectories),
            file => File.ReadAllText(file).Contains("made-up", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("sweep thrown.yaml --seeds 2", Secret)]
    [InlineData("run joined-flag.yaml", "letmein")]
    public async Task A_secret_inside_another_text_is_not_stored(string command, string secret)
    {
        await _site.RunAsync([.. command.Split(' '), "--set", $"db_password={secret}"]);

        string[] files = Directory.GetFiles(_site.PathOf("results"), "*", SearchOption.AllDirectories);
        Assert.NotEmpty(files);
        Assert.DoesNotContain(files, file =>
            File.ReadAllText(file).Contains(secret, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("[read-your-writes], severity: warn", "Done ")]
    [InlineData("[eventual]", "Passed ")]
    public void Only_a_required_check_is_called_passed(string models, string verdict) =>
        Assert.Contains(
            verdict,
            InProcessCli
                .Run(
                    $$"""
                    duration: 5s
                    components: {db: {kind: kv-store, protocol: raft} }
                    workload: [{name: users, target: db, rate: 20/s}]
                    check: [{history: users, models: {{models}} }]
                    """,
                    "run",
                    "-",
                    "--no-report"
                )
                .Output,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(Secret)]
    [InlineData("it's a \"pass\\word\": #1")]
    public async Task A_repeat_reads_the_secret_from_the_variable_that_it_names(string secret)
    {
        await _site.RunAsync("run", "parameter.yaml", "--set", $"db_password={secret}");

        (int Exit, string Output) unset = await _site.RunAsync("replay", "results/parameter/latest");
        _site.Variables["SECRET_DB_PASSWORD"] = secret;
        (int Exit, string Output) set = await _site.RunAsync("replay", "results/parameter/latest");

        Assert.Contains("SECRET_DB_PASSWORD is not set", unset.Output, StringComparison.Ordinal);
        Assert.True(set.Exit == 0, set.Output);
        Assert.DoesNotContain("only stored data", set.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Editing_one_history_leaves_an_equal_one_whole()
    {
        await _site.RunAsync("run", "links.yaml");

        _site.Write("results/two/latest/history-writers.jsonl", "");

        Assert.NotEmpty(File.ReadAllText(_site.PathOf("results/two/latest/history-readers.jsonl")));
    }

    [Fact]
    public async Task An_export_replaces_no_different_file_and_repeats_no_equal_one()
    {
        await _site.RunAsync("run", "links.yaml");
        _site.Write("history.edn", "mine");

        await _site.RunAsync("export", "results/two/latest", "--to", "jepsen", "--workload", "writers");
        (_, string again) = await _site.RunAsync(
            "export",
            "results/two/latest",
            "--to",
            "jepsen",
            "--workload",
            "writers"
        );

        Assert.Equal("mine", File.ReadAllText(_site.PathOf("history.edn")));
        Assert.StartsWith("wrote history-2.edn", again, StringComparison.Ordinal);
        Assert.False(File.Exists(_site.PathOf("history-3.edn")));
    }

    [Fact]
    public async Task An_assembly_inside_a_result_runs_only_if_the_user_names_it()
    {
        const string Stored = "results/two/latest/";
        await _site.RunAsync("run", "links.yaml");
        _site.AddUserCode();
        File.Move(_site.PathOf("My.dll"), _site.PathOf(Stored + "My.dll"));
        File.AppendAllText(_site.PathOf(Stored + "scenario.resolved.yaml"), "extensions: [My.dll]\n");

        (_, string refusal) = await _site.RunAsync("replay", Stored);
        bool hasRunUnasked = File.Exists(_site.PathOf(Stored + "ran"));
        await _site.RunAsync("replay", Stored, "--code", Stored);

        Assert.Contains("--code", refusal, StringComparison.Ordinal);
        Assert.Equal((false, true), (hasRunUnasked, File.Exists(_site.PathOf(Stored + "ran"))));
    }

    [Fact]
    public async Task Another_user_needs_the_token_of_serve()
    {
        using HttpClient owner = await _site.ServeAsync();
        Uri address = owner.BaseAddress!;
        string Fetch(string path) =>
            AsNobody(
                $"exec 3<>/dev/tcp/127.0.0.1/{address.Port}; printf 'GET {path} HTTP/1.0\\r\\nHost: "
                    + "localhost\\r\\n\\r\\n' >&3; cat <&3"
            );

        Assert.Contains("No runs yet", await owner.GetStringAsync("/", Cancel), StringComparison.Ordinal);
        Assert.StartsWith("HTTP/1.1 403", Fetch("/"), StringComparison.Ordinal);
        Assert.StartsWith("HTTP/1.1 403", Fetch("/?token=guess"), StringComparison.Ordinal);
        Assert.StartsWith("HTTP/1.1 200", Fetch(address.PathAndQuery), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_plain_sweep_opens_no_port()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "only Linux lists sockets in /proc");
        Process sweep = _site.Start("sweep", "violated-check.yaml", "--seeds", "100000", "-o", "json");
        Assert.NotNull(await sweep.StandardOutput.ReadLineAsync(Cancel));

        IEnumerable<string> listening =
            from line in File.ReadLines("/proc/net/tcp").Concat(File.ReadLines("/proc/net/tcp6"))
            let columns = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            where columns[3] == "0A"
            select $"socket:[{columns[9]}]";

        Assert.Empty(
            listening.Intersect(
                Directory.GetFiles($"/proc/{sweep.Id}/fd").Select(one => new FileInfo(one).LinkTarget)
            )
        );
    }

    [Fact]
    public async Task Another_user_cannot_read_the_secret_of_a_sweep()
    {
        _site.Variables["XDG_DATA_HOME"] = Path.Combine(
            Path.GetTempPath(),
            $"simlab-data-{Environment.ProcessId}"
        );
        using TcpListener free = new(IPAddress.Loopback, 0);
        free.Start();
        string address = $"{free.LocalEndpoint}";
        free.Stop();

        (_, string output) = await _site.RunAsync(
            "sweep",
            "headers.yaml",
            "--seeds",
            "1",
            "--listen",
            address
        );
        string file = Regex
            .Match(output, $@"simlab worker --join {address} --tls (?<file>\S+)")
            .Groups["file"]
            .Value;
        string seen = AsNobody($"ls {file}; cat {file}");
        Directory.Delete(_site.Variables["XDG_DATA_HOME"], recursive: true);

        Assert.Equal(file + "\n", seen);
    }

    private static string Case(string name) => Repository.PathOf("tests", "data", "safe-defaults", name);

    private static string AsNobody(string script)
    {
        Assert.SkipUnless(
            OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess,
            "only root can be another user"
        );
        return Process
            .RunAndCaptureText(
                "setpriv",
                ["--reuid=65534", "--regid=65534", "--clear-groups", "bash", "-c", script]
            )
            .StandardOutput;
    }
}
