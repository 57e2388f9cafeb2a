using System.Net;
using System.Security.Cryptography;
using System.Text;
using Simulation.Applications.Servers.Native;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Servers;

/// <summary>A server outside any simulated world, for checking an installation or a scenario's settings.</summary>
internal sealed class StandaloneServer : IDisposable
{
    private const int ClientCount = 8;
    private const long StartUnixNanoseconds = 1_900_000_000_000_000_000;

    private readonly ServerFolder _folder = new();
    private readonly ServerOptions _options;
    private readonly RandomStream _random;
    private RunningServer? _server;
    private SimDuration _uptime = 1_000.Seconds;

    private StandaloneServer(ServerOptions options, ulong seed) => (_options, _random) = (options, new(seed));

    /// <summary>Starts a server and stops it again.</summary>
    /// <exception cref="ServerException">It does not start.</exception>
    public static void TryOut(ServerOptions options)
    {
        using var standalone = new StandaloneServer(options, seed: 1);
        standalone.Start();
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
        options = options is RedisOptions ? options with { Settings = [new("appendonly", "yes")] } : options;
        using var standalone = new StandaloneServer(options, seed);
        var disk = new ProbeDisk();
        RunningServer server = standalone.Start(disk);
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
        _folder.Dispose();
    }

    private RunningServer Start(IServerDisk? disk = null)
    {
        _folder.ReplaceData(_options.Engine.Template(_options));
        var site = new ServerSite(
            _options.Engine.Title,
            _folder,
            _random,
            () => (_uptime.Nanoseconds, StartUnixNanoseconds + _uptime.Nanoseconds)
        );
        _server = _options.Engine.Start(_options, site, IPAddress.Loopback, ServerRole.Primary);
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
                        _options.Engine.ContendedRequests(_random).GetEnumerator(),
                        false
                    )
                ),
        ];
        var transcript = new StringBuilder();
        int waitCount = 0;
        while (requests > 0)
        {
            _uptime += new SimDuration(_random.NextBelow(2.Milliseconds.Nanoseconds));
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
            transcript.Append(result is null ? "" : $"{_uptime.Nanoseconds} {index} {result}\n");
        }

        transcript.AppendJoin('\n', server.Machine.ReadLog().Where(line => !line.Contains(_folder.Root)));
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
