using System.Net;
using System.Security.Cryptography;
using System.Text;
using Simulation.Applications.Servers.Native;
using Simulation.Kernel.Actors;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Servers;

/// <summary>A server outside any simulated world, for checking settings and for loading a schema.</summary>
/// <param name="date">The date and time in UTC at which it starts.</param>
internal sealed class StandaloneServer(ServerOptions options, ulong seed, DateTime date) : IDisposable
{
    private const int ClientCount = 8;

    private static readonly SimDuration FirstUptime = 1_000.Seconds;
    private static readonly SimDuration WaitMax = 300.Seconds;

    private readonly RandomStream _random = new(seed);
    private RunningServer? _server;
    private SimDuration _elapsed;

    public ServerFolder Folder { get; } = new();

    /// <summary>Starts a server and stops it again.</summary>
    /// <exception cref="ServerException">It does not start.</exception>
    public static void TryOut(ServerOptions options, FolderImage data, DateTime date)
    {
        using var standalone = new StandaloneServer(options, seed: 1, date);
        standalone.Start(data);
    }

    /// <summary>Runs clients that contend for locks.</summary>
    /// <returns>The hash of every reply, its time and the log, and the number of requests that had to wait.</returns>
    /// <exception cref="ServerException">The server does not start, keeps the turn or bypasses the disk.</exception>
    public static (string Transcript, int WaitCount) RunContention(
        ServerOptions options,
        ulong seed,
        int requests
    )
    {
        options =
            options is RedisOptions
                ? options with
                {
                    WrittenSettings = [new("appendonly", ["yes"])],
                }
                : options;
        DateTime date = SimTimeProvider.Epoch.UtcDateTime;
        using var standalone = new StandaloneServer(options, seed, date);
        var disk = new ProbeDisk();
        RunningServer server = standalone.Start(options.Engine.Template(options, date), disk);
        (string, int) result = standalone.Contend(server, requests);
        return server.Machine.LacksSymbol
                ? throw server.Machine.Failure("does not export the symbols that simlab needs to find races")
            : disk.HasLogWrite ? result
            : throw server.Machine.Failure("writes its log in a way that a power failure cannot undo");
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _server?.Dispose();
        Folder.Dispose();
    }

    /// <summary>Advances time until a condition holds. Returns false if it does not within five minutes.</summary>
    public bool RunUntil(Func<bool> isDone)
    {
        SimDuration deadline = _elapsed + WaitMax;
        while (!isDone())
        {
            if (_elapsed >= deadline || _server!.Machine.NextTurnAfter is not { } sleep)
            {
                return false;
            }

            _elapsed += sleep;
            _server.Machine.Run();
        }

        return true;
    }

    /// <summary>Shuts the server down cleanly.</summary>
    public void Stop()
    {
        _server!.Machine.Signal(_server.StopSignal);
        if (!RunUntil(() => _server.Machine.HasExited))
        {
            throw _server.Machine.Failure("did not stop");
        }
    }

    public RunningServer Start(FolderImage data, IServerDisk? disk = null)
    {
        Folder.ReplaceData(data);
        long startNanoseconds = (date - DateTime.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;
        var site = new ServerSite(options.Engine.Title, Folder, _random, () =>
            ((FirstUptime + _elapsed).Nanoseconds, startNanoseconds + _elapsed.Nanoseconds)
        );
        _server = options.Engine.Start(options, site, IPAddress.Loopback, ServerRole.Primary);
        _server.Machine.Syncs.Disk = disk;
        _server.Machine.Boot(_server.Socket);
        return _server.ReadStatus() is null ? throw _server.Machine.Failure("did not start") : _server;
    }

    private (string Transcript, int WaitCount) Contend(RunningServer server, int requests)
    {
        (ServerSession Session, IEnumerator<string> Script, bool IsWaiting)[] clients =
        [
            .. Enumerable
                .Range(0, ClientCount)
                .Select(_ =>
                    (
                        server.Connect(null, isReadOnly: false),
                        options.Engine.ContendedRequests(_random).GetEnumerator(),
                        false
                    )
                ),
        ];
        var transcript = new StringBuilder();
        int waitCount = 0;
        while (requests > 0)
        {
            _elapsed += new SimDuration(_random.NextBelow(2.Milliseconds.Nanoseconds));
            server.Machine.Syncs.Complete(ProbeDisk.Ticket);
            int index = _random.NextBelow(ClientCount);
            (ServerSession session, IEnumerator<string> script, bool wasWaiting) = clients[index];
            if (!wasWaiting && script.MoveNext())
            {
                session.Send(script.Current);
                requests--;
            }

            QueryResult? result = session.Poll();
            if (!session.IsOpen)
            {
                throw server.Machine.Failure("closed a connection");
            }

            clients[index].IsWaiting = result is null;
            waitCount += result is null && !wasWaiting ? 1 : 0;
            transcript.Append(result is null ? "" : $"{_elapsed.Nanoseconds} {index} {result}\n");
        }

        transcript.AppendJoin('\n', server.Machine.ReadLog().Where(line => !line.Contains(Folder.Root)));
        return (
            Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(transcript.ToString()))),
            waitCount
        );
    }

    /// <summary>A disk that only notes whether library.c sees the server's writes to its log.</summary>
    private sealed class ProbeDisk : IServerDisk
    {
        public const long Ticket = 1;

        public bool HasLogWrite { get; private set; }

        public void Record(string path, JournalEntry entry, ReadOnlyMemory<byte> oldBytes) =>
            HasLogWrite |= entry.Size > 0;

        public long Sync() => Ticket;

        public void CompleteSyncs() { }
    }
}
