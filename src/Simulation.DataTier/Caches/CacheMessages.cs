using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>The messages between applications and cache nodes.</summary>
internal closed record CacheMessage : IMayBeLost
{
    private CacheMessage() { }

    /// <summary>Only a lookup has a caller that waits. The option <c>invalidate</c> decides about the others.</summary>
    bool IMayBeLost.IsRetransmitted => this is Get or Got;

    /// <summary>Looks up a key on a cache node.</summary>
    public sealed record Get(int Call, string Key) : CacheMessage, ISized, ICarriesOperations
    {
        /// <summary>Records where the client's request waits, for reports.</summary>
        internal RequestWaits Waits { get; init; }

        /// <inheritdoc/>
        public long PayloadBytes => Key.Length;

        void ICarriesOperations.Count(OperationCounter counter) =>
            counter.SetExecuted(isWrite: false, CpuPriority.Request, mayRefuse: true);
    }

    /// <summary>The reply to a <see cref="Get"/>.</summary>
    /// <param name="Call">The call number of the request.</param>
    /// <param name="LookupResult">The lookup result.</param>
    /// <param name="Value">The cached value.</param>
    /// <param name="Lease">The lease for filling the key, or 0 for none.</param>
    /// <param name="AgeNanoseconds">The time since the value was known to match the store.</param>
    public sealed record Got(
        int Call,
        LookupResult LookupResult,
        Value Value,
        long Lease,
        long AgeNanoseconds
    ) : CacheMessage, ISized
    {
        /// <inheritdoc/>
        public long PayloadBytes => Payload.Of(Value);
    }

    /// <summary>Fills the cache with a value that an application loaded.</summary>
    /// <param name="Value">The value, or nil if the store has none.</param>
    /// <param name="LoadNanoseconds">The duration of the load.</param>
    /// <param name="Lease">The lease that permits the fill, or 0 if leases are not used.</param>
    public sealed record Set(string Key, Value Value, long LoadNanoseconds, long Lease)
        : CacheMessage,
            ISized,
            ICarriesOperations
    {
        /// <inheritdoc cref="CacheEntry.Write"/>
        internal int? Write { get; init; }

        /// <summary>The receipt that the sender expects, or null for none.</summary>
        internal UpdateReceipt? Receipt { get; init; }

        /// <inheritdoc/>
        public long PayloadBytes => Payload.Of(Key, Value);

        void ICarriesOperations.Count(OperationCounter counter) =>
            counter.SetExecuted(isWrite: true, CpuPriority.Request, mayRefuse: true);
    }

    /// <summary>Removes an entry after an application has written its key to the store.</summary>
    public sealed record Delete(string Key) : CacheMessage, ISized, ICarriesOperations
    {
        /// <inheritdoc cref="Set.Receipt"/>
        internal UpdateReceipt? Receipt { get; init; }

        /// <inheritdoc/>
        public long PayloadBytes => Key.Length;

        void ICarriesOperations.Count(OperationCounter counter) =>
            counter.SetExecuted(isWrite: true, CpuPriority.Request);
    }

    /// <summary>The reply to a <see cref="Set"/> or <see cref="Delete"/> that a service waits for.</summary>
    /// <param name="Operation">The operation of the service's request.</param>
    public sealed record Updated(int Operation) : CacheMessage;

    /// <summary>Notifies a cache that its copy of a key is stale.</summary>
    /// <param name="Number">An id that is unique within the run.</param>
    /// <param name="Key">The key, or null for all keys.</param>
    /// <param name="WantsAnswer">Whether the sender resends the message until it is acknowledged.</param>
    public sealed record Invalidate(int Number, string? Key, bool WantsAnswer)
        : CacheMessage,
            ISized,
            ICarriesOperations
    {
        /// <inheritdoc/>
        public long PayloadBytes => Key?.Length ?? 0;

        void ICarriesOperations.Count(OperationCounter counter) =>
            counter.SetExecuted(isWrite: true, CpuPriority.Request);
    }

    /// <summary>Passes the result of a direct write to another node that holds the key.</summary>
    /// <param name="Ttl">The entry's remaining time to live, or null if it does not expire.</param>
    /// <param name="Order">The write's position among the cache's writes, because messages can overtake.</param>
    /// <param name="Application">The process that awaits <paramref name="Reply"/> from each holder.</param>
    public sealed record Copy(
        string Key,
        Value Value,
        SimDuration? Ttl,
        long Order,
        ProcessRef Application,
        KvReply Reply
    ) : CacheMessage, ISized, ICarriesOperations
    {
        /// <inheritdoc/>
        public long PayloadBytes => Payload.Of(Key, Value);

        void ICarriesOperations.Count(OperationCounter counter) =>
            counter.SetExecuted(isWrite: true, CpuPriority.Request);
    }

    /// <summary>Acknowledges an <see cref="Invalidate"/>.</summary>
    public sealed record Invalidated(int Number) : CacheMessage;
}

/// <summary>The result of a lookup on a cache node.</summary>
internal enum LookupResult
{
    /// <summary>The key is cached.</summary>
    Hit,

    /// <summary>The key is cached, and the caller should refresh it in the background.</summary>
    HitToRefresh,

    /// <summary>The key is not cached, and the caller should load it.</summary>
    Miss,

    /// <summary>
    /// Another reader holds the lease and is loading the key. The caller should retry shortly.
    /// </summary>
    Wait,
}
