using Simulation.Catalogue;
using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Reports.Setup;
using Simulation.Tests.Scenarios.Loading;

namespace Simulation.Tests.Contracts;

/// <summary>Keeps a component kind from forgetting a fact, or from stating one that is not in force.</summary>
public sealed class SetupFactTests
{
    private static readonly RunOptions Start = new() { Until = SimTime.Zero + 1500.Milliseconds };

    public static TheoryData<string> Files => new(ScenarioFiles.Valid);

    public static TheoryData<string, string> Products =>
        new(LabCatalog.Kinds.Models.SelectMany(model => model.Kinds, (model, kind) => (model.Name, kind)));

    [SlowTheory, Landing]
    [MemberData(nameof(Files))]
    public void The_facts_of_a_bundled_scenario_are_complete_and_in_force(string file)
    {
        foreach (
            ScenarioCell cell in ScenarioFiles
                .Load(file, ScenarioFiles.Text(file))
                .Cells.DistinctBy(one => string.Join('\n', one.Cell))
                .TakeLast(2)
        )
        {
            AssertFacts(file, cell);
        }
    }

    [Theory]
    [MemberData(nameof(Products))]
    public void The_facts_of_a_product_are_complete_and_in_force(string product, string kind)
    {
        string text = LabCatalog
            .Kinds.FindModel(product)!
            .Snippet.Replace("{product", $"{{kind: {kind}, product", StringComparison.Ordinal);

        AssertFacts("test.yaml", TestScenario.Load($"{SetupScreen.Head}duration: 2s\n{text}")[0]);
    }

    private static void AssertFacts(string file, ScenarioCell cell)
    {
        // These cells need a separate process.
        if (cell.Isolation != Isolation.None || cell.HasPrograms || cell.Components.Count == 0)
        {
            return;
        }

        IReadOnlyList<TopologyMember> members = TopologyRecorder.Describe(cell);
        (ulong fingerprint, Resource[] resources) = Run(cell);
        AssertEveryResourceIsALimit(members, resources);

        string[] sets =
        [
            .. from member in members
            from built in member.Facts
            where built is { Source: FactSource.Default, Fact.Value: not null }
            // A written call timeout also replaces the timeouts of the components that the service calls.
            where !built.Fact.Path.EndsWith("call-timeout", StringComparison.Ordinal)
            let owner = member.Role == MemberRole.Clients
                ? $"workload.{member.Name}"
                : $"components.{ComponentGraph.RootOf(cell.Components, member.Name)}"
            select $"{owner}.{built.Fact.Path}={built.Fact.Value}",
        ];
        LoadResult written = ScenarioLoader.Load(
            file,
            cell.WrittenText ?? cell.Resolved,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds,
                ReadFile = ScenarioFiles.TextOrNull,
                Sets = sets,
            }
        );
        Assert.True(
            written.Cells.Count == 1,
            $"{string.Join(' ', sets)}: {string.Join("; ", written.Problems.Select(one => one.Message))}"
        );
        Assert.True(
            Run(written.Cells[0]).Fingerprint == fingerprint,
            $"These defaults change the run: {string.Join(' ', sets)}"
        );
    }

    private static void AssertEveryResourceIsALimit(
        IReadOnlyList<TopologyMember> members,
        Resource[] resources
    )
    {
        foreach (Resource resource in resources)
        {
            // A queue for row locks depends on the keys of the workloads.
            string? owner = resource.Component ?? resource.Process?.Owner?.Component;
            string[] paths =
            [
                .. from member in members
                where member.Name == owner || member.Role == MemberRole.Clients
                from built in member.Facts
                where built.Fact.Topic == FactTopic.Limit
                select $".{built.Fact.Path}.",
            ];
            Assert.True(
                owner is null
                    || paths.Any(path => path.Contains($".{resource.Setting}.", StringComparison.Ordinal)),
                $"'{resource.Setting}' of {owner} is not among {string.Join(' ', paths)}"
            );
        }
    }

    private static (ulong Fingerprint, Resource[] Resources) Run(ScenarioCell cell)
    {
        using LiveRun live = new(cell, Start);
        live.Run(Start);
        return (live.World.Trace.Fingerprint, [.. live.World.Resources!]);
    }
}
