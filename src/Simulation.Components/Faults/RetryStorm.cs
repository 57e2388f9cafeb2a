using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Components.Faults;

/// <summary>The options of <c>inject: retry-storm</c>.</summary>
internal sealed record RetryStormOptions : IWorkloadTarget
{
    [Option("The workload whose clients retry aggressively.")]
    public required string Workload { get; init; }

    [Option(
        "The maximum number of retries after the first attempt, with no backoff.",
        Min = "1",
        Max = "1000"
    )]
    public int Retries { get; init; } = 10;

    [Option(
        "The timeout of each attempt, including the last. The client ignores a later reply.",
        Min = "1us"
    )]
    public SimDuration AttemptTimeout { get; init; } = 100.Milliseconds;
}

/// <summary>A fault that replaces a workload's retry policy with frequent, immediate retries.</summary>
/// <remarks>Source: Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021, section 2.</remarks>
internal sealed class RetryStorm(RetryStormOptions options) : Fault
{
    private readonly RetryPlan _retryPlan = new()
    {
        Count = options.Retries,
        AttemptTimeout = options.AttemptTimeout,
        BackOff = SimDuration.Zero,
    };
    private Workload? _workload;

    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<RetryStormOptions>(
            "retry-storm",
            "Makes a workload's clients retry often and without backoff.",
            options => new RetryStorm(options)
        ) with
        {
            Class = FaultClass.Client,
        };

    /// <inheritdoc/>
    public override string Target => options.Workload;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        _workload = Workload.Find(context.World, options.Workload);
        _workload?.BeginStorm(_retryPlan, context.Effect.Of("retry sent", "retries sent"));
        long? attempts = _workload?.AttemptCount;
        context.Activation.Require(() =>
            _workload?.AttemptCount > attempts || !context.Effect.IsEmpty
                ? null
                : new(
                    $"'{options.Workload}' sent no request that its clients can retry",
                    "select a key-value workload that is active at that time"
                )
        );
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => _workload?.EndStorm(_retryPlan);
}
