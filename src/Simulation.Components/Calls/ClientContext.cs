using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// The facilities of a calling process that one <see cref="IComponentClient"/> uses: messages, connections, timers
/// and randomness. Create a context for each client in <c>OnStart</c> or later. It lasts until the process ends.
/// </summary>
public sealed class ClientContext
{
    private readonly Process _process;
    private readonly Action<CallResult> _onCompleted;
    private readonly ProcessClients _clients;
    private IComponentClient? _client;
    private CallContext? _calls;
    private RandomStream? _random;
    private WriteRecorder? _writes;

    /// <summary>Creates the context of one client.</summary>
    /// <param name="caller">The address of the running process that makes the calls.</param>
    /// <param name="onCompleted">Receives the result of each call. It may start another call.</param>
    public ClientContext(ProcessRef caller, Action<CallResult> onCompleted)
    {
        _process = caller.CurrentProcess
            ?? throw new InvalidOperationException(
                $"{caller.Name} is not running. Create its clients in OnStart or later."
            );
        _onCompleted = onCompleted;
        _clients = ProcessClients.Of(_process);
        Address = caller;
    }

    /// <summary>The address of the calling process.</summary>
    public ProcessRef Address { get; }

    /// <summary>The world that contains the process.</summary>
    public World World => Address.World;

    /// <summary>The time on the caller's node.</summary>
    public SimTime Now => Address.Node.Clock.Now;

    /// <summary>
    /// The name of the calling component, under which the write audit lists the client's writes. Null leaves them out.
    /// </summary>
    public string? Caller { get; init; }

    /// <summary>The client's random stream. By default, each client of each incarnation has its own.</summary>
    public RandomStream Random
    {
        get =>
            _random ??= World.Random.Split(
                $"client/{Address.Name}/{Address.Incarnation}/{_clients.NextStream()}"
            );
        init => _random = value;
    }

    /// <inheritdoc cref="Process.Monotonic"/>
    internal SimTime Monotonic => Address.Node.Clock.Monotonic;

    /// <summary>The health of the called hosts, if the process shares it among its clients.</summary>
    internal HostMonitor? Hosts { get; init; }

    /// <summary>Whether <see cref="Forward"/> keeps the client, sequence number and token, for a key router.</summary>
    internal bool KeepsSessions { get; set; }

    /// <summary>This context in the form that <see cref="KvCaller"/> and routes use.</summary>
    internal CallContext Calls => _calls ??= new CallContext(Send, CreateTimer, Address, Hosts);

    /// <summary>The client that uses this context.</summary>
    internal IComponentClient Client => _client!;

    /// <summary>Creates a request with an operation id and a client number that are unique in the run.</summary>
    /// <param name="function">The operation to perform.</param>
    /// <param name="argument">The value to write. Nil for a read.</param>
    /// <param name="expected">The expected value of a compare-and-set. Nil otherwise.</param>
    public KvRequest CreateRequest(
        KvFunction function,
        string key,
        Value argument = default,
        Value expected = default
    )
    {
        int id = CallIdAllocator.Of(World).Next();
        return new KvRequest(id, id, 1, function, key, argument, expected);
    }

    /// <summary>
    /// Returns a copy of a received request with a new operation id. The copy keeps the idempotency key, and the
    /// write audit counts it as an effect of the original. Use a new copy for each retry.
    /// </summary>
    public KvRequest Forward(KvRequest request)
    {
        int id = CallIdAllocator.Of(World).Next();
        return request with
        {
            Operation = id,
            Client = KeepsSessions ? request.Client : id,
            Sequence = KeepsSessions ? request.Sequence : 1,
            Token = KeepsSessions ? request.Token : null,
            Attempt = null,
            Parent = request.Operation,
            IdempotencyKey = KvFunctions.IsRead(request.Function) ? null : request.Identity,
        };
    }

    /// <summary>Sends a connectionless message. Replies go to <see cref="IComponentClient.TryHandle"/>.</summary>
    public void Send(ProcessRef target, object message) =>
        World.Network.Send(Address, target, message, WireSize.Of(message));

    /// <summary>Opens a connection whose events go to the client.</summary>
    /// <param name="target">Any process.</param>
    /// <param name="options">The connection settings, or null for the defaults.</param>
    public Connection Connect(ProcessRef target, ConnectionOptions? options = null)
    {
        Connection connection = Connection.Open(Address, target, options ?? ConnectionOptions.Default);
        connection.Owner = this;
        return connection;
    }

    /// <summary>Creates an unset timer that calls <see cref="IComponentClient.OnTimer"/>.</summary>
    public ProcessTimer CreateTimer(string name)
    {
        ProcessTimer timer = null!;
        return timer = CreateTimer(name, () => Client.OnTimer(timer));
    }

    /// <summary>Creates an unset timer with a callback.</summary>
    public ProcessTimer CreateTimer(string name, Action due) =>
        new(_process, name, due) { IsOfLibrary = true };

    /// <summary>Delivers the result of a call to the caller.</summary>
    public void Complete(CallResult result)
    {
        _writes?.Completed(result.Request, result.Reply);
        _onCompleted(result);
    }

    /// <summary>Starts to pass the inputs of the process to a client, and returns what the caller uses.</summary>
    internal IComponentClient Attach(IComponentClient client, string target)
    {
        if (_client is not null)
        {
            throw new InvalidOperationException("Each client needs its own ClientContext.");
        }

        _client = client;
        _clients.Add(client);
        _writes = Caller is null ? null : WriteLedger.Of(World).RecorderFor(Caller, target);
        return _writes is null ? client : new RecordingClient(client, _writes);
    }
}
