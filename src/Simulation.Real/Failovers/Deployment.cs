using System.Security.Cryptography;
using Simulation.Language.Format;
using Simulation.Real.Adapters;
using Simulation.Real.Faults;
using Simulation.Real.Guarding;
using Simulation.Real.Targets;

namespace Simulation.Real.Failovers;

/// <summary>
/// A real replicated database. The first data node is the initial primary.
/// </summary>
/// <param name="dataNodes">The nodes that store data.</param>
/// <param name="arbiterNodes">The nodes that only take part in the decision to fail over.</param>
internal abstract class Deployment(IReadOnlyList<string> dataNodes, IReadOnlyList<string> arbiterNodes)
    : IDisposable
{
    /// <summary>The client port of every server. The namespaces keep the servers apart.</summary>
    protected const int Port = 7000;

    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromMinutes(3);

    private readonly Dictionary<string, NodeAddresses> _addresses = [];
    private readonly Dictionary<string, StartedServer> _servers = [];
    private Guard? _guard;
    private string _folderPrefix = "";

    /// <summary>The nodes that store data.</summary>
    public IReadOnlyList<string> DataNodes => dataNodes;

    /// <summary>The nodes that only take part in the decision to fail over.</summary>
    public IReadOnlyList<string> ArbiterNodes => arbiterNodes;

    /// <summary>Whether every node has its own network namespace. On loopback, no node can be isolated.</summary>
    public virtual bool HasOwnNetwork => true;

    /// <summary>Cancels the start.</summary>
    protected CancellationToken Cancellation { get; private set; }

    /// <summary>Returns a message that says what to install, or null if the software is installed.</summary>
    public abstract string? FindMissingSoftware();

    /// <summary>Returns the names and versions of the programs.</summary>
    public abstract Task<string> GetSoftware();

    /// <summary>Sends one write to a node, and returns whether that node acknowledged it.</summary>
    public abstract Task<bool> TryWrite(string node, CancellationToken cancellation);

    /// <summary>Starts all nodes, and waits until a failover is possible.</summary>
    /// <param name="guard">The guard process that stops the programs and deletes their files.</param>
    /// <param name="options">The folder for those files, and the cancellation.</param>
    /// <exception cref="RealSystemException">A program exits, or the start times out.</exception>
    public async Task Start(Guard guard, RealWishes options)
    {
        Cancellation = options.CalledOff;
        _guard = guard;
        _folderPrefix = Path.Combine(
            options.ServerFolder ?? Path.GetTempPath(),
            $"simlab_{RandomNumberGenerator.GetHexString(12)}_"
        );
        foreach (string node in dataNodes.Concat(arbiterNodes))
        {
            _addresses[node] = HasOwnNetwork
                ? new NodeAddresses(node, Port, Port + 1) { Network = await NodeNetwork.Create(node, _guard) }
                : new NodeAddresses(node, FreePort.Find(), FreePort.Find());
        }

        RouterPort[] ports = [.. _addresses.Keys.Select(PortOf).OfType<RouterPort>()];
        Array.ForEach(ports, port => port.Connect(ports.Except([port])));
        await StartServers();
        await AwaitCondition("accept writes", () => TryWrite(dataNodes[0], Cancellation));
    }

    /// <summary>Tests whether a node has crashed or is cut off from the other nodes.</summary>
    public bool IsIsolated(string node) => PortOf(node)?.IsMachineDown == true;

    /// <summary>Injects or heals a fault.</summary>
    public async Task Apply(FailoverStep step)
    {
        switch (step.Action)
        {
            case FailoverAction.Crash or FailoverAction.Kill:
                Array.ForEach(step.Nodes, node =>
                    PortOf(node)?.IsMachineDown = step.Action == FailoverAction.Crash
                );
                await Task.WhenAll(step.Nodes.Select(node => Task.Run(_servers[node].Kill)));
                break;
            case FailoverAction.Stop:
                Array.ForEach(step.Nodes, node => _servers[node].Terminate());
                break;
            case FailoverAction.Restart:
                await _servers[step.Nodes.Single()].Start();
                break;
            case FailoverAction.Promote:
                await ((IOperatedDeployment)this).Promote();
                break;
            case FailoverAction.Rejoin:
                await ((IOperatedDeployment)this).Rejoin();
                break;
            default:
                // A port that is down forwards nothing between nodes, but simlab's own clients still reach the node.
                Array.ForEach(step.Nodes, node =>
                    PortOf(node)?.IsMachineDown = step.Action == FailoverAction.Isolate
                );
                break;
        }
    }

    /// <summary>Closes the clients and the links between the nodes.</summary>
    public void Dispose()
    {
        CloseClients();
        foreach (string node in _addresses.Keys)
        {
            PortOf(node)?.Dispose();
        }
    }

    /// <summary>Returns the version in the output of <c>PROGRAM --version</c>, such as <c>8.0.23</c>.</summary>
    protected static async Task<string> VersionOf(string program) =>
        (await ExternalCommand.Run("start", [program, "--version"]))
            .Split(' ', '\n')
            .Select(word => word.TrimStart('v', '='))
            .FirstOrDefault(word => Version.TryParse(word, out _), "of unknown version");

    /// <summary>Starts the servers and connects them to each other.</summary>
    protected abstract Task StartServers();

    /// <summary>Closes the connections that <see cref="TryWrite"/> opened.</summary>
    protected abstract void CloseClients();

    /// <summary>Erases a node's data, and restarts it as a standby of another node.</summary>
    protected Task Rebuild(string node, string primary) => _servers[node].Rebuild(_addresses[primary]);

    /// <summary>Returns the addresses of a node.</summary>
    protected NodeAddresses AddressOf(string node) => _addresses[node];

    /// <summary>Returns a node's client address as <c>HOST:PORT</c>.</summary>
    protected string EndpointOf(string node) => $"{_addresses[node].Host}:{_addresses[node].Port}";

    /// <summary>Starts a program on some nodes, and waits until all of them listen.</summary>
    /// <param name="nodes">The nodes to start it on.</param>
    /// <param name="program">Describes how to start the program.</param>
    /// <param name="executable">The program's name.</param>
    /// <param name="members">The nodes that the program's configuration names, with the primary first.</param>
    /// <param name="options">The program's settings, if it reads them from its layout.</param>
    protected async Task StartOn(
        IReadOnlyList<string> nodes,
        ServerProgram program,
        string executable,
        IReadOnlyList<string> members,
        RealOptions? options = null
    )
    {
        foreach (string node in nodes)
        {
            ServerLayout layout = new()
            {
                Folder = _folderPrefix + node,
                Addresses = _addresses[node],
                Members = [.. members.Select(AddressOf)],
                Upstream = node == members[0] ? null : _addresses[members[0]],
                Options = options ?? new RealOptions { Speaks = RealLanguage.Custom, Nodes = [] },
                Arguments = [executable],
                ScenarioFolder = "",
            };
            _servers[node] = await StartedServer.Create(_guard!, program, program.Find(executable)!, layout);
            await _servers[node].Start();
        }

        await Task.WhenAll(nodes.Select(node => _servers[node].AwaitListening())).WaitAsync(Cancellation);
    }

    /// <summary>Waits until a condition holds.</summary>
    /// <param name="goal">What the servers should do, for the error message.</param>
    /// <param name="holds">Tests the condition.</param>
    /// <exception cref="RealSystemException">The wait times out.</exception>
    protected async Task AwaitCondition(string goal, Func<Task<bool>> holds)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        deadline.CancelAfter(ReadyTimeout);
        try
        {
            while (!await holds().WaitAsync(deadline.Token))
            {
                await Task.Delay(200, deadline.Token);
            }
        }
        catch (OperationCanceledException) when (!Cancellation.IsCancellationRequested)
        {
            throw new RealSystemException(
                "start",
                $"the servers did not {goal} within {ReadyTimeout.TotalSeconds} s. Last output: "
                    + _servers[dataNodes[0]].LastLogLines
            );
        }
    }

    private RouterPort? PortOf(string node) => _addresses[node].Network?.Port;
}
