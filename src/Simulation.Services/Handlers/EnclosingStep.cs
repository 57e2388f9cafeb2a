using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Services.Dependencies;

namespace Simulation.Services.Handlers;

/// <summary>A running step that holds a connection or looks up a cache, as the steps inside it see it.</summary>
/// <param name="parent">The next such step around it, or null.</param>
internal sealed class EnclosingStep(EnclosingStep? parent)
{
    /// <summary>The pool whose connection the step holds and its key in <c>pools</c>, or null.</summary>
    public (string Name, ConnectionPool Pool)? Held { get; init; }

    /// <summary>The pool of the innermost held connection, or null.</summary>
    public ConnectionPool? InnermostPool => Held?.Pool ?? parent?.InnermostPool;

    /// <summary>The name of the store behind the cache that the step looks up, or null.</summary>
    public string? CachedStore { get; init; }

    /// <summary>The cache's reply to the lookup, or null if the lookup failed.</summary>
    public KvReply? LookupReply { get; set; }

    /// <summary>Whether the step's policy has refused the lookup, as an open circuit breaker does.</summary>
    public bool IsLookupRejected { get; set; }

    /// <summary>The value that an inner step read from <see cref="CachedStore"/>, or null if none did.</summary>
    public Value? Loaded { get; private set; }

    /// <summary>Returns whether this step or one around it holds a connection of a pool.</summary>
    public bool Holds(string pool) => Held?.Name == pool || parent?.Holds(pool) == true;

    /// <summary>Offers a value of a store to this step and those around it.</summary>
    public void OnRead(string store, Value value)
    {
        Loaded = store == CachedStore ? value : Loaded;
        parent?.OnRead(store, value);
    }
}
