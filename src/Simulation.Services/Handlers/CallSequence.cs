using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Services.Dependencies;
using Simulation.Services.Jobs;
using Simulation.Services.Options;

namespace Simulation.Services.Handlers;

/// <summary>Calls a service's dependencies for each request, in the configured order.</summary>
internal sealed class CallSequence : RequestHandler
{
    private readonly ServiceOptions _options;
    private readonly IReadOnlyList<Component> _components;
    private readonly SampleSeries _latency;

    /// <summary>Creates the sequence for one incarnation of a replica.</summary>
    /// <param name="tools">The replica's context.</param>
    /// <param name="options">The service's options.</param>
    /// <param name="components">The dependencies in configured order.</param>
    /// <param name="onEnd">Called when all of a request's calls have ended or one has failed.</param>
    public CallSequence(
        ReplicaContext tools,
        ServiceOptions options,
        IReadOnlyList<Component> components,
        Action<Job> onEnd
    )
        : base(tools, options, components, onEnd)
    {
        _options = options;
        _components = components;
        _latency = tools.World.Metrics.Samples(tools.ServiceName, "latency");
        Calls = new ServiceCalls(tools, options, components, OnCallEnded);
    }

    public override ServiceCalls Calls { get; }

    public override SampleSeries LatencyOf(Job job) => _latency;

    protected override void BeginCalls(Job job)
    {
        int last = Calls.ComponentCount - 1;
        if (last < 0)
        {
            job.Reply = KvReply.To(job.Request, KvStatus.Done);
            End(job);
            return;
        }

        if (_options.CallOrder == CallOrder.Sequential)
        {
            CallDependency(job, 0);
            return;
        }

        // Hold one count, so that a call that ends synchronously does not trigger the response.
        job.PendingCallCount = 1;
        for (int index = 0; index <= last; index++)
        {
            CallDependency(job, index);
        }

        CompleteCall(job);
    }

    private void CallDependency(Job job, int index)
    {
        bool isLast = index == Calls.ComponentCount - 1;
        bool isRead = KvFunctions.IsRead(job.Request.Function);
        KvRequest request =
            isLast || isRead
                ? job.Request
                : job.Request with
                {
                    Function = KvFunction.Read,
                    Argument = Value.Nil,
                    Expected = Value.Nil,
                };
        if (_options.Idempotent && isLast && !isRead)
        {
            request = request with { IsIdempotent = true };
        }

        SimDuration timeout = _options.WrittenAttemptTimeout ?? default;
        if (_components[index].FollowsCallerTimeout && timeout != request.CallerTimeout)
        {
            request = request with { CallerTimeout = timeout };
        }

        job.NextDependency = index + 1;
        IDependency dependency = Calls.DependencyAt(index);
        int first =
            _options.CallOrder != CallOrder.FanOut || (isLast && !isRead)
                ? -1
                : dependency.FirstAddressable();
        if (first < 0)
        {
            Begin(new Call(job, index, request, replicaIndex: null, providesResponse: isLast));
            return;
        }

        for (int replicaIndex = first; replicaIndex < dependency.ReplicaCount; replicaIndex++)
        {
            if (dependency.IsAddressable(replicaIndex))
            {
                Begin(
                    new Call(
                        job,
                        index,
                        request,
                        replicaIndex,
                        providesResponse: isLast && replicaIndex == first
                    )
                );
            }
        }
    }

    private void Begin(Call call)
    {
        call.Job.PendingCallCount++;
        Calls.Begin(call);
    }

    /// <summary>Handles the final result of a call, after any retries.</summary>
    private void OnCallEnded(Call call, KvReply? reply)
    {
        Job job = call.Job;
        if (reply is null or { Status: KvStatus.Refused })
        {
            job.FailureReason = reply?.Reason
                ?? call.ReasonForScript(reply)
                ?? $"{_components[call.Dependency].Name} did not answer";
            job.FailedIn = reply?.FailedIn ?? _components[call.Dependency].StoreFor(call.Request.Key).Name;
        }
        else if (call.ProvidesResponse)
        {
            job.Reply = reply;
        }

        CompleteCall(job);
    }

    private void CompleteCall(Job job)
    {
        job.PendingCallCount--;
        if (job.PendingCallCount > 0)
        {
            return;
        }

        if (job.FailureReason is null && job.NextDependency < Calls.ComponentCount)
        {
            CallDependency(job, job.NextDependency);
            return;
        }

        End(job);
    }
}
