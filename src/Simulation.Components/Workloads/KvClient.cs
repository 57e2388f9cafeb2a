using Simulation.Components.Stores;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Workloads;

/// <summary>A client of a key-value store.</summary>
internal class KvClient(Workload workload, int number) : LoadClient<KvClient.OpenRequest>(workload, number)
{
    private readonly Dictionary<int, Value> _lastSeenByKey = [];

    /// <inheritdoc/>
    protected override bool CanDuplicate => true;

    /// <inheritdoc/>
    protected override void OnReply(ProcessRef source, object message)
    {
        if (message is not KvReply reply)
        {
            throw new InvariantViolation($"a client understands {message}");
        }

        if (FindAwaiting(reply.Operation, reply.TryId) is { } open)
        {
            HandleReply(open, source, (KvRequest)open.Request!, reply);
        }
    }

    /// <inheritdoc/>
    protected override void OnRefused(ProcessRef target, object message)
    {
        if (
            Unwrap(message) is KvRequest request
            && FindAwaiting(request.Operation, request.TryId) is { } open
        )
        {
            TargetOf(open).OnConnectionRefused(open, target);
        }
    }

    /// <inheritdoc/>
    protected override OpenRequest Create(ProcessTimer timer) => new(timer);

    /// <inheritdoc/>
    protected override void Invoke(OpenRequest open, in PlannedOperation planned)
    {
        Question question = DequeueIfDraining(planned.Question);
        if (KvFunctions.IsOfManyKeys(question.Function))
        {
            InvokeQuery(open, question);
            return;
        }

        string key = Workload.KeyAt(question.Key);
        Value asked = Workload.Written?.Of(question.Function, question.Argument) ?? question.Argument;
        bool isCas = question.Function == KvFunction.Cas;
        Value expected = isCas ? _lastSeenByKey.GetValueOrDefault(question.Key) : Value.Nil;
        Value argument = isCas ? Value.Of(expected, asked) : asked;
        RecordInvocation(open, KvFunctions.NameOf(question.Function), key, argument);
        open.Key = question.Key;
        open.Request = new KvRequest(
            open.Operation,
            open.Process,
            ++open.Sequence,
            question.Function == KvFunction.Delete ? KvFunction.Write : question.Function,
            key,
            asked,
            expected,
            open.Token
        )
        {
            AskedAt = Now,
            AccompaniesCas = Plan.Mix.Cas.Millionths > 0,
            Endpoint = Plan.Endpoint,
            Consistency = Plan.Consistency,
            Waits = open.Wait.Request,
        };
        Trace(open.Operation, Outcome.Lost, "invoked", argument);
    }

    /// <summary>
    /// Starts a query or scan. The history records it without a key, with its attribute or range as the argument.
    /// </summary>
    private void InvokeQuery(OpenRequest open, in Question question)
    {
        bool isScan = question.Function == KvFunction.Scan;
        (string first, string last) = isScan
            ? Workload.KeyRange(question.Key, (int)question.Argument.AsNumber)
            : ("", "");
        Value argument = isScan ? Value.Of(Value.Of(first), Value.Of(last)) : question.Argument;
        RecordInvocation(open, KvFunctions.NameOf(question.Function), null, argument);
        open.Request = new KvRequest(
            open.Operation,
            open.Process,
            ++open.Sequence,
            question.Function,
            first,
            isScan ? Value.Of(last) : question.Argument,
            Value.Nil,
            open.Token
        )
        {
            Consistency = Plan.Consistency,
            Waits = open.Wait.Request,
        };
        Trace(open.Operation, Outcome.Lost, "invoked", argument);
    }

    private Value EmptyResultOf(KvRequest request, KvReply reply) =>
        Plan.IsPreloaded && request.Function == KvFunction.Read && reply.Result.PreloadedSize is null
            ? Value.Missing
        : reply.Result.IsAbsent ? reply.Result
        : Value.Nil;

    private Question DequeueIfDraining(in Question question) =>
        question.Function == KvFunction.Enqueue && World.Loop.Now >= Plan.DrainFrom
            ? new Question(KvFunction.Dequeue, question.Key, Value.Nil)
            : question;

    /// <summary>Ends, retries or redirects an operation according to the reply to its request.</summary>
    protected void HandleReply(OpenRequest open, ProcessRef source, KvRequest request, KvReply reply)
    {
        reply = open.Target.Selector.OnReply(open, source, reply);
        open.Token = reply.Token ?? open.Token;
        open.ForwardedFailure = reply.FailedIn is null ? null : reply;
        switch (reply.Status)
        {
            case KvStatus.Done:
                if (!request.IsOfManyKeys)
                {
                    _lastSeenByKey[open.Key] = KvFunctions.IsRead(request.Function)
                        ? reply.Result
                        : request.Argument;
                }

                Succeed(open, source, reply.Result.IsNil ? EmptyResultOf(request, reply) : reply.Result);
                break;
            case KvStatus.Mismatch:
                bool isDequeue = request.Function == KvFunction.Dequeue;
                Refuse(open, isDequeue ? Functions.QueueEmpty : Functions.CasMismatch);
                break;
            case KvStatus.Refused when reply.IsDraining:
                TargetOf(open).OnDraining(open, source);
                break;
            case KvStatus.Refused:
                open.Target.Selector.OnRefused(open, reply);
                RefuseOrRetry(open, reply.Reason ?? "refused");
                break;
            case KvStatus.Redirect:
                FollowRedirect(open, source, reply.Target, reply.Hint, reply.RedirectError);
                break;
            case KvStatus.Unknown:
                OnIndeterminate(open, source, reply.Reason!);
                break;
            default:
                throw new InvariantViolation($"a reply has a known status: {reply.Status}");
        }
    }

    /// <summary>A key-value request in flight.</summary>
    internal class OpenRequest(ProcessTimer timer) : OpenOperation(timer)
    {
        /// <summary>The key's index.</summary>
        public int Key { get; set; }
    }
}
