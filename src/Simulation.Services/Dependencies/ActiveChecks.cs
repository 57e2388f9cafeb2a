using Simulation.Components.Calls;
using Simulation.Components.Services.Balancing;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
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
            CompleteCheck(index, isGood: false);
            return;
        }

        due.IsInFlight = true;
        due.Timer.Set(_options.Timeout ?? _options.Inter);
        if (_options.By == CheckMethod.Connect)
        {
            Connect(index);
            return;
        }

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
    }

    /// <summary>Handles the reply to a health probe.</summary>
    public void OnReply(int index, HealthAnswer answer) => OnReply(index, answer.Number, answer.IsHealthy);

    /// <summary>Handles the reply to a read. A redirect counts as healthy.</summary>
    /// <returns>Whether the read was a check.</returns>
    public bool TryHandleReply(int index, KvReply reply) =>
        _readIds is not null && OnReply(index, reply.Operation, reply.Status != KvStatus.Refused);

    /// <summary>Whether the checks have ejected every discovered replica.</summary>
    public bool HasEjectedAll()
    {
        for (int index = 0; index < _targets.Length; index++)
        {
            if (_targets[index].Health.IsHealthy && _balancer.IsDiscovered(index))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Opens a connection. The check times out if nothing answers.</summary>
    private void Connect(int index)
    {
        (ProcessRef caller, ProcessRef replica) = (_callContext.Address, _balancer.ReplicaAt(index));
        Network network = caller.World.Network;
        if (network.Connects(caller, replica) && !replica.Node.IsMachineDown)
        {
            CompleteCheck(
                index,
                replica
                    is { AcceptsConnections: true, CurrentProcess: not IServiceProcess { IsStarting: true } }
            );
        }
        else if (network.Refuses(caller, replica))
        {
            CompleteCheck(index, isGood: false);
        }
    }

    private bool OnReply(int index, int number, bool isHealthy)
    {
        if (index < 0 || !_targets[index].IsInFlight || _targets[index].CheckNumber != number)
        {
            return false;
        }

        CompleteCheck(index, isHealthy);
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
