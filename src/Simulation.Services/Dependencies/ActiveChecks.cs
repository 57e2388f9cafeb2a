using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Services.Balancing;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Services.Routing;

namespace Simulation.Services.Dependencies;

/// <summary>
/// Periodically health-checks each replica, regardless of traffic, and ejects those that time out, refuse or
/// are draining.
/// </summary>
internal sealed class ActiveChecks
{
    private readonly CheckOptions _options;
    private readonly CallContext _callContext;
    private readonly LoadBalancer _balancer;
    private readonly CallIdAllocator? _readIds;
    private readonly Action<int> _onEjected;
    private readonly Target[] _targets;
    private ModelAssumption? _allEjected;

    /// <summary>Starts the checks.</summary>
    /// <param name="options">The interval, timeout and thresholds.</param>
    /// <param name="callContext">The caller's send and timer functions.</param>
    /// <param name="balancer">The load balancer to update.</param>
    /// <param name="readIds">The source of IDs for reads that replace probes, or null if the replicas support
    /// probes.</param>
    /// <param name="onEjected">Called with the index of each ejected replica.</param>
    public ActiveChecks(
        CheckOptions options,
        CallContext callContext,
        LoadBalancer balancer,
        CallIdAllocator? readIds,
        Action<int> onEjected
    )
    {
        _readIds = readIds;
        _onEjected = onEjected;
        _options = options;
        _callContext = callContext;
        _balancer = balancer;
        _targets = new Target[balancer.Count];
        for (int index = 0; index < _targets.Length; index++)
        {
            int checkedIndex = index;
            _targets[index] = new Target(
                callContext.CreateTimer("check", () => OnDue(checkedIndex)),
                new HealthTracker(options.Fall, options.Rise)
            );
            // Stagger the checks over one interval, as HAProxy does.
            _targets[index].Timer.Set(options.Inter.Scale(index, _targets.Length));
        }
    }

    /// <summary>Sends a check that is due, or fails one that timed out.</summary>
    private void OnDue(int index)
    {
        Target due = _targets[index];
        if (due.IsInFlight)
        {
            FailCheck(index);
            return;
        }

        due.IsInFlight = true;
        due.CheckNumber = _readIds?.Next() ?? due.CheckNumber + 1;
        _callContext.Send(
            _balancer.ReplicaAt(index),
            _readIds is null
                ? new HealthProbe(due.CheckNumber) { IsHttp = true }
                : new KvRequest(
                    due.CheckNumber,
                    due.CheckNumber,
                    0,
                    KvFunction.Read,
                    "health",
                    Value.Nil,
                    Value.Nil
                )
        );
        due.Timer.Set(_options.Timeout ?? _options.Inter);
    }

    /// <summary>Handles the reply to a health probe.</summary>
    public void OnReply(int index, HealthAnswer answer) => OnReply(index, answer.Number, answer.IsHealthy);

    /// <summary>Handles the reply to a read. A redirect counts as healthy.</summary>
    /// <returns>Whether the read was a check.</returns>
    public bool TryHandleReply(int index, KvReply reply) =>
        _readIds is not null && OnReply(index, reply.Operation, reply.Status != KvStatus.Refused);

    /// <summary>Records that a request goes to a replica, and reports it if the checks have ejected all.</summary>
    public void OnRequest(int index)
    {
        if (!_targets[index].Health.IsHealthy && !_balancer.HasHealthyReplica())
        {
            _allEjected ??= RunNotes
                .Of(_callContext.Address.World)
                .Assume(
                    "all-ejected",
                    $"'{_callContext.Address.GroupName}' kept calling '{_balancer.ReplicaAt(index).GroupName}' "
                        + "after 'balance.check' had ejected all its replicas. HAProxy would answer 503, which sheds "
                        + "that load."
                );
            _allEjected.Count++;
        }
    }

    /// <summary>Fails a check, and reports it if that ejects a replica which a TCP check would have kept.</summary>
    private void FailCheck(int index)
    {
        bool wasHealthy = _targets[index].Health.IsHealthy;
        CompleteCheck(index, isGood: false);
        (ProcessRef caller, ProcessRef replica) = (_callContext.Address, _balancer.ReplicaAt(index));
        if (
            wasHealthy
            && !_targets[index].Health.IsHealthy
            && replica
                is { AcceptsConnections: true, CurrentProcess: not IServiceProcess { IsStarting: true } }
            && caller.World.Network.Connects(caller, replica)
        )
        {
            RunNotes
                .Of(caller.World)
                .Assume(
                    "http-check",
                    $"'balance.check' of '{caller.GroupName}' ejected a live replica of '{replica.GroupName}' "
                        + "that was too busy or slow, as an HTTP check does. HAProxy's default check only opens a "
                        + "connection, and would keep it."
                )
                .Count++;
        }
    }

    private bool OnReply(int index, int number, bool isHealthy)
    {
        if (index < 0 || !_targets[index].IsInFlight || _targets[index].CheckNumber != number)
        {
            return false;
        }

        // A draining replica is meant to leave, whatever the kind of check.
        if (
            isHealthy
            || _balancer.ReplicaAt(index).CurrentProcess is not IServiceProcess { IsDraining: false }
        )
        {
            CompleteCheck(index, isHealthy);
        }
        else
        {
            FailCheck(index);
        }

        return true;
    }

    private void CompleteCheck(int index, bool isGood)
    {
        Target target = _targets[index];
        target.IsInFlight = false;
        target.Timer.Set(_options.Inter);
        bool hasChanged = target.Health.RecordCheck(isGood);
        if (isGood && target.Health.IsHealthy)
        {
            // This also restores a replica that was removed because it was draining.
            _balancer.Include(index);
        }
        else if (hasChanged)
        {
            _balancer.Exclude(index);
            _onEjected(index);
        }
    }

    private sealed class Target(ProcessTimer timer, HealthTracker health)
    {
        public ProcessTimer Timer => timer;

        public HealthTracker Health => health;

        /// <summary>Whether a check is in flight.</summary>
        public bool IsInFlight { get; set; }

        /// <summary>The ID of the latest check.</summary>
        public int CheckNumber { get; set; }
    }
}
