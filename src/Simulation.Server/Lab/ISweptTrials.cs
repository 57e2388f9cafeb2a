namespace Simulation.Server.Lab;

/// <summary>Interprets the specifications of stored sweeps, whose format the server does not know.</summary>
internal interface ISweptTrials
{
    /// <summary>Returns the trials of a sweep, or null if its specification cannot be read.</summary>
    /// <param name="brief">The stored sweep specification.</param>
    SweptTrials? Read(string brief);
}

/// <summary>The trials of a sweep.</summary>
/// <param name="IsOfThisVersion">Whether this version of simlab ran them. Another version may give different
/// results for the same seed.</param>
/// <param name="Of">Returns the trial with a given number, or null if there is none.</param>
internal sealed record SweptTrials(bool IsOfThisVersion, Func<int, SweptTrial?> Of)
{
    /// <summary>Returns the command that resumes a sweep of so many trials, or null if it is unknown.</summary>
    public Func<int, string?> ResumeCommand { get; init; } = _ => null;
}

/// <summary>A description of one trial, for display.</summary>
/// <param name="Seed">The seed, with the mutations if the sweep was guided.</param>
/// <param name="Cell">The matrix cell, such as <c>protocol=raft</c>, or empty if there is only one.</param>
/// <param name="Command">The command that reruns the trial and stores its report.</param>
internal sealed record SweptTrial(string Seed, string Cell, string Command);
