using Simulation.Histories;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>The outcome of executing a step on a shard.</summary>
internal closed record StepOutcome
{
    private StepOutcome() { }

    /// <summary>The step completed.</summary>
    /// <param name="Result">The result, or nil for a write.</param>
    /// <param name="Source">The operation that wrote the version read or appended to, or
    /// <see cref="Applied.Nothing"/>. Null for writes and range reads.</param>
    public sealed record Done(Value Result, int? Source = null) : StepOutcome;

    /// <summary>The step is blocked. It is retried when another transaction ends.</summary>
    public sealed record Waits : StepOutcome;

    /// <summary>The transaction must abort.</summary>
    /// <param name="Reason">The abort reason, in kebab-case.</param>
    public sealed record Fails(string Reason) : StepOutcome;

    /// <summary>The outcome of a completed write.</summary>
    public static StepOutcome Written { get; } = new Done(Value.Nil);

    /// <summary>The outcome of a blocked step.</summary>
    public static StepOutcome Waiting { get; } = new Waits();
}
