using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Tests the exit code and output of the simlab process.</summary>
public sealed class SimlabProcessTests
{
    [SlowTheory]
    [InlineData("list faults", 0, "partition", "")]
    [InlineData("explain LAB103", 0, "unit", "")]
    [InlineData("--version", 0, "", "")]
    [InlineData("completion --help", 0, "compinit", "")]
    [InlineData("rnu x.yaml", 64, "", "did you mean run?")]
    [InlineData("run no-such-file.yaml", 66, "", "no such file: no-such-file.yaml")]
    [InlineData("replay ffffff", 66, "", "no run 'ffffff'")]
    public void The_process_returns_the_expected_exit_code_and_output(
        string words,
        int expected,
        string expectedOutput,
        string expectedError
    )
    {
        (int exit, string output, string error) = SimlabProgram.Run(words.Split(' '));

        Assert.Equal(expected, exit);
        Assert.Contains(expectedOutput, output, StringComparison.Ordinal);
        Assert.Contains(expectedError, error, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", error, StringComparison.Ordinal);
    }

    [SlowFact]
    public void Escape_sequences_in_names_do_not_reach_the_terminal()
    {
        string file = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName() + ".yaml");
        File.WriteAllText(
            file,
            """
            scenario: v1
            name: names
            duration: 2s
            topology:
              regions: {eu: {nodes: 3}}
            components:
              store: {kind: kv-store, protocol: raft}
            workload:
              - {name: "red\e[31m", clients: {eu: 1}, target: store, rate: 5/s}
            """
        );

        (int exit, string output, _) = SimlabProgram.Run(["replay", file, "--at", "1s"]);
        File.Delete(file);

        Assert.Equal(0, exit);
        Assert.Contains("red\u241b[31m-0", output, StringComparison.Ordinal);
        Assert.DoesNotContain('\e', output);
    }

    [Fact]
    public void Compare_picks_the_only_matrix_key_that_varies()
    {
        string file = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName() + ".yaml");
        File.WriteAllText(
            file,
            """
            scenario: v1
            name: fruit
            description: ${what} ${colour}
            duration: 2s
            params: {what: none, colour: red}
            matrix: {what: [red apple, red pear], colour: [red]}
            topology:
              regions: {eu: {nodes: 3}}
            components:
              store: {kind: kv-store, protocol: raft}
            workload:
              - {name: people, clients: {eu: 1}, target: store, rate: 5/s}
            """
        );

        (int exit, string output, _) = SimlabProgram.Run(["compare", file, "--seeds", "2", "-o", "json"]);
        File.AppendAllText(file, "\nno-key: 1\n");
        (int refused, _, string error) = SimlabProgram.Run(["compare", file]);
        File.Delete(file);

        Assert.Equal(0, exit);
        Assert.Contains("fruit by what", output, StringComparison.Ordinal);
        Assert.Equal(65, refused);
        Assert.Contains("'no-key' is not a key", error, StringComparison.Ordinal);
    }
}
