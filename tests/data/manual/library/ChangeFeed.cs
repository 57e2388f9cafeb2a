using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Manual;

/// <summary>Sends changes to a follower in order; after a reset it goes on where the follower stands.</summary>
public sealed class ChangeFeed(ProcessRef follower, IReadOnlyList<string> changes) : Process
{
    private Connection? _connection;

    /// <inheritdoc/>
    protected override void OnStart() => _connection = Connect(follower);

    /// <summary>The follower says how many changes it has.</summary>
    protected override void OnMessage(ProcessRef source, object message)
    {
        for (int number = (int)message; number < changes.Count; number++)
        {
            _connection!.Send(changes[number]);
        }
    }

    /// <inheritdoc/>
    protected override void OnReset(Connection connection) => CreateTimer("connect").Set(100.Milliseconds);

    /// <inheritdoc/>
    protected override void OnTimer(ProcessTimer timer) => _connection = Connect(follower);
}

/// <summary>Keeps the changes that it is sent, in memory.</summary>
public sealed class ChangeFollower : Process
{
    private readonly List<string> _changes = [];

    /// <inheritdoc/>
    public override string Describe() => string.Join(' ', _changes);

    /// <inheritdoc/>
    protected override void OnStart() { }

    /// <inheritdoc/>
    protected override void OnConnected(Connection connection) => connection.Send(_changes.Count);

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message) => _changes.Add((string)message);
}
