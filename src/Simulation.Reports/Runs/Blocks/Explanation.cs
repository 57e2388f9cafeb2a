using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>The explanation of one result of a design.</summary>
/// <param name="Run">The run that it describes.</param>
/// <param name="Sentences">The short form, which makes sense without the manual. The main sentence is first.</param>
internal sealed record Explanation(Topic Topic, RunResult Run, string[] Sentences)
{
    /// <summary>The long form, as a heading and its details. Empty if another section of the report has it.</summary>
    public IReadOnlyList<string> Lines { get; init; } = [];

    /// <summary>What the components did that led to the result, the most relevant first.</summary>
    public IReadOnlyList<MechanismOutcome> Mechanisms { get; init; } = [];

    /// <summary>Whether the result is so rare, or so usual for the design, that it does not characterize it.</summary>
    public bool IsMinor { get; init; }

    /// <summary>Returns whether the result is what an expectation measures.</summary>
    public Func<ExpectationOutcome, bool> Concerns { get; init; } = _ => false;

    /// <summary>The failed or slow requests, or null for another topic.</summary>
    public CauseChain? Chain { get; init; }

    /// <summary>The time of the example, or null.</summary>
    public SimTime? At { get; init; }
}

/// <summary>What an explanation is about, from the most serious result to the least.</summary>
internal enum Topic
{
    /// <summary>Lost or duplicated writes, stale reads and failed checks.</summary>
    WrongData,

    /// <summary>A change of shards that ended before it was complete.</summary>
    AbandonedMove,
    FailedRequests,

    /// <summary>A component's own metric, such as the lag of a consumer.</summary>
    ComponentMetric,
    SlowRequests,

    /// <summary>What the design did that another design did not.</summary>
    Difference,
}
