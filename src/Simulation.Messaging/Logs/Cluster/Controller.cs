using System.Globalization;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Logs.Cluster;

/// <summary>
/// A member of the Raft quorum that stores partition leaders and ISRs. The active controller receives broker
/// heartbeats, fences brokers whose sessions expire and publishes every change.
/// </summary>
internal sealed class Controller(
    int place,
    IReadOnlyList<ProcessRef> controllers,
    LogCluster cluster,
    ClusterImage first
) : ReplicatedProcess(place, controllers.Count, controllers, RaftTiming)
{
    /// <summary>The role of the active controller.</summary>
    public const string ActiveRole = "controller";

    /// <summary>The interval between preferred leader elections.</summary>
    private static readonly SimDuration RebalanceInterval = 300.Seconds;

    private readonly ClusterChanges _changes = new(
        cluster.AllowsUncleanElection,
        cluster.TracksEligibleLeaders
    );
    private readonly SimTime[] _lastHeartbeatAt = new SimTime[cluster.Brokers.Count];
    private ClusterImage _image = null!;
    private long _publishedVersion;
    private ProcessTimer _sessionTimer = null!;
    private ProcessTimer _rebalanceTimer = null!;
    private ProcessTimer _growthTimer = null!;

    /// <summary>Kafka's <c>controller.quorum.election.timeout.ms</c> and
    /// <c>controller.quorum.fetch.timeout.ms</c>.</summary>
    private static RaftOptions RaftTiming { get; } =
        new()
        {
            ElectionTimeoutMin = 2.Seconds,
            ElectionTimeoutMax = 3.Seconds,
            HeartbeatInterval = 500.Milliseconds,
        };

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{(IsLeading ? "active controller" : "controller")} version {_image.Version}"
        );

    /// <inheritdoc/>
    public override bool IsFailingOver =>
        base.IsFailingOver
        || (IsLeading && ReachesMajority(Address) && _image.Partitions.Any(AwaitsElection));

    /// <inheritdoc/>
    protected override string LeadingRole => ActiveRole;

    /// <inheritdoc/>
    protected override string FollowingRole => "";

    /// <inheritdoc/>
    protected override void OnReplicaStart()
    {
        Address.IsControlPlane = true;
        _sessionTimer = CreateTimer("sessions", WhileLeading(FenceSilentBrokers));
        _rebalanceTimer = CreateTimer("rebalance", WhileLeading(Rebalance));
        _growthTimer = CreateTimer("add-partitions", WhileLeading(AddPartitions));
    }

    /// <inheritdoc/>
    protected override void OnLeaderReady()
    {
        // Start every session afresh, because brokers may have sent heartbeats to the previous controller.
        Array.Fill(_lastHeartbeatAt, Monotonic);
        _publishedVersion = _image.Version;
        _sessionTimer.Set(cluster.HeartbeatInterval);
        _rebalanceTimer.Set(RebalanceInterval);
        if (cluster.Growth is { } growth && _image.TopicPartitions < growth.Total)
        {
            _growthTimer.Set(growth.At - World.Loop.Now);
        }
    }

    /// <inheritdoc/>
    protected override void OnRequest(ProcessRef source, object message)
    {
        if (!IsLeading)
        {
            if (!ReferenceEquals(source, Address))
            {
                Send(source, new NotActive(Leader));
            }

            return;
        }

        switch (message)
        {
            case BrokerHeartbeat beat:
                OnHeartbeat(source, beat);
                break;
            case ClusterCommand.AlterInSync alter when !ClusterChanges.IsValid(_image, alter):
                Send(source, new AlterRefused(alter));
                break;
            case ClusterCommand command:
                Propose(command);
                break;
            default:
                throw new InvariantViolation($"a controller understands {message}");
        }
    }

    private Action WhileLeading(Action due) =>
        () =>
        {
            if (IsLeading)
            {
                due();
            }
        };

    private void AddPartitions() => Propose(new ClusterCommand.CreatePartitions(cluster.Growth!.Value.Total));

    private void Rebalance()
    {
        Propose(new ClusterCommand.PreferFirst());
        _rebalanceTimer.Set(RebalanceInterval);
    }

    private void FenceSilentBrokers()
    {
        for (int broker = 0; broker < _lastHeartbeatAt.Length; broker++)
        {
            BrokerState state = _image.Brokers[broker];
            if (!state.IsFenced && !HasSession(broker))
            {
                Propose(new ClusterCommand.Fence(broker, state.Incarnation));
            }
        }

        _sessionTimer.Set(cluster.HeartbeatInterval / 4);
    }

    /// <inheritdoc/>
    protected override void Apply(ISized command, long term)
    {
        ClusterImage before = _image;
        _image = _changes.Apply(_image, (ClusterCommand)command);
        cluster.RecordChange(before, _image);
    }

    /// <summary>Does nothing, because this log holds no client writes.</summary>
    protected override void OnSalvage() { }

    /// <inheritdoc/>
    protected override ISized TakeSnapshot() => _image;

    /// <inheritdoc/>
    protected override void Restore(ISized? state) => _image = (ClusterImage?)state ?? first;

    /// <inheritdoc/>
    protected override void OnApplied()
    {
        if (!IsLeading || _publishedVersion == _image.Version)
        {
            return;
        }

        _publishedVersion = _image.Version;
        foreach (ProcessRef broker in cluster.Brokers)
        {
            Send(broker, _image);
        }
    }

    /// <summary>Returns whether a partition has lost its leader, and has a replica that may replace it.</summary>
    private bool AwaitsElection(PartitionState state) =>
        state.HasLeader
        && !Reaches(state.Leader)
        && (cluster.AllowsUncleanElection ? state.Replicas : state.InSync).Any(Reaches);

    private bool Reaches(int broker) => Address.Reaches(cluster.Brokers[broker]);

    private bool HasSession(int broker) => Monotonic - _lastHeartbeatAt[broker] <= cluster.SessionTimeout;

    /// <summary>Registers a new incarnation, unless the previous one still has a session.</summary>
    /// <remarks>Source: Kafka's <c>ClusterControlManager.registerBroker</c>.</remarks>
    private void Register(ProcessRef source, BrokerHeartbeat beat, BrokerState known)
    {
        if (!HasSession(beat.Broker))
        {
            Propose(
                new ClusterCommand.Register(beat.Broker, beat.Incarnation)
                {
                    WasShutdownClean = beat.CleanIncarnation == known.Incarnation,
                }
            );
        }
        else if (
            MechanismLog.In(World) is { } log
            && _image.Partitions.Take(_image.TopicPartitions).Any(IsWaiting)
        )
        {
            log.Add(
                source.GroupName,
                "old-session",
                Symptoms.Failures | Symptoms.LateRecovery | Symptoms.Metrics,
                count: 0
            )?.Text =
                $"the broker on {source.Node.Name} had restarted, but could not register before its old session "
                + "expired, so its partitions had no working leader";
        }

        bool IsWaiting(PartitionState state) =>
            state.Leader == beat.Broker || (!state.HasLeader && state.Replicas.Contains(beat.Broker));
    }

    private void OnHeartbeat(ProcessRef source, BrokerHeartbeat beat)
    {
        BrokerState known = _image.Brokers[beat.Broker];
        if (beat.Incarnation > known.Incarnation)
        {
            Register(source, beat, known);
        }
        else if (beat.Incarnation == known.Incarnation)
        {
            _lastHeartbeatAt[beat.Broker] = Monotonic;
            if (beat.WantsShutdown && !known.IsShuttingDown)
            {
                Propose(new ClusterCommand.ShutDown(beat.Broker, beat.Incarnation));
            }
            else if (!beat.WantsShutdown && known.IsFenced && beat.Version == _image.Version)
            {
                Propose(new ClusterCommand.Unfence(beat.Broker, beat.Incarnation));
            }
        }

        Send(source, new BrokerHeartbeatResponse(beat.Version < _image.Version ? _image : null));
    }
}
