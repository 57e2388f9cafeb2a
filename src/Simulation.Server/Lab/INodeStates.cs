namespace Simulation.Server.Lab;

/// <summary>Replays a stored run to get the state of its nodes.</summary>
internal interface INodeStates
{
    /// <summary>Returns the state of every node after all events up to and including a given time.</summary>
    /// <param name="folder">The run's results folder.</param>
    /// <param name="nanoseconds">The simulated time.</param>
    /// <param name="cancel">Cancels the replay.</param>
    /// <exception cref="IOException">The run cannot be replayed. The message gives the reason.</exception>
    Task<IReadOnlyList<NodeState>> AtAsync(string folder, long nanoseconds, CancellationToken cancel);

    /// <summary>Like <see cref="AtAsync"/>, and also reports whether the replay differs from the stored run.</summary>
    async Task<ReplayedNodes> ReplayAsync(string folder, long nanoseconds, CancellationToken cancel) =>
        new(await AtAsync(folder, nanoseconds, cancel).ConfigureAwait(false), Warning: null);
}

/// <summary>The node states at one instant of a replay.</summary>
/// <param name="Nodes">The state of each node.</param>
/// <param name="Warning">How the replay differs from the stored run, or null if it does not.</param>
internal sealed record ReplayedNodes(IReadOnlyList<NodeState> Nodes, string? Warning);

/// <summary>The state of one node.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="State">The node's own description of its state.</param>
internal sealed record NodeState(string Name, string State);
