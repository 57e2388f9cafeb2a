namespace Simulation.Results.Running;

/// <summary>A component that clients reach and whose requests cost no CPU time.</summary>
/// <param name="Name">The component's name.</param>
/// <param name="Remedy">The setting that limits it, as an instruction that starts in lower case.</param>
/// <param name="IsHeavilyLoaded">Whether its clients send so much that a real server might not keep up.</param>
internal sealed record UnlimitedComponent(string Name, string Remedy, bool IsHeavilyLoaded)
{
    /// <summary>The remedy for a component that has no CPU setting.</summary>
    public const string SetMessageCost = "set 'topology.message-cost', such as 100us";

    /// <summary>Returns the warning about a result, without the remedy.</summary>
    public string DoubtAbout(string subject) =>
        $"{subject} assumes unlimited CPU, because the requests of {Name} cost no CPU time";

    /// <summary>Returns the warning about a result and the remedy, in full sentences.</summary>
    public string WarningAbout(string subject) => $"{DoubtAbout(subject)}. To limit it, {Remedy}.";
}
