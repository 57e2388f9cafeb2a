using Simulation.Catalogue;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Components.Workloads.Generators;
using Simulation.Kernel.Randomness;
using Simulation.Language.Options;
using Simulation.Scenarios.Loading;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Scenarios.Loading;

/// <summary>The loader's checks know the operations that a workload's clients send.</summary>
public sealed class WorkloadOperationTests
{
    private const string Database =
        "kind: database, shards: 2, replication: {factor: 2, protocol: primary-backup}, index: {kind: local}";

    /// <summary>A lock's operations depend on the replies, and it accepts no mix.</summary>
    public static TheoryData<string> Kinds =>
        [
            .. LabCatalog
                .Kinds.Workloads.Where(kind =>
                    kind.Language == ClientLanguage.Keys && kind != LockWorkload.Kind
                )
                .Select(kind => kind.Name),
        ];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_listed_operations_are_those_that_the_generator_draws(string kind)
    {
        ScenarioCell[] cells =
        [
            .. OptionProperty
                .Of(typeof(MixOptions))
                .Select(option => $"kind: {kind}, mix: {{{option.Key}: 100%}}")
                .Append($"kind: {kind}")
                .SelectMany(workload => Load("kind: database, index: {kind: local}", workload).Cells),
        ];

        Assert.True(cells.Length >= 3, "Every kind accepts reads, writes and its default mix.");
        Assert.All(cells, cell =>
        {
            WorkloadPlan plan = WorkloadPlanner.Plan(cell, cell.Workloads[0]);
            Generator generator = plan.Kind.Create(
                new(plan, new RandomStream(1), new RandomStream(2), First: 0, Stride: 1)
            );
            IEnumerable<KvFunction> drawn = Enumerable.Range(0, 200).Select(_ => generator.Next(0).Function);

            Assert.Equal(drawn.Distinct().Order(), plan.Kind.OperationsOf(plan.Mix).Order());
        });
    }

    [Theory]
    [InlineData("kind: records, mix: {query: 100%}", false)]
    [InlineData("kind: records, mix: {scan: 50%, write: 50%}", false)]
    [InlineData("kind: visibility, mix: {write: 100%}", false)]
    [InlineData("kind: records, mix: {write: 100%}", true)]
    public void Read_settings_are_said_to_have_no_effect_only_without_reads(string workload, bool isWarned)
    {
        LoadResult result = Load(Database, workload + ", reads: {from: nearest}");

        Assert.Single(result.Cells);
        Assert.Equal(
            isWarned,
            result.Problems.Any(one => one.Message == "'reads' has no effect because 'w' has no reads")
        );
    }

    [Fact]
    public void Explain_names_only_the_targets_that_answer_queries()
    {
        string text = InProcessCli.Run("", "explain", "records").Output;

        Assert.Contains("  targets: database\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain("in front of a target", text, StringComparison.Ordinal);
    }

    private static LoadResult Load(string store, string workload) =>
        ScenarioLoader.Load(
            "test.yaml",
            $$"""
            scenario: v1
            name: operations
            duration: 2s
            components: {db: { {{store}} } }
            workload: [{name: w, target: db, think: 100ms, {{workload}} }]
            """,
            new LoadOptions
            {
                IsDerived = true,
                Kinds = LabCatalog.Kinds,
                ReadFile = _ => null,
            }
        );
}
