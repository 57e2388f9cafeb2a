using Simulation.Language.Format;
using Simulation.Scenarios.Loading;

namespace Simulation.Real.Faults;

/// <summary>Decides whether real nodes run on loopback or in simlab's own network.</summary>
internal static class NetworkChoice
{
    /// <summary>
    /// The environment variable that marks the move. It holds the PID, so that child processes ignore it.
    /// </summary>
    internal const string MarkerVariable = "SIMLAB_OWN_NETWORK";

    /// <summary>Whether this process is in its own namespace. Interfaces are changed only if it is.</summary>
    internal static bool IsEntered =>
        Environment.GetEnvironmentVariable(MarkerVariable) == $"{Environment.ProcessId}";

    /// <summary>Returns whether a scenario sets <c>network: own</c>.</summary>
    internal static bool IsRequested(ScenarioCell cell) =>
        cell.Options.Real.Any(system => system.Value.Network == RealNetwork.Own);

    /// <summary>Returns whether a command needs the namespace, which then applies to all its scenarios.</summary>
    internal static bool IsNeededFor(IReadOnlyList<ScenarioCell> cells) =>
        cells.Any(IsRequested)
        || (
            cells.All(IsSelfContained)
            && cells.Any(cell => cell.Options.Real.Any(system => IsWanted(cell, system.Value)))
        );

    /// <summary>Returns whether each node of a system gets its own namespace.</summary>
    internal static bool IsUsedBy(ScenarioCell cell, RealOptions system) =>
        system.Network == RealNetwork.Own || (IsEntered && IsWanted(cell, system));

    /// <summary>The user's own program or adapter may listen on loopback only, or call the host's servers.</summary>
    private static bool IsSelfContained(ScenarioCell cell) =>
        cell.Options.Real.All(system =>
            system.Value.Speaks is not (RealLanguage.Http or RealLanguage.Custom)
            && system.Value.Nodes.All(node => node.Value.Start.Count > 0)
        );

    /// <summary>Sentinel's nodes announce the addresses of proxies, so their links can be cut on loopback.</summary>
    private static bool IsWanted(ScenarioCell cell, RealOptions system) =>
        system is { Network: null, Nodes.Count: > 1, Route: not RealRoute.Sentinel }
        && IsSelfContained(cell)
        && (
            system.Speaks == RealLanguage.Rabbitmq
            || cell.Faults.Any(fault => RealFaults.ActsOnLinks(fault.Kind))
        );
}
