using Simulation.Components.Faults;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Real.Adapters;

namespace Simulation.Real.Loads;

/// <summary>
/// Sends a real system the same operations, at the same times, as a workload sends in the simulation. One
/// thread dispatches each operation when it is due, without waiting for earlier ones. Latency is measured
/// from the due time, which avoids coordinated omission.
/// </summary>
/// <param name="seed">The seed of the run.</param>
/// <param name="clock">The run's clock.</param>
/// <param name="adapterOf">Returns the adapter for a client index.</param>
/// <param name="changes">The load changes that faults cause, in time order.</param>
/// <param name="faults">The faults that change how clients send requests.</param>
internal sealed class RealLoad(
    WorkloadPlan plan,
    ulong seed,
    RealClock clock,
    Func<int, Adapter> adapterOf,
    IReadOnlyList<LoadChange> changes,
    ClientFaults faults
)
{
    /// <summary>The number of producer IDs that are reserved for each workload.</summary>
    private const int ProducersMax = 100_000;

    public WorkloadPlan Plan => plan;

    private readonly LoadSource _source = LoadSource.For(plan, new RandomStream(seed));
    private readonly object _gate = new();
    private readonly PriorityQueue<(int Client, PlannedArrival Arrival), SimTime> _scheduledArrivals = new();
    private readonly Queue<LoadChange> _pendingChanges = new(changes);
    private readonly HashSet<int> _idleClients = [];
    private readonly List<RealOperation> _operations = [];
    private readonly Dictionary<(int Client, int Key), Value> _lastSeenValues = [];
    private readonly ClientRetries[] _retriesByClient =
    [
        .. Enumerable
            .Range(0, plan.Clients.Sum(group => group.Count))
            .Select(client => new ClientRetries(
                plan,
                new RandomStream(seed).Split($"workload/{plan.Name}/jitter/{client}")
            )),
    ];
    private readonly Dictionary<int, long> _sentCountByClient = [];
    private int _inFlightCount;
    private Exception? _adapterException;

    /// <summary>The delay between the due times of operations and their actual starts.</summary>
    public SchedulingLag Lag { get; } = new();

    /// <summary>The number of retries and duplicates that all clients sent.</summary>
    public int RepeatedCount => _retriesByClient.Sum(client => client.RepeatedCount);

    /// <summary>
    /// A hash of the generated load. It equals the simulated run's hash if the load is the same.
    /// </summary>
    public ulong Fingerprint => _source.Fingerprint;

    /// <summary>
    /// Whether operations are scheduled or in flight, or a rate change may still produce more.
    /// </summary>
    private bool HasWork =>
        _scheduledArrivals.Count > 0 || _inFlightCount > 0 || (IsOpenModel && _pendingChanges.Count > 0);

    private bool IsOpenModel => plan.Arrival is Arrival.Open;

    /// <summary>
    /// Generates the load until the workload ends, then waits for the operations in flight.
    /// </summary>
    /// <param name="cancellation">Ends the load early.</param>
    public Task<IReadOnlyList<RealOperation>> Run(CancellationToken cancellation) =>
        Task.Factory.StartNew(
            () => Dispatch(cancellation),
            CancellationToken.None,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

    private IReadOnlyList<RealOperation> Dispatch(CancellationToken cancellation)
    {
        using CancellationTokenRegistration waking = cancellation.Register(WakeDispatcher);
        Monitor.Enter(_gate);
        try
        {
            for (int client = 0; client < plan.Clients.Sum(group => group.Count); client++)
            {
                ScheduleNext(client, plan.Start);
            }

            while (!cancellation.IsCancellationRequested && _adapterException is null && HasWork)
            {
                DispatchNext();
            }

            while (_inFlightCount > 0)
            {
                Monitor.Wait(_gate);
            }

            return _adapterException is null
                ? _operations
                : throw new InvariantViolation($"an adapter threw: {_adapterException}");
        }
        finally
        {
            Monitor.Exit(_gate);
        }
    }

    /// <summary>Runs the next operation or load change if it is due, and otherwise waits for it.</summary>
    private void DispatchNext()
    {
        SimTime change = _pendingChanges.TryPeek(out LoadChange? coming) ? coming.At : SimTime.MaxValue;
        bool hasNext = _scheduledArrivals.TryPeek(
            out (int Client, PlannedArrival Arrival) next,
            out SimTime planned
        );
        SimTime due =
            !hasNext ? SimTime.MaxValue
            : IsOpenModel ? _source.ActualTimeOf(planned)
            : planned;
        SimTime first = due <= change ? due : change;
        if (first == SimTime.MaxValue)
        {
            Monitor.Wait(_gate);
        }
        else if (first > clock.Now)
        {
            clock.Sleep(_gate, first);
        }
        else if (due <= change)
        {
            _scheduledArrivals.Dequeue();
            BeginOperation(next.Client, next.Arrival, due);
        }
        else
        {
            ApplyNextChange();
        }
    }

    /// <summary>
    /// Applies the next load change between the same operations as in the simulation. Idle clients are
    /// rescheduled, because a new rate may give them more operations.
    /// </summary>
    private void ApplyNextChange()
    {
        LoadChange change = _pendingChanges.Dequeue();
        change.Apply(_source, change.At);
        int[] idleClients = [.. _idleClients.Order()];
        _idleClients.Clear();
        Array.ForEach(idleClients, client => ScheduleNext(client, change.At));
    }

    /// <summary>
    /// Schedules a client's next operation. In the closed model, its think time starts at
    /// <paramref name="after"/>.
    /// </summary>
    private void ScheduleNext(int client, SimTime after)
    {
        if (_source.Next(client) is { } arrival)
        {
            SimTime due = IsOpenModel ? arrival.Due : after + (arrival.Due - SimTime.Zero);
            if (IsOpenModel || due < plan.Stop)
            {
                _scheduledArrivals.Enqueue((client, arrival), due);
            }
        }
        else if (IsOpenModel)
        {
            _idleClients.Add(client);
        }
    }

    private void BeginOperation(int client, PlannedArrival arrival, SimTime due)
    {
        if (IsOpenModel)
        {
            ScheduleNext(client, due);
        }

        Question question = _source.Begin(client, arrival).Question;
        _inFlightCount++;
        ThreadPool.UnsafeQueueUserWorkItem(_ => _ = Execute(client, question, due), null);
    }

    private async Task Execute(int client, Question generated, SimTime due)
    {
        Question question = ToDequeueIfDraining(generated, due);
        Adapter adapter = adapterOf(client);
        if (question.Program is { } program)
        {
            RealTransaction transaction = new(program);
            RealOperation one = RecordInvocation(
                client,
                Functions.Transaction,
                null,
                transaction.ToSteps(),
                due
            );
            Answer end = await CatchAdapterErrors(() => adapter.Execute(transaction));

            // The history also records what a failed transaction read.
            Complete(one, end with { Result = transaction.ToSteps() });
            return;
        }

        bool isCas = question.Function == KvFunction.Cas;
        Value expected = isCas ? LastSeenValue(client, question.Key) : Value.Nil;
        Value argument = isCas ? Value.Of(expected, question.Argument) : question.Argument;
        string key = $"k{question.Key}";
        if (plan.Kind.Language == ClientLanguage.Messages)
        {
            argument = NextMessage(client);
            question = question with { Argument = argument };
            key = QueueDeclaration.Key;
        }

        RealOperation operation = RecordInvocation(
            client,
            KvFunctions.NameOf(question.Function),
            key,
            argument,
            due
        );
        Answer answer = await CatchAdapterErrors(() =>
            _retriesByClient[client]
                .Execute(
                    adapter,
                    new Demand(question.Function, key, question.Argument, expected)
                    {
                        Identity = $"{plan.Name} {client} {due.Nanoseconds}",
                    },
                    faults.RetryStormAt(due),
                    faults.FindActiveAt<DuplicateRequestOptions>(due)
                )
        );
        if (answer.Outcome == Outcome.Succeeded)
        {
            lock (_gate)
            {
                _lastSeenValues[(client, question.Key)] = KvFunctions.IsRead(question.Function)
                    ? answer.Result
                    : question.Argument;
            }
        }

        Complete(operation, answer);
    }

    /// <summary>Returns a unique message, which consists of a producer ID and a sequence number.</summary>
    private Value NextMessage(int client)
    {
        int producer = (plan.Share?.Place ?? 0) * ProducersMax + client;
        lock (_gate)
        {
            long number = _sentCountByClient.GetValueOrDefault(client);
            _sentCountByClient[client] = number + 1;
            return Value.Of(Value.Of(producer), Value.Of(number));
        }
    }

    private Value LastSeenValue(int client, int key)
    {
        lock (_gate)
        {
            return _lastSeenValues.GetValueOrDefault((client, key));
        }
    }

    private RealOperation RecordInvocation(
        int client,
        string function,
        string? key,
        Value argument,
        SimTime due
    )
    {
        RealOperation operation = new()
        {
            Load = this,
            Client = client,
            Function = function,
            Key = key,
            Argument = argument,
            InvokedAt = due,
        };
        lock (_gate)
        {
            _operations.Add(operation);
        }

        Lag.Add(clock.Now - due);
        return operation;
    }

    private void Complete(RealOperation operation, in Answer answer)
    {
        SimTime now = clock.Now;
        lock (_gate)
        {
            operation.Complete(now, answer.Outcome, answer.Result, answer.Error);
            EndOperation(operation.Client, now);
        }
    }

    /// <summary>
    /// Completes an operation even if its adapter throws. The exception then ends the run as an internal
    /// error.
    /// </summary>
    private async Task<Answer> CatchAdapterErrors(Func<Task<Answer>> operation)
    {
        try
        {
            return await operation();
        }
        catch (Exception exception)
        {
            _adapterException ??= exception;
            return Answer.Lost("internal error in the adapter");
        }
    }

    private void EndOperation(int client, SimTime now)
    {
        if (!IsOpenModel)
        {
            ScheduleNext(client, now);
        }

        _inFlightCount--;
        if (_inFlightCount == 0 || !IsOpenModel)
        {
            Monitor.Pulse(_gate);
        }
    }

    private Question ToDequeueIfDraining(in Question question, SimTime due) =>
        question.Function == KvFunction.Enqueue && due >= plan.DrainFrom
            ? new Question(KvFunction.Dequeue, question.Key, Value.Nil)
            : question;

    private void WakeDispatcher()
    {
        lock (_gate)
        {
            Monitor.Pulse(_gate);
        }
    }
}
