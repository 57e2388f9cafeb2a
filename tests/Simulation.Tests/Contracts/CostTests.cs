using System.Globalization;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>
/// The scenarios in <c>tests/data/costs</c> need the events and allocated bytes per operation that <c>costs.tsv</c>
/// records. Unlike times, these do not depend on the machine or its load.
/// </summary>
public sealed class CostTests
{
    private const string Header = "scenario\tevents per operation\tbytes per operation";
    private const string UpdateCommand =
        "GOLDEN=update SIMLAB_TESTS=full dotnet test --project tests/Simulation.Tests --filter-class '*.CostTests'";

    /// <summary>Allows for buffer pools, and for objects that only an optimizing JIT puts on the stack.</summary>
    private const double BytesTolerance = 0.05;

    private static readonly string Folder = Repository.PathOf("tests", "data", "costs");
    private static readonly string Table = Path.Combine(Folder, "costs.tsv");

    [SlowFact]
    public void Each_scenario_has_its_recorded_events_and_allocations()
    {
        Cost[] actual =
        [
            .. Directory.GetFiles(Folder, "*.yaml").Order(StringComparer.Ordinal).Select(Measure),
        ];
        if (Environment.GetEnvironmentVariable("GOLDEN") == "update")
        {
            File.WriteAllText(Table, Format(actual));
        }

        Cost[] recorded = [.. File.ReadLines(Table).Skip(1).Select(Parse)];

        Assert.NotEmpty(actual);
        Assert.True(
            recorded.Length == actual.Length
                && recorded.Zip(actual).All(pair => Matches(pair.First, pair.Second)),
            $"Recorded:\n{Format(recorded)}Measured:\n{Format(actual)}If the change is intended, run: {UpdateCommand}"
        );
    }

    /// <summary>An improvement does not match either, because an outdated row would hide a later regression.</summary>
    private static bool Matches(Cost recorded, Cost actual) =>
        (recorded.Scenario, recorded.Events) == (actual.Scenario, actual.Events)
        && Math.Abs(actual.Bytes - recorded.Bytes) <= recorded.Bytes * BytesTolerance;

    /// <summary>
    /// Measures a second run, because the first also fills static caches. Only this thread's allocations count, so
    /// parallel tests have no effect.
    /// </summary>
    private static Cost Measure(string path)
    {
        ScenarioCell cell = Assert.Single(TestScenario.Load(File.ReadAllText(path)));
        TestScenario.AssertHeld(TestScenario.Run(cell), path);

        long before = GC.GetAllocatedBytesForCurrentThread();
        RunResult run = TestScenario.Run(cell);
        long bytes = GC.GetAllocatedBytesForCurrentThread() - before;

        int operations = run.Workloads.Sum(workload => workload.History.Operations.Count);
        return new Cost(
            Path.GetFileNameWithoutExtension(path),
            Math.Round((decimal)run.EventCount / operations, 2),
            bytes / operations
        );
    }

    private static Cost Parse(string row)
    {
        string[] fields = row.Split('\t');
        return new Cost(
            fields[0],
            decimal.Parse(fields[1], CultureInfo.InvariantCulture),
            long.Parse(fields[2], CultureInfo.InvariantCulture)
        );
    }

    private static string Format(Cost[] costs) =>
        $"{Header}\n{string.Concat(costs.Select(cost => $"{cost.Scenario}\t{cost.Events}\t{cost.Bytes}\n"))}";

    private sealed record Cost(string Scenario, decimal Events, long Bytes);
}
