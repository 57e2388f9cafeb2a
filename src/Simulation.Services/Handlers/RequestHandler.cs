using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Services.Dependencies;
using Simulation.Services.Jobs;
using Simulation.Services.Options;
using Simulation.Services.Policies;

namespace Simulation.Services.Handlers;

/// <summary>Decides how long a replica processes each request and which calls it then makes.</summary>
/// <param name="replica">The replica's context.</param>
/// <param name="options">The service's options.</param>
/// <param name="components">The components that the service calls.</param>
/// <param name="onJobEnded">Called when all of a request's calls have ended or one has failed.</param>
internal abstract class RequestHandler(
    ReplicaContext replica,
    ServiceOptions options,
    IReadOnlyList<Component> components,
    Action<Job> onJobEnded
)
{
    private readonly RandomStream _errorRandom = replica.Random.Split("defects");
    private readonly Distribution _serviceTime = options.EffectiveServiceTime;

    /// <summary>
    /// Whether all calls use gRPC. Each sets its own deadline, so the caller's need not be removed first.
    /// </summary>
    private readonly bool _callsOnlyRpc = options.Rpc is not null && components.All(one => one.SupportsRpc);

    /// <summary>The replica's outgoing calls.</summary>
    public abstract ServiceCalls Calls { get; }

    /// <summary>Returns an incoming request with the deadline that its downstream calls inherit, if any.</summary>
    public KvRequest Received(KvRequest request, SimTime now) =>
        options.PropagatesDeadlines ? request.Received(now)
        : _callsOnlyRpc ? request
        : request.WithoutDeadline();

    /// <summary>Registers a request that has arrived, before the replica accepts or refuses it.</summary>
    public virtual void OnArrived(Job job) { }

    /// <summary>Returns the distribution of a request's processing time.</summary>
    public virtual Distribution ServiceTimeOf(Job job) => _serviceTime;

    /// <summary>
    /// Starts the downstream calls after local processing, unless the request was abandoned or fails locally.
    /// </summary>
    public void OnProcessed(Job job)
    {
        if (job.IsAbandoned)
        {
            job.IsWasted = true;
            End(job);
        }
        else if (ErrorsOf(job).Happens(_errorRandom))
        {
            job.FailureReason = ServiceErrors.Application;
            MechanismLog
                .Record(replica.Self, "configured-errors", new Explained(Error: ServiceErrors.Application))
                ?.Text =
                    (options.Version.Length == 0 ? "it" : $"version {options.Version}")
                    + $" fails {ErrorsOf(job)} of its requests, as 'errors' specifies";
            End(job);
        }
        else
        {
            BeginCalls(job);
        }
    }

    /// <summary>Cancels the calls that an abandoned request waits for.</summary>
    public virtual void CancelCalls(Job job) => Calls.CancelCalls(job);

    /// <summary>Returns the series for a request's response time.</summary>
    public abstract SampleSeries LatencyOf(Job job);

    /// <summary>Records the response to a request, which may be a refusal.</summary>
    public virtual void RecordResponse(Job job, KvStatus status) { }

    /// <summary>Returns the probability that a request fails with an internal error.</summary>
    protected virtual Ratio ErrorsOf(Job job) => options.Errors;

    /// <summary>Starts the calls of a request, and calls <see cref="End"/> after them.</summary>
    protected abstract void BeginCalls(Job job);

    /// <summary>Returns a request to the replica, which responds.</summary>
    protected void End(Job job) => onJobEnded(job);
}
