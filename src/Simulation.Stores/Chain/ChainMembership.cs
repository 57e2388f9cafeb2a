using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Configuration;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Chain;

/// <summary>
/// Maintains a replica's view of the chain. Reads the configuration from the master, joins the chain and
/// removes unresponsive neighbours.
/// </summary>
internal sealed class ChainMembership
{
    /// <summary>The key of the master's register that holds the configuration.</summary>
    private const string ConfigurationKey = "configuration";

    private readonly IProcessContext _context;
    private readonly ChainOptions _options;
    private readonly int _replicaIndex;
    private readonly ChainLog _log;
    private readonly RegisterClient _masterClient;
    private readonly ChainLease _lease;
    private readonly ProcessTimer _activationTimer;
    private readonly Action _onAdopted;
    private readonly SimTime[] _lastContactAt;
    private SimTime _lastTickAt;
    private SimTime _adoptedAt;
    private long _lastRemovalEpoch;

    /// <summary>Starts with the initial configuration, which may be out of date.</summary>
    /// <param name="context">The replica.</param>
    /// <param name="options">The timeouts and lease duration.</param>
    /// <param name="index">The replica's index.</param>
    /// <param name="size">The number of replicas.</param>
    /// <param name="master">The connection to the configuration master.</param>
    /// <param name="log">The replica's log.</param>
    /// <param name="adopted">Called when the configuration changes.</param>
    /// <param name="activated">Called when the leases of removed replicas have expired, so that the tail may
    /// commit.</param>
    public ChainMembership(
        IProcessContext context,
        ChainOptions options,
        int index,
        int size,
        RegisterClient master,
        ChainLog log,
        Action adopted,
        Action activated
    )
    {
        _context = context;
        _options = options;
        _replicaIndex = index;
        _masterClient = master;
        _log = log;
        _onAdopted = adopted;
        _lease = new ChainLease(context, options.Lease);
        _activationTimer = context.CreateTimer("activation", activated);
        _lastContactAt = new SimTime[size];
        Array.Fill(_lastContactAt, context.Monotonic);
        _lastTickAt = context.Monotonic;
        Chain = ChainConfiguration.Initial(size);
    }

    /// <summary>The latest known configuration.</summary>
    public ChainConfiguration Chain { get; private set; }

    /// <summary>Whether this replica has received a configuration from the master since it started.</summary>
    public bool HasConfiguration { get; private set; }

    /// <summary>The index of the predecessor, or null if there is none.</summary>
    public int? Predecessor => Chain.PredecessorOf(_replicaIndex);

    /// <summary>The index of the successor, or null if there is none.</summary>
    public int? Successor => Chain.SuccessorOf(_replicaIndex);

    public bool IsMember => Chain.Find(_replicaIndex) is not null;

    public bool IsHead => Chain.Head == _replicaIndex;

    public bool IsTail => Chain.Tail == _replicaIndex;

    /// <summary>
    /// Whether this replica holds a lease, so that the chain cannot have moved on without it.
    /// </summary>
    public bool HasLease => _lease.IsHeld;

    /// <summary>Whether the leases of all removed replicas have expired.</summary>
    public bool IsActive => !_activationTimer.IsSet;

    /// <summary>Requests the configuration from the master.</summary>
    public void RefreshConfiguration() => _masterClient.Read(ConfigurationKey);

    /// <summary>
    /// Records a message from a peer, and refreshes the configuration if the peer's epoch is newer.
    /// </summary>
    public void OnPeerMessage(int source, long epoch)
    {
        _lastContactAt[source] = _context.Monotonic;
        if (epoch > Chain.Epoch && !_masterClient.HasPendingRequest)
        {
            RefreshConfiguration();
        }
    }

    /// <summary>Renews the lease, joins the chain or removes an unresponsive neighbour, as needed.</summary>
    public void Maintain()
    {
        // After this process was paused, all peers appear unresponsive, so restart their timeouts.
        if (_context.Monotonic - _lastTickAt > _options.SuspectAfter / 2)
        {
            Array.Fill(_lastContactAt, _context.Monotonic);
        }

        _lastTickAt = _context.Monotonic;
        if (_masterClient.HasPendingRequest)
        {
            RetryRequest();
        }
        else if (NextConfiguration() is { } next)
        {
            _masterClient.CompareAndSet(ConfigurationKey, Chain.ToValue(), next.ToValue());
        }
        else if (_lease.NeedsRenewal)
        {
            RefreshConfiguration();
        }
    }

    /// <summary>Handles a reply from the master, ignoring stale ones.</summary>
    public void OnMasterReply(KvReply reply)
    {
        if (_masterClient.TryHandle(reply, out RegisterResult answer))
        {
            Adopt(ChainConfiguration.From(answer.Content, _lastContactAt.Length));
            if (!answer.IsOwn)
            {
                _lease.Renew(answer.AskedAt);
            }
        }
    }

    private void RetryRequest()
    {
        if (_masterClient.IsOlderThan(_options.SuspectAfter))
        {
            // A reply this late would grant a lease that has already expired.
            _masterClient.SwitchReplica();
            RefreshConfiguration();
        }
        else
        {
            _masterClient.ResendIfTimedOut(_options.HeartbeatInterval * 3);
        }
    }

    private ChainConfiguration? NextConfiguration()
    {
        if (!HasLease)
        {
            return null;
        }

        if (!IsMember)
        {
            // Wait before rejoining. A replica that is still unreachable would be removed again immediately.
            return _context.Monotonic - _adoptedAt > _options.SuspectAfter
                ? Chain.WithTail(_replicaIndex)
                : null;
        }

        if (_log.IsDamaged)
        {
            // Other replicas rely on the lost updates. Leave the chain, then rejoin as an empty tail.
            return Chain.Members.Count > 1 ? Chain.Without(_replicaIndex) : null;
        }

        if (Successor is { } successor && IsSuspected(successor))
        {
            return Chain.Without(successor);
        }

        return Predecessor is { } predecessor && IsSuspected(predecessor) && _log.IsComplete
            ? Chain.Without(predecessor)
            : null;
    }

    private bool IsSuspected(int neighbour) =>
        _context.Monotonic - _lastContactAt[neighbour] > _options.SuspectAfter;

    private void Adopt(ChainConfiguration next)
    {
        if (HasConfiguration && next.Epoch <= Chain.Epoch)
        {
            return;
        }

        HasConfiguration = true;
        Chain = next;
        _adoptedAt = _context.Monotonic;
        Array.Fill(_lastContactAt, _context.Monotonic);
        if (next.LastRemoval > _lastRemovalEpoch)
        {
            _lastRemovalEpoch = next.LastRemoval;
            _activationTimer.Set(_options.Lease + _options.ClockErrorMax);
        }

        _onAdopted();
    }
}
