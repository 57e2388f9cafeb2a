using Simulation.Components.Transactions;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Components.Workloads;

/// <summary>The timing of a client's future operation, whose content is not yet generated.</summary>
/// <param name="Due">
/// For an open-loop workload, the start time without load spikes; see <see cref="LoadSource.ActualTimeOf"/>. For a
/// closed-loop workload, the think time as an offset from time 0.
/// </param>
/// <param name="Number">The operation's sequence number for this client.</param>
internal readonly record struct PlannedArrival(SimTime Due, long Number);

/// <summary>An operation that a workload is about to start.</summary>
/// <param name="Due">See <see cref="PlannedArrival.Due"/>.</param>
/// <param name="Question">The operation. The client chooses the expected value of a compare-and-set.</param>
/// <param name="Roam">A random number that selects the replica, or null to use the nearest.</param>
internal readonly record struct PlannedOperation(SimTime Due, Question Question, int? Roam);

/// <summary>A client that is waiting for its next operation to be due.</summary>
internal interface IPacedClient
{
    /// <summary>Called when the arrival rate changes.</summary>
    void OnPaceChanged();
}

/// <summary>
/// The source of a workload's operations. It uses dedicated random streams, so that compared designs receive the
/// same load regardless of replies and server faults.
/// </summary>
internal abstract class LoadSource
{
    private IPacedClient?[] _clients = [];
    private ulong _hash = 0xCBF29CE484222325;
    private long _rateFactor = 1;
    private SimTime _rateChangedAt;
    private SimTime _plannedTimeAtChange;

    private protected LoadSource() { }

    /// <summary>
    /// A hash of all operations generated so far. At the end of an open-loop workload, it is the same for every
    /// design with the same seed. In a closed-loop workload, the number of operations depends on the replies.
    /// </summary>
    public ulong Fingerprint
    {
        get
        {
            GenerateRemaining();
            return _hash;
        }
    }

    /// <summary>The active hot keys.</summary>
    internal HotSpots Spots { get; } = new();

    /// <summary>
    /// Multiplies the arrival rate of an open-loop workload until <see cref="DivideRate"/> is called.
    /// </summary>
    /// <param name="factor">The multiplier; at least 1.</param>
    /// <param name="now">The simulation time.</param>
    internal void MultiplyRate(int factor, SimTime now) => SetRateFactor(_rateFactor * factor, now);

    /// <summary>Undoes one <see cref="MultiplyRate"/> by the same factor.</summary>
    internal void DivideRate(int factor, SimTime now) => SetRateFactor(_rateFactor / factor, now);

    /// <summary>
    /// Returns the start time of an open-loop operation at the current rate. Clients call this again when the rate
    /// changes. The remaining gap scales with the rate, as in a memoryless process.
    /// </summary>
    internal SimTime ActualTimeOf(SimTime planned) =>
        _rateChangedAt + new SimDuration((planned - _plannedTimeAtChange).Nanoseconds / _rateFactor);

    /// <summary>Subscribes a client to rate changes, replacing any earlier client with the same number.</summary>
    internal void Subscribe(int number, IPacedClient client)
    {
        if (number >= _clients.Length)
        {
            Array.Resize(ref _clients, Math.Max(number + 1, 2 * _clients.Length));
        }

        _clients[number] = client;
    }

    private void SetRateFactor(long rateFactor, SimTime now)
    {
        _plannedTimeAtChange += new SimDuration((now - _rateChangedAt).Nanoseconds * _rateFactor);
        _rateChangedAt = now;
        _rateFactor = rateFactor;
        foreach (IPacedClient? client in _clients)
        {
            client?.OnPaceChanged();
        }
    }

    /// <summary>Creates the source for a plan.</summary>
    public static LoadSource For(WorkloadPlan plan, RandomStream root) =>
        Create(plan, plan.Stream == 0 ? root : root.Split($"load/{plan.Stream}"));

    private static LoadSource Create(WorkloadPlan plan, RandomStream root) =>
        plan.Arrival switch
        {
            Arrival.Open open => new OpenLoad(plan, open, root),
            Arrival.Closed closed => new ClosedLoad(plan, closed, root),
        };

    /// <summary>Returns a client's next arrival, or null if it has no more at the current rate.</summary>
    internal abstract PlannedArrival? Next(int client);

    /// <summary>
    /// Generates a client's operation as it starts, so that faults injected since it was scheduled apply. Earlier
    /// operations that never started are skipped.
    /// </summary>
    internal abstract PlannedOperation Begin(int client, in PlannedArrival arrival);

    /// <summary>Generates the operations that are scheduled but were never started.</summary>
    private protected virtual void GenerateRemaining() { }

    /// <summary>Draws a random replica selector, or null if the operation goes to the nearest replica.</summary>
    private protected static int? DrawRoam(WorkloadPlan plan, RandomStream roaming) =>
        plan.Roam.Millionths > 0 && roaming.NextBelow(1_000_000) < plan.Roam.Millionths
            ? roaming.NextBelow(int.MaxValue)
            : null;

    private protected static int CountClients(WorkloadPlan plan) => plan.Clients.Sum(group => group.Count);

    private protected PlannedOperation AddToFingerprint(int client, in PlannedOperation operation)
    {
        MixIntoHash((ulong)client);
        MixIntoHash((ulong)operation.Due.Nanoseconds);
        Question question = operation.Question;
        if (question.Program is { } program)
        {
            AddToFingerprint(program);
        }
        else
        {
            MixIntoHash(((ulong)question.Key << 2) | (ulong)question.Function);
            MixIntoHash(HashInputOf(question.Argument));
        }

        return operation;
    }

    private void AddToFingerprint(TransactionProgram program)
    {
        for (int place = 0; place < program.Opening.Count; place++)
        {
            TransactionStep step = program.Opening[place];
            MixIntoHash((ulong)step.Function);
            MixIntoHash(Trace.Hash(step.Key));
            MixIntoHash(HashInputOf(step.Argument));
        }
    }

    private static ulong HashInputOf(Value value) => value.IsNumber ? (ulong)value.AsNumber : 0;

    private void MixIntoHash(ulong part)
    {
        unchecked
        {
            ulong hash = (_hash ^ part) * 0x9E3779B97F4A7C15;
            _hash = hash ^ (hash >> 29);
        }
    }
}
