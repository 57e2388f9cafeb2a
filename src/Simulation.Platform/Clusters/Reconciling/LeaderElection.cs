using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters.Reconciling;

/// <summary>
/// Elects a leader through a lease object. A leader that cannot renew the lease steps down before it expires.
/// Each candidate uses its own clock and only checks whether the lease changes.
/// </summary>
/// <remarks>Source: Kubernetes, client-go, tools/leaderelection/leaderelection.go.</remarks>
internal sealed class LeaderElection(
    IApiHost host,
    ApiClient api,
    string lease,
    LeaderElectionOptions options,
    Action<bool> onChange
)
{
    private readonly string _identity =
        $"{host.Address.Name}-{host.Address.Incarnation.ToString(System.Globalization.CultureInfo.InvariantCulture)}";

    private ProcessTimer _retryTimer = null!;
    private LeaseObject? _observedLease;
    private SimTime _observedAt;
    private SimTime _renewedAt;

    public bool IsLeading { get; private set; }

    public void Start()
    {
        _retryTimer = host.CreateTimer("lease", AcquireOrRenew);
        AcquireOrRenew();
    }

    private void AcquireOrRenew()
    {
        api.CheckTimeouts();
        // The deadline starts at the first attempt after a renewal.
        SimDuration left = _renewedAt + options.RetryPeriod + options.RenewDeadline - host.Monotonic;
        if (IsLeading && left <= SimDuration.Zero)
        {
            SetLeading(isLeading: false);
        }

        if (IsLeading)
        {
            SimTime sentAt = host.Monotonic;
            api.Write(
                new ObjectWrite(WriteVerb.Update, _observedLease! with { RenewedAt = sentAt }),
                result => OnRenewed(result, sentAt)
            );
            _retryTimer.Set(left < options.RetryPeriod ? left : options.RetryPeriod);
            return;
        }

        api.Write(new ObjectWrite(WriteVerb.Read, new LeaseObject(lease)), OnRead);
        _retryTimer.Set(
            options.RetryPeriod
                + new SimDuration(host.Random.NextBelow((options.RetryPeriod * 6).Nanoseconds / 5))
        );
    }

    private void OnRenewed(WriteResult result, SimTime sentAt)
    {
        if (result.Status == WriteStatus.Done && IsLeading)
        {
            Observe((LeaseObject)result.Object!);
            _renewedAt = sentAt;
        }
        else if (result is { Status: WriteStatus.Conflict, Object: LeaseObject other })
        {
            Observe(other);
            if (other.Holder != _identity && IsLeading)
            {
                SetLeading(isLeading: false);
            }
        }
    }

    private void OnRead(WriteResult result)
    {
        if (IsLeading || result.Status is not (WriteStatus.Done or WriteStatus.NotFound))
        {
            return;
        }

        var found = (LeaseObject?)result.Object;
        if (found is not null)
        {
            Observe(found);
            if (
                found.Holder.Length > 0
                && found.Holder != _identity
                && host.Monotonic - _observedAt < options.LeaseDuration
            )
            {
                return;
            }
        }

        SimTime sentAt = host.Monotonic;
        LeaseObject own = (found ?? new LeaseObject(lease)) with
        {
            Holder = _identity,
            RenewedAt = sentAt,
            Term = (found?.Term ?? 0) + 1,
        };
        WriteVerb verb = found is null ? WriteVerb.Create : WriteVerb.Update;
        api.Write(new ObjectWrite(verb, own), taken => OnAcquired(taken, sentAt));
    }

    private void OnAcquired(WriteResult result, SimTime sentAt)
    {
        if (result.Status == WriteStatus.Done && !IsLeading)
        {
            Observe((LeaseObject)result.Object!);
            _renewedAt = sentAt;
            SetLeading(isLeading: true);
        }
    }

    private void Observe(LeaseObject found)
    {
        if (_observedLease?.Revision != found.Revision)
        {
            _observedLease = found;
            _observedAt = host.Monotonic;
        }
    }

    private void SetLeading(bool isLeading)
    {
        IsLeading = isLeading;
        onChange(isLeading);
    }
}
