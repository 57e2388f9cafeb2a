using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>
/// One process's mesh state, which is its latest configuration and its certificate. The process or its
/// sidecar consults it before each attempt.
/// </summary>
internal sealed class MeshRules
{
    private static readonly SimDuration PingInterval = 30.Seconds;
    private static readonly SimDuration ConnectTimeout = 5.Seconds;
    private static readonly SimDuration RetryDelay = 1.Seconds;
    private static readonly SimDuration RenewalPauseMax = 60.Seconds;

    private readonly MeshCaller _caller;
    private readonly ProcessTimer _pingTimer;
    private readonly ProcessTimer _renewalTimer;
    private readonly ProcessTimer _expiryTimer;
    private Connection? _connection;
    private SimDuration _renewalPause = RetryDelay;
    private int _controllerIndex;
    private bool _hasResponded;

    /// <summary>Connects a starting process to the mesh.</summary>
    /// <param name="caller">The process's context.</param>
    public MeshRules(MeshState mesh, MeshCaller caller)
    {
        Mesh = mesh;
        _caller = caller;
        _pingTimer = caller.Line.CreateTimer("mesh-beat", PingOrReconnect);
        _renewalTimer = caller.Line.CreateTimer("certificate-renewal", RenewCertificate);
        _expiryTimer = caller.Line.CreateTimer("certificate-expiry", () =>
            Mesh.ExpireCertificate(caller.Self)
        );
        _controllerIndex = caller.Number % Math.Max(1, mesh.Controllers.Count);
        Connect();
        if (caller.World.Loop.Now == SimTime.Zero)
        {
            SimDuration lifetime = mesh.Options.Certificates.Life;
            Apply(new Certificate(lifetime), mesh.NextInitialAge(RenewalAge(lifetime)));
        }
        else
        {
            mesh.Certify(caller.Self, caller.World.Loop.Now);
        }
    }

    /// <summary>The mesh.</summary>
    public MeshState Mesh { get; }

    /// <summary>The latest configuration, or null before the first push.</summary>
    public MeshConfig? Config { get; private set; }

    /// <summary>Returns the rules for calling a component, or null if it is not in the mesh.</summary>
    public MeshTarget? TargetFor(string component) =>
        Mesh.IndexOf(component) is >= 0 and var member ? new MeshTarget(this, _caller, member) : null;

    /// <summary>Returns whether a connection is the one to the control plane.</summary>
    public bool Owns(Connection connection) => ReferenceEquals(connection, _connection);

    /// <summary>Handles a message from the control plane.</summary>
    /// <returns>The new configuration, or null if the message contains none.</returns>
    public MeshConfig? Apply(object message)
    {
        _hasResponded = true;
        switch (message)
        {
            case MeshConfig config:
                if (Config is not null)
                {
                    Mesh.RuleAges.Record(_caller.World.Loop.Now - config.ChangedAt);
                }

                Config = config;
                return config;
            case Certificate certificate:
                Apply(certificate, SimDuration.Zero);
                return null;
            case MeshPong:
                return null;
            default:
                throw new InvariantViolation($"a mesh member received an unexpected message: {message}");
        }
    }

    /// <summary>
    /// Handles an established control plane connection by requesting a certificate if one is needed.
    /// </summary>
    public void OnConnected()
    {
        if (!Mesh.IsCertified(_caller.Self))
        {
            RenewCertificate();
        }
    }

    /// <summary>
    /// Handles a lost control plane connection. Keeps the current configuration and schedules a connection to
    /// another replica.
    /// </summary>
    public void Reset()
    {
        _connection = null;
        _pingTimer.Set(RetryDelay);
    }

    private SimDuration RenewalAge(SimDuration lifetime) =>
        new((long)((Int128)lifetime.Nanoseconds * Mesh.Options.Certificates.RenewAt.Millionths / 1_000_000));

    private void Connect()
    {
        _controllerIndex = (_controllerIndex + 1) % Mesh.Controllers.Count;
        _connection = _caller.Connect(Mesh.Controllers[_controllerIndex]);
        _hasResponded = false;
        _pingTimer.Set(ConnectTimeout);
    }

    private void PingOrReconnect()
    {
        if (_connection is null || !_hasResponded)
        {
            _connection?.Close();
            Connect();
            return;
        }

        _hasResponded = false;
        _connection.Send(new MeshPing());
        _pingTimer.Set(PingInterval);
    }

    private void RenewCertificate()
    {
        _connection?.Send(new CertificateRequest());
        _renewalTimer.Set(_renewalPause);
        _renewalPause = _renewalPause * 2 < RenewalPauseMax ? _renewalPause * 2 : RenewalPauseMax;
    }

    private void Apply(Certificate certificate, SimDuration age)
    {
        SimDuration left = certificate.Life - age;
        Mesh.Certify(_caller.Self, _caller.World.Loop.Now + left);
        _renewalPause = RetryDelay;
        _expiryTimer.Set(left);
        _renewalTimer.Set(RenewalAge(certificate.Life) - age);
    }
}

/// <summary>The process context that the mesh rules need.</summary>
/// <param name="Number">The replica's index.</param>
/// <param name="Line">The process's send and timer functions.</param>
/// <param name="Connect">Opens a connection.</param>
/// <param name="Random">The random stream.</param>
internal sealed record MeshCaller(
    World World,
    ProcessRef Self,
    int Number,
    CallContext Line,
    Func<ProcessRef, Connection> Connect,
    RandomStream Random
);
