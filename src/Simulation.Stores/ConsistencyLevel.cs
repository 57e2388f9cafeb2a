namespace Simulation.Stores;

/// <summary>A consistency level and the protocols that provide it.</summary>
/// <param name="Name">The value of <c>consistency:</c>.</param>
/// <param name="Aliases">Other accepted names.</param>
/// <param name="Protocols">The protocols that provide the level. The first is the default.</param>
internal sealed record ConsistencyLevel(
    string Name,
    IReadOnlyList<string> Aliases,
    IReadOnlyList<string> Protocols
)
{
    /// <summary>All supported levels, strongest first.</summary>
    public static IReadOnlyList<ConsistencyLevel> All { get; } =
    [
        Create("linearizable", ["strong"]),
        Create("sequential", []),
        Create("bounded-staleness", []),
        Create("causal", ["causal+"]),
        Create("session", []),
        Create("consistent-prefix", ["prefix"]),
        Create("eventual", []),
    ];

    /// <summary>Returns the level with the given name or alias, or null if there is none.</summary>
    public static ConsistencyLevel? Find(string name) =>
        All.FirstOrDefault(level =>
            string.Equals(level.Name, name, StringComparison.Ordinal)
            || level.Aliases.Contains(name, StringComparer.Ordinal)
        );

    private static ConsistencyLevel Create(string name, string[] aliases) =>
        new(
            name,
            aliases,
            [.. StoreProtocol.All.Where(one => one.Consistency == name).Select(one => one.Name)]
        );
}
