using Simulation.Components.Calls;
using Simulation.Components.Routing;
using Simulation.Components.Services.Balancing;
using Simulation.Components.Services.Jobs;
using Simulation.Components.Services.Mesh.Sidecars;
using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Services;

/// <summary>
/// A component that a service replica calls: spreads attempts over its replicas, follows redirects, and tells
/// the end of each. Several attempts for one operation may be open at once.
/// </summary>
/// <param name="line">How the process sends and sets timers.</param>
/// <param name="balancer">Counts the open requests and the failures of each replica.</param>
/// <param name="routing">Chooses the replica for each attempt.</param>
/// <param name="patience">How long an attempt may take, redirects included.</param>
/// <param name="silence">After what silence a replica has failed an attempt that is given up.</param>
/// <param name="attempts">Counts attempts.</param>
/// <param name="route">What is known of where to go.</param>
internal sealed class Dependency(
    CallLine line,
    LoadBalancer balancer,
    DependencyRouting routing,
    SimDuration patience,
    SimDuration silence,
    CountSeries attempts,
    Route route
) : IDependency
{
    private static readonly SimDuration RedirectBackOff = 20.Milliseconds;

    private readonly AttemptBook _book = new(line);
    private readonly Queue<Attempt> _unresolved = new();
    private readonly Reconnection _reconnection = new(line, balancer);

    /// <summary>Whether replicas are told how long their answer is waited for.</summary>
    public bool TellsTimeLeft { get; init; }

    /// <inheritdoc cref="Component.RepliesFromAnyReplica"/>
    public bool RepliesFromAnyReplica { get; init; }

    /// <summary>Numbers that cancel abandoned attempts; null where replicas ignore cancellation.</summary>
    public CallNumbers? Numbers { get; init; }

    /// <summary>How the replicas are checked beside the requests; null for not at all.</summary>
    public ActiveChecks? Checks { get; init; }

    /// <summary>The rules of the mesh that these calls are in; null for none.</summary>
    public MeshTarget? Rules { get; init; }

    /// <summary>How many replicas there are.</summary>
    public int ReplicaCount => balancer.Count;

    /// <summary>The first replica that may be asked by its number; -1 where nobody has been named yet.</summary>
    public int FirstToAsk()
    {
        routing.Refresh();
        int place = 0;
        while (place < balancer.Count && !MayAsk(place))
        {
            place++;
        }

        return place < balancer.Count ? place : -1;
    }

    /// <summary>Whether a replica may be asked by its number.</summary>
    public bool MayAsk(int place) => route.Named is not { Count: 0 } && balancer.IsNamed(place);

    /// <summary>Sends a request to a replica.</summary>
    public Attempt Begin(Call call)
    {
        Attempt attempt = _book.Open(call, line.Now + patience);
        attempts.Add();
        if (Rules?.Begin(balancer) is { } refusal)
        {
            attempt.Refuse(refusal);
        }
        else if (route.IsFresh)
        {
            Ask(attempt, routing.First(attempt));
        }
        else
        {
            attempt.Timer.Set(patience);
            _unresolved.Enqueue(attempt);
            route.Ask();
        }

        return attempt;
    }

    /// <summary>Somebody says where to go; false where that is not for these calls.</summary>
    public bool TryTake(ProcessRef source, IDirections directions)
    {
        if (!route.TryTake(source, directions))
        {
            return false;
        }

        routing.Refresh();
        AskUnresolved();
        return true;
    }

    /// <summary>A replica that is checked, or had gone, says how it is; false when it is none of those asked.</summary>
    public bool TryTake(ProcessRef source, HealthAnswer answer)
    {
        int place = balancer.PlaceOf(source);
        if (place >= 0 && Checks is not null)
        {
            Checks.Take(place, answer);
        }
        else if (place >= 0)
        {
            _reconnection.Take(place, answer);
        }

        return place >= 0;
    }

    /// <summary>Takes a reply; null unless it ended an attempt, which is to be freed then.</summary>
    public Attempt? Take(ProcessRef source, KvReply reply)
    {
        if (!_book.IsOpen(reply.Operation))
        {
            _ = Checks?.TryTake(balancer.PlaceOf(source), reply);
            return null;
        }

        Attempt? attempt = _book.Find(source, reply);
        if (
            RepliesFromAnyReplica
            && reply.Status is KvStatus.Done or KvStatus.Mismatch
            && balancer.PlaceOf(source) >= 0
        )
        {
            attempt ??= _book.FindWaiting(reply.Operation);
        }

        if (attempt is null)
        {
            return null;
        }

        attempt.Note(reply);
        if (routing.IsRedirect(attempt, reply))
        {
            Follow(attempt, routing.Redirect(attempt, reply));
            return null;
        }

        if (reply.IsDraining)
        {
            return TryMove(attempt) ? null : attempt;
        }

        if (reply.Status == KvStatus.Unknown)
        {
            return attempt;
        }

        if (reply.Status == KvStatus.Refused)
        {
            balancer.Fail(attempt.Place);
            if (Rules is not null && TryAgain(attempt, reply.Reason))
            {
                return null;
            }
        }
        else
        {
            balancer.Succeed(attempt.Place, line.Now - attempt.AskedAt, line.Now);
        }

        routing.OnServed(attempt);
        return attempt;
    }

    /// <summary>An attempt that is under way for a request; null where there is none.</summary>
    public Attempt? AttemptFor(Job job) => _book.For(job);

    /// <summary>Takes a timer; false when it is none of its own.</summary>
    /// <param name="timer">The timer.</param>
    /// <param name="ended">The attempt that is over, to be freed; null when none is.</param>
    public bool TryExpire(ProcessTimer timer, out Attempt? ended)
    {
        ended = null;
        if (route.Owns(timer))
        {
            if (route.OnSilence())
            {
                AskUnresolved();
            }

            return true;
        }

        if (Checks?.TryExpire(timer) == true || _reconnection.TryExpire(timer))
        {
            return true;
        }

        if (!_book.TryFind(timer, out Attempt? attempt) || attempt!.Request is null)
        {
            return attempt is not null;
        }

        if (attempt.IsDenied)
        {
            ended = attempt;
        }
        else if (attempt.Expire(line.Now) != CallStep.AskAgain)
        {
            // Also where the clock was set back: the unanswered attempt had all the time, and may still take effect.
            NoteSilence(attempt);
            ended = attempt;
        }
        else
        {
            Ask(attempt, routing.Next(attempt));
        }

        return true;
    }

    /// <summary>Gives an attempt up that got no answer: the next one asks another replica.</summary>
    public void Abandon(Attempt attempt)
    {
        NoteSilence(attempt);
        if (attempt.IsWaiting && attempt.Number is { } number)
        {
            line.Send(attempt.Asked!, new Cancel(number));
        }

        Free(attempt);
    }

    /// <summary>Forgets an attempt; its answer will find nobody.</summary>
    public void Free(Attempt attempt)
    {
        if (attempt.IsWaiting)
        {
            balancer.End(attempt.Place);
        }

        Rules?.End(attempt.Retries);
        _book.Close(attempt);
    }

    /// <summary>An attempt that is given up tells against its replica, unless another one was merely faster.</summary>
    private void NoteSilence(Attempt attempt)
    {
        if (!attempt.IsWaiting)
        {
            return;
        }

        routing.OnNoReply(attempt);
        if (line.Now - attempt.AskedAt >= silence)
        {
            balancer.Fail(attempt.Place);
        }
    }

    /// <summary>Makes a refused attempt again, elsewhere, if the rules of the mesh allow it.</summary>
    private bool TryAgain(Attempt attempt, string? reason)
    {
        if (Rules!.PauseBefore(attempt.Retries) is not { } pause)
        {
            return false;
        }

        if (attempt.IsWaiting)
        {
            balancer.End(attempt.Place);
            attempt.Answer();
        }

        attempts.Add();
        attempt.PutOff(pause, line.Now, reason);
        return true;
    }

    private void AskUnresolved()
    {
        while (_unresolved.TryDequeue(out Attempt? attempt))
        {
            // One that was given up meanwhile may be in use for another call, and in the queue once more.
            if (attempt.IsUnresolved)
            {
                Ask(attempt, routing.First(attempt));
            }
        }
    }

    /// <summary>Makes an attempt at another replica than the one that is about to stop; false where there is
    /// none.</summary>
    private bool TryMove(Attempt attempt)
    {
        balancer.Leave(attempt.Place);
        if (Checks is null)
        {
            _reconnection.Begin();
        }

        if (attempt.Call!.Place is not null || !balancer.HasWell())
        {
            return false;
        }

        balancer.End(attempt.Place);
        attempt.Answer();
        routing.Refresh();
        Ask(attempt, balancer.At(balancer.Pick(attempt.Request!.Key)));
        return true;
    }

    private void Ask(Attempt attempt, ProcessRef replica)
    {
        // A replica that joined its store later counts as the one that was asked before it.
        int place = balancer.PlaceOf(replica) is >= 0 and var known ? known : attempt.Place;
        attempt.AskedAt = line.Now;
        attempt.Place = place;
        if (Rules?.Connect(replica, place) is { } objection)
        {
            _ = attempt.Pause(line.Now, SimDuration.Zero);
            balancer.Fail(place);
            if (!TryAgain(attempt, objection))
            {
                attempt.Refuse(objection);
            }

            return;
        }

        balancer.Begin(place);
        SimDuration wait = attempt.Ask(replica, line.Now, attempt.Left(line.Now));
        KvRequest sent = attempt.Request!;
        if (TellsTimeLeft)
        {
            attempt.Number = Numbers?.Next();
            sent = sent with
            {
                TimeLeft = sent.Within(wait, line.Now),
                Attempt = attempt.Number,
                Deadline = null,
            };
        }

        if (attempt.Call!.Job.Span is { } span)
        {
            sent = sent with { };
            attempt.Span = span.Call(replica.Name, sent);
        }

        line.Send(replica, sent);
        attempt.Timer.Set(wait);
    }

    private void Follow(Attempt attempt, ProcessRef? target)
    {
        balancer.End(attempt.Place);
        attempt.Answer();
        if (attempt.Redirect(attempt.Asked!, target, balancer.Count) == CallStep.AskNamed)
        {
            Ask(attempt, target!);
            return;
        }

        attempt.Timer.Set(attempt.BackOff(line.Now, RedirectBackOff, !line.Hosts.AreAllUp));
    }
}
