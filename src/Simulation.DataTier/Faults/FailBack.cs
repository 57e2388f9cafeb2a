using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Faults;

/// <summary>The options of <c>inject: fail-back</c>.</summary>
internal sealed record FailBackFaultOptions : IComponentTarget
{
    [Option(
        "The primary-backup store whose primary moves back to the location in its 'primary' option.",
        Names = NameKind.Component
    )]
    public required string Component { get; init; }
}

/// <summary>Requests a failback of a store's primary to its preferred location.</summary>
internal sealed class FailBack(FailBackFaultOptions options) : Fault
{
    private LeaderMoves? _moves;

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<FailBackFaultOptions>(
            "fail-back",
            "Gracefully moves the primary back to its preferred location once a replica there has caught "
                + "up.",
            options => new FailBack(options)
        ) with
        {
            Class = FaultClass.Store,
            CompletionNames = [PrimaryBackupStore.FailedBack],
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        int requested = 0;
        foreach (PrimaryBackupGroup group in FindGroups(context.World))
        {
            group.RejoinOldPrimaries();
            group.IsFailBackRequested = true;
            requested++;
        }

        context.Effect.Of("fail-back requested", "fail-backs requested").Add(requested);
        if (requested == 0)
        {
            context.Activation.Miss(
                $"'{options.Component}' is not a simulated primary-backup store",
                "select such a store, or inject 'move-leaders'"
            );
            return;
        }

        _moves?.Stop();
        LeaderMoves moves = _moves = new(
            context.World.Roles,
            context.Effect.Of("primary moved back", "primaries moved back"),
            change =>
                LeaderMoves.IsHandover(change)
                && ComponentProcesses.Of(context.World, options.Component).All.Contains(change.Process)
        );
        context.Activation.TrackAction(_ =>
            !IsFinished(context.World) && moves == _moves ? FaultShortfall.Unfinished("the fail-back")
            : moves.HasMoved ? null
            : new(
                "no primary moved back to a preferred location",
                "set 'primary', and start the fault after a failover"
            )
        );
    }

    /// <summary>Does nothing, because the failback is permanent.</summary>
    public override void Heal(FaultContext context) { }

    /// <inheritdoc/>
    internal override bool IsFinished(World world) =>
        !FindGroups(world).Any(group => group.IsFailBackRequested);

    private IEnumerable<PrimaryBackupGroup> FindGroups(World world) =>
        ComponentProcesses
            .Of(world, options.Component)
            .All.Select(process => process.GroupName)
            .Prepend(options.Component)
            .Distinct(StringComparer.Ordinal)
            .Select(world.Installed<PrimaryBackupGroup>)
            .OfType<PrimaryBackupGroup>();
}
