using System.Text.Json;
using Simulation.Cli;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

public sealed class ImportCommandTests : IDisposable
{
    private static readonly string[] AwkwardNames =
    [
        "null",
        "true",
        "123",
        "k8s",
        "dc",
        "users",
        "dc-1",
        "Web",
        "web",
        "決済",
        "配送",
        "a: b # c",
        "\"${x}\"",
        "a\nb\\",
        "../../x",
        "",
        "a -> b",
        "*x",
        new('x', 300),
        "😀",
    ];

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-import-").FullName;

    private string Scenario => Path.Combine(_folder, "imported.yaml");

    private string Facts => Path.Combine(_folder, "imported.facts.yaml");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void An_edited_scenario_needs_force_and_the_facts_file_is_never_overwritten()
    {
        string manifest = Write("web.yml", "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}");
        Assert.Equal(0, Import(manifest).Exit);
        File.WriteAllText(Facts, "services: {web: {workers: 7}}");
        Assert.Equal(0, Import(manifest).Exit);
        Assert.Contains("workers: 7", File.ReadAllText(Scenario), StringComparison.Ordinal);
        File.WriteAllText(Scenario, "# mine\n" + File.ReadAllText(Scenario));

        Assert.Equal(74, Import(manifest).Exit);
        Assert.StartsWith("# mine", File.ReadAllText(Scenario), StringComparison.Ordinal);
        Assert.Equal(0, Import(manifest, "--force").Exit);
        Assert.DoesNotContain("# mine", File.ReadAllText(Scenario), StringComparison.Ordinal);
        Assert.Equal("services: {web: {workers: 7}}", File.ReadAllText(Facts));
    }

    [Theory]
    [InlineData(65, "{]")]
    [InlineData(66, "[]", "missing.json")]
    [InlineData(66, "[]", "--facts", "missing.yaml")]
    [InlineData(64, "[]", "--sampled", "10")]
    [InlineData(64, "[]", "--rate", "0/s")]
    [InlineData(64, "[]", "--name", "../Shop")]
    public void Bad_input_has_its_exit_code_and_writes_nothing(
        int expected,
        string traces,
        params string[] more
    )
    {
        Assert.Equal(expected, Import([Write("t.json", traces), .. more]).Exit);
        Assert.Single(Directory.GetFileSystemEntries(_folder));
    }

    [SlowFact]
    public void The_self_check_passes_for_the_traces_and_misses_a_slower_second_capture()
    {
        string Capture(string name, int slowdown) =>
            Write(
                name,
                JsonSerializer.Serialize(
                    Enumerable
                        .Range(1, 200)
                        .Select(trace =>
                            Span(trace, 1, 0, "web", "get", "SERVER", 0, (1000 + (trace * 10)) * slowdown)
                        )
                )
            );

        using var result = JsonDocument.Parse(
            Import(Capture("a.json", 1), "--against", Capture("b.json", 2), "-o", "json").Output
        );

        Assert.Equal(
            "ok",
            result.RootElement.GetProperty("self_check")[0].GetProperty("verdict").GetString()
        );
        Assert.Equal("miss", result.RootElement.GetProperty("against")[0].GetProperty("verdict").GetString());
    }

    [SlowFact]
    public void Random_span_trees_with_awkward_names_give_valid_scenarios()
    {
        string?[] kinds = ["SERVER", "SERVER", "CLIENT", "CLIENT", "PRODUCER", "CONSUMER", null];
        for (int seed = 0; seed < 10; seed++)
        {
            Random random = new(seed);
            string Name(int choices) =>
                AwkwardNames[((seed * 2) + random.Next(choices)) % AwkwardNames.Length];
            IEnumerable<object> spans =
                from trace in Enumerable.Range(1, 60)
                from id in Enumerable.Range(1, random.Next(1, 9))
                select Span(
                    trace,
                    id,
                    random.Next(id),
                    Name(5),
                    Name(2),
                    kinds[random.Next(kinds.Length)],
                    random.Next(9000),
                    random.Next(-10, 9000),
                    random.Next(9) == 0
                );

            (int exit, string output) = Import(
                Write("t.json", JsonSerializer.Serialize(spans)),
                "--rate",
                "5/s"
            );

            Assert.True(exit == 0, $"seed {seed}: {output}");
            Assert.Empty(Laboratory.Create().Load(new() { Path = Scenario }).Found);
        }
    }

    [SlowTheory]
    [InlineData("online-boutique")]
    [InlineData("bookinfo")]
    [InlineData("podinfo")]
    [InlineData("hotel-reservation/jaeger-load25.json")]
    [InlineData("otel-demo")]
    [InlineData("yelp", "--rate", "10/s")]
    [InlineData("kafka-messaging", "--rate", "10/s")]
    public void A_public_application_gives_a_scenario_that_runs(string input, params string[] more)
    {
        Assert.Equal(0, Import([SharedImports.Require(input), .. more]).Exit);

        Assert.Empty(Laboratory.Create().Load(new() { Path = Scenario }).Found);
        Assert.Equal(0, Run("run", Scenario, "--no-report").Exit);
    }

    private static object Span(
        int trace,
        int id,
        int parent,
        string service,
        string name,
        string? kind,
        long start,
        long duration,
        bool fails = false
    ) =>
        new
        {
            traceId = $"{trace:x16}",
            id = $"{id:x16}",
            parentId = $"{parent:x16}",
            kind,
            name,
            timestamp = 1_700_000_000_000_000 + (trace * 100_000L) + start,
            duration,
            localEndpoint = new { serviceName = service },
            tags = new { error = fails ? "timeout" : null },
        };

    private static (int Exit, string Output) Run(params string[] words)
    {
        using StringWriter output = new();
        using Shell shell = InProcessCli.CreateShell(output, output);
        return (CommandLine.Run(words, shell, Laboratory.Create()), output.ToString());
    }

    private (int Exit, string Output) Import(params string[] words) =>
        Run(["import", "--out", _folder, .. words]);

    private string Write(string name, string text)
    {
        string path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        return path;
    }
}
