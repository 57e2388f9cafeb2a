using System.Net;
using Simulation.Language.Format;
using Simulation.Real.Faults;
using Simulation.Real.Guarding;
using Simulation.Scenarios.Running;

namespace Simulation.Real.Targets;

/// <summary>The addresses of a started node.</summary>
/// <param name="Node">The scenario node.</param>
/// <param name="Port">The client port.</param>
/// <param name="PeerPort">The port for traffic from other nodes.</param>
internal sealed record NodeAddresses(string Node, int Port, int PeerPort)
{
    /// <summary>The proxy through which peers reach the node, or null if they connect directly.</summary>
    public PeerProxy? Proxy { get; init; }

    /// <summary>The node's network namespace, or null on loopback.</summary>
    public NodeNetwork? Network { get; init; }

    /// <summary>The address that the server listens on.</summary>
    public IPAddress Host => Network?.Address ?? IPAddress.Loopback;

    /// <summary>The port at which other nodes reach the server.</summary>
    public int AnnouncedPort => Proxy?.Port ?? Port;
}

/// <summary>The folder, addresses and options with which a server is started.</summary>
internal sealed record ServerLayout
{
    /// <summary>The server's data folder.</summary>
    public required string Folder { get; init; }

    /// <summary>The server's addresses.</summary>
    public required NodeAddresses Addresses { get; init; }

    /// <summary>The addresses of all nodes of the system, including this one.</summary>
    public required IReadOnlyList<NodeAddresses> Members { get; init; }

    /// <summary>The system's entry in <c>real:</c>.</summary>
    public required RealOptions Options { get; init; }

    /// <summary>The program and arguments from the node's <c>start</c> key.</summary>
    public required IReadOnlyList<string> Arguments { get; init; }

    /// <summary>The folder that contains the scenario file.</summary>
    public required string ScenarioFolder { get; init; }

    /// <summary>
    /// The node that this server joins or copies at its first start, or null for the first node.
    /// </summary>
    public NodeAddresses? Upstream { get; init; }

    /// <summary>A random secret that the nodes of the cluster share.</summary>
    public string Secret { get; init; } = "";

    /// <summary>The number of standbys that a commit waits for.</summary>
    public int SyncStandbys { get; init; }

    /// <summary>The source address for connections to peers, which identifies this node's links.</summary>
    public string SourceAddress =>
        (
            Addresses.Network?.Address
            ?? PeerProxy.SourceAddressOf(Members.Index().First(one => one.Item.Node == Addresses.Node).Index)
        ).ToString();

    /// <summary>The client port.</summary>
    public int Port => Addresses.Port;
}

/// <summary>Describes how to set up and start one kind of server.</summary>
internal abstract class ServerProgram
{
    /// <summary>The Debian package that contains the program, or null for a user's own program.</summary>
    public abstract string? PackageName { get; }

    /// <summary>The folders to search after PATH, in order of preference.</summary>
    public virtual IReadOnlyList<string> SearchFolders => [];

    /// <summary>
    /// The user to run as if simlab is root and the server refuses to run as root. Null keeps the current
    /// user.
    /// </summary>
    public virtual string? RunAsUser => null;

    /// <summary>The command that starts the server as its only child, or an empty list to start it directly.</summary>
    public virtual IReadOnlyList<string> Wrapper => [];

    /// <summary>The time limit for the server to start listening.</summary>
    public virtual TimeSpan StartTimeout => TimeSpan.FromSeconds(30);

    /// <summary>Whether the first node must be serving before the others can be set up.</summary>
    public virtual bool NeedsFirstNodeReady => false;

    /// <summary>Returns the failure to report if a tool that this many nodes need is not installed, or null.</summary>
    public virtual Adapters.RealSystemException? FindMissingTool(int nodeCount) => null;

    /// <summary>
    /// Returns whether a node is the leader, or null if the adapter should find out through the client
    /// protocol.
    /// </summary>
    /// <param name="layout">The node's folder and addresses.</param>
    /// <param name="prefix">The run's name prefix.</param>
    public virtual Task<bool?> IsLeader(ServerLayout layout, string prefix) => Task.FromResult<bool?>(null);

    /// <summary>Returns whether a listening server is ready for other nodes to join.</summary>
    public virtual bool IsReady(ServerLayout layout) => true;

    /// <summary>Returns whether a new node is ready to detect the failure of any peer.</summary>
    /// <exception cref="Adapters.RealSystemException">The node cannot be queried.</exception>
    public virtual Task<bool> MonitorsPeers(ServerLayout layout) => Task.FromResult(true);

    /// <summary>
    /// Returns the file that identifies the server's <see cref="PostgresSegment"/>, or null.
    /// </summary>
    public virtual string? PidFile(ServerLayout layout) => null;

    /// <summary>
    /// Returns the files to create in the server's folder before its first start. The server may rewrite
    /// them.
    /// </summary>
    public virtual IReadOnlyList<(string Name, string Text)> Files(ServerLayout layout) => [];

    /// <summary>Returns the command to run once before the first start, or an empty list.</summary>
    /// <param name="program">The full path of the program.</param>
    /// <param name="layout">The node's folder and addresses.</param>
    public virtual IReadOnlyList<string> InitCommand(string program, ServerLayout layout) => [];

    /// <summary>Returns the command that starts the server.</summary>
    /// <param name="program">The full path of the program.</param>
    /// <param name="layout">The node's folder and addresses.</param>
    public abstract IReadOnlyList<string> Command(string program, ServerLayout layout);

    /// <summary>Returns the server program for a protocol.</summary>
    public static ServerProgram Of(RealLanguage language) =>
        language switch
        {
            RealLanguage.Postgres => new PostgresProgram(),
            RealLanguage.Redis => new RedisProgram(),
            RealLanguage.Etcd => new EtcdProgram(),
            RealLanguage.Rabbitmq => new RabbitProgram(),
            RealLanguage.Http or RealLanguage.Custom => new UserProgram(),
        };

    /// <summary>Returns the full path of a program, or null if it is not installed.</summary>
    public string? Find(string name) => FindOnPath(name, SearchFolders);

    /// <inheritdoc cref="InstalledPrograms.Find"/>
    public static string? FindOnPath(string name, params IReadOnlyList<string> folders) =>
        InstalledPrograms.Find(name, folders);
}
