namespace Simulation.Platform.ModelRegistry;

/// <summary>A model server's poll for the current aliases.</summary>
/// <param name="Inputs">The inputs received since the last poll. Null represents a missing value.</param>
/// <param name="Failed">The challenger if it failed to load on this server, otherwise null.</param>
internal sealed record AliasPoll(IReadOnlyList<long?> Inputs, string? Failed);

/// <summary>The reply to a poll: the names of the champion and of the challenger, if there is one.</summary>
internal sealed record AliasPollReply(string Version, string? Challenger);

/// <summary>
/// Requests a new version from a pipeline. Runs are numbered from 1. Resent until the version arrives.
/// </summary>
internal sealed record TrainVersion(int Run);

/// <summary>
/// Registers a trained version. Resent until acknowledged. <c>Run</c> is 0 for an unrequested run.
/// </summary>
internal sealed record RegisterVersion(int Run);

/// <summary>Acknowledges <see cref="RegisterVersion"/>.</summary>
internal sealed record VersionRegistered(int Run);
