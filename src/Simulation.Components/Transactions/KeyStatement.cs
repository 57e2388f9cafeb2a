using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Transactions;

/// <summary>
/// Runs one operation of an interactive transaction with the locks of its SQL statement. A write or increment is an
/// upsert, a compare-and-set is <c>UPDATE ... WHERE</c> or <c>INSERT ... ON CONFLICT DO NOTHING</c>, and a write of nil
/// is <c>DELETE</c>. The owner uses it like a <see cref="KeyTransaction"/>.
/// </summary>
/// <param name="isIndexed">Whether a write also updates its index rows.</param>
internal sealed class KeyStatement(KvRequest request, bool forUpdate, KeyRules rules, bool isIndexed)
{
    private KvReply _replyAfterWrite = KvReply.Done(request.Operation);

    /// <summary>The steps to send next.</summary>
    public IReadOnlyList<TransactionStep> Steps { get; private set; } =
    [
        request.Function == KvFunction.Scan
            ? KeySteps.ReadStepOf(request) with
            {
                LocksRows = forUpdate,
            }
            : FirstStepOf(request, forUpdate, isIndexed),
    ];

    /// <inheritdoc cref="KeyTransaction.Advance"/>
    public KvReply? Advance(IReadOnlyList<Value> results, ProcessRef server, int? source)
    {
        if (Steps[0].IsWrite)
        {
            return _replyAfterWrite;
        }

        Value stored = results[0];
        if (request.Function is KvFunction.Read or KvFunction.Scan)
        {
            return ReadReply.Of(server, request, stored, source);
        }

        KvEffect effect = KvFunctions.Apply(stored, rules.Stamp(request, server, server.Node.Clock.Now));
        KvReply reply = effect.ToReply(request);
        if (
            !effect.IsChange
            || (effect.Next.IsAbsent && PreloadedData.Read(server, request.Key, stored).IsAbsent)
        )
        {
            return reply with { ChangedNothing = true };
        }

        _replyAfterWrite = reply;
        Steps = isIndexed
            ? KeySteps.CreateWriteSteps(request.Key, stored, effect.Next)
            : [new(TransactionFunction.Write, request.Key, effect.Next)];
        return null;
    }

    /// <summary>Returns the step that reads and locks what the statement does.</summary>
    public static TransactionStep FirstStepOf(KvRequest request, bool forUpdate, bool isIndexed)
    {
        (TransactionFunction function, Value argument) = request.Function switch
        {
            KvFunction.Read => (
                forUpdate ? TransactionFunction.SelectForUpdate : TransactionFunction.Read,
                Value.Nil
            ),
            KvFunction.Cas => (
                request.Expected.IsAbsent
                    ? TransactionFunction.ReadForUpdate
                    : TransactionFunction.SelectForUpdate,
                Value.Of([request.Expected])
            ),
            KvFunction.Write when request.Argument.IsAbsent => (
                TransactionFunction.SelectForUpdate,
                Value.Nil
            ),
            KvFunction.Write when !isIndexed && request.Ttl == default => (
                TransactionFunction.Write,
                request.Argument
            ),
            _ => (TransactionFunction.ReadForUpdate, Value.Nil),
        };
        return new TransactionStep(function, request.Key, argument);
    }
}
