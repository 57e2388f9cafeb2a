using System.Text.RegularExpressions;
using Simulation.Catalogue.Faults;
using Simulation.Cli.Lab;
using Simulation.Components;
using Simulation.Kernel.Faults;

namespace Simulation.Tests.Architecture;

/// <summary>Checks that every declared kind is registered in its catalogue and has a summary.</summary>
public sealed partial class CatalogueTests
{
    [Fact]
    public void Every_fault_is_in_the_catalogue() =>
        Assert.Equal(
            Names(LabAssemblies.Declared<FaultKind>(), declared => declared.Kind.Name),
            Names(FaultCatalog.All, kind => kind.Name)
        );

    [Fact]
    public void Every_component_is_in_the_catalogue() =>
        Assert.Equal(
            Names(LabAssemblies.Declared<ComponentKind>(), declared => declared.Kind.Name),
            Names(Laboratory.Create().Kinds.Components, kind => kind.Name)
        );

    [Fact]
    public void Every_entry_has_a_kebab_case_name_and_a_summary_sentence()
    {
        IEnumerable<(string Name, string Summary)> entries =
        [
            .. FaultCatalog.All.Select(kind => (kind.Name, kind.Summary)),
            .. Laboratory.Create().Kinds.Components.Select(kind => (kind.Name, kind.Summary)),
        ];

        Assert.All(entries, entry => Assert.Matches(KebabCase(), entry.Name));
        Assert.All(entries, entry => Assert.EndsWith(".", entry.Summary, StringComparison.Ordinal));
    }

    private static IEnumerable<string> Names<TKind>(IEnumerable<TKind> all, Func<TKind, string> name) =>
        all.Select(name).Order(StringComparer.Ordinal);

    [GeneratedRegex("^[a-z][a-z0-9]*(-[a-z0-9]+)*$")]
    private static partial Regex KebabCase();
}
