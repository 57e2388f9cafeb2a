using Simulation.Components.Placement;
using Simulation.Kernel.Options;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Checks the zones among the keys of a workload's <c>clients</c>.</summary>
internal static class ClientPlaceCheck
{
    /// <summary>Reports ambiguous zones, and returns the names with which the binder also accepts zones.</summary>
    public static Func<NameKind, IReadOnlyList<string>>? Check(
        YamlMap workload,
        ClientPlaces places,
        BindContext context
    )
    {
        if (
            context.NamesOf is not { } declared
            || workload[DefaultLocations.ClientsKey] is not YamlMap clients
        )
        {
            return context.NamesOf;
        }

        foreach (YamlScalar key in clients.Entries.Select(entry => entry.Key))
        {
            if (places.Find(key.Text) is { Length: > 1 } zones)
            {
                context.Problems.Error(
                    ProblemCode.UnknownPlace,
                    key.Span,
                    $"{zones.Length} regions have a zone '{key.Text}'",
                    "write " + string.Join(" or ", zones.Select(zone => $"'{zone.FullName()}'"))
                );
            }
        }

        // Only an unknown key needs the other names, for its suggestion.
        string[] known = [.. clients.Keys.Where(key => places.Find(key).Length > 0)];
        string[] names =
            known.Length == clients.Entries.Count
                ? known
                : [.. declared(NameKind.Region).Union(places.ZoneKeys).Union(known)];
        return kind => kind == NameKind.Region ? names : declared(kind);
    }
}
