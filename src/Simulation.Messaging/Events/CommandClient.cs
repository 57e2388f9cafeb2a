using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.Messaging.Events;

/// <summary>
/// The client through which another component calls an event store. A read loads the key's stream, and a write
/// appends one event to it. A counter or a set is the fold of the stream's events.
/// </summary>
/// <param name="applications">The processes that handle commands.</param>
/// <param name="eventIds">
/// The event id of each idempotency key, which is the number of its first call. All clients share it, because real
/// clients would compute the same id from the key.
/// </param>
/// <param name="context">The calling process.</param>
internal sealed class CommandClient(
    IReadOnlyList<ProcessRef> applications,
    Dictionary<IdempotencyKey, int> eventIds,
    ClientContext context
) : TransactionalClient(applications, context)
{
    /// <summary>Returns whether an operation can be sent to an event store.</summary>
    public static bool Supports(KvFunction function) =>
        function
            is KvFunction.Read
                or KvFunction.Write
                or KvFunction.Cas
                or KvFunction.Increment
                or KvFunction.ReadCounter
                or KvFunction.AddElement
                or KvFunction.ReadSet;

    protected override bool TryStart(OpenTransaction transaction)
    {
        KvRequest request = transaction.Request;
        if (!Supports(request.Function))
        {
            return false;
        }

        var load = new TransactionStep(TransactionFunction.Read, request.Key, Value.Nil);
        var write = new TransactionStep(TransactionFunction.Write, request.Key, request.Argument);
        TransactionStep[] steps = request.Function switch
        {
            KvFunction.Write => [write],
            KvFunction.Cas => [load, write],
            KvFunction.Increment or KvFunction.AddElement =>
            [
                write with
                {
                    Function = TransactionFunction.Append,
                },
            ],
            _ => [load],
        };
        if (request.IsIdempotent)
        {
            eventIds.TryAdd(request.Identity, request.Operation);
        }

        Send(
            transaction,
            transaction.CreateRequest(steps, TransactionEnd.Commit) with
            {
                Expected = request.Function == KvFunction.Cas ? request.Expected : (Value?)null,
                EventId = EventIdOf(request),
            }
        );
        return true;
    }

    protected override KvReply Continue(OpenTransaction transaction, IReadOnlyList<Value> results)
    {
        KvRequest request = transaction.Request;
        Value state = results[0];
        return request.Function switch
        {
            KvFunction.Read => KvReply.Done(request.Operation, state),
            KvFunction.ReadCounter => KvReply.Done(
                request.Operation,
                Value.Of((state.AsList ?? []).Sum(amount => amount.AsNumber))
            ),
            KvFunction.ReadSet => KvReply.Done(
                request.Operation,
                Value.Of([.. (state.AsList ?? []).Distinct()])
            ),
            KvFunction.Cas when state != request.Expected => KvReply.Mismatch(request.Operation),
            _ => KvReply.Done(request.Operation) with
            {
                ChangedNothing = EventIdOf(request) != request.Operation,
            },
        };
    }

    /// <summary>Never refuses an idempotent write, because another call may append an event with the same id.</summary>
    protected override KvReply ReplyToFailure(OpenTransaction transaction, bool isAborted, string reason) =>
        base.ReplyToFailure(transaction, isAborted && !transaction.Request.IsIdempotent, reason);

    private int EventIdOf(KvRequest request) =>
        request.IsIdempotent ? eventIds[request.Identity] : request.Operation;
}
