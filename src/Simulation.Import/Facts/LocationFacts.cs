using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Facts;

/// <summary>Reads and applies the zones or regions that the user states for a service.</summary>
internal static class LocationFacts
{
    public static readonly string[] Keys = ["zones", "regions"];

    /// <summary>Returns the locations, which are empty for "none", or null if they are not stated.</summary>
    public static Sourced<IReadOnlyList<Location>>? Read(YamlValue service, FactValues values)
    {
        if (Array.Find(Keys, service.Has) is not { } key)
        {
            return null;
        }

        if (Array.TrueForAll(Keys, service.Has))
        {
            values.Report(
                service["regions"],
                "set either 'zones' or 'regions'; a zone can be written as region/zone"
            );
        }

        YamlValue list = service[key];
        List<Location> locations = [];
        foreach (YamlValue item in list.Text == "none" ? [] : list.Items.DefaultIfEmpty(list))
        {
            string[] names = (item.Text ?? "").Split('/');
            string?[] path = key == "zones" ? [null, null, .. names] : [null, null, .. names, null];
            if (path.Length > 5 || !Array.TrueForAll(names, IsName))
            {
                string example =
                    key == "zones" ? "eu-west-1a, aws/eu-west-1/eu-west-1b" : "eu-west-1, gcp/us-east1";
                values.Report(item, $"'{key}' must be a list such as [{example}], or none");
            }

            locations.Add(new(path[^3], path[^2], path[^1]));
        }

        return FactValues.Stated<IReadOnlyList<Location>>(locations, list);
    }

    /// <summary>Replaces a service's locations. It gets a replica in each, unless their number is stated.</summary>
    /// <param name="knownZones">The zones in the traces and manifests.</param>
    public static void Apply(
        Sourced<IReadOnlyList<Location>> stated,
        ServiceModel service,
        IReadOnlyCollection<string> knownZones,
        ImportLog log
    )
    {
        service.Locations = log.Choose($"{service.Name} zones", service.Locations, stated, Format);
        if (
            service.Replicas.Source != Source.Stated
            && stated.Value.Count > (service.Replicas.IsAssumed ? 0 : service.Replicas.Value)
        )
        {
            service.Replicas = log.Choose(
                $"{service.Name} replicas",
                service.Replicas,
                new(stated.Value.Count, stated.Source, stated.Evidence),
                count => $"{count}"
            );
        }

        foreach (
            string zone in stated
                .Value.Select(one => one.Zone)
                .OfType<string>()
                .Except(knownZones, StringComparer.Ordinal)
                .Where(_ => knownZones.Count > 0)
        )
        {
            log.Warnings.Add(
                $"{stated.Evidence}: adding the zone '{zone}'; "
                    + $"the other inputs have only {string.Join(", ", knownZones)}"
            );
        }
    }

    private static bool IsName(string name) =>
        name.Length > 0
        && name.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_' or '.' or ':');

    private static string Format(IReadOnlyList<Location> locations) =>
        string.Join(
            ", ",
            locations
                .Select(one => one.Zone ?? one.Region)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal)
                .DefaultIfEmpty("none")
        );
}
