using Simulation.Components.Calls;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Services.Rpc;

/// <summary>Options for <c>rpc:</c>.</summary>
/// <remarks>
/// The defaults are from gRPC core: "Keepalive User Guide", "Connection Backoff Protocol" and
/// channel_arg_names.h. Core does not limit <see cref="Streams"/>. Its default of 100 is the minimum that RFC
/// 9113 recommends, and the value that Kestrel and gRPC's "Performance Best Practices" assume.
/// </remarks>
internal sealed record RpcOptions : IValidatedOptions
{
    private static readonly SimDuration DefaultKeepAliveTimeout = 20.Seconds;

    [Option(
        "The load balancing policy for outgoing calls. first sends all calls over one connection until "
            + "it closes, as gRPC does by default. round-robin connects to all replicas and uses them in turn."
    )]
    [Decision]
    public RpcPick Pick { get; init; } = RpcPick.First;

    [Option(
        "How the caller discovers replicas. dns resolves again when a connection closes, at most every "
            + "30 s. xds receives every change."
    )]
    public RpcResolver Resolver { get; init; } = RpcResolver.Dns;

    [Option(
        "The maximum number of concurrent calls on one incoming connection. Further calls wait.",
        Min = "1"
    )]
    public int Streams { get; init; } = 100;

    [Option(
        "The deadline of outgoing calls. With own, each call gets 'call-timeout'. With inherit, a call "
            + "is also limited by the incoming request's deadline, and cancellations propagate downstream."
    )]
    [Decision]
    public RpcDeadline Deadline { get; init; } = RpcDeadline.Own;

    [Option(
        "How long a connection with open calls may be idle before the caller sends a ping. If off, a "
            + "connection to a dead machine takes about 15 minutes to fail.",
        Min = "1s"
    )]
    [Decision("10s")]
    public SimDuration? KeepAlive { get; init; }

    [Option(
        "How long the caller waits for a ping's reply before it closes the connection. Requires "
            + "'keep-alive'.",
        Min = "1ms"
    )]
    public SimDuration KeepAliveTimeout { get; init; } = DefaultKeepAliveTimeout;

    [Option("The minimum interval that the server allows between a caller's pings while it sends no data.")]
    public SimDuration PingMin { get; init; } = 5.Minutes;

    [Option(
        "The number of early pings that the server tolerates before it closes the connection. 0 means no "
            + "limit.",
        Min = "0"
    )]
    public int Strikes { get; init; } = 2;

    [Option(
        "The maximum age of an incoming connection, with 10% jitter. The server then asks the caller to "
            + "reconnect and lets open calls finish.",
        Min = "1s"
    )]
    [Decision("30s")]
    public SimDuration? Age { get; init; }

    [Option(
        "The back-off between connection attempts. Each delay is 1.6 times the previous one, with 20% "
            + "jitter."
    )]
    public Backoff Reconnect { get; init; } = new(1.Seconds, BackoffGrowth.Exponential, 120.Seconds);

    [Option(
        "Sends each response as a stream of messages, which occupies a slot on the connection until it "
            + "ends. The service then supports only reads."
    )]
    public StreamOptions? Stream { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (KeepAlive is null && KeepAliveTimeout != DefaultKeepAliveTimeout)
        {
            yield return ("keep-alive-timeout", "'keep-alive-timeout' requires 'keep-alive'");
        }

        if (Reconnect.Growth != BackoffGrowth.Exponential)
        {
            yield return ("reconnect", "must be exponential, as in gRPC, such as exponential(1s, max=120s)");
        }
    }
}

/// <summary>Options for <c>stream:</c>.</summary>
internal sealed record StreamOptions
{
    [Option("The number of messages in a response.", Min = "2")]
    public int Messages { get; init; } = 10;

    [Option("The interval between the messages of a response.", Min = "1us")]
    public SimDuration Every { get; init; } = 1.Seconds;

    /// <summary>The time from the first message to the last.</summary>
    internal SimDuration Duration => Every * (Messages - 1);
}

/// <summary>A gRPC load balancing policy.</summary>
internal enum RpcPick
{
    /// <summary>All calls use one connection (pick_first).</summary>
    First,

    /// <summary>Calls use a connection to each replica in turn (round_robin).</summary>
    RoundRobin,
}

/// <summary>How a caller discovers replicas.</summary>
internal enum RpcResolver
{
    /// <summary>The caller resolves the name again when a connection closes.</summary>
    Dns,

    /// <summary>The caller receives every change as it happens.</summary>
    Xds,
}

/// <summary>The deadline rule for a service's outgoing calls.</summary>
internal enum RpcDeadline
{
    /// <summary>Each call uses the service's own timeout.</summary>
    Own,

    /// <summary>Each call is also limited by the incoming request's deadline.</summary>
    Inherit,
}
