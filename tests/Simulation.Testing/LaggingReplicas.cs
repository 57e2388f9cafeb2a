using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Testing;

/// <summary>
/// Generates register histories of three replicas that apply each other's writes late, but in causal order. If sessions
/// stay with their replica, a history has causal convergence if the last writer wins, and is causal memory otherwise.
/// </summary>
/// <param name="Operations">The number of operations, a quarter of which are writes.</param>
/// <param name="Sessions">The number of sessions.</param>
/// <param name="Keys">The number of keys. Those with low numbers are used most.</param>
/// <param name="Lag">The number of operations until a write reaches the other replicas.</param>
public sealed record LaggingReplicas(int Operations, int Sessions, int Keys, int Lag)
{
    private const int Replicas = 3;

    /// <summary>Whether the write with the highest Lamport timestamp wins, instead of the last to arrive.</summary>
    public bool LastWriterWins { get; init; }

    /// <summary>The fraction of operations that go to a random replica, which violates session guarantees.</summary>
    public double Roaming { get; init; }

    /// <summary>The number of distinct values that are written. By default, every value is unique.</summary>
    public int Values { get; init; } = int.MaxValue;

    /// <summary>Generates the history of a seed.</summary>
    public History Generate(int seed)
    {
        Random random = new(seed);
        string[] names = [.. Enumerable.Range(0, Keys).Select(key => $"k{key}")];
        Write?[][] states = [.. Enumerable.Range(0, Replicas).Select(_ => new Write?[Keys])];
        int[] clocks = new int[Replicas];
        Queue<Write> inFlight = new();
        var operations = new Operation[Operations];
        for (int now = 0; now < Operations; now++)
        {
            if (inFlight.TryPeek(out Write? due) && due.Time + Lag < now)
            {
                Apply(inFlight.Dequeue(), (due.Origin + 1) % Replicas);
                Apply(due, (due.Origin + 2) % Replicas);
            }

            int session = random.Next(Sessions);
            int replica = random.NextDouble() < Roaming ? random.Next(Replicas) : session % Replicas;
            int key = random.Next(1 + random.Next(Keys));
            bool isWrite = random.Next(4) == 0;
            if (isWrite)
            {
                Write write = new(now, replica, key, clocks[replica] + 1);
                Apply(write, replica);
                inFlight.Enqueue(write);
            }

            Value value = states[replica][key] is { } latest ? Value.Of(latest.Time % Values) : Value.Nil;
            operations[now] = ToOperation(now, session, names[key], isWrite, value);
        }

        return new History("lagging replicas", operations);

        void Apply(Write write, int replica)
        {
            clocks[replica] = Math.Max(clocks[replica], write.Clock);
            ref Write? state = ref states[replica][write.Key];
            state = LastWriterWins && state?.Timestamp > write.Timestamp ? state : write;
        }
    }

    /// <summary>Creates a successful read or write that overlaps no other operation.</summary>
    public static Operation ToOperation(int index, int session, string key, bool isWrite, Value value) =>
        new()
        {
            Index = index,
            Process = session,
            Function = isWrite ? Functions.Write : Functions.Read,
            Key = key,
            Argument = isWrite ? value : Value.Nil,
            Result = isWrite ? Value.Nil : value,
            Outcome = Outcome.Succeeded,
            Invoked = new SimTime(2 * index),
            Completed = new SimTime((2 * index) + 1),
            InvokedOrder = 2 * index,
            CompletedOrder = (2 * index) + 1,
        };

    private sealed record Write(int Time, int Origin, int Key, int Clock)
    {
        public int Timestamp => (Clock * Replicas) + Origin;
    }
}
