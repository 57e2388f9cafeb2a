using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Components.Extensions;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Clusters.Serving;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Operators;

/// <summary>
/// One instance of an operator. It watches objects and runs the reconciler on those affected by a change.
/// </summary>
internal sealed class OperatorHost(
    int index,
    string name,
    IReadOnlyList<ProcessRef> servers,
    OperatorOptions options,
    OperatorControl control
) : ApiProcess
{
    /// <summary>The role of the node that runs the active instance.</summary>
    public const string Role = "operator";

    /// <summary>The event emitted when an instance becomes the leader.</summary>
    public const string ElectedEvent = "operator-elected";

    private static readonly SimDuration TimeoutCheckInterval = 10.Seconds;
    private static readonly SimDuration RestartTime = 1.Seconds;
    private static readonly SimDuration CatchUpTime = 5.Seconds;

    private readonly Selection[] _watchedKinds =
    [
        new(options.Resource),
        new(Pod.KindName),
        new(VolumeClaim.KindName),
        new(Backup.KindName),
        new(Deployment.KindName),
    ];

    private ApiClient _api = null!;
    private Controller _controller = null!;
    private StaleCacheGuard _reconciler = null!;
    private OperatorMeters _meters = null!;
    private ProcessTimer _resyncTimer = null!;
    private ProcessTimer? _timeoutTimer;
    private bool _isActive;
    private bool _hasSynced;

    /// <inheritdoc/>
    protected override ApiClient Api => _api;

    /// <inheritdoc/>
    public override string Describe() => _isActive ? "acts" : "waits for the lease";

    /// <summary>Connects to a different API server on each start, as if through a load balancer.</summary>
    protected override void OnStart()
    {
        control.SetActive(Address, isActive: false);
        _api = new ApiClient(this, servers, index + Address.Incarnation) { OnUpdated = ProcessQueue };
        _api.View.OnChange = OnChanged;
        IReconciler inner = options.Reconciler is { } own
            ? new UserReconciler(UserClass<IReconciler>.Create(own.Type, own.Assembly))
            : new StatefulGroup(options.Deployment, options.Backup, () => Now);
        _reconciler = new StaleCacheGuard(
            inner,
            options.Reads == OperatorReads.Server ? _api : null,
            options.Fencing
        )
        {
            Owner = Address,
        };
        _controller = new Controller(
            this,
            _api,
            _reconciler,
            new ControllerOptions { Workers = options.Workers },
            new ControllerMeters(World.Metrics, name, options.Resource)
        );
        _meters = new OperatorMeters(World, name);
        _controller.OnReconciled = _meters.OnReconciled;
        _controller.OnWritten = OnWritten;
        _controller.OnWriting = OnWriting;
        _reconciler.OnRead = _controller.AddAfter;
        _resyncTimer = CreateTimer("resync", Resync);
        if (options.Replicas == 1)
        {
            _timeoutTimer = CreateTimer("patience", CheckTimeouts);
            _timeoutTimer.Set(TimeoutCheckInterval);
            OnElected(isLeading: true);
            return;
        }

        _api.Watch([]);
        new LeaderElection(this, _api, name, options.LeaderElection, OnElected).Start();
    }

    private void OnElected(bool isLeading)
    {
        if (isLeading)
        {
            Announce(ElectedEvent, Address.Name);
            Activate();
        }
        else if (options.Planted != PlantedOperatorBug.IgnoreLease)
        {
            Deactivate();
        }
    }

    private void Activate()
    {
        _isActive = true;
        TakeRole(Role);
        control.SetActive(Address, isActive: true);
        _api.Watch(_watchedKinds);
        _resyncTimer.Set(options.Resync);
        if (control.StaleList is { } stale)
        {
            control.StaleList = null;
            _api.Mute(CatchUpTime);
            _api.View.Replace(stale.Revision, stale.Objects);
            ProcessQueue();
        }
    }

    private void OnWriting(ObjectWrite write)
    {
        if (write is { Verb: WriteVerb.Delete, Object: VolumeClaim claim })
        {
            ClusterObject? group = _api.View.Find(new ObjectKey(options.Resource, claim.Group));
            control.Deletes.Add(new VolumeDelete(Address, claim.Name, group, World.Loop.Now));
        }

        FireDueTriggers(isSending: true);
    }

    private void OnWritten(WriteStatus status)
    {
        if (status != WriteStatus.Lost)
        {
            control.Deletes.RemoveAll(one => ReferenceEquals(one.Sender, Address));
        }

        if (status != WriteStatus.Done)
        {
            return;
        }

        _meters.Writes.Add();
        control.Triggers.ForEach(trigger => trigger.CountWrite());
        FireDueTriggers(isSending: false);
    }

    private void FireDueTriggers(bool isSending)
    {
        foreach (WriteTrigger trigger in control.Triggers)
        {
            if (_isActive && trigger.TryFire(isSending))
            {
                Inject(trigger);
            }
        }
    }

    private void Inject(WriteTrigger trigger)
    {
        switch (trigger.Pattern)
        {
            case OperatorFaultPattern.Crash:
                trigger.OnInjected();
                // The process stops only after this message, so prevent it from sending its next write.
                Deactivate();
                Abort(trigger.Gap);
                break;
            case OperatorFaultPattern.StaleStart:
                var stale = new ObjectSnapshot(
                    _api.View.Revision,
                    [.. _watchedKinds.SelectMany(kind => _api.View.All(kind.Kind))]
                );
                CreateTimer("stale-start", () =>
                    {
                        trigger.OnInjected();
                        control.StaleList = stale;
                        Abort(RestartTime);
                    })
                    .Set(trigger.Gap);
                break;
            case OperatorFaultPattern.MissedEvents:
                trigger.OnInjected();
                _api.Mute(trigger.Gap);
                break;
            default:
                throw new InvariantViolation("every pattern has a case");
        }
    }

    /// <summary>Stops reconciling and discards all cached state, as a restart would.</summary>
    private void Deactivate()
    {
        _isActive = false;
        TakeRole("");
        control.SetActive(Address, isActive: false);
        _hasSynced = false;
        _resyncTimer.Cancel();
        _api.Reset();
        _reconciler.Clear();
        _controller.Clear();
    }

    private void CheckTimeouts()
    {
        _api.CheckTimeouts();
        _timeoutTimer!.Set(TimeoutCheckInterval);
    }

    private void Resync()
    {
        foreach (ClusterObject one in _api.View.All(options.Resource))
        {
            _controller.Add(one.Key);
        }

        _controller.ProcessQueue();
        _resyncTimer.Set(options.Resync);
    }

    private void ProcessQueue()
    {
        _hasSynced |= _api.View.IsComplete;
        _controller.ProcessQueue();
    }

    private void OnChanged(ClusterObject? before, ClusterObject? after)
    {
        if (options.Planted == PlantedOperatorBug.EdgeTriggered && !_hasSynced)
        {
            return;
        }

        ClusterObject changed = after ?? before!;
        ObjectKey? affected =
            changed.Kind == options.Resource ? changed.Key
            : changed is VolumeClaim claim ? new ObjectKey(options.Resource, claim.Group)
            : changed.Owner;
        if (affected is not { } key || key.Kind != options.Resource)
        {
            return;
        }

        _controller.Add(key);
        if (
            before is null
            || after is null
            || before with { Revision = after.Revision, Finalizers = after.Finalizers } != after
        )
        {
            _meters.OnChanged(key);
        }
    }
}
