using System.Net;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace Simulation.Campaigns.Network;

/// <summary>Passes the node's listener to the transport, which Akka constructs.</summary>
internal sealed class ListenerSetup(CoordinatorListener? listener) : Setup
{
    /// <summary>The listener, or null if the node stays alone and opens no port.</summary>
    public CoordinatorListener? Listener { get; } = listener;
}

/// <summary>
/// The Akka transport between coordinators. It shares its port and handshake with worker connections.
/// </summary>
internal sealed class MemberTransport : Transport
{
    private readonly CoordinatorListener? _listener;
    private readonly Address _localAddress;

    /// <summary>Called by Akka, which finds this class by its name in the configuration.</summary>
    public MemberTransport(ActorSystem system, Config config)
    {
        System = system;
        Config = config;
        SchemeIdentifier = "tcp";
        MaximumPayloadBytes = FramedConnection.FrameBytesMax;
        _listener = system.Settings.Setup.Get<ListenerSetup>().Value.Listener;
        NodeAddress own = _listener?.Address ?? NodeAddress.Loopback;
        _localAddress = AddressOf(own.Host, own.Port);
    }

    /// <inheritdoc/>
    public override Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        var host = new TaskCompletionSource<IAssociationEventListener>();
        _listener?.SetMemberHandler((connection, from) => _ = AcceptAsync(host.Task, connection, from));
        return Task.FromResult((_localAddress, host));
    }

    /// <inheritdoc/>
    public override bool IsResponsibleFor(Address remote) => true;

    /// <inheritdoc/>
    public override async Task<AssociationHandle> Associate(Address remoteAddress)
    {
        var to = new NodeAddress(remoteAddress.Host, remoteAddress.Port!.Value);
        try
        {
            return new MemberAssociation(
                _localAddress,
                remoteAddress,
                await CoordinatorConnector
                    .OpenAsync(to, PeerRole.Member, _listener!.Key)
                    .ConfigureAwait(false)
            );
        }
        catch (ConnectFailure failure)
        {
            throw new InvalidAssociationException(failure.Message, failure);
        }
    }

    /// <inheritdoc/>
    public override Task<bool> Shutdown()
    {
        _listener?.Dispose();
        return Task.FromResult(true);
    }

    private async Task AcceptAsync(
        Task<IAssociationEventListener> host,
        FramedConnection connection,
        IPEndPoint from
    )
    {
        IAssociationEventListener listener = await host.ConfigureAwait(false);
        listener.Notify(
            new InboundAssociation(
                new MemberAssociation(
                    _localAddress,
                    AddressOf(from.Address.ToString(), from.Port),
                    connection
                )
            )
        );
    }

    private Address AddressOf(string host, int port) => new(SchemeIdentifier, System.Name, host, port);
}

/// <summary>A connection between two coordinators.</summary>
internal sealed class MemberAssociation : AssociationHandle
{
    private readonly FramedConnection _connection;

    public MemberAssociation(Address own, Address other, FramedConnection connection)
        : base(own, other)
    {
        _connection = connection;
        _ = ReadAsync();
    }

    /// <inheritdoc/>
    public override bool Write(ByteString payload) => _connection.Write(payload.Memory);

    /// <inheritdoc/>
    [Obsolete("Use the overload that takes a reason.")]
    public override void Disassociate() => _connection.Close();

    private async Task ReadAsync()
    {
        IHandleEventListener listener = await ReadHandlerSource.Task.ConfigureAwait(false);
        while (await _connection.ReadAsync().ConfigureAwait(false) is { } message)
        {
            listener.Notify(new InboundPayload(UnsafeByteOperations.UnsafeWrap(message)));
        }

        _connection.Close();
        listener.Notify(new Disassociated(DisassociateInfo.Unknown));
    }
}
