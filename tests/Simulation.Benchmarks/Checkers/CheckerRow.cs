namespace Simulation.Benchmarks.Checkers;

/// <summary>One benchmark of the <c>checkers</c> command.</summary>
/// <param name="Name">The name, which identifies the history and the model.</param>
/// <param name="Goal">The target for simlab.</param>
/// <param name="Prepare">Generates the histories, untimed, and returns the function that checks them.</param>
internal sealed record CheckerRow(string Name, string Goal, Func<Func<string>> Prepare);
