using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Components.Faults;

/// <summary>The options of <c>inject: duplicate-request</c>.</summary>
internal sealed record DuplicateRequestOptions : IWorkloadTarget
{
    [Option("The workload whose clients send duplicates. Transaction workloads are not supported.")]
    public required string Workload { get; init; }

    [Option("The percentage of requests that are sent twice.", Min = "0%", Max = "100%")]
    public Ratio Share { get; init; } = new(100_000);

    [Option("The delay between a request and its duplicate.", Min = "0ms")]
    public SimDuration After { get; init; } = 10.Milliseconds;
}

/// <summary>
/// A fault that makes clients send a request twice, like a retrying proxy or a double click. The history records
/// one operation, which counts as refused only if every copy is refused.
/// </summary>
internal sealed class DuplicateRequest(DuplicateRequestOptions options) : Fault
{
    private Workload? _workload;
    private RequestDuplicator? _duplicator;

    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<DuplicateRequestOptions>(
            "duplicate-request",
            "Makes a workload's clients send some requests twice. Both copies count as one operation.",
            options => new DuplicateRequest(options)
        ) with
        {
            Class = FaultClass.Client,
            Swarm = new(draw => draw.AtAWorkload().Percent("share", 1, 50).Milliseconds("after", 0, 500))
            {
                NeedsWorkload = true,
            },
        };

    /// <inheritdoc/>
    public override string Target => options.Workload;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        _duplicator is { HasSeenRequests: true }
            ? FaultShortfall.ByChance
            : new(
                $"'{options.Workload}' sent no request that can be duplicated",
                "select a key-value workload that is active at that time"
            );

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        _workload = Workload.Find(context.World, options.Workload);
        _duplicator = new RequestDuplicator(
            options.Share,
            options.After,
            context.Random,
            context.Effect.Of("request sent twice", "requests sent twice")
        );
        _workload?.Duplicators.Add(_duplicator);
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => _workload?.Duplicators.Remove(_duplicator!);
}
