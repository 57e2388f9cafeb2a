using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Caches;

/// <summary>The invalidations that one receiver has not acknowledged yet, oldest first.</summary>
internal sealed class InvalidationChannel(ProcessRef target)
{
    private readonly Queue<PendingInvalidation> _pending = new();
    private readonly Dictionary<int, PendingInvalidation> _pendingByNumber = [];

    public ProcessRef Target => target;

    /// <summary>The invalidations to resend.</summary>
    public IEnumerable<PendingInvalidation> Pending => _pending.Where(pending => !pending.IsDone);

    /// <summary>
    /// Whether the receiver has replied since the last resend. If not, only one message is resent, as a
    /// probe.
    /// </summary>
    public bool IsResponsive { get; set; }

    /// <summary>The number of unacknowledged invalidations.</summary>
    public int Count => _pendingByNumber.Count;

    public void Add(PendingInvalidation pending)
    {
        _pending.Enqueue(pending);
        _pendingByNumber.Add(pending.Message.Number, pending);
    }

    /// <summary>
    /// Marks an invalidation as acknowledged and returns it. Returns null if it is no longer pending.
    /// </summary>
    public PendingInvalidation? Acknowledge(int number)
    {
        if (!_pendingByNumber.Remove(number, out PendingInvalidation? done))
        {
            return null;
        }

        IsResponsive = true;
        done.IsDone = true;
        while (_pending.TryPeek(out PendingInvalidation? first) && first.IsDone)
        {
            _pending.Dequeue();
        }

        return done;
    }

    /// <summary>
    /// Removes and returns all pending invalidations, so that one message can replace them.
    /// </summary>
    public IReadOnlyList<PendingInvalidation> TakeAll()
    {
        PendingInvalidation[] all = [.. Pending];
        _pending.Clear();
        _pendingByNumber.Clear();
        return all;
    }
}

/// <summary>An invalidation that a receiver has not acknowledged.</summary>
/// <param name="message">The message to resend.</param>
/// <param name="writes">The writes that the message covers.</param>
internal sealed class PendingInvalidation(
    CacheMessage.Invalidate message,
    IReadOnlyList<PublishedWrite> writes
)
{
    public CacheMessage.Invalidate Message => message;

    public IReadOnlyList<PublishedWrite> Writes => writes;

    public bool IsDone { get; set; }

    /// <summary>
    /// Whether the applications were notified without waiting for this receiver's acknowledgement.
    /// </summary>
    public bool WereApplicationsNotified { get; set; }
}

/// <summary>A write whose invalidation is in progress.</summary>
/// <param name="key">The written key.</param>
/// <param name="owners">The number of cache nodes that must acknowledge it.</param>
internal sealed class PublishedWrite(string key, int owners)
{
    public string Key => key;

    /// <summary>The number of cache nodes that have not acknowledged the invalidation.</summary>
    public int PendingOwnerCount { get; set; } = owners;
}
