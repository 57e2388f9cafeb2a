using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.Services.Dissemination;

/// <summary>
/// Forwards new elements to all neighbours except the sender. With acknowledgements, it resends until each
/// neighbour replies, and resends all recovered elements after a crash.
/// </summary>
/// <remarks>
/// Source: Hadzilacos and Toueg, "A Modular Approach to Fault-Tolerant Broadcasts", Cornell TR 94-1425, 1994,
/// section 4.1 (diffusion).
/// </remarks>
internal sealed class Flooder(
    BroadcastOptions options,
    IReadOnlyList<int> neighbours,
    IReadOnlyList<ProcessRef> peers,
    BroadcastTracker tracker
) : Broadcaster(tracker)
{
    private readonly Dictionary<
        ProcessRef,
        OrderedDictionary<(string Key, Value Item), Element>
    > _unacknowledged = [];
    private ProcessTimer _resendTimer = null!;

    /// <inheritdoc/>
    protected override bool SendsAcks => options.Acknowledged;

    /// <inheritdoc/>
    protected override void OnRecovered(IReadOnlyList<Element> recovered)
    {
        _resendTimer = CreateTimer("repeat", Resend);
        if (options.Acknowledged && recovered.Count > 0)
        {
            Spread([.. recovered], source: null);
        }
    }

    /// <inheritdoc/>
    protected override void Spread(Element[] added, ProcessRef? source)
    {
        foreach (ProcessRef neighbour in neighbours.Select(index => peers[index]))
        {
            if (ReferenceEquals(neighbour, source))
            {
                continue;
            }

            SendElements(neighbour, added);
            if (options.Acknowledged)
            {
                TrackUnacknowledged(neighbour, added);
            }
        }
    }

    /// <inheritdoc/>
    protected override void OnAck(ProcessRef source, GossipAck ack)
    {
        if (
            _unacknowledged.TryGetValue(
                source,
                out OrderedDictionary<(string Key, Value Item), Element>? open
            )
        )
        {
            foreach (Element element in ack.Elements)
            {
                open.Remove((element.Key, element.Item));
            }
        }
    }

    private void Resend()
    {
        bool isOpen = false;
        foreach (ProcessRef neighbour in neighbours.Select(index => peers[index]))
        {
            if (_unacknowledged.GetValueOrDefault(neighbour) is { Count: > 0 } open)
            {
                isOpen = true;
                SendElements(neighbour, [.. open.Values]);
            }
        }

        if (isOpen)
        {
            _resendTimer.Set(options.RepeatAfter);
        }
    }

    private void TrackUnacknowledged(ProcessRef neighbour, Element[] added)
    {
        if (
            !_unacknowledged.TryGetValue(
                neighbour,
                out OrderedDictionary<(string Key, Value Item), Element>? open
            )
        )
        {
            open = [];
            _unacknowledged.Add(neighbour, open);
        }

        foreach (Element element in added)
        {
            open.TryAdd((element.Key, element.Item), element);
        }

        if (!_resendTimer.IsSet)
        {
            _resendTimer.Set(options.RepeatAfter);
        }
    }
}
