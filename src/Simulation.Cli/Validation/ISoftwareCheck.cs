using Simulation.Real;

namespace Simulation.Cli.Validation;

/// <summary>A comparison of <c>validate-real</c> that drives the real software without a scenario run.</summary>
internal interface ISoftwareCheck
{
    /// <summary>The name by which the command line selects the comparison.</summary>
    string Name { get; }

    /// <summary>The question that the comparison answers.</summary>
    string Question { get; }

    /// <summary>Whether the real side creates network namespaces, for which simlab must first enter its own.</summary>
    bool NeedsOwnNetwork => false;

    /// <summary>
    /// The rows with the values that <see cref="Simulate"/> has computed, and no real values. It is empty if every
    /// value depends on the answers of the real software.
    /// </summary>
    IEnumerable<SoftwareRow> SimulatedRows { get; }

    /// <summary>Returns a message that says what to install, or null if the software is installed.</summary>
    string? FindMissingSoftware();

    /// <summary>Computes the simulated values and negative controls. It is called before any real run.</summary>
    /// <param name="runCount">The number of real runs that follow.</param>
    /// <param name="isCancelled">Returns whether the user has interrupted the command.</param>
    void Simulate(int runCount, Func<bool> isCancelled);

    /// <summary>Runs the real software and compares it with the simulated values.</summary>
    /// <returns>The rows, and the name and version of the software.</returns>
    /// <exception cref="Real.Adapters.RealSystemException">The real software fails.</exception>
    Task<(IReadOnlyList<SoftwareRow> Rows, string Software)> Compare(int runCount, RealWishes options);
}
