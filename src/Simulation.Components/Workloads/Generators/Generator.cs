using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads.Generators;

/// <summary>A generated operation, which is either a key-value operation or a transaction.</summary>
/// <param name="Function">The key-value operation.</param>
/// <param name="Key">The key's index.</param>
/// <param name="Argument">The operation's argument, or nil for none.</param>
/// <param name="Program">The transaction, or null. If it is set, the other properties are unused.</param>
internal readonly record struct Question(
    KvFunction Function,
    int Key,
    Value Argument,
    TransactionProgram? Program = null
);

/// <summary>
/// Generates a workload's operations from dedicated random streams, so that replies cannot change the load that
/// compared designs receive. An open-loop workload has one generator, and a closed-loop workload has one per
/// client.
/// </summary>
internal abstract class Generator
{
    /// <summary>Returns the next operation for a client.</summary>
    public abstract Question Next(int client);

    /// <summary>The delay before the next closed-loop operation, or null to use the workload's think time.</summary>
    public virtual SimDuration? Pause => null;
}

/// <summary>The inputs of a generator.</summary>
/// <param name="Keys">The random stream for keys.</param>
/// <param name="Functions">The random stream for all other choices.</param>
/// <param name="First">The generator's zero-based index in its workload.</param>
/// <param name="Stride">The number of generators in the workload.</param>
internal sealed record GeneratorSetting(
    WorkloadPlan Plan,
    RandomStream Keys,
    RandomStream Functions,
    int First,
    int Stride
)
{
    /// <summary>The shared window of active keys, or null if each generator has its own.</summary>
    public KeyWindow? Turns { get; init; } = Plan.Share?.SharedKeyWindow;

    /// <summary>
    /// Returns this generator's n-th value, counting from 0. No other generator for the same data produces it.
    /// </summary>
    public long Unique(long n)
    {
        long own = n * Stride + First;
        return Plan.Share is { } share ? own * share.Count + share.Place + 1 : own + 1;
    }

    /// <summary>Draws a read, write, compare-and-set or delete according to the operation mix.</summary>
    public KvFunction DrawFunction()
    {
        OperationMix mix = Plan.Mix;
        int others = mix.Read.Millionths + mix.Write.Millionths + mix.Cas.Millionths;
        int drawn = Functions.NextBelow(others + mix.Delete.Millionths);
        return drawn < mix.Read.Millionths ? KvFunction.Read
            : drawn < mix.Read.Millionths + mix.Write.Millionths ? KvFunction.Write
            : drawn < others ? KvFunction.Cas
            : KvFunction.Delete;
    }

    /// <summary>Draws whether the next operation is a read, according to the operation mix.</summary>
    public bool DrawsRead() => DrawFunction() == KvFunction.Read;
}
