using Simulation.Components.Products;
using Simulation.Components.Transactions;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>A process that holds data and pays for operations. Routers are free.</summary>
internal interface IExecutesOperations
{
    /// <summary>Returns whether the process would only redirect a request, which is free.</summary>
    bool Redirects(KvRequest request) => false;

    /// <inheritdoc cref="Redirects(KvRequest)"/>
    bool Redirects(TransactionRequest request) => false;

    /// <summary>Returns whether the process would pass a request to its leader, which then executes it.</summary>
    bool Forwards(KvRequest request) => false;

    /// <summary>Returns whether the process would only coordinate a write, and not store it itself.</summary>
    bool OnlyCoordinates(KvRequest write) => false;

    /// <summary>Whether the process is a member of a database's single coordinator group.</summary>
    bool IsSingleCoordinator => false;
}

/// <summary>A client request that one replica passes to another, and that gets a <see cref="KvReply"/>.</summary>
internal interface IForwardedRequest : ICarriesOperations, IRequestMessage
{
    KvRequest Request { get; }

    /// <summary>Whether the receiver does all of the work.</summary>
    bool IsRelayed => false;

    void ICarriesOperations.Count(OperationCounter counter)
    {
        bool isWrite = !KvFunctions.IsRead(Request.Function);
        if (IsRelayed)
        {
            counter.SetExecuted(isWrite, CpuPriority.Request, mayRefuse: true);
        }
        else
        {
            counter.SetDelegated(isWrite);
        }
    }
}

/// <summary>Writes that another replica has accepted, and that the receiver executes without a shared log.</summary>
internal interface IReplicatedWrites
{
    /// <summary>Returns the number of writes for which a receiver is charged. Repairs are free.</summary>
    int CountAt(ProcessRef receiver);
}

