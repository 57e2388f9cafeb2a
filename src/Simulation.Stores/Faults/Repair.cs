using Akka.Actor;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Faults;

/// <summary>Options for <c>inject: repair</c>.</summary>
internal sealed record RepairOptions : IComponentTarget
{
    [Option("The quorum store to repair.", Names = NameKind.Component)]
    public required string Component { get; init; }
}

/// <summary>Makes every pair of running replicas compare Merkle trees and exchange the differences.</summary>
internal sealed class Repair(RepairOptions options) : Fault
{
    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<RepairOptions>(
            "repair",
            "Makes the reachable replicas of a quorum store exchange their differences once, like 'nodetool repair'.",
            options => new Repair(options)
        ) with
        {
            Class = FaultClass.Store,
            IsOneOff = true,
            ComponentKind = KvStore.Kind.Name,
            Requires = StoreAbilities.Repair,
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new(
            $"no running replica of '{options.Component}' uses the quorum protocol",
            "repair a quorum store while its replicas are up"
        );

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        FaultEffect.Tally started = context.Effect.Of("repair started", "repairs started");
        foreach (
            ProcessRef replica in ComponentProcesses
                .Of(context.World, options.Component)
                .All.Where(process => process.CurrentProcess is QuorumReplica)
        )
        {
            replica.Tell(new RepairRequest { Started = started }, ActorRefs.NoSender);
        }
    }

    /// <summary>Does nothing, because a repair ends by itself.</summary>
    public override void Heal(FaultContext context) { }

    /// <inheritdoc/>
    internal override bool IsFinished(World world) => true;
}
