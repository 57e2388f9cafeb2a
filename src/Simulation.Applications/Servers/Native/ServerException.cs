namespace Simulation.Applications.Servers.Native;

/// <summary>Thrown when a real server cannot start or continue. The message is written for the user.</summary>
internal sealed class ServerException(string message) : Exception(message)
{
    /// <summary>Whether the message starts with a position in one of the user's files.</summary>
    public bool HasPosition { get; init; }
}
