using Simulation.Components.Stores;

namespace Simulation.Components;

/// <summary>An option of a component that does not fit one of its dependencies.</summary>
/// <param name="Key">The option's key.</param>
/// <param name="Message">What is wrong.</param>
/// <param name="Suggestion">How to correct it.</param>
public sealed record ConnectionProblem(string Key, string Message, string Suggestion)
{
    /// <summary>Whether the scenario can still run.</summary>
    public bool IsWarning { get; init; }
}

/// <summary>A dependency, as known before the world is built.</summary>
/// <param name="Name">The component's name.</param>
/// <param name="Options">Its options record.</param>
/// <param name="Serves">Returns whether it supports an operation, taking its own dependencies into account.</param>
/// <param name="HoldsData">Returns whether a write to it reaches a component that stores data.</param>
public sealed record CalledComponent(
    string Name,
    object Options,
    Func<KvFunction, bool> Serves,
    Func<bool> HoldsData
)
{
    /// <summary>
    /// Returns whether it supports an operation on every route that a key can take. A caller that retries until a
    /// write succeeds needs this.
    /// </summary>
    public Func<KvFunction, bool> ServesEveryKey { get; init; } = Serves;

    /// <summary>Returns whether the component with a given name is called through its own client library.</summary>
    public Func<string, bool> HasOwnClientByName { get; init; } = _ => false;

    /// <summary>Whether it supports at least one read operation.</summary>
    internal bool ServesReads => Enum.GetValues<KvFunction>().Where(KvFunctions.IsRead).Any(Serves);

    /// <summary>Returns an error at the given key if the component supports no operation, and otherwise null.</summary>
    internal ConnectionProblem? FindUncallable(string key) =>
        Enum.GetValues<KvFunction>().Any(Serves)
            ? null
            : new(
                key,
                $"'{Name}' does not accept calls",
                "name a service, key-value store, database, cache, topic, queue or event store"
            );
}
