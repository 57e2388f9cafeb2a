using Simulation.Histories;

namespace Simulation.Messaging.Sagas;

/// <summary>
/// A semantic lock on a saga's key, stored in a step's store. Releasing it increments a counter even if it
/// was free, so a delayed request to acquire it fails.
/// </summary>
/// <param name="Holder">The holding saga's ID plus one, or 0 if the lock is free.</param>
/// <param name="ReleaseCount">The number of releases.</param>
internal readonly record struct SagaLock(long Holder, long ReleaseCount)
{
    public bool IsFree => Holder == 0;

    /// <summary>Decodes a stored lock. Nil is a lock that has never been used.</summary>
    public static SagaLock Of(Value value) =>
        value.IsNil ? default : new SagaLock(value.Items[0].AsNumber, value.Items[1].AsNumber);

    public bool IsHeldBy(int saga) => Holder == saga + 1L;

    /// <summary>Returns the state after a saga acquires the lock.</summary>
    public SagaLock AcquiredBy(int saga) => this with { Holder = saga + 1L };

    /// <summary>Returns the state after a release.</summary>
    public SagaLock Released() => new(0, ReleaseCount + 1);

    /// <summary>Encodes the lock for the store.</summary>
    public Value ToValue() => Value.Of(Value.Of(Holder), Value.Of(ReleaseCount));
}
