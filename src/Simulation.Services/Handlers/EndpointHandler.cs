using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Services.Dependencies;
using Simulation.Services.Jobs;
using Simulation.Services.Options;

namespace Simulation.Services.Handlers;

/// <summary>Handles the requests of a service with <c>endpoints</c>.</summary>
internal sealed class EndpointHandler : RequestHandler
{
    private readonly string _service;
    private readonly StepCalls _stepCalls;
    private readonly StepRunner _runner;
    private readonly ScriptHandlers? _scripts;
    private readonly Dictionary<string, ServedEndpoint> _endpoints = new(StringComparer.Ordinal);
    private readonly ServedEndpoint _defaultEndpoint;

    /// <summary>Creates the handler for one incarnation of a replica.</summary>
    /// <param name="replica">The replica's context.</param>
    /// <param name="options">The service's options.</param>
    /// <param name="called">The components that the steps call.</param>
    /// <param name="onJobEnded">Called when a request's steps have ended or one has failed.</param>
    public EndpointHandler(
        ReplicaContext replica,
        ServiceOptions options,
        CalledComponents called,
        Action<Job> onJobEnded
    )
        : base(replica, options, called.All, onJobEnded)
    {
        _service = replica.ServiceName;
        _stepCalls = new StepCalls(replica, options, called.All);
        _runner = new StepRunner(_stepCalls, replica.Random.Split("steps"), AsyncSteps.Of(replica.World));
        _scripts = options.Endpoints.Any(one => one.Value.Run is not null)
            ? new ScriptHandlers(replica, _stepCalls, End)
            : null;
        foreach ((string name, EndpointOptions endpoint) in options.Endpoints)
        {
            _endpoints[name] = new ServedEndpoint(
                endpoint,
                called.HasStoreBehind(name) ? CallSite.ForwardingStepOf(endpoint) : null,
                replica.World.Random.Split($"endpoint/{_service}/{name}").NextBits(),
                new EndpointMeters(replica.World.Metrics, _service, name)
            );
        }

        _defaultEndpoint = _endpoints[options.Endpoints[0].Key];
    }

    public override ServiceCalls Calls => _stepCalls.Calls;

    public override void OnArrived(Job job)
    {
        EndpointContext? context = job.Request.Endpoint;
        ServedEndpoint endpoint = _endpoints.GetValueOrDefault(context?.Name ?? "", _defaultEndpoint);
        EntryRequest entry = context?.Entry
            ?? new EntryRequest(job.Request, endpoint.Meters.ReachedCounterOf);
        entry.Reach(_service);
        endpoint.Meters.Requests.Add();
        job.Owner = new EndpointRequest(job, endpoint, entry);
    }

    public override Distribution ServiceTimeOf(Job job) =>
        RequestOf(job).Endpoint.Options.ServiceTime ?? base.ServiceTimeOf(job);

    public override void CancelCalls(Job job) => _stepCalls.Cancel(RequestOf(job));

    public override SampleSeries LatencyOf(Job job) => RequestOf(job).Endpoint.Meters.Latency;

    public override void RecordResponse(Job job, KvStatus status)
    {
        if (status is KvStatus.Refused or KvStatus.Unknown)
        {
            RequestOf(job).Endpoint.Meters.Failures.Add();
        }
        else if (job.Request.Endpoint?.Entry is null)
        {
            RequestOf(job).Entry.Succeed();
        }
    }

    protected override Ratio ErrorsOf(Job job) =>
        RequestOf(job).Endpoint.Options.Errors ?? base.ErrorsOf(job);

    protected override void BeginCalls(Job job)
    {
        if (RequestOf(job).Endpoint.Options.Run is not null)
        {
            _scripts!.Start(RequestOf(job));
        }
        else if (RequestOf(job).Endpoint.Options.Steps.Count == 0)
        {
            OnStepsEnded(job, failure: null);
        }
        else
        {
            RunSteps(job);
        }
    }

    private static EndpointRequest RequestOf(Job job) => (EndpointRequest)job.Owner!;

    private void RunSteps(Job job) => _runner.Run(RequestOf(job), failure => OnStepsEnded(job, failure));

    private void OnStepsEnded(Job job, string? failure)
    {
        job.FailureReason ??= failure;
        if (job.FailureReason is null)
        {
            job.Reply ??= KvReply.To(job.Request, KvStatus.Done);
        }
        else
        {
            job.FailedIn = RequestOf(job).FailedCalls.FindLast(call => call.Reason == failure).Component;
        }

        End(job);
    }
}
