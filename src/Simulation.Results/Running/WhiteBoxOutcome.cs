namespace Simulation.Results.Running;

/// <summary>
/// Compares the verdict from the simulation's internal state with the verdict from the client history.
/// </summary>
/// <param name="Model">The name of the consistency model.</param>
/// <param name="Breaches">For a session guarantee, the number of reads that violated it according to the
/// order in which replicas exposed versions. For a transactional model, 1 if the version order violates it
/// and 0 otherwise.</param>
/// <param name="Clients">The verdict from the client history alone.</param>
/// <param name="Example">A description of the first violation, or empty if there was none.</param>
public sealed record WhiteBoxOutcome(string Model, int Breaches, Judgement Clients, string Example)
{
    /// <summary>The anomaly that violated a transactional model. Empty otherwise.</summary>
    public string Anomaly { get; init; } = "";

    /// <summary>Whether the model was violated although the client history satisfies it.</summary>
    public bool IsHidden => Breaches > 0 && Clients == Judgement.Held;
}
