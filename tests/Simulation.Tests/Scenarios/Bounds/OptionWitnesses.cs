using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>A host and two values of an option that give different runs in it.</summary>
internal sealed record OptionWitness(string Host, string First, string Second);

/// <summary>
/// The table of witnesses, which <c>GOLDEN=update</c> rewrites. A witness is run like any other candidate, only
/// earlier, so a stale or missing one costs only time.
/// </summary>
internal static class OptionWitnesses
{
    private const string Header =
        "# Option (mode), host and two values that OptionEffectTests tries first. GOLDEN=update rewrites this file.";

    private static readonly string TablePath = Repository.PathOf("tests", "data", "option-witnesses.tsv");
    private static readonly Lock Gate = new();

    private static readonly Dictionary<string, OptionWitness> Recorded = File.ReadLines(TablePath)
        .Skip(1)
        .Select(line => line.Split('\t'))
        .ToDictionary(
            row => row[0],
            row => new OptionWitness(row[1], row[2], row[3]),
            StringComparer.Ordinal
        );

    /// <summary>Returns the witness of an option in a mode, or null.</summary>
    public static OptionWitness? Of(string name) => Recorded.GetValueOrDefault(name);

    /// <summary>In update mode, replaces the rows of some options and removes those of unknown options.</summary>
    public static void Update(OptionSite[] sites, IEnumerable<(string Name, OptionWitness Witness)> found)
    {
        if (Environment.GetEnvironmentVariable("GOLDEN") != "update")
        {
            return;
        }

        HashSet<string> others = [.. OptionSite.All.Except(sites).Select(site => $"{site}")];
        lock (Gate)
        {
            IEnumerable<string> rows = File.ReadAllLines(TablePath)
                .Where(line => others.Contains(line.Split(' ', '\t')[0]))
                .Concat(
                    found.Select(one =>
                        $"{one.Name}\t{one.Witness.Host}\t{one.Witness.First}\t{one.Witness.Second}"
                    )
                );
            File.WriteAllLines(TablePath, rows.Order(StringComparer.Ordinal).Prepend(Header));
        }
    }
}
