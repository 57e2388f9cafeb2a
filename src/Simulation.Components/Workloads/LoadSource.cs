using Simulation.Components.Transactions;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Components.Workloads;

/// <summary>An operation of a client that is to come: when, and nothing of what it is going to ask.</summary>
/// <param name="Due">Open model: when it begins, were the pace always that of the plan; see
/// <see cref="LoadSource.TimeOf"/>. Closed model: how long after the one before, from time 0.</param>
/// <param name="Number">Counts the client's operations, from 0.</param>
internal readonly record struct PlannedArrival(SimTime Due, long Number);

/// <summary>One operation that a workload is going to ask.</summary>
/// <param name="Due">See <see cref="PlannedArrival.Due"/>.</param>
/// <param name="Question">What is asked; the value that a cas expects is up to its client.</param>
/// <param name="Roam">A number that says whom to ask among all; null to ask the nearest.</param>
public readonly record struct PlannedOperation(SimTime Due, Question Question, int? Roam);

/// <summary>A client that waits for the time of its next operation.</summary>
internal interface IPacedClient
{
    /// <summary>That time may be another one now.</summary>
    void OnPaceChanged();
}

/// <summary>
/// The operations that a workload asks, drawn from streams of their own, so that no answer and no fault
/// changes what every compared design is asked.
/// </summary>
public abstract class LoadSource
{
    private IPacedClient?[] _clients = [];
    private ulong _hash = 0xCBF29CE484222325;
    private long _pace = 1;
    private SimTime _pacedSince;
    private SimTime _plannedThen;

    private protected LoadSource() { }

    /// <summary>
    /// A hash of all operations drawn so far. At the end of an open workload it is that of the whole load:
    /// equal for every design under one seed. In the closed model how many operations are asked depends on
    /// the answers.
    /// </summary>
    public ulong Fingerprint
    {
        get
        {
            Settle();
            return _hash;
        }
    }

    /// <summary>The keys that a part of the load has turned to.</summary>
    internal HotSpots Spots { get; } = new();

    /// <summary>Lets the operations of an open workload arrive more often than planned, from now on.</summary>
    /// <param name="factor">How many times as often; at least 1. Undone by <see cref="Calm"/>.</param>
    /// <param name="now">Real time.</param>
    internal void Quicken(int factor, SimTime now) => Change(_pace * factor, now);

    /// <summary>Undoes one <see cref="Quicken"/> by the same factor.</summary>
    internal void Calm(int factor, SimTime now) => Change(_pace / factor, now);

    /// <summary>
    /// When an operation of an open workload begins at the pace as it is now. Whoever waits for one asks again
    /// when the pace changes: what is left of a gap grows and shrinks with it, as chance without a memory has it.
    /// </summary>
    internal SimTime TimeOf(SimTime planned) =>
        _pacedSince + new SimDuration((planned - _plannedThen).Nanoseconds / _pace);

    /// <summary>Has a client told when the pace changes, instead of who had the number before.</summary>
    internal void Attend(int number, IPacedClient client)
    {
        if (number >= _clients.Length)
        {
            Array.Resize(ref _clients, Math.Max(number + 1, 2 * _clients.Length));
        }

        _clients[number] = client;
    }

    private void Change(long pace, SimTime now)
    {
        _plannedThen += new SimDuration((now - _pacedSince).Nanoseconds * _pace);
        _pacedSince = now;
        _pace = pace;
        foreach (IPacedClient? client in _clients)
        {
            client?.OnPaceChanged();
        }
    }

    /// <summary>The source for a plan.</summary>
    public static LoadSource For(WorkloadPlan plan, RandomStream root) =>
        Create(plan, plan.Stream == 0 ? root : root.Split($"load/{plan.Stream}"));

    private static LoadSource Create(WorkloadPlan plan, RandomStream root) =>
        plan.Arrival switch
        {
            Arrival.Open open => new OpenLoad(plan, open, root),
            Arrival.Closed closed => new ClosedLoad(plan, closed, root),
            _ => throw new InvalidOperationException("An arrival is open or closed."),
        };

    /// <summary>When a client's next operation is due; null when there is none any more at this pace.</summary>
    internal abstract PlannedArrival? Next(int client);

    /// <summary>
    /// What a client asks, now that the operation begins: whatever has changed what is asked since it was planned
    /// counts. Operations before it that never began are passed over.
    /// </summary>
    internal abstract PlannedOperation Begin(int client, in PlannedArrival arrival);

    /// <summary>Draws what the operations planned so far ask, where nobody has begun them.</summary>
    private protected virtual void Settle() { }

    /// <summary>Draws whether an operation is asked of any replica, and of which.</summary>
    private protected static int? Roam(WorkloadPlan plan, RandomStream roaming) =>
        plan.Roam.Millionths > 0 && roaming.NextBelow(1_000_000) < plan.Roam.Millionths
            ? roaming.NextBelow(int.MaxValue)
            : null;

    private protected static int CountClients(WorkloadPlan plan) => plan.Clients.Sum(group => group.Count);

    private protected PlannedOperation Note(int client, in PlannedOperation operation)
    {
        Mix((ulong)client);
        Mix((ulong)operation.Due.Nanoseconds);
        Question question = operation.Question;
        if (question.Program is { } program)
        {
            Note(program);
        }
        else
        {
            Mix(((ulong)question.Key << 2) | (ulong)question.Function);
            Mix(CodeOf(question.Argument));
        }

        return operation;
    }

    private void Note(TransactionProgram program)
    {
        for (int place = 0; place < program.Opening.Count; place++)
        {
            TransactionStep step = program.Opening[place];
            Mix((ulong)step.Function);
            Mix(Trace.Hash(step.Key));
            Mix(CodeOf(step.Argument));
        }
    }

    private static ulong CodeOf(Value value) => value.IsNumber ? (ulong)value.AsNumber : 0;

    private void Mix(ulong part)
    {
        unchecked
        {
            ulong hash = (_hash ^ part) * 0x9E3779B97F4A7C15;
            _hash = hash ^ (hash >> 29);
        }
    }
}
