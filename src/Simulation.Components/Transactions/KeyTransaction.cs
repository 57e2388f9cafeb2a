using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Transactions;

/// <summary>
/// Runs one key-value operation as a transaction. A read, a plain write or an increment is a single statement. Any
/// other update locks and reads its row, like <c>SELECT ... FOR UPDATE</c>, and then writes the effect. The owner sends
/// <see cref="Steps"/> and passes their results to <see cref="Advance"/>, until that returns the reply.
/// </summary>
internal sealed class KeyTransaction
{
    private const string IdempotencyRowPrefix = "idempotency/";

    private readonly KeyRules _rules;
    private readonly bool _isIndexed;
    private KvRequest _request;

    /// <summary>Plans the first steps.</summary>
    /// <param name="isIndexed">Whether a write also updates its index rows.</param>
    public KeyTransaction(KvRequest request, KeyRules rules, bool isIndexed = false)
    {
        (_request, _rules, _isIndexed) = (request, rules, isIndexed);
        if (KvFunctions.IsRead(request.Function))
        {
            Commit([KeySteps.ReadStepOf(request)]);
            return;
        }

        List<TransactionStep> reads = [];
        if (HasIdempotencyRow)
        {
            reads.Add(new(TransactionFunction.ReadForUpdate, IdempotencyRow, Value.Nil));
        }

        if (
            rules.ComparesInStatement
            && request is { Function: KvFunction.Cas, NilMeansAbsent: true, Expected.IsAbsent: false }
        )
        {
            reads.Add(KeyStatement.FirstStepOf(request, forUpdate: false, isIndexed));
        }
        else if (!IsBlindWrite)
        {
            reads.Add(
                new(TransactionFunction.ReadForUpdate, request.Key, Value.Nil)
                {
                    ReadsNumberOnly = request.Function == KvFunction.Increment,
                    Increment = IsPlainIncrement ? request : null,
                }
            );
        }

        (Steps, End) = (reads, IsPlainIncrement ? TransactionEnd.Commit : TransactionEnd.None);
        if (reads.Count == 0)
        {
            Update(current: Value.Nil);
        }
    }

    /// <summary>The steps to send next.</summary>
    public IReadOnlyList<TransactionStep> Steps { get; private set; } = [];

    /// <summary>Whether the transaction commits after <see cref="Steps"/>.</summary>
    public TransactionEnd End { get; private set; }

    /// <summary>The reply to an update if it commits, or null if that is not known yet.</summary>
    public KvReply? Reply { get; private set; }

    /// <summary>Whether the transaction inserts a row for the write's idempotency key.</summary>
    private bool HasIdempotencyRow => _request.IsIdempotent;

    private string IdempotencyRow => IdempotencyRowPrefix + _request.Identity;

    private bool IsPlainIncrement =>
        !_isIndexed
        && !HasIdempotencyRow
        && _request is { Function: KvFunction.Increment, Ttl.Nanoseconds: 0 };

    private bool IsBlindWrite =>
        !_isIndexed
        && _request.Function == KvFunction.Write
        && _request.Ttl == SimDuration.Zero
        && !(_request.NilMeansAbsent && _request.Argument.IsAbsent);

    /// <summary>Handles the results of <see cref="Steps"/>. Returns the reply, or null if more steps follow.</summary>
    /// <param name="server">The coordinator, whose clock gives the statement's time.</param>
    /// <param name="source">See <see cref="TransactionReply.LastSource"/>.</param>
    public KvReply? Advance(IReadOnlyList<Value> results, ProcessRef server, int? source)
    {
        if (KvFunctions.IsRead(_request.Function))
        {
            return ReadReply.Of(server, _request, KeySteps.ToResult(_request, results[0]), source);
        }

        if (End == TransactionEnd.Commit)
        {
            if (IsPlainIncrement)
            {
                _request = _rules.Stamp(_request, server, server.Node.Clock.Now);
                Update(results[0]);
            }

            return Reply;
        }

        if (HasIdempotencyRow && results[0].Items is [Value firstResult])
        {
            // The commit confirms that the row was read on the current leader.
            Reply = KvReply.Done(_request.Operation, firstResult) with { ChangedNothing = true };
            Commit([]);
        }
        else
        {
            _request = _rules.Stamp(_request, server, server.Node.Clock.Now);
            Update(results[^1]);
        }

        return null;
    }

    private void Update(Value current)
    {
        KvEffect effect = KvFunctions.Apply(current, _request);
        List<TransactionStep> writes = [];
        if (effect.IsChange && _isIndexed)
        {
            writes.AddRange(KeySteps.CreateWriteSteps(_request.Key, current, effect.Next));
        }
        else if (effect.IsChange)
        {
            writes.Add(new(TransactionFunction.Write, _request.Key, effect.Next));
        }

        if (HasIdempotencyRow && effect.Status == KvStatus.Done)
        {
            writes.Add(new(TransactionFunction.Write, IdempotencyRow, Value.Of([effect.Result])));
        }

        KvReply reply = effect.ToReply(_request);
        Reply = writes.Count == 0 ? reply with { ChangedNothing = true } : reply;
        Commit(writes);
    }

    private void Commit(IReadOnlyList<TransactionStep> steps) =>
        (Steps, End) = (steps, TransactionEnd.Commit);
}
