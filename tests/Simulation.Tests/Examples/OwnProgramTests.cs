using System.Diagnostics;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Emit;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Examples;

/// <summary>Compiles and runs the program in <c>src/docs/extending.md</c> that runs a scenario.</summary>
public sealed class OwnProgramTests
{
    private const string Scenario = """
        scenario: v1
        name: hedged
        duration: 10s
        topology: {regions: {lab: {nodes: [n1, n2, n3]}}}
        components:
          back: {kind: service, runs-on: [n1, n2], service-time: exponential(5ms)}
          front:
            kind: service
            runs-on: [n3]
            workers: 100
            calls: [back]
            policy: {timeout: 200ms, hedge: {after: 30ms}}
        workload: [{name: users, target: front, rate: 100/s, mix: {read: 100%}, timeout: 2s}]
        faults: [{id: slow, at: 3s, for: 3s, inject: latency, nodes: [n1], add: 300ms}]
        expect: [{that: availability > 50%}]
        """;

    [SlowFact]
    public void The_program_gives_the_fingerprint_of_the_command_line()
    {
        using OutputFolder folder = new();
        File.WriteAllText(folder["hedged.yaml"], Scenario);
        Build(folder);

        var program = SimlabProgram.Run(
            new ProcessStartInfo("dotnet", [folder["Own.dll"], folder["hedged.yaml"]])
            {
                UseShellExecute = false,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        );
        var tool = SimlabProgram.Run(["run", folder["hedged.yaml"], "--no-report", "--output", "json"]);

        Assert.Equal((0, "", 0), (program.Exit, program.Error, tool.Exit));
        Assert.Contains(
            $"\"fingerprint\": \"{program.Output.Trim()}\"",
            tool.Output,
            StringComparison.Ordinal
        );
    }

    private static void Build(OutputFolder folder)
    {
        string tool = Path.GetDirectoryName(SimlabProgram.Assembly)!;
        foreach (string file in Directory.GetFiles(tool, "*.dll"))
        {
            File.Copy(file, folder[Path.GetFileName(file)]);
        }

        File.Copy(Path.Combine(tool, "simlab.runtimeconfig.json"), folder["Own.runtimeconfig.json"]);
        string guide = File.ReadAllText(Repository.PathOf("src", "docs", "extending.md"));
        string code = guide
            .Split("## Run scenarios from your own program")[1]
            .Split(["```csharp", "```"], StringSplitOptions.None)[1];
        string framework = Path.GetDirectoryName(typeof(object).Assembly.Location)!;
        EmitResult result = CSharpCompilation
            .Create(
                "Own",
                [CSharpSyntaxTree.ParseText("using System; using System.IO;" + code)],
                Directory
                    .GetFiles(framework, "System*.dll")
                    .Concat(Directory.GetFiles(tool, "Simulation.*.dll"))
                    .Select(path => MetadataReference.CreateFromFile(path))
            )
            .Emit(folder["Own.dll"]);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
    }
}
