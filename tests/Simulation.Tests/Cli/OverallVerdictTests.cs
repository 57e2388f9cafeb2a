using System.Text.Json;

namespace Simulation.Tests.Cli;

/// <summary>The verdict that <c>run</c> prints for several scenarios must agree with its exit code.</summary>
public sealed class OverallVerdictTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-overall-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("passes passes", 0, "")]
    [InlineData("fails passes", 1, "")]
    [InlineData("passes broken", 65, "broken")]
    [InlineData("fails broken passes", 65, "broken passes")]
    [InlineData("passes fails", 2, "passes fails", "--time-limit=0s")]
    public void Json_accounts_for_every_file(
        string names,
        int expected,
        string missing,
        params string[] options
    )
    {
        (int exit, string output, _) = Run(names, ["-o", "json", .. options]);

        JsonElement batch = JsonElement.Parse(output);
        string?[] files =
        [
            .. batch.GetProperty("missing_reports").EnumerateArray().Select(file => file.GetString()),
        ];
        Assert.Equal((expected, expected), (exit, batch.GetProperty("exit").GetInt32()));
        Assert.Equal(missing, string.Join(' ', files.Select(Path.GetFileNameWithoutExtension)));
        Assert.Equal(names.Split(' ').Length - files.Length, batch.GetProperty("reports").GetArrayLength());
    }

    [Theory]
    [InlineData("fails passes", "--output=plain", 1, "fails.yaml: exit 1")]
    [InlineData("passes broken", "--output=human", 65, "broken.yaml: no run finished")]
    [InlineData("passes broken", "--output=md", 65, "broken.yaml: no run finished")]
    [InlineData("passes broken", "--quiet", 65, "broken.yaml: no run finished")]
    public void Text_ends_with_the_files_that_did_not_pass(
        string names,
        string option,
        int expected,
        string last
    )
    {
        (int exit, string output, _) = Run(names, option);

        Assert.Equal(expected, exit);
        Assert.Contains($"\nOverall: not passed, exit {expected}\n", output, StringComparison.Ordinal);
        Assert.Matches(last.Replace(" ", @"\s+", StringComparison.Ordinal) + "$", output);
    }

    [Theory]
    [InlineData("passes passes", 0)]
    [InlineData("fails", 1)]
    public void Text_does_not_repeat_a_verdict(string names, int expected)
    {
        (int exit, string output, _) = Run(names);

        Assert.Equal(expected, exit);
        Assert.DoesNotContain("Overall", output, StringComparison.Ordinal);
    }

    private (int Exit, string Output, string Error) Run(string names, params string[] options) =>
        InProcessCli.Run(
            "",
            ["run", .. names.Split(' ').Select(Write), "--no-report", "--jobs=1", .. options]
        );

    private string Write(string name)
    {
        string condition = name switch
        {
            "passes" => "true",
            "fails" => "false",
            _ => "null.field",
        };
        string file = Path.Combine(_folder, name + ".yaml");
        File.WriteAllText(
            file,
            $$"""
            scenario: v1
            name: {{name}}
            duration: 4s
            components: {db: {kind: kv-store, protocol: raft} }
            workload: [{name: users, target: db, run: read, rate: 10/s, starts: 1s, lasts: 2s}]
            script: |
              export async function read() { await db.get("a"); check("ok", {{condition}}); }
            """
        );
        return file;
    }
}
