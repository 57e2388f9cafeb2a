using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Caches;

/// <summary>
/// Sends invalidations. Cache nodes are invalidated first, because an application could otherwise fetch the
/// old value from them again. If a cache node does not respond, the applications are notified anyway, and
/// again when it acknowledges.
/// </summary>
/// <param name="layout">The cache's processes.</param>
/// <param name="self">The sending application.</param>
/// <param name="callContext">Sends its messages.</param>
/// <param name="resendTimer">The timer for resending unacknowledged invalidations.</param>
/// <param name="world">Provides message numbers, and the simulation time for metrics.</param>
internal sealed class InvalidationSender(
    CacheLayout layout,
    ProcessRef self,
    CallContext callContext,
    ProcessTimer resendTimer,
    World world
)
{
    private readonly InvalidationOptions _options = layout.Options.Invalidate;
    private readonly Dictionary<ProcessRef, InvalidationChannel> _channelsByTarget = [];
    private readonly List<InvalidationChannel> _channels = [];
    private readonly CallIdAllocator _callIds = CallIdAllocator.Of(world);
    private bool _isResendScheduled;

    private NearMetrics Metrics => layout.NearCacheMetrics!;

    /// <summary>The number of unacknowledged invalidations across all receivers.</summary>
    public int UnacknowledgedCount => _channels.Sum(channel => channel.Count);

    /// <summary>Starts invalidating a key that was, or may have been, written.</summary>
    /// <param name="key">The written key.</param>
    /// <param name="owners">The cache nodes that must delete it.</param>
    public void Publish(string key, IReadOnlyList<ProcessRef> owners)
    {
        if (_options.By != InvalidationRule.Reliable)
        {
            foreach (ProcessRef owner in owners)
            {
                callContext.Send(owner, new CacheMessage.Delete(key));
            }

            if (_options.By == InvalidationRule.Lossy)
            {
                NotifyApplications(new PublishedWrite(key, owners: 0));
            }

            return;
        }

        var write = new PublishedWrite(key, owners.Count);
        foreach (ProcessRef owner in owners)
        {
            Enqueue(owner, write);
        }

        if (owners.Count == 0)
        {
            NotifyApplications(write);
        }
    }

    /// <summary>
    /// Handles an acknowledgement. Notifies the applications once all of a write's cache nodes have replied.
    /// </summary>
    public void Acknowledge(ProcessRef source, int number)
    {
        if (
            !_channelsByTarget.TryGetValue(source, out InvalidationChannel? channel)
            || channel.Acknowledge(number) is not { } done
        )
        {
            return;
        }

        if (layout.IsCacheNode(source))
        {
            foreach (PublishedWrite write in done.Writes)
            {
                if (--write.PendingOwnerCount == 0)
                {
                    NotifyApplications(write);
                }
            }
        }
    }

    /// <summary>Resends unacknowledged invalidations when the timer fires.</summary>
    public void Resend()
    {
        _isResendScheduled = false;
        InvalidationChannel[] channels = [.. _channels];
        foreach (InvalidationChannel channel in channels)
        {
            int repeats = channel.IsResponsive ? channel.Count : Math.Min(channel.Count, 1);
            channel.IsResponsive = false;
            foreach (PendingInvalidation pending in channel.Pending.Take(repeats))
            {
                Metrics.InvalidationsResent.Add();
                callContext.Send(channel.Target, pending.Message);
            }

            if (layout.IsCacheNode(channel.Target))
            {
                NotifyApplicationsEarly(channel);
            }
        }

        ScheduleResend();
    }

    /// <summary>Notifies the applications without waiting for an unresponsive cache node.</summary>
    private void NotifyApplicationsEarly(InvalidationChannel channel)
    {
        foreach (
            PendingInvalidation pending in channel.Pending.Where(pending => !pending.WereApplicationsNotified)
        )
        {
            pending.WereApplicationsNotified = true;
            foreach (PublishedWrite write in pending.Writes)
            {
                NotifyApplications(write);
            }
        }
    }

    private void NotifyApplications(PublishedWrite write)
    {
        if (layout.Options.Near is null)
        {
            return;
        }

        foreach (ProcessRef application in layout.Applications)
        {
            if (ReferenceEquals(application, self))
            {
                continue;
            }

            if (_options.By == InvalidationRule.Reliable)
            {
                Enqueue(application, write);
            }
            else
            {
                callContext.Send(application, NewMessage(write.Key));
            }
        }
    }

    private void Enqueue(ProcessRef target, PublishedWrite write)
    {
        if (!_channelsByTarget.TryGetValue(target, out InvalidationChannel? channel))
        {
            channel = new InvalidationChannel(target);
            _channelsByTarget.Add(target, channel);
            _channels.Add(channel);
        }

        PendingInvalidation pending;
        if (channel.Count < _options.Limit)
        {
            pending = new PendingInvalidation(NewMessage(write.Key), [write]);
        }
        else
        {
            IReadOnlyList<PendingInvalidation> full = channel.TakeAll();
            Metrics.InvalidationOverflows.Add(full.Count);
            foreach (PendingInvalidation dropped in full)
            {
                layout.PendingPublishTimes.Remove(dropped.Message.Number);
            }

            pending = new PendingInvalidation(
                NewMessage(key: null),
                [.. full.SelectMany(dropped => dropped.Writes), write]
            );
        }

        channel.Add(pending);
        callContext.Send(target, pending.Message);
        ScheduleResend();
    }

    private CacheMessage.Invalidate NewMessage(string? key)
    {
        int number = _callIds.Next();
        Metrics.InvalidationsSent.Add();
        layout.PendingPublishTimes.Add(number, world.Loop.Now);
        return new CacheMessage.Invalidate(number, key, _options.By == InvalidationRule.Reliable);
    }

    private void ScheduleResend()
    {
        if (!_isResendScheduled && UnacknowledgedCount > 0)
        {
            _isResendScheduled = true;
            resendTimer.Set(_options.RepeatAfter);
        }
    }
}
