using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Records the reads at a standby that some product would have served elsewhere, or not at all.</summary>
/// <remarks>It only observes, so it changes no run.</remarks>
internal sealed class StandbyReadWatch
{
    /// <summary>VTGate's default <c>min_number_serving_vttablets</c>.</summary>
    private const int ServingMin = 2;

    /// <summary>VTGate's default <c>discovery_low_replication_lag</c>.</summary>
    private static readonly SimDuration LowLag = 30.Seconds;

    private readonly GroupMember _self;
    private bool _hasServedWeakRead;
    private bool _hasLagged;
    private bool _hasServedAfterFailover;

    /// <summary>Starts at the standby's first read.</summary>
    public StandbyReadWatch(GroupMember self)
    {
        _self = self;
        Record(Circumstance.StandbyRead);
    }

    public void OnRead(RequestConsistency? requested)
    {
        if (requested?.MaxStaleness is null && _self.Options.ReadLevelOf(requested) != LevelKind.Session)
        {
            OnWeakRead();
        }

        if (!_hasLagged && _self.TrueTime - _self.CurrentAt > LowLag && CountCurrentStandbys() >= ServingMin)
        {
            _hasLagged = true;
            Record(Circumstance.LaggingStandbyRead);
        }

        if (
            !_hasServedAfterFailover
            && _self.Group.Regions is { HasFailedOver: true } regions
            && regions.RegionOf(_self.Index) != regions.Home
        )
        {
            _hasServedAfterFailover = true;
            Record(Circumstance.RemoteReadAfterFailover);
        }
    }

    private void OnWeakRead()
    {
        if (!_hasServedWeakRead)
        {
            _hasServedWeakRead = true;
            Record(Circumstance.WeakStandbyRead);
        }
    }

    private int CountCurrentStandbys() =>
        PrimaryBackupReplica
            .Standbys(_self.Group.Replicas)
            .Count(one => _self.TrueTime - one.CurrentAt <= LowLag);

    private void Record(Circumstance circumstance) =>
        CircumstanceLog.Record(_self.Context.Address, circumstance);
}
