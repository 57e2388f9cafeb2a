using Simulation.Components;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Reference;

namespace Simulation.Experiments.Lab;

/// <summary>
/// The services that commands use: loading scenarios, planning their runs and reading the catalogues.
/// </summary>
internal interface ILaboratory
{
    /// <summary>The component, workload and fault kinds that a scenario can use.</summary>
    KindCatalog Kinds { get; }

    /// <summary>The entries of all catalogues, in display order.</summary>
    IReadOnlyList<CatalogueEntry> Entries { get; }

    /// <summary>The JSON Schema of scenario files.</summary>
    string Schema { get; }

    /// <summary>The reference pages, starting with the index.</summary>
    IReadOnlyList<ReferencePage> Reference { get; }

    /// <summary>Returns an instance that also has the kinds from the given extension assemblies.</summary>
    /// <param name="extensions">The assembly paths, relative to the current folder.</param>
    /// <exception cref="CommandFailure">An assembly cannot be loaded.</exception>
    ILaboratory With(IReadOnlyList<string> extensions);

    /// <summary>Loads and validates a scenario with the overrides in the source.</summary>
    LoadedScenario Load(ScenarioSource source);
}

/// <summary>A named item that <c>simlab list</c> and <c>simlab explain</c> show.</summary>
/// <param name="Catalogue">The catalogue's name, such as components, faults, metrics or problems.</param>
/// <param name="Name">The item's name.</param>
/// <param name="Summary">A one-sentence description.</param>
/// <param name="Detail">Further lines of description, or an empty string.</param>
internal sealed record CatalogueEntry(string Catalogue, string Name, string Summary, string Detail = "");
