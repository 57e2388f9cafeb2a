using Simulation.KnownAnswers.Caching;
using Simulation.KnownAnswers.Consensus;
using Simulation.KnownAnswers.Gossip;
using Simulation.KnownAnswers.Kubernetes;
using Simulation.KnownAnswers.Measuring;
using Simulation.KnownAnswers.Messaging;
using Simulation.KnownAnswers.Monitoring;
using Simulation.KnownAnswers.Networking;
using Simulation.KnownAnswers.Pipelines;
using Simulation.KnownAnswers.Queueing;
using Simulation.KnownAnswers.Replication;
using Simulation.KnownAnswers.Services;
using Simulation.KnownAnswers.Storage;
using Simulation.KnownAnswers.Transactions;

namespace Simulation.KnownAnswers;

/// <summary>The experiments of <c>simlab validate-models</c>.</summary>
internal static class ValidationCatalog
{
    /// <summary>The rows in listing order. Running a row also runs its negative controls.</summary>
    public static IReadOnlyList<ValidationRow> All { get; } =
    [
        .. new ControlledRow[]
        {
            SplitVotes.Row,
            WideAreaElections.Row,
            RepeatedElections.Row,
            HitRatios.Row,
            LeveledCompaction.Row,
            ConsistentHashing.Row,
            QueueTheory.Row,
            LittlesLaw.Row,
            TwoChoices.Row,
            HedgedCalls.Row,
            FanOutTail.Row,
            CoordinatedOmission.Row,
            QuorumUptime.Row,
            FailoverLosses.Row,
            ProductConformance.Row,
            BlockedParticipants.Row,
            CommitScaling.Row,
            EtcdReads.Row,
            NaiveBroadcast.Row,
            RumorResidue.Row,
            FirstDetections.Row,
            StalenessInTime.Row,
            StalenessInVersions.Row,
            IntervalCoverage.Row,
            RetransmissionBackoff.Row,
            HeadOfLineBlocking.Row,
            TruncatedRecords.Row,
            LoneLeader.Row,
            FollowerRoundTrips.Row,
            LingeringBatches.Row,
            DuplicateProcessing.Row,
            SessionTimeout.Row,
            MovedPartitions.Row,
            OpenTransactions.Row,
            CatchUp.Row,
            PrefetchWindow.Row,
            ExpectedVersions.Row,
            StickyChannels.Row,
            ProjectionDelay.Row,
            SagaCompensations.Row,
            RetryLayers.Row,
            OutlierEjection.Row,
            ExpiredCertificates.Row,
            ClientThrottle.Row,
            CoalescedReads.Row,
            ScaledPods.Row,
            ScaleDownPolicies.Row,
            ReplacedPods.Row,
            StuckRollout.Row,
            LeaderLease.Row,
            GuardedDrain.Row,
            ScheduledGangs.Row,
            CounterGrowth.Row,
            BurnAlert.Row,
            AlertGrouping.Row,
            PolledCommits.Row,
            CanaryPods.Row,
            LateRecords.Row,
            BatchedInference.Row,
            DriftedInputs.Row,
            CheckpointIntervals.Row,
        }.Select(row => row.ToValidationRow()),
    ];

    /// <summary>Returns the row with this id, ignoring case, or null.</summary>
    public static ValidationRow? Find(string id) =>
        All.FirstOrDefault(row => string.Equals(row.Id, id, StringComparison.OrdinalIgnoreCase));
}
