using Simulation.Kernel.Networking;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// A channel to another worker. It sends record buffers as credit allows, in order with barriers and
/// watermarks.
/// </summary>
internal sealed class OutputChannel(Connection connection, int credit)
{
    private readonly Queue<object> _sendQueue = new();
    private int _credit = credit;

    public Connection Connection => connection;

    /// <summary>The number of buffers waiting for credit.</summary>
    public int Backlog { get; private set; }

    /// <summary>Sends a buffer once there is credit for it.</summary>
    public void Send(RecordBuffer records)
    {
        Backlog++;
        _sendQueue.Enqueue(records);
        Flush();
    }

    /// <summary>Sends a control message after all earlier records. It needs no credit.</summary>
    public void SendControl(object mark)
    {
        _sendQueue.Enqueue(mark);
        Flush();
    }

    /// <summary>Adds credit and sends waiting buffers.</summary>
    public void AddCredit(CreditGiven given)
    {
        _credit += given.Count;
        Flush();
    }

    private void Flush()
    {
        while (_sendQueue.TryPeek(out object? next) && (next is not RecordBuffer || _credit > 0))
        {
            _sendQueue.Dequeue();
            if (next is RecordBuffer records)
            {
                _credit--;
                Backlog--;
                connection.Send(new BufferSent(records, Backlog));
            }
            else
            {
                connection.Send(next);
            }
        }
    }
}
