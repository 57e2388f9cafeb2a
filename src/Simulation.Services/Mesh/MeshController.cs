using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Mesh.Sidecars;

namespace Simulation.Services.Mesh;

/// <summary>
/// A replica of a mesh's control plane. It pushes debounced configuration changes and issues certificates.
/// </summary>
internal sealed class MeshController(MeshState mesh) : Process
{
    private readonly List<Connection> _callers = [];
    private ProcessTimer _pollTimer = null!;
    private MeshConfig _lastPushedConfig = null!;
    private MeshConfig _lastPolledConfig = null!;
    private SimTime? _changedAt;

    /// <inheritdoc/>
    public override string Describe() => $"{_callers.Count} callers, rules {_lastPushedConfig.Number}";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _lastPushedConfig = mesh.SnapshotConfig(1, World.Loop.Now, Address, known: null);
        _lastPolledConfig = _lastPushedConfig;
        _pollTimer = CreateTimer("look", Poll);
        _pollTimer.Set(mesh.Options.Push.Settle);
    }

    /// <inheritdoc/>
    protected override void OnConnected(Connection connection)
    {
        _callers.Add(connection);
        connection.Send(_lastPushedConfig);
    }

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message)
    {
        switch (message)
        {
            case MeshPing:
                connection.Send(new MeshPong());
                break;
            case CertificateRequest:
                if (mesh.AuthorityOutageCount == 0)
                {
                    connection.Send(new Certificate(mesh.Options.Certificates.Life));
                }

                break;
            default:
                throw new InvariantViolation(
                    $"a mesh's control plane received an unexpected message: {message}"
                );
        }
    }

    /// <inheritdoc/>
    protected override void OnReset(Connection connection) => _callers.Remove(connection);

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message) =>
        throw new InvariantViolation(
            $"a mesh's control plane received a message without a connection: {message}"
        );

    private void Poll()
    {
        MeshConfig now = mesh.SnapshotConfig(
            _lastPushedConfig.Number + 1,
            World.Loop.Now,
            Address,
            _lastPolledConfig
        );
        bool isSettled = AreEqual(now, _lastPolledConfig);
        _lastPolledConfig = now;
        if (!isSettled)
        {
            _changedAt ??= World.Loop.Now;
        }

        bool isDue =
            _changedAt is { } since && (isSettled || World.Loop.Now - since >= mesh.Options.Push.AtMost);
        if (isDue && mesh.PushOutageCount == 0)
        {
            _lastPushedConfig = now with { ChangedAt = _changedAt!.Value };
            _changedAt = null;
            _callers.ForEach(caller => caller.Send(_lastPushedConfig));
        }

        _pollTimer.Set(mesh.Options.Push.Settle);
    }

    private static bool AreEqual(MeshConfig one, MeshConfig other) =>
        one.Endpoints.SequenceEqual(other.Endpoints) && one.Refused.SequenceEqual(other.Refused);
}
