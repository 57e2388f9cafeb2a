using Simulation.Catalogue;
using Simulation.Language.Problems;
using Simulation.Scenarios.Loading;

namespace Simulation.Tests.Scenarios.Loading;

public sealed class TotalsTests
{
    private const string Rest = """
        components:
          store: {kind: kv-store, protocol: raft, replication: {factor: 3}}
        workload:
          - {name: w, target: store, rate: 20/s, clients: {r1: 1}}
        """;

    [Theory]
    [InlineData(1, 100_000, true)]
    [InlineData(2, 50_000, true)]
    [InlineData(2, 50_001, false)]
    [InlineData(1_000, 100_000, false)]
    public void The_node_limit_applies_to_the_total_over_all_regions(int regions, int nodes, bool isValid)
    {
        IEnumerable<string> lines = Enumerable
            .Range(1, regions)
            .Select(region => $"    r{region}: {{nodes: {nodes}}}\n");
        string text =
            $"scenario: v1\nname: big\nduration: 5s\ntopology:\n  regions:\n{string.Concat(lines)}{Rest}";
        long allocated = GC.GetAllocatedBytesForCurrentThread();

        LoadResult result = ScenarioFiles.Load("big.yaml", text);

        allocated = GC.GetAllocatedBytesForCurrentThread() - allocated;
        Assert.Equal(
            isValid ? [] : [ProblemCode.OutOfRange],
            result.Problems.Select(problem => problem.Code)
        );
        Assert.InRange(allocated, 1, 500 << 20);
    }

    [Fact]
    public void Exponential_includes_are_rejected_after_a_thousand_reads()
    {
        int read = 0;

        LoadResult result = ScenarioLoader.Load(
            "f0.yaml",
            "include: [f1.yaml, f1.yaml]\nscenario: v1\nname: big\nduration: 5s\n" + Rest,
            new LoadOptions
            {
                Kinds = LabCatalog.Kinds,
                ReadFile = file =>
                {
                    read++;
                    int next = int.Parse(file[1..^5]) + 1;
                    return next > 25 ? "seed: 7\n" : $"include: [f{next}.yaml, f{next}.yaml]\n";
                },
            }
        );

        Assert.Contains(result.Problems, problem => problem.Code == ProblemCode.IncludeCycle);
        Assert.Equal(1_000, read);
    }
}
