using Simulation.Applications.Servers;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp.Routing;

/// <summary>The ground truth about the messages that a broker should hold. It survives all faults.</summary>
internal sealed class MessageLedger
{
    private readonly Dictionary<long, AmqpMessage> _held = [];
    private readonly List<(SimTime At, Commit? Confirm)> _lost = [];

    /// <summary>The first confirm of each connection. A client reads no other before that one.</summary>
    public List<Commit> FirstConfirms { get; } = [];

    /// <summary>The lost messages whose confirms reached their publishers, each once.</summary>
    public IEnumerable<(SimTime Time, int Writes)> RolledBack =>
        _lost
            .Where(one => one.Confirm?.IsAcknowledged == true)
            .DistinctBy(one => one.Confirm)
            .Select(one => (one.At, 1));

    /// <summary>The restarts that lost messages, except those whose publishers still awaited a confirm.</summary>
    public IEnumerable<(SimTime At, int Count)> Losses =>
        _lost
            .Where(one => one.Confirm?.IsAcknowledged != false)
            .GroupBy(one => one.At, (at, all) => (at, all.Count()));

    public bool HasLostWithoutConfirms => _lost.Exists(one => one.Confirm is null);

    public bool HoldsConfirmed => _held.Values.Any(message => message.Confirm?.IsAcknowledged == true);

    public void Add(AmqpMessage message) => _held.Add(message.Id, message);

    /// <summary>Records a removal that an application asked for, such as by an acknowledgement or a TTL.</summary>
    public void Remove(AmqpMessage message) => _held.Remove(message.Id);

    /// <summary>Records the loss of the messages that a restart has not recovered, and returns their number.</summary>
    public int Reconcile(IReadOnlyList<AmqpMessage> recovered, SimTime now)
    {
        // A crash can undo a move to a dead-letter queue, so copies are compared by their first IDs.
        HashSet<long?> expected = [.. _held.Values.Select(message => message.FirstId)];
        AmqpMessage[] lost =
        [
            .. _held.Values.ExceptBy(recovered.Select(one => one.FirstId), one => one.FirstId),
        ];
        _lost.AddRange(lost.Select(message => (now, message.Confirm)));
        _held.Clear();
        foreach (AmqpMessage message in recovered.Where(one => expected.Contains(one.FirstId)))
        {
            Add(message);
        }

        return lost.Length;
    }
}
