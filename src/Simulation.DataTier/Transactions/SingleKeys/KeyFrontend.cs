using System.Globalization;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.DataTier.Sharding.Indexing;
using Simulation.DataTier.Transactions.Coordination;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.SingleKeys;

/// <summary>
/// Runs each single-key operation or query as a transaction, so that a write updates the record and its
/// global index rows atomically.
/// </summary>
/// <param name="layout">The database's processes.</param>
/// <param name="options">The database options.</param>
/// <param name="metrics">The query and index metrics.</param>
internal sealed class KeyFrontend(DatabaseLayout layout, DatabaseOptions options, QueryMetrics metrics)
    : Process
{
    private readonly Dictionary<int, OpenKeyOperation> _pendingOperations = [];

    /// <summary>The last definite outcome of each client. Its coordinator cannot run that operation again.</summary>
    private readonly Dictionary<int, KvReply> _lastReplies = [];
    private readonly KeyRules _rules = KeyRules.Of(options.Product);
    private TransactionCaller _caller = null!;

    /// <summary>Deploys a frontend beside each coordinator, and returns the database that they present.</summary>
    public static Component Deploy(
        World world,
        Component database,
        DatabaseLayout layout,
        DatabaseOptions options
    )
    {
        var metrics = new QueryMetrics(world.Metrics, database.Name);
        ProcessRef[] frontends =
        [
            .. layout.Coordinators.Select(one =>
                world.Deploy(one.Node, $"{database.Name}@{one.Node.Name}", () =>
                    new KeyFrontend(layout, options, metrics)
                )
            ),
        ];
        return database with
        {
            Replicas = frontends,

            AcceptsOnlyTransactions = false,
            AllowsLostUpdates = false,
            // A frontend recognizes retries, which no product does.
            ClientFactory = options.Rules is null ? null : database.ClientFactory,
            WithoutFrontends = database,
        };
    }

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(CultureInfo.InvariantCulture, $"{_pendingOperations.Count} open");

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("server");
        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        ProcessRef[] coordinators = CandidateOrder.SortByProximity(
            Address.Node.Place,
            Address.Index,
            [.. layout.Coordinators.OrderBy(one => ReferenceEquals(one.Node, Address.Node) ? 0 : 1)]
        );
        _caller = new TransactionCaller(callContext, coordinators, options.RepeatAfter * 2)
        {
            OutageTimeout = options.ForwardingFailoverWait,
        };
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case KvRequest retry
                when _lastReplies.GetValueOrDefault(retry.Client) is { } known
                    && known.Operation == retry.Operation:
                if (retry.ReplacesEarlierTries)
                {
                    RepeatedRequests.CountJoinedRetry(World);
                }

                Send(source, known.Answering(retry));
                break;
            case KvRequest request when !_pendingOperations.ContainsKey(request.Operation):
                Begin(source, request.Received(Monotonic));
                break;
            case KvRequest retry:
                Address.Postpone(source, retry);
                break;
            case TransactionReply reply:
                if (_caller.TryHandle(source, reply, out TransactionCallResult end))
                {
                    OnCallEnded(end);
                }

                break;
            default:
                throw new InvariantViolation($"a key frontend cannot handle {message.GetType().Name}");
        }
    }

    /// <inheritdoc/>
    protected override void OnTimer(ProcessTimer timer)
    {
        if (_caller.TryExpire(timer, out TransactionCallResult end))
        {
            OnCallEnded(end);
        }
    }

    private void Begin(ProcessRef client, KvRequest request)
    {
        if (_rules.RefusalOf(request) is { } refusal)
        {
            Send(client, KvReply.Refused(request.Operation, refusal));
            return;
        }

        TransactionFunction read =
            KvFunctions.IsOfRegister(request.Function)
            && options is { Rules: null, Level.AllowsLostUpdates: false }
                ? TransactionFunction.Read
                : TransactionFunction.ReadForUpdate;
        var open = new OpenKeyOperation(
            client,
            request,
            new KeyTransaction(request, _rules, isIndexed: true, isShared: true, read)
        );
        _pendingOperations.Add(request.Operation, open);
        if (open.Transaction.Steps is [{ Function: TransactionFunction.ReadRange } range])
        {
            metrics.ShardRequests.Add(
                layout.ShardsOf(layout.CurrentMap, range.Key, range.Argument.AsText!).Count
            );
        }

        SendSteps(open, coordinator: null);
    }

    private void SendSteps(OpenKeyOperation open, ProcessRef? coordinator)
    {
        (KvRequest request, KeyTransaction next) = (open.Request, open.Transaction);
        var asked = new TransactionRequest(
            request.Operation,
            request.Client,
            open.StepCount,
            next.Steps,
            next.End
        )
        {
            Waits = request.Waits,

            // The ids of a component's calls decrease, but a coordinator ignores a client's lower numbers.
            Sequence = Math.Abs(request.Operation),
        };
        open.StepCount += next.Steps.Count;
        _caller.Begin(asked, request.LimitTimeout(options.QueryTimeout, Monotonic), open, coordinator);
    }

    private void OnCallEnded(in TransactionCallResult end)
    {
        var open = (OpenKeyOperation)end.State!;
        KvRequest request = open.Request;
        if (end.Status == TransactionStatus.Done)
        {
            Advance(open, end);
        }
        else if (end.Status == TransactionStatus.Aborted)
        {
            End(open, KvReply.Refused(request.Operation, end.Reason ?? "undone"));
        }
        else
        {
            End(open, KvReply.Unknown(request.Operation, end.Reason ?? "the database does not know"));
        }
    }

    private void Advance(OpenKeyOperation open, in TransactionCallResult end)
    {
        if (open.Transaction.Advance(end.Results, end.Coordinator, end.LastSource) is { } reply)
        {
            metrics.Queries.Add(open.Request.IsOfManyKeys ? 1 : 0);
            End(open, reply);
            return;
        }

        metrics.IndexWrites.Add(open.Transaction.Steps.Count(step => Records.IsTerm(step.Key)));
        SendSteps(open, end.Coordinator);
    }

    private void End(OpenKeyOperation open, KvReply reply)
    {
        _pendingOperations.Remove(open.Request.Operation);
        if (reply.Status != KvStatus.Unknown)
        {
            _lastReplies[open.Request.Client] = reply;
        }

        Send(open.Client, reply);
    }

    private sealed class OpenKeyOperation(ProcessRef client, KvRequest request, KeyTransaction transaction)
    {
        public ProcessRef Client => client;

        public KvRequest Request => request;

        public int StepCount { get; set; }

        public KeyTransaction Transaction => transaction;
    }
}
