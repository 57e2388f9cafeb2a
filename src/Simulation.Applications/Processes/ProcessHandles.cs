using System.Runtime.InteropServices;
using Simulation.Applications.Sockets;

namespace Simulation.Applications.Processes;

/// <summary>The files, database handles, listeners and sockets that a process has opened.</summary>
internal sealed class ProcessHandles
{
    private const int FirstPruneCount = 256;

    private readonly List<IDisposable> _handles = [];
    private readonly List<TcpSocket> _sockets = [];
    private int _pruneCount = FirstPruneCount;

    public void Add(IDisposable handle)
    {
        _handles.Add(handle);
        Prune();
    }

    public void Add(TcpSocket socket)
    {
        _sockets.Add(socket);
        Prune();
    }

    /// <summary>Returns the handles of a type, oldest first.</summary>
    public T[] Of<T>() => [.. _handles.OfType<T>()];

    /// <summary>Closes the handles, newest first, which also rolls back open SQLite transactions.</summary>
    public void CloseAll(bool closesSockets)
    {
        foreach (IDisposable handle in Enumerable.Reverse(_handles))
        {
            handle.Dispose();
        }

        foreach (TcpSocket socket in _sockets.Where(socket => closesSockets && !socket.IsClosed))
        {
            socket.Close(isAbortive: false);
        }

        _handles.Clear();
        _sockets.Clear();
    }

    /// <summary>Forgets the closed handles whenever the lists have doubled.</summary>
    private void Prune()
    {
        if (_handles.Count + _sockets.Count >= _pruneCount)
        {
            _handles.RemoveAll(handle => handle is SafeHandle { IsClosed: true });
            _sockets.RemoveAll(socket => socket.IsClosed);
            _pruneCount = FirstPruneCount + (2 * (_handles.Count + _sockets.Count));
        }
    }
}
