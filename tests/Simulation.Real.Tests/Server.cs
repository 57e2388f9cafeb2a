using System.Diagnostics;
using Simulation.Language.Format;
using Simulation.Real.Guarding;
using Simulation.Real.Targets;
using Simulation.Testing;

namespace Simulation.Real.Tests;

/// <summary>A server that the test starts itself, so that simlab treats it as external.</summary>
internal sealed class Server : IAsyncDisposable
{
    private readonly Guard _guard;
    private readonly StartedServer _server;

    private Server(Guard guard, StartedServer server) => (_guard, _server) = (guard, server);

    public int Port => _server.Address.Port;

    /// <summary>The last lines of the server log.</summary>
    public string Log => _server.LastLogLines;

    /// <summary>Returns the path of the server program. Fails the test if it is not installed.</summary>
    public static string Program(RealLanguage language)
    {
        string name = language switch
        {
            RealLanguage.Postgres => "postgres",
            RealLanguage.Redis => "redis-server",
            RealLanguage.Etcd => "etcd",
            RealLanguage.Rabbitmq => "rabbitmq-server",
            _ => "python3",
        };
        string? found = ServerProgram.Of(language).Find(name);
        Requirement.Installed(name.Replace("-server", "", StringComparison.Ordinal), found);
        return found;
    }

    public static Task<Server> Start(RealLanguage language, TestFolder folder, params string[] settings) =>
        Start(
            ServerProgram.Of(language),
            Program(language),
            new RealOptions
            {
                Speaks = language,
                Nodes = [],
                Settings = settings,
            },
            folder
        );

    /// <summary>Starts a server that simlab has no adapter for. Fails the test if it is not on PATH.</summary>
    public static Task<Server> Start(
        string software,
        string executable,
        ServerProgram program,
        TestFolder folder
    )
    {
        string? path = program.Find(executable);
        Requirement.Installed(software, path);
        return Start(program, path, new RealOptions { Speaks = RealLanguage.Custom, Nodes = [] }, folder);
    }

    private static async Task<Server> Start(
        ServerProgram program,
        string path,
        RealOptions options,
        TestFolder folder
    )
    {
        Guard guard = await Guard.Launch(GuardProcess());
        NodeAddresses ports = new("s1", FreePort.Find(), FreePort.Find());
        StartedServer server = await StartedServer.Create(
            guard,
            program,
            path,
            new ServerLayout
            {
                Folder = Path.Combine(folder.Path, "server"),
                Addresses = ports,
                Members = [ports],
                Options = options,
                Secret = Path.GetRandomFileName().Replace(".", ""),
                Arguments = [path],
                ScenarioFolder = folder.Path,
            }
        );
        await server.Start();
        await server.AwaitListening();
        return new Server(guard, server);
    }

    public static ProcessStartInfo GuardProcess() => new(SimlabProgram.Executable, ["guard"]);

    public Task Kill() => _server.Kill();

    /// <summary>Starts a killed server again, on its files and its port.</summary>
    public async Task Restart()
    {
        await _server.Start();
        await _server.AwaitListening();
    }

    public ValueTask DisposeAsync() => _guard.DisposeAsync();
}