/// <summary>Charges the operations of one process of a store or cache.</summary>
/// <param name="process">The incarnation.</param>
/// <param name="server">The threads of the component on the node.</param>
/// <param name="store">The component's costs.</param>
/// <param name="replica">The process, or null if its messages are free.</param>
/// <param name="shard">The label of the process's metrics.</param>
internal sealed class ReplicaCpu(
    Process process,
    ServerCpu server,
    StoreCpu store,
    IExecutesOperations? replica,
    string shard
) : ProcessCpu(process, server)
{
    /// <summary>The refusal reason of a server whose admission limit is reached.</summary>
    public const string Overloaded = "the server is overloaded";

    /// <summary>The rows of a scan that cost as much as one read. On PostgreSQL 15, they were 33 to 83.</summary>
    private const int RowsPerRead = 50;

    private readonly OperationCounter _received = new(store.Plan);
    private readonly Dictionary<int, OperationCounter> _sentByTarget = [];

    public StoreCpu Store => store;

    public UnmodelledCpu Unmodelled { get; } = new(store);

    private bool IsCharged => replica is not null;

    private bool IsCoordinator => replica is { IsSingleCoordinator: true };

    private BacklogTracker Backlog => field ??= new BacklogTracker(Address, workers: 0);

    private LevelSeries QueueLength =>
        field ??= Address.World.Metrics.Levels(store.Component, "queue", ("shard", shard));

    private CountSeries Rejected =>
        field ??= Address.World.Metrics.Counts(store.Component, "rejected", ("shard", shard));

    /// <summary>
    /// Charges a server for the rows of a completed scan or query after the first. Their number is known only
    /// afterwards, so the time delays later requests instead of this one.
    /// </summary>
    public static void ChargeRows(ProcessRef address, Value rows)
    {
        if (address.Cpu is ReplicaCpu cpu && rows.Items.Length > 1)
        {
            cpu.RunInBackground(cpu.Store.Plan.Read * (rows.Items.Length - 1) / RowsPerRead);
        }
    }

    /// <summary>Charges a server for a write that it sends to itself. The time delays later requests.</summary>
    public static void ChargeOwnWrite(ProcessRef address)
    {
        if (address.Cpu is ReplicaCpu cpu)
        {
            cpu.RunInBackground(cpu.Store.Plan.Write);
        }
    }

    public override void OnSent(ProcessRef target, object message)
    {
        if (
            !IsCharged
            || message is not ICarriesOperations
            || ReferenceEquals(target, Address)
            || target.Cpu is not ReplicaCpu { IsCharged: true }
        )
        {
            return;
        }

        if (!_sentByTarget.TryGetValue(target.Index, out OperationCounter? sent))
        {
            _sentByTarget[target.Index] = sent = new OperationCounter(store.Plan);
        }

        RunInBackground(sent.ToSend(message));
    }

    public override void OnQueueChanged(CpuJob job, int change)
    {
        if (store.Plan.HasShardMetrics && job.Demand.MayRefuse && !IsCoordinator)
        {
            QueueLength.Add(change);
        }
    }

    /// <summary>Gives a job to the server, and records its wait on the request's timeline.</summary>
    public void SubmitRequest(CpuJob job, RequestWaits waits)
    {
        int queued = Server.WaitingCount;
        if (queued >= CircumstanceLog.LongQueue * Server.Threads)
        {
            CircumstanceLog.Record(Address, Circumstance.Overloaded);
        }

        store.OnRequest(Address.Node, job.Demand.Time, IsCoordinator);
        Server.Submit(job);
        waits.BeginQueue(Address, Backlog.OnArrival(queued, isServed: job.StartedParts > 0));
    }

    protected override void Submit(CpuJob job, object message)
    {
        if (RequestIn(message) is { } request)
        {
            Unmodelled.OnOperation(
                Address.World.Loop.Now,
                request.Key,
                request.OfState is null && !KvFunctions.IsRead(request.Function),
                request.Consistency
            );
            SubmitRequest(job, request.Waits);
        }
        else if (message is TransactionRequest statements)
        {
            SubmitRequest(job, statements.Waits);
        }
        else
        {
            Server.Submit(job);
        }
    }

    protected override CpuDemand? DemandOf(ProcessRef source, object message) =>
        message switch
        {
            _ when replica is null || ReferenceEquals(source, Address) => null,
            KvRequest request when replica.Redirects(request) => null,
            // Queries and index updates come through the node's router. Migrations do not, and are free.
            KvRequest { OfState: not null } when !Address.SharesHostWith(source) => new(
                SimDuration.Zero,
                CpuPriority.Request
            ),
            // A key-by-key move must not overtake the requests that its router has already passed on.
            MoveStep when Address.SharesHostWith(source) => new(SimDuration.Zero, CpuPriority.Request),
            KvRequest request => new(
                KvFunctions.IsRead(request.Function) ? store.Plan.Read
                    : replica.OnlyCoordinates(request)
                        ? store.Plan.Write * OperationCounter.ReceivePercent / 100
                    : store.Plan.Write,
                CpuPriority.Request,
                MayRefuse: true
            ),
            TransactionRequest request
                when IsCoordinator && store.Plan.Route > SimDuration.Zero && !replica.Redirects(request) =>
                new(
                    store.Plan.Route * request.Steps.Count,
                    request.FirstStep == 0 ? CpuPriority.Request : CpuPriority.Admitted,
                    MayRefuse: true
                ),
            _ => _received.ToReceive(message),
        };

    /// <summary>Replies with a definite failure if the message has such a reply. Other senders time out.</summary>
    protected override void Refuse(ProcessRef source, object message)
    {
        store.OnRefused();
        if (message is TransactionRequest statements)
        {
            // Only the coordinator knows whether another copy of the request has already run.
            Address.Handle(statements with { IsRefused = true }, source);
            return;
        }

        if (RequestIn(message) is not { } request)
        {
            return;
        }

        if (store.Plan.HasShardMetrics)
        {
            Rejected.Add();
        }

        source.Tell(KvReply.Refused(request.Operation, Overloaded).Answering(request), Address);
    }

    private static KvRequest? RequestIn(object message) =>
        message as KvRequest ?? (message as IForwardedRequest)?.Request;
}
