namespace Simulation.Applications.Servers.Native;

/// <summary>Thrown when a real server cannot start or continue. The message is written for the user.</summary>
internal sealed class ServerException(string message) : Exception(message);
