using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Platform.Operators;

namespace Simulation.Platform.Faults;

/// <summary>The options of the <c>operator-fault</c> fault.</summary>
internal sealed record OperatorFaultOptions : IComponentTarget
{
    [Option("The operator to inject the fault into.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option(
        "The kind of fault. crash: the processes on the operator's node stop before its next write. "
            + "stale-start: they restart later, and its first list shows the objects as they were at that "
            + "write. missed-events: its watch delivers no events for a while, and then it lists again."
    )]
    public required OperatorFaultPattern Pattern { get; init; }

    [Option(
        "The number of the successful write that triggers the fault, counted from the start of the fault.",
        Min = "1"
    )]
    public int Write { get; init; } = 1;

    [Option(
        "The downtime, the age of the stale list or the duration of missed events, depending on "
            + "'pattern'.",
        Min = "1ms"
    )]
    public SimDuration Gap { get; init; } = 60.Seconds;
}

/// <summary>
/// Injects a fault right after one of an operator's writes, so that a matrix can test each write.
/// </summary>
internal sealed class OperatorFault(OperatorFaultOptions options) : Fault
{
    private WriteTrigger? _trigger;

    /// <summary>The catalogue entry for the <c>operator-fault</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<OperatorFaultOptions>(
            "operator-fault",
            "After one of an operator's writes: crashes it, restarts it with stale objects, or hides events from it.",
            options => new OperatorFault(options)
        ) with
        {
            Class = FaultClass.Store,
            ComponentKind = Operator.Kind.Name,
            Swarm = new(draw =>
                draw.OneOf("pattern", Crash.Kind.Name, "stale-start", "missed-events")
                    .Number("write", 1, 6)
                    .Milliseconds("gap", 1_000, 60_000)
                    .AtAComponent()
            ),
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new(
            $"'{options.Component}' did not reach write {options.Write} while the fault was active",
            "start it earlier, or lower 'write'"
        );

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        FaultEffect.Tally struck = context.Effect.Of("operator interrupted", "operators interrupted");
        _trigger = new WriteTrigger(options.Pattern, options.Write, options.Gap, () => struck.Add());
        OperatorControl.In(context.World, options.Component)?.Triggers.Add(_trigger);
    }

    /// <summary>Removes the trigger. A fault that has already fired runs for its full duration.</summary>
    public override void Heal(FaultContext context) =>
        OperatorControl.In(context.World, options.Component)?.Triggers.Remove(_trigger!);
}
