namespace Simulation.Runtime;

/// <summary>Thrown when applications cannot run on this machine. The message is written for the user.</summary>
internal sealed class RuntimeSetupException(string message, Exception? cause = null)
    : Exception(message, cause);
