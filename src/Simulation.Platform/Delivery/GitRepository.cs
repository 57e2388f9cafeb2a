using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Delivery;

/// <summary>Requests a repository's latest commit.</summary>
internal sealed record HeadRequest;

/// <summary>The reply to <see cref="HeadRequest"/>: the number of commits so far.</summary>
internal sealed record HeadResponse(int Count);

/// <summary>A Git repository whose commits appear on schedule, regardless of faults.</summary>
internal sealed class GitRepository(IReadOnlyList<CommitOptions> commits) : Process
{
    /// <inheritdoc/>
    protected override void OnStart() { }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        Invariant.That(message is HeadRequest);
        SimTime now = World.Loop.Now;
        Send(source, new HeadResponse(commits.Count(commit => SimTime.Zero + commit.At <= now)));
    }
}
