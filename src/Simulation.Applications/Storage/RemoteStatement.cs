using System.Data.Common;
using System.Runtime.InteropServices;
using Simulation.Applications.Processes;
using Simulation.Applications.Threading;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Runtime;

namespace Simulation.Applications.Storage;

/// <summary>
/// Runs one SQL statement as a round trip to a database server, and blocks the application's thread meanwhile.
/// </summary>
/// <remarks>
/// A write runs when its request arrives, so it takes effect even if the reply is lost. A query runs when its reply
/// arrives, so that it holds no lock while the reply is in flight.
/// </remarks>
internal sealed class RemoteStatement
{
    private const int IOError = 10;
    private const int Row = 100;
    private const int Done = 101;

    /// <summary>The interval of lock attempts. Closing a reader or a connection wakes no waiter.</summary>
    private static readonly SimDuration LockPollInterval = 20.Milliseconds;

    private readonly SqliteServer _server;
    private readonly SqliteStep _step;
    private readonly SqliteSession _session;
    private readonly ApplicationProcess _client = ApplicationProcess.Current;
    private readonly SimTime? _deadline;

    /// <summary>Prepares the round trip. Must be called on an application thread.</summary>
    public RemoteStatement(SqliteServer server, SqliteStep step)
    {
        SimThread.Current.ThrowIfEnded();
        (_server, _step) = (server, step);
        _session = server.SessionOf(HandleOf(step.Command.Connection!));
        int seconds = step.Command.CommandTimeout;
        _deadline = seconds > 0 ? _client.Threads.DeadlineAfter(seconds * 1000L) : null;
    }

    private SqliteLibrary Library => _server.Database.Library;

    /// <summary>Runs the statement, and returns SQLite's result code.</summary>
    /// <exception cref="DbException">The round trip failed. A write may or may not have taken effect.</exception>
    public int Run()
    {
        string text = Library.TextOf(_step.Statement).Trim();
        if (StartsWith(text, "ROLLBACK") && !text.Contains(" TO ", StringComparison.OrdinalIgnoreCase))
        {
            return RollBack();
        }

        if (StartsWith(text, "BEGIN"))
        {
            _session.AbortReason = null;
        }

        if (_session.AbortReason is { } reason)
        {
            throw Error($"{reason}, and the transaction has ended");
        }

        // A reader runs its remaining statements when it is disposed, and ignores their errors.
        if (ReferenceEquals(_session.AnsweredReader, _step.Reader))
        {
            int result = _step.Run();
            _server.RecordActivity(_session, _client);
            return result;
        }

        return RoundTrip(new SqlRequest(text, Library.IsQuery(_step.Statement)));
    }

    private static bool StartsWith(string text, string keyword) =>
        text.StartsWith(keyword, StringComparison.OrdinalIgnoreCase);

    private static SafeHandle HandleOf(DbConnection connection)
    {
        using var _ = HookTable.Suspend();
        return (SafeHandle)connection.GetType().GetProperty("Handle")!.GetValue(connection)!;
    }

    /// <summary>Rolls back at once. This never fails, because an error would hide the one that caused it.</summary>
    private int RollBack()
    {
        bool hasEnded = _session.AbortReason is not null;
        _session.AbortReason = null;
        int result = hasEnded ? Done : _step.Run();
        _server.WakeLockWaiters();
        return result;
    }

    private int RoundTrip(SqlRequest request)
    {
        bool wasInTransaction = _session.IsInTransaction;
        SqliteLink link = _server.RentLink(_client);
        link.Send(request);
        int? result = request.IsQuery ? Query(link) : Write(link);
        if (result is { } code && _session.AbortReason is null)
        {
            _session.UnfinishedWrite = null;
            _session.AnsweredReader = Library.ReturnsRows(_step.Statement) ? _step.Reader : null;
            _server.ReturnLink(link);
            return code;
        }

        string reason = _session.AbortReason
            ?? link.Cause switch
            {
                ResetCause.None => $"the command timed out after {_step.Command.CommandTimeout} s",
                ResetCause.Refused => "the connection was refused",
                _ => "the connection was lost",
            };
        link.Abort();
        _session.Abort(reason);
        _session.AbortReason = wasInTransaction ? reason : null;
        _server.WakeLockWaiters();
        throw Error(reason);
    }

    /// <summary>Returns the result code, or null if the round trip failed.</summary>
    private int? Query(SqliteLink link) =>
        link.WaitForReply(_deadline) ? Execute(link, isAnswered: true) : null;

    /// <summary>Returns the result code, or null if the round trip failed.</summary>
    private int? Write(SqliteLink link)
    {
        if (!link.WaitForArrival(_deadline) || Execute(link, isAnswered: false) is not { } result)
        {
            return null;
        }

        link.Reply();
        _server.WakeLockWaiters();
        return link.WaitForReply(_deadline) ? result : null;
    }

    /// <summary>Runs the statement as soon as it gets its locks. Returns null if it did not run.</summary>
    private int? Execute(SqliteLink link, bool isAnswered)
    {
        while (_session.AbortReason is null)
        {
            if (!link.IsServed)
            {
                // The server has crashed, which the client learns only from a reset or its timeout.
                link.WaitForReset(_deadline);
                return null;
            }

            if (TryStep() is { } result)
            {
                _session.UnfinishedWrite = result == Row && !isAnswered ? _step.Statement : null;
                _server.RecordActivity(_session, _client);
                return result;
            }

            _server.RecordActivity(_session, _client);
            SimTime now = _client.Threads.Now;
            if (now >= _deadline)
            {
                return null;
            }

            _client.Host.Scheduler.Waiters.Wait(_server, now + LockPollInterval);
        }

        return null;
    }

    /// <summary>Returns the statement's result code, or null if it must wait for a lock or the server.</summary>
    private int? TryStep()
    {
        if (_server.Address.Node.State == NodeState.Paused || !_server.Database.TryFinishErasing())
        {
            return null;
        }

        int result = _step.Run();
        if (!SqliteLibrary.IsLocked(result))
        {
            return result;
        }

        Library.Reset(_step.Statement);
        return null;
    }

    /// <summary>Returns an exception of the application's own <c>SqliteException</c> type.</summary>
    private DbException Error(string reason)
    {
        using var _ = HookTable.Suspend();
        Type type = _step
            .Reader.GetType()
            .Assembly.GetType($"{SqliteRewriter.AssemblyName}.SqliteException")!;
        string message =
            $"SQLite Error {IOError}: database '{_server.Name}' on {_server.Address.Node.Name}: {reason}.";
        return (DbException)Activator.CreateInstance(type, message, IOError)!;
    }
}
