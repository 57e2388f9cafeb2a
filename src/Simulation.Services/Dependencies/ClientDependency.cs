using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;
using Simulation.Services.Options;
using Simulation.Services.Routing;

namespace Simulation.Services.Dependencies;

/// <summary>
/// Calls a component through the client that the component supplies, such as a database driver or a producer. That
/// client chooses the replica. Each attempt has its own operation id, so a retried write can apply twice.
/// </summary>
internal sealed class ClientDependency : IDependency
{
    private readonly Component _target;
    private readonly ServiceOptions _options;
    private readonly ClientContext _context;
    private readonly IComponentClient _client;
    private readonly AttemptTracker _tracker;
    private readonly CountSeries _attempts;
    private readonly Action<IDependency, Attempt, KvReply?> _onAttemptEnded;

    /// <summary>Creates the client for one incarnation of a replica.</summary>
    /// <param name="target">The component to call.</param>
    /// <param name="replica">The calling replica.</param>
    /// <param name="options">The caller's options.</param>
    /// <param name="onAttemptEnded">
    /// Receives each attempt's reply, or null if the outcome is unknown. It must free the attempt.
    /// </param>
    public ClientDependency(
        Component target,
        ReplicaContext replica,
        ServiceOptions options,
        Action<IDependency, Attempt, KvReply?> onAttemptEnded
    )
    {
        _target = target;
        _options = options;
        _onAttemptEnded = onAttemptEnded;
        _attempts = replica.World.Metrics.Counts(replica.ServiceName, "attempts");
        _tracker = new AttemptTracker(replica.Line, onDue: _ => { });
        _context = new ClientContext(replica.Self, OnCompleted)
        {
            Caller = replica.ServiceName,
            Hosts = replica.Line.Hosts,
        };
        _client = target.CreateClient(_context);
    }

    public int ReplicaCount => 1;

    public int FirstAddressable() => -1;

    public bool IsAddressable(int index) => false;

    public Attempt Begin(Call call)
    {
        SimTime now = _context.Monotonic;
        SimDuration timeout = call.Timeout ?? _options.CallTimeout;
        Attempt attempt = _tracker.Open(call, now + timeout);
        KvRequest sent = call.CreateRetry is null ? _context.Forward(call.Request) : call.Request;
        _attempts.Add();
        attempt.AttemptId = sent.Operation;
        attempt.Span = call.Job.Span?.StartClientSpan(_target.Name, sent);
        ProcessRef callee = _target.StoreFor(sent.Key).Replicas[0];
        timeout = attempt.StartAttempt(callee, now, timeout);

        // An interactive transaction waits for its database only during each statement.
        attempt.Wait = sent.Interactive is null ? sent.Waits.BeginCall(_context.Address, callee) : default;
        _client.Begin(sent, timeout, attempt);
        return attempt;
    }

    public bool TryHandle(ProcessRef source, IRoutingUpdate directions) => false;

    public bool TryHandle(ProcessRef source, HealthAnswer answer) => false;

    public Attempt? HandleReply(ProcessRef source, KvReply reply) => null;

    public Attempt? AttemptFor(Job job) => _tracker.FindByJob(job);

    public void Abandon(Attempt attempt)
    {
        _client.Cancel(attempt.AttemptId!.Value);
        Free(attempt);
    }

    public void Free(Attempt attempt) => _tracker.Close(attempt);

    private void OnCompleted(CallResult result)
    {
        var attempt = (Attempt)result.State!;
        attempt.CloseSpan(result.Reply);
        _onAttemptEnded(this, attempt, result.DefiniteReply?.For(attempt.Request!));
    }
}
