namespace Simulation.Import.Model;

/// <summary>A part of an endpoint's work.</summary>
internal closed record Step
{
    /// <summary>The probability that the step is taken.</summary>
    public double Probability { get; init; } = 1;

    /// <summary>The number of requests that took the step each number of times, in ascending order.</summary>
    public IReadOnlyList<(int Calls, int Requests)> Repeats { get; init; } = [(1, 1)];

    /// <summary>The maximum number of repetitions in progress.</summary>
    public int Concurrency { get; init; } = 1;

    /// <summary>Returns the calls of some steps in order, including nested ones.</summary>
    public static IEnumerable<CallStep> CallsIn(IEnumerable<Step> steps) =>
        steps.SelectMany(step =>
            step is CallStep call ? CallsIn(call.OnMiss).Prepend(call) : CallsIn(((GroupStep)step).Steps)
        );
}

/// <summary>One or more calls to the same endpoint.</summary>
internal sealed record CallStep(Dependency Dependency) : Step
{
    /// <summary>The steps that follow only if the called cache misses.</summary>
    public IReadOnlyList<Step> OnMiss { get; init; } = [];

    /// <summary>The fraction of the calls that skip <see cref="OnMiss"/>.</summary>
    public Sourced<double> HitRatio { get; init; } = new(1);

    /// <summary>Whether a failure counts as a miss although the call is not known to be optional.</summary>
    public bool FallsBack { get; init; }

    /// <summary>Returns the same calls as a group, in which a miss does not depend on the cache's failure.</summary>
    public GroupStep AsGroup() =>
        new(
            GroupKind.Sequence,
            [
                new CallStep(Dependency),
                new GroupStep(GroupKind.Sequence, OnMiss) { Probability = 1 - HitRatio.Value },
            ]
        )
        {
            Probability = Probability,
            Repeats = Repeats,
            Concurrency = Concurrency,
        };
}

/// <summary>How the steps of a group run.</summary>
internal enum GroupKind
{
    Sequence,
    Parallel,

    /// <summary>At most one of the steps is taken.</summary>
    OneOf,
}

/// <summary>Steps that are taken or skipped together.</summary>
internal sealed record GroupStep(GroupKind Kind, IReadOnlyList<Step> Steps) : Step
{
    /// <summary>The service to which the group holds a connection, or null.</summary>
    public Sourced<ServiceModel>? Hold { get; init; }

    /// <summary>The quantiles of the caller's own time before the first step, or none.</summary>
    public long[] OwnTime { get; init; } = [];
}
