using System.Text.Json;
using Simulation.Cli.Levels;
using Simulation.Scenarios.Yaml;
using Simulation.Tests.Cli;
using Site = Simulation.Tests.Guards.Site;

namespace Simulation.Tests.Releases;

/// <summary>The names and ids that each release listed or generated still select something.</summary>
[Landing]
public sealed class ReleasedNameTests : IDisposable
{
    private readonly Site _site = new();

    public static TheoryData<string> Surveys => [.. Release.SubjectsOf("survey")];

    public static TheoryData<string> Imports => [.. Release.SubjectsOf("imported-faults")];

    public void Dispose() => _site.Dispose();

    [SlowFact]
    public void Every_listed_name_is_still_listed()
    {
        HashSet<(string?, string?)> entries =
        [
            .. JsonElement
                .Parse(Simlab("list", "-o", "json"))
                .GetProperty("entries")
                .EnumerateArray()
                .Select(entry =>
                    (entry.GetProperty("kind").GetString(), entry.GetProperty("name").GetString())
                ),
        ];

        Assert.All(Release.SubjectsOf("list"), kind =>
            AssertKept("list", kind, name => entries.Contains((kind, name)))
        );
    }

    [Fact]
    public void Every_benchmarked_model_still_exists() =>
        AssertKept("bench", "models", name => Level.All.Any(level => level.Name == name));

    [SlowFact]
    public void Every_template_can_still_be_copied() =>
        AssertKept("new", "templates", name =>
            InProcessCli
                .Run(
                    "",
                    "new",
                    name,
                    "--file",
                    name.StartsWith("dotnet-", StringComparison.Ordinal) ? _site.PathOf(name) : "-"
                )
                .Exit == 0
        );

    [SlowTheory]
    [MemberData(nameof(Surveys))]
    public void A_bundled_scenario_keeps_its_fault_ids(string name) => AssertFaultsKept("survey", name, name);

    [SlowTheory]
    [MemberData(nameof(Imports))]
    public void An_import_keeps_its_fault_ids_and_workloads(string name)
    {
        string file = Import(name);
        ScenarioDocument scenario = ScenarioDocument.Parse(File.ReadAllText(file));

        AssertFaultsKept("imported-faults", name, file);
        AssertKept("imported-workloads", name, workload => scenario.Find($"workload.{workload}") is not null);
    }

    // Release f0f00816 selects the same components. In the last row, it differs from 34a67d38, which is followed.
    [SlowTheory]
    [InlineData("redis", "--fault k8s.redis:down", "redis:down")]
    [InlineData("redis", "--fault k8s.*:down", "redis:down k8s.parcels:down")]
    [InlineData("redis", "--fault *:slow --skip k8s.redis:*", "k8s:slow k8s.parcels:slow")]
    [InlineData("stores", "--fault k8s.kafka:down", "kafka:down")]
    [InlineData("stores", "--fault k8s.postgresql:down", "postgresql:down")]
    [InlineData("stores", "--fault mongodb:one-down", "mongodb-data:one-down")]
    [InlineData("redis", "--fault *:slow --skip k8s*", "redis:slow")]
    public void The_id_of_a_deployment_selects_its_store(string name, string flags, string expected) =>
        Assert.Equal(expected.Split(' '), FaultsOf(Import(name), flags.Split(' ')));

    [SlowFact]
    public void Run_takes_the_id_of_a_deployment() =>
        Assert.Contains(
            "\"redis:down\"",
            Simlab("run", Import("redis"), "--fault=k8s.redis:down", "--no-report", "-o", "json"),
            StringComparison.Ordinal
        );

    private static void AssertKept(string kind, string subject, Func<string, bool> exists)
    {
        string[] names =
        [
            .. Release
                .All.SelectMany(release => release.ValuesOf(kind, subject))
                .Distinct(StringComparer.Ordinal),
        ];
        HashSet<string> missing = [.. names.Where(name => !exists(name))];

        Assert.NotEmpty(names);
        Corrections.AssertListed(kind, subject, release =>
            release.ValuesOf(kind, subject).Where(missing.Contains).Select(name => $"{name} is gone")
        );
    }

    private static void AssertFaultsKept(string kind, string subject, string file)
    {
        HashSet<string> listed = [.. FaultsOf(file)];
        AssertKept(kind, subject, id =>
            listed.Contains(id) || InProcessCli.Run("", "survey", file, "--list", "--fault", id).Exit == 0
        );
    }

    private static IEnumerable<string> FaultsOf(string file, params string[] flags) =>
        Simlab(["survey", file, "--list", .. flags])
            .Split('\n')
            .Select(line => line.Trim().Split(' ')[0])
            .Where(word => word.Contains(':', StringComparison.Ordinal));

    private static string Simlab(params string[] words)
    {
        (int exit, string output, string error) = InProcessCli.Run("", words);
        Assert.True(exit == 0, error + output);
        return output;
    }

    private string Import(string name)
    {
        IEnumerable<string> inputs = Directory
            .GetFiles(Path.Combine(Release.Folder, "imports", name))
            .Order(StringComparer.Ordinal)
            .Select(file => Path.GetFileName(file) == "facts.yaml" ? $"--facts={file}" : file);
        Simlab(["import", .. inputs, "--name", "imported", "--out", _site.PathOf(name)]);
        return _site.PathOf($"{name}/imported.yaml");
    }
}
