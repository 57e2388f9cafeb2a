using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Scripts;

/// <summary>
/// Serves the clients of a store with the methods of a replica's class. As over TCP, a write runs at most once in an
/// incarnation, however many copies of it arrive.
/// </summary>
internal sealed class ActorStore(ActorReplica replica)
{
    /// <summary>The number of redirects in a row from which a client no longer returns to the replica.</summary>
    private const int TemporaryRedirectsMax = 20;

    /// <summary>The minimum time for which a write is remembered.</summary>
    private static readonly SimDuration Memory = 2.Minutes;

    private Dictionary<(int Client, long Sequence), Write> _writes = [];
    private Dictionary<(int Client, long Sequence), Write> _olderWrites = [];
    private SimTime _forgetsAt;
    private (int Reads, int Writes) _redirectsInARow;

    private ScriptClass Class => replica.Group.Options.Class;

    public void Serve(ProcessRef source, KvRequest request)
    {
        KvFunction function = request is { Function: KvFunction.Write, Argument.IsAbsent: true }
            ? KvFunction.Delete
            : request.Function;
        bool isRead = KvFunctions.IsRead(function);
        Action<KvReply>? answer = reply =>
            replica.Reply(source, reply with { Operation = request.Operation, TryId = request.TryId });
        if (Class.Find(ScriptClass.MethodFor(function)?.Name) is not { } method)
        {
            answer(KvReply.Refused(0, "the type has no such function"));
            return;
        }

        answer = isRead ? answer : Claim((request.Client, request.Sequence), answer, retriesRefusal: true);
        if (answer is null)
        {
            return;
        }

        replica.Group.HasTextValues |= request.Argument is { IsAbsent: false, IsNumber: false };
        Value[] operands =
            isRead || function == KvFunction.Delete ? []
            : function == KvFunction.Cas ? [request.Expected, request.Argument]
            : [request.Argument];
        (int client, long sequence, int step) = request.Identity;
        void OnEnded(ActorTask task, KvReply outcome) =>
            answer(Track(ActorResults.Check(task, request, outcome), isRead));
        replica.Execute(
            new ActorTask(
                replica,
                method,
                OriginOf(request.Parent ?? request.Operation, request.Key),
                OnEnded
            )
            {
                IsHandler = true,
                IsForClient = true,
                NeedsResult = isRead || function is KvFunction.Cas or KvFunction.Increment,
                Key = request.Key,
            },
            Value.Of([
                Quote(request.Key),
                .. operands,
                Quote(step == 0 ? $"{client}/{sequence}" : $"{client}/{sequence}/{step}"),
            ])
        );
    }

    public void Serve(ProcessRef source, TransactionRequest request)
    {
        ClassMethod method = Class.Find(ScriptClass.Transaction)!;
        if (request is not { FirstStep: 0, End: TransactionEnd.Commit })
        {
            throw replica.Run.MistakeAt(
                method.Site,
                "a class takes each transaction in one call, but a client needs several rounds: "
                    + "use a workload of kind list-append or rw-register"
            );
        }

        if (
            Claim(
                (request.Client, request.Order),
                reply => replica.Reply(source, ToReply(request, reply)),
                retriesRefusal: false
            )
            is not { } answer
        )
        {
            return;
        }

        bool isRead = !request.Steps.Any(step => step.IsWrite);
        void OnEnded(ActorTask task, KvReply outcome) =>
            answer(Track(ActorResults.Check(task, request, outcome), isRead));
        replica.Execute(
            new ActorTask(replica, method, OriginOf(request.Operation, key: null), OnEnded)
            {
                IsHandler = true,
                IsForClient = true,
                NeedsResult = true,
            },
            Value.Of(Value.Of([.. request.Steps.Select(ToStep)]), Quote($"{request.Client}/{request.Order}"))
        );
    }

    private static ActorOrigin OriginOf(int operation, string? key) => new($"#{operation}", operation, key);

    /// <summary>Returns a string as a script's value, which is JSON.</summary>
    private static Value Quote(string text) => Value.Of(Value.Of(text).ToString());

    private static Value ToStep(TransactionStep step) =>
        Value.Of(Quote(step.Function.ToString().ToLowerInvariant()), Quote(step.Key), step.Argument);

    private static TransactionReply ToReply(TransactionRequest request, KvReply reply) =>
        new(
            request.Operation,
            request.FirstStep,
            reply.Status switch
            {
                KvStatus.Done => TransactionStatus.Done,
                KvStatus.Redirect => TransactionStatus.Redirect,
                KvStatus.Unknown => TransactionStatus.Unknown,
                _ => TransactionStatus.Aborted,
            },
            reply.Result.AsList ?? [],
            reply.Target,
            reply.Reason
        )
        {
            IsOfOneAttempt = true,
            Hint = reply.Hint,
        };

    /// <summary>
    /// Records what the replica serves. Clients return to a replica that redirects only writes or only reads, because
    /// its other methods would otherwise go untested.
    /// </summary>
    private KvReply Track(KvReply reply, bool isRead)
    {
        if (reply.Status == KvStatus.Redirect)
        {
            (int reads, int writes) = _redirectsInARow;
            (reads, writes) = _redirectsInARow = isRead ? (reads + 1, writes) : (reads, writes + 1);
            bool servesNothing = (reads > 0 && writes > 0) || reads + writes > TemporaryRedirectsMax;
            return servesNothing ? reply : KvReply.RedirectOnce(0, reply.Target);
        }

        _redirectsInARow = default;
        if (isRead && reply.Status == KvStatus.Done)
        {
            replica.Group.Readers.Add(replica.Address);
        }

        return reply;
    }

    /// <summary>Returns the action that answers all copies of a write, or null if an earlier copy has run.</summary>
    /// <param name="retriesRefusal">Whether the write runs again after a definite failure.</param>
    private Action<KvReply>? Claim((int, long) id, Action<KvReply> answer, bool retriesRefusal)
    {
        SimTime now = replica.Run.World.Loop.Now;
        if (now >= _forgetsAt)
        {
            (_olderWrites, _writes, _forgetsAt) = (_writes, [], now + Memory);
        }

        switch (_writes.GetValueOrDefault(id) ?? _olderWrites.GetValueOrDefault(id))
        {
            case null or { Reply.Status: KvStatus.Redirect }:
            case { Reply.Status: KvStatus.Refused } when retriesRefusal:
                return (_writes[id] = new Write { Waiting = answer }).End;
            case { Reply: { } reply }:
                answer(reply);
                return null;
            case var running:
                running.Waiting += answer;
                return null;
        }
    }

    private sealed class Write
    {
        public Action<KvReply>? Waiting { get; set; }

        public KvReply? Reply { get; private set; }

        public void End(KvReply reply)
        {
            Waiting!(reply);
            (Reply, Waiting) = (reply, null);
        }
    }
}
