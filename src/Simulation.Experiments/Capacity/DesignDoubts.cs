using Simulation.Language.Format;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Capacity;

/// <summary>Explains what a design leaves open, so that its load tests prove less or nothing.</summary>
internal sealed class DesignDoubts(ScenarioCell cell)
{
    public const string NoRequests = "The clients sent no requests. Shorten 'think', or set a 'rate'.";

    private readonly OrderedDictionary<string, string> _reasonById = new(StringComparer.Ordinal);

    /// <summary>What the models assumed in the observed runs, such as typical CPU costs, in full sentences.</summary>
    public IEnumerable<string> ModelAssumptions =>
        _reasonById.Values.Concat(UnlimitedHardware.DescribeFreeRouters(cell));

    /// <summary>The reason and the remedy for a design in which no resource is used.</summary>
    public string NoLimit =>
        "Nothing in the scenario limits throughput. "
        + (
            UnlimitedIn(null).FirstOrDefault(one => one.Remedy != UnlimitedComponent.SetMessageCost)
                is { } first
                ? $"To limit {first.Name}, {first.Remedy}. Alternatively, set "
                : "Set "
        )
        + "'topology.message-cost', the CPU time that a node spends on each message, for example to 100us.";

    /// <summary>Returns the reason for a derived scenario that is invalid.</summary>
    public static string CannotRun(string problem) =>
        $"The scenario cannot run as a constant open-loop load: {problem}.";

    /// <summary>Records the assumptions of a run. A derived scenario has none of its own.</summary>
    public void Observe(LoadSample sample)
    {
        foreach (AssumptionOutcome one in sample.Assumptions)
        {
            _reasonById.TryAdd(one.Id, one.Reason);
        }
    }

    /// <summary>Returns why no load can be tested, or null.</summary>
    /// <param name="missingFault">The id of a requested fault that the design lacks, or null.</param>
    public string? WhyUntestable(LoadScenario scenario, LoadCriterion criterion, string? missingFault) =>
        missingFault is not null ? $"This design has no fault '{missingFault}'."
        : !scenario.HasLoad ? "The scenario has no load to scale. Add a workload with a 'rate'."
        : IdsOf(AssumptionMark.Skeleton) is { } skeleton
            ? $"The scenario has no measured times or rates ({skeleton}). Import traces."
        : criterion.Unchecked.Count == cell.Workloads.Count
            ? $"The results of all workloads are unknown ({IdsOf(AssumptionMark.Unknown)})."
        : null;

    /// <summary>Returns the components whose requests cost no CPU time, under the load of a run or none.</summary>
    public IReadOnlyList<UnlimitedComponent> UnlimitedIn(LoadOutcome? run) =>
        new UnlimitedHardware(cell, workload =>
            run?.Workloads.Where(one => one.Name == workload.Name)
                .Sum(one => one.Requests / run.Length.TotalSeconds)
            ?? 0
        ).Components;

    /// <summary>Returns whether a resource has a size that the scenario does not mark as assumed.</summary>
    public bool IsKnown(ResourceLoad resource) =>
        resource.Size > 0
        && !cell.Options.Assumptions.Any(one =>
            one is { Marks: AssumptionMark.LowerBound, Path: { } path }
            && resource.Component is { } name
            && Assumptions.ComponentOf(one, cell) == name
            && path.Split('.').Contains(resource.Setting, StringComparer.Ordinal)
        );

    /// <summary>Lists the ids of the assumptions with a mark that affect a workload, or returns null.</summary>
    public string? IdsOf(AssumptionMark mark) =>
        cell
            .Options.Assumptions.Where(one =>
                one.Marks == mark
                && cell.Workloads.Any(workload => Assumptions.Affects(one, cell, workload.Name))
            )
            .Select(one => one.Id)
            .Distinct()
            .ToList()
            is { Count: > 0 } ids
            ? string.Join(", ", ids)
            : null;
}
