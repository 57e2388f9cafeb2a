using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.Kernel.Randomness;
using Simulation.Services.Dependencies;
using Simulation.Services.Jobs;

namespace Simulation.Services.Handlers;

/// <summary>Runs the endpoints with <c>run</c> of one incarnation of a replica, on its own heap.</summary>
/// <param name="onJobEnded">Called when a handler has returned or thrown.</param>
internal sealed class ScriptHandlers(ReplicaContext replica, StepCalls calls, Action<Job> onJobEnded)
{
    private IScriptHeap? _heap;

    public ReplicaContext Replica => replica;

    /// <summary>The clients, policy and timers, which scripts share with steps.</summary>
    public StepCalls Calls => calls;

    public Action<Job> OnJobEnded => onJobEnded;

    public ScriptRun Run { get; } = ScriptRun.In(replica.World)!;

    public RandomStream Random { get; } =
        replica.World.Random.Split($"script/{replica.Self.Name}/{replica.Self.Incarnation}");

    /// <summary>Calls the function of a request's endpoint.</summary>
    public void Start(EndpointRequest request)
    {
        KvRequest received = request.Job.Request;
        string name = received.Endpoint?.Origin
            ?? (
                request.Entry.Workload is { } workload
                    ? $"{workload}#{request.Entry.Operation + 1}"
                    : $"message#{Math.Abs(received.Parent ?? request.Entry.Operation)}"
            );
        new HandlerTask(this, request, name)
        {
            IsHandler = true,
            Cause = received.Parent,
            Key = received.Key,
        }.Start(_heap ??= Run.CreateHeap(), received.Body ?? received.Argument);
    }
}
