using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Chain;

/// <summary>A lease during which a replica knows that the chain has not moved on without it.</summary>
/// <remarks>Source: Gray and Cheriton, "Leases", SOSP 1989.</remarks>
internal sealed class ChainLease
{
    private readonly IProcessContext _context;
    private readonly SimDuration _duration;
    private readonly ProcessTimer _expiryTimer;
    private SimTime? _requestedAt;

    /// <summary>Creates a lease that is not yet held.</summary>
    /// <param name="context">The replica.</param>
    /// <param name="duration">The lease duration, measured from the request to the master.</param>
    public ChainLease(IProcessContext context, SimDuration duration)
    {
        _context = context;
        _duration = duration;
        _expiryTimer = context.CreateTimer("lease-end", () => _requestedAt = null);
    }

    /// <summary>Whether the lease is valid. The clock ends it if the timer is late, as it is after a pause.</summary>
    public bool IsHeld =>
        _requestedAt is { } from && _expiryTimer.IsSet && _context.Monotonic - from < _duration;

    /// <summary>Whether the lease should be renewed.</summary>
    public bool NeedsRenewal => !IsHeld || _context.Monotonic - _requestedAt > _duration / 4;

    /// <summary>Renews the lease after the master has returned the configuration.</summary>
    /// <param name="requestedAt">The local time of the request, at which the lease starts.</param>
    public void Renew(SimTime requestedAt)
    {
        _requestedAt = requestedAt;
        SimDuration left = _duration - (_context.Monotonic - requestedAt);
        if (left > SimDuration.Zero)
        {
            _expiryTimer.Set(left);
        }
    }
}
