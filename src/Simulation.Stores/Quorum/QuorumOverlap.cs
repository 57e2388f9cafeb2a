using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Topologies;

namespace Simulation.Stores.Quorum;

/// <summary>Decides whether the replicas of a read must include one that has acknowledged a write.</summary>
internal static class QuorumOverlap
{
    public static ReadFreshness Of(QuorumOptions settings, RequestConsistency? requested)
    {
        OperationLevel read = requested?.ReadLevel
            ?? settings.Rules.SerialReadLevel
            ?? settings.DefaultReadLevel;
        OperationLevel write = requested?.WriteLevel ?? settings.DefaultWriteLevel;
        bool exceedCopies =
            !settings.IsRegional
            && QuorumRule.RepliesFor(read, settings.Copies) + QuorumRule.RepliesFor(write, settings.Copies)
                > settings.Copies;
        return (read.Kind, write.Kind) switch
        {
            (LevelKind.All, _) or (_, LevelKind.All) => ReadFreshness.Current,
            (LevelKind.Majority or LevelKind.EachMajority, LevelKind.Majority or LevelKind.EachMajority) =>
                ReadFreshness.Current,
            (LevelKind.LocalMajority, LevelKind.EachMajority)
            or (LevelKind.EachMajority, LevelKind.LocalMajority) => ReadFreshness.Current,
            (LevelKind.LocalMajority, LevelKind.LocalMajority) => ReadFreshness.CurrentInRegion,
            (LevelKind.Count or LevelKind.Majority, LevelKind.Count or LevelKind.Majority)
                when exceedCopies => ReadFreshness.Current,
            _ => ReadFreshness.Eventual,
        };
    }
}
