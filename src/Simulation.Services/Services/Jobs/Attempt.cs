using Polly;
using Simulation.Components.Calls;
using Simulation.Components.Services.Rpc;
using Simulation.Components.Spans;
using Simulation.Components.Stores;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Services.Jobs;

/// <summary>One request of a service replica to a replica of what it calls.</summary>
/// <param name="timer">Runs out when it has waited long enough.</param>
internal sealed class Attempt(ProcessTimer timer) : RoutedCall, IRpcCall
{
    public ProcessTimer Timer => timer;

    /// <summary>What is asked; null between two uses.</summary>
    public KvRequest? Request { get; set; }

    /// <inheritdoc/>
    public override KvRequest? KeyRequest => Request;

    /// <summary>For which call; comes back at its end.</summary>
    public Call? Call { get; set; }

    /// <summary>Its part of the request's trace; null where that is not followed.</summary>
    public Span? Span { get; set; }

    /// <summary>What waits for its end inside a policy; null without one.</summary>
    public TaskCompletionSource<Outcome<KvReply?>>? Promise { get; set; }

    /// <summary>The number of the replica that is asked.</summary>
    public int Place { get; set; }

    /// <summary>By what number the replica knows it, see <see cref="KvRequest.Attempt"/>.</summary>
    public int? Number { get; set; }

    /// <inheritdoc/>
    public RpcLink? Link { get; set; }

    /// <inheritdoc/>
    public long Ticket { get; set; }

    /// <summary>When the replica was asked.</summary>
    public SimTime AskedAt { get; set; }

    /// <summary>Whether it waits to be told whom to ask.</summary>
    public bool IsUnresolved => Request is not null && Asked is null;

    /// <summary>How often it was made again by the rules of a mesh.</summary>
    public int Retries { get; private set; }

    /// <summary>Whether it has failed without being sent.</summary>
    public bool IsDenied { get; private set; }

    /// <summary>Why nobody could be asked so far; null where nothing but names are missing.</summary>
    public string? Obstacle { get; set; }

    /// <summary>Why it did nothing though nobody answered, but with redirects; null when it may have.</summary>
    public string? HarmlessReason =>
        IsWaiting ? null
        : Obstacle is not null ? Obstacle
        : IsUnresolved ? "no name server answered"
        : "no primary is known";

    /// <summary>Begins anew, for a call.</summary>
    public void Begin(Call call, SimTime deadline)
    {
        Request = call.Request;
        Call = call;
        Obstacle = null;
        Retries = 0;
        IsDenied = false;
        Begin(deadline);
    }

    /// <summary>Lets it fail that was not sent.</summary>
    public void Refuse(string reason)
    {
        Obstacle = reason;
        IsDenied = true;
        timer.Set(SimDuration.Zero);
    }

    /// <summary>It was refused, and is made again after a pause.</summary>
    public void PutOff(SimDuration pause, SimTime now, string? reason)
    {
        Retries++;
        Obstacle = reason;
        timer.Set(Pause(now, pause));
    }

    /// <summary>Writes into its trace what a replica said.</summary>
    public void Note(KvReply reply) =>
        Span?.Close(
            reply.Status switch
            {
                KvStatus.Redirect => "redirected",
                KvStatus.Refused => $"refused: {reply.Reason}",
                KvStatus.Unknown => $"unknown: {reply.Reason}",
                _ => "ok",
            }
        );
}

/// <summary>Something that a request needs of another component, in as many attempts as its policy
/// makes.</summary>
/// <param name="job">The request.</param>
/// <param name="dependency">Which component is asked.</param>
/// <param name="request">What is asked.</param>
/// <param name="place">Which of its replicas; null for whom the balancer picks.</param>
/// <param name="isAnswer">Whether what comes back is what the service answers.</param>
internal sealed class Call(Job job, int dependency, KvRequest request, int? place, bool isAnswer)
{
    public Job Job => job;

    public int Dependency => dependency;

    public KvRequest Request => request;

    public int? Place => place;

    public bool IsAnswer => isAnswer;
}

/// <summary>A request that a service replica works on.</summary>
/// <param name="source">Who asked.</param>
/// <param name="request">What was asked.</param>
/// <param name="since">When it came.</param>
internal sealed class Job(ProcessRef source, KvRequest request, SimTime since)
{
    /// <summary>The connection that it came on; null where it came without one.</summary>
    public Connection? Connection { get; init; }

    /// <summary>When its caller gives up; null where that is not said.</summary>
    public SimTime? GivenUpAt { get; init; }

    public ProcessRef Source => source;

    public KvRequest Request => request;

    public SimTime Since => since;

    /// <summary>What its process has to do with it beside; null for nothing.</summary>
    public object? Owner { get; set; }

    /// <summary>Its part of the request's trace; null where that is not followed.</summary>
    public Span? Span { get; init; }

    /// <summary>The number by which its caller can call it off; null where it will not.</summary>
    public int? Attempt { get; init; }

    /// <summary>Runs out when its caller has given up; null where that is not said.</summary>
    public DeadlineWatch? Deadline { get; set; }

    /// <summary>Whether nobody waits for the answer any more, so that nothing more begins for it.</summary>
    public bool IsGivenUp { get; set; }

    /// <summary>Whether it was worked on though nobody waited for the answer any more.</summary>
    public bool IsInVain { get; set; }

    /// <summary>Ends what its policy does when it is given up; null where there is no policy.</summary>
    public CancellationTokenSource? Cancellation { get; set; }

    /// <summary>The timer of the worker that waits with it; null when none does.</summary>
    public ProcessTimer? Worker { get; set; }

    /// <summary>How many calls are under way.</summary>
    public int OpenCalls { get; set; }

    /// <summary>The component that is asked next, where they are asked one after the other.</summary>
    public int Next { get; set; }

    /// <summary>What the service answers, once it is known.</summary>
    public KvReply? Reply { get; set; }

    /// <summary>Whether a call failed, and why.</summary>
    public string? Failure { get; set; }

    /// <summary>Whether an attempt to change something may have taken effect without an answer.</summary>
    public bool MayHappen { get; set; }

    /// <summary>What its caller is told once all calls are over, as far as it can be known what became of
    /// it.</summary>
    public KvReply Outcome()
    {
        if (Failure is null)
        {
            return Reply!;
        }

        bool hasChanged = Reply is not null && !KvFunctions.IsRead(request.Function);
        return KvReply.To(request, MayHappen || hasChanged ? KvStatus.Unknown : KvStatus.Refused, Failure);
    }
}
