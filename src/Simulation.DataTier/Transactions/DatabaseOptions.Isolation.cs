using Simulation.Components.Products;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions;

/// <content>The isolation level and the timeouts that result from the keys and the product.</content>
internal sealed partial record DatabaseOptions
{
    internal static readonly SimDuration DefaultLease = 5.Seconds;
    private static readonly SimDuration DefaultLockTimeout = 2.Seconds;

    /// <summary>The product's levels and timeouts, or null for a generic database.</summary>
    internal TransactionRules? Rules => Product?.Transactions;

    /// <summary>The product's mechanism for the selected level, or null if a generic one runs.</summary>
    internal ProductLevel? ProductLevel =>
        Concurrency == ConcurrencyControl.Locking && Isolation is not null
            ? Rules?.Find(IsolationLevel.Find(Isolation)?.Name ?? Isolation)
            : null;

    /// <summary>The selected isolation level. The options must be valid.</summary>
    internal IsolationLevel Level
    {
        get
        {
            IsolationLevel level = IsolationLevel.Find(Isolation!)!;
            return Concurrency == ConcurrencyControl.Optimistic
                ? level with
                {
                    Reads = ReadRule.Validated,
                    Source = "Kung and Robinson, TODS 1981",
                }
                : level.RunAs(ProductLevel);
        }
    }

    /// <summary>The effective <see cref="FailoverWait"/> of a transaction's step.</summary>
    internal SimDuration StepFailoverWait =>
        FailoverWait ?? (WrittenLockTimeout ?? DefaultLockTimeout) + RepeatAfter * 2;

    /// <summary>How long a shard keeps an open transaction whose coordinator does not respond.</summary>
    internal SimDuration OrphanTimeout =>
        (
            Rules is not null && WrittenLease > DefaultLease && Lifetime >= TransactionRules.Never
                ? DefaultLease
                : WrittenLease ?? DefaultLease
        ) * 2;

    /// <summary>The product's limit on a transaction's duration. A longer explicit timeout raises it.</summary>
    internal SimDuration Lifetime =>
        new[]
        {
            Rules?.Lifetime ?? TransactionRules.Never,
            WrittenLease ?? default,
            WrittenLockTimeout ?? default,
        }.Max();

    private SimDuration? WrittenLockTimeout { get; init; }

    private SimDuration? WrittenLease { get; init; }
}
