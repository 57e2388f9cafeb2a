namespace Simulation.Services.Rpc;

/// <summary>The server's first message on a connection, which makes it ready.</summary>
/// <param name="Streams">The maximum number of concurrent streams.</param>
internal sealed record RpcSettings(int Streams);

/// <summary>A keepalive ping.</summary>
internal sealed record RpcPing;

/// <summary>The reply to <c>RpcPing</c>.</summary>
internal sealed record RpcPong;

/// <summary>Instructs the caller to start no new calls on the connection. Open calls continue.</summary>
/// <param name="IsForPings">Whether the reason is too many pings.</param>
internal sealed record RpcGoAway(bool IsForPings);

/// <summary>A message of a streamed response, other than the last.</summary>
/// <param name="Attempt">The attempt's ID.</param>
internal sealed record RpcPart(int? Attempt);
