using Simulation.Scenarios.Loading;

namespace Simulation.Tests.Scenarios.Bounds;

public sealed class DesignGrowthTests
{
    private const string Design = "  dN: {}";
    private const string Faults = "  a:\n    faults:";
    private const string Fault = "      - {id: fN, at: 1s, inject: crash, service: db}";

    [SlowTheory]
    [InlineData("", Design)]
    [InlineData(Faults, Fault)]
    public void Ten_times_the_items_allocate_at_most_twelve_times_the_memory(string head, string item)
    {
        long BytesFor(int count)
        {
            long before = GC.GetAllocatedBytesForCurrentThread();
            Assert.NotEmpty(Load(head, item, count).Cells);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        }

        BytesFor(1);
        Assert.InRange(BytesFor(2_000), 0, 12 * BytesFor(200));
    }

    [SlowTheory]
    [InlineData("", Design, 100_001, "the scenario has more than 100000 designs")]
    [InlineData(Faults, Fault, 10_000, "10001 faults exceed")]
    [InlineData("  a:\n    components:", "      cN: {kind: service}", 10_000, "10001 components")]
    public void Designs_past_a_limit_are_refused(string head, string item, int count, string message) =>
        Assert.StartsWith(message, Assert.Single(Load(head, item, count).Problems).Message);

    private static LoadResult Load(string head, string item, int count) =>
        ScenarioLoader.Load(
            "a.yaml",
            $$"""
            scenario: v1
            name: test
            duration: 5s
            components: {db: {kind: service} }
            workload: [{name: users, target: db, rate: 5/s}]
            faults: [{id: shared, at: 1s, inject: crash, service: db}]
            designs:
            {{head}}
            {{string.Join('\n', Enumerable.Range(0, count).Select(index => item.Replace("N", $"{index}")))}}
            """,
            new LoadOptions { ReadFile = _ => null, IsLargeMeant = true }
        );
}
