namespace Simulation.Services.Policies;

/// <summary>The errors of a service that mechanisms explain. They are hashed, so they cannot change.</summary>
internal static class ServiceErrors
{
    public const string Application = "a defect of the service";
    public const string Starting = "the service is starting";
    public const string Stopping = "the service is stopping";
    public const string CircuitOpen = "the circuit is open";
}
