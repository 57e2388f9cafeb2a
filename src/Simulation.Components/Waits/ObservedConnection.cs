using Simulation.Kernel.Time;

namespace Simulation.Components.Waits;

/// <summary>Reports the events of one connection to its link. Any received data counts as a reply.</summary>
internal sealed class ObservedConnection(ObservedLink link)
{
    private SimTime? _waitingSince;
    private SimTime _workedAt = link.Now;
    private bool _isClosed;

    /// <summary>Records that the application has started the handshake or sent data.</summary>
    public void OnSent()
    {
        link.UsedAt = link.Now;
        link.CountTransfer();
        if (_waitingSince is null && !_isClosed)
        {
            _waitingSince = link.Now;
            link.BeginWait();
        }
    }

    public void OnReceived()
    {
        _workedAt = link.Now;
        EndWait();
        link.OnAnswered();
        link.CountTransfer();
    }

    /// <summary>Records that the application has given up the connection.</summary>
    /// <param name="hasFailed">Whether the peer or the network had already ended it.</param>
    public void OnClosed(bool hasFailed)
    {
        // A client may send a last message as it closes, to which it expects no reply.
        if (!_isClosed && (hasFailed || _waitingSince < link.Now))
        {
            link.OnLost(_workedAt);
        }

        _isClosed = true;
        EndWait();
    }

    /// <summary>Records a reset or a timeout. The application does not notice that of an idle connection.</summary>
    public void OnFailed()
    {
        if (_waitingSince is not null)
        {
            OnClosed(hasFailed: true);
        }
    }

    public void EndWait()
    {
        if (_waitingSince is not null)
        {
            _waitingSince = null;
            link.EndWait();
        }
    }
}
