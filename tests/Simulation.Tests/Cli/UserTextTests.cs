using System.Text.RegularExpressions;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Runs the commands on files whose names, log lines and values resemble simlab's own.</summary>
[Landing]
public sealed class UserTextTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-text-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowTheory]
    [InlineData("log-a-number", 0)]
    [InlineData("name-clash", 0)]
    [InlineData("cold-setup", 0)]
    [InlineData("switch", 1, "--set", "safe=False")]
    [InlineData("switch", 2, "--set", "safe=off")]
    [InlineData("share", 2, "--set", "slow=50%")]
    [InlineData("teardown", 2)]
    [InlineData("folded-verify", 2)]
    [InlineData("job-never-runs", 2)]
    public void A_file_gets_its_verdict(string name, int exit, params string[] flags) =>
        Assert.Equal(exit, Run(["run", PathOf(name), .. flags]).Exit);

    [Fact]
    public void The_stored_copy_of_a_check_in_a_folded_comment_gets_a_warning()
    {
        string stored = TestScenario.Load(File.ReadAllText(PathOf("folded-verify")))[0].Resolved;

        Assert.Contains(
            ScenarioLoader.Load("stored.yaml", stored, new LoadOptions { ReadFile = _ => null }).Problems,
            one => one.Message == "this comment contains a check, which does not run"
        );
    }

    [SlowTheory]
    [InlineData("vault", "\"primary-backup\"")]
    [InlineData("vault", "password-resets) > 99%", "--set", "secrets-db=primary-backup")]
    [InlineData("password-reset", "script.new-password-works")]
    public void A_file_without_secrets_is_not_masked(string name, string kept, params string[] flags)
    {
        string json = Run(["run", PathOf(name), "-o", "json", .. flags]).Output;

        Assert.Contains(kept, json, StringComparison.Ordinal);
        Assert.DoesNotContain("***", json, StringComparison.Ordinal);
    }

    [SlowFact]
    public void A_line_break_in_a_key_starts_no_line_of_a_replay()
    {
        string output = Run("replay", PathOf("line-break"), "--at", "1.1s").Output;

        Assert.Contains("::error::", output, StringComparison.Ordinal);
        Assert.DoesNotMatch(new Regex(@"^\s*::error::", RegexOptions.Multiline), output);
    }

    [SlowTheory]
    [InlineData("stored-script")]
    [InlineData("stored-setup")]
    public void No_reader_judges_a_scripted_history(string name)
    {
        Run("run", PathOf(name));
        string run = Path.Combine(_folder, name, "latest");
        (string copy, string edn) = (Path.Combine(_folder, "copy.jsonl"), Path.Combine(_folder, "copy.edn"));
        Run("export", run, "--to", "history", "--file", copy);
        Run("export", run, "--to", "jepsen", "--file", edn);

        Assert.All([run, copy, edn], AssertRefused);
    }

    [SlowFact]
    public void A_scripted_history_that_was_stored_without_a_mark_is_refused()
    {
        string stored = Repository.PathOf("tests/data/user-text/stored-by-a91a040b");

        AssertRefused(stored);
    }

    [SlowFact]
    public void A_history_whose_completion_names_another_key_is_refused()
    {
        string file = Path.Combine(_folder, "keys.edn");
        File.WriteAllText(
            file,
            "{:type :invoke :process 0 :f :read :key 1}\n{:type :ok :process 0 :f :read :key 2 :value 5}\n"
        );

        (int exit, _, string error) = Run("check", file, "--model", "linearizable");

        Assert.Equal(65, exit);
        Assert.Contains("on key 2", error, StringComparison.Ordinal);
    }

    [SlowFact]
    public void A_script_that_runs_out_of_CPU_time_is_unknown()
    {
        const string Scenario = """
            duration: 2s
            components: {db: {product: patroni}}
            workload: [{name: job, run: job}]
            script: |
              export const job = () => db.put("a", /(a+)+$/u.test("a".repeat(50) + "b"));
            """;

        (int exit, string output, _) = InProcessCli.Run(Scenario, "run", "-", "--out", _folder);

        Assert.Equal(2, exit);
        Assert.Contains("regular expression", output, StringComparison.Ordinal);
    }

    private static string PathOf(string name) => Repository.PathOf($"tests/data/user-text/{name}.yaml");

    private void AssertRefused(string history)
    {
        (int exit, string output, string error) = Run("check", history, "--model", "all");
        Assert.True(
            exit == 2 && output.Contains("script took part", StringComparison.Ordinal),
            output + error
        );
    }

    private (int Exit, string Output, string Error) Run(params string[] words) =>
        InProcessCli.Run("", [.. words, "--out", _folder]);
}
