using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Shop.Experiment;

/// <summary>A scenario that simlab imported from a sample's traces.</summary>
/// <param name="simlab">The path of the simlab executable.</param>
/// <param name="folder">The folder that contains the scenario.</param>
internal sealed partial class ImportedModel(string simlab, string folder)
{
    /// <summary>Imports traces into a new folder, with the text of a facts file or with null for none.</summary>
    public static async Task<ImportedModel> Import(string simlab, string traces, string? facts, string folder)
    {
        Directory.CreateDirectory(folder);
        if (facts is not null)
        {
            await File.WriteAllTextAsync(Path.Combine(folder, "shop.facts.yaml"), facts);
        }

        var model = new ImportedModel(simlab, folder);
        await model.Simlab("import", traces, "--name", "shop");
        return model;
    }

    /// <summary>Simulates a condition, and returns the outcome of each entry endpoint.</summary>
    public async Task<Outcome[]> Predict(Condition condition, IEnumerable<Entry> entries)
    {
        string scenario = RatePattern()
            .Replace(await File.ReadAllTextAsync(Path.Combine(folder, "shop.yaml")), rate =>
                $"{decimal.Parse(rate.Value, CultureInfo.InvariantCulture) * condition.LoadFactor}"
            );
        string file = condition.Name + ".yaml";
        await File.WriteAllTextAsync(
            Path.Combine(folder, file),
            $"{scenario}\nfaults: [{condition.Fault}]\n"
        );
        string output = await Simlab("run", file, "--no-report", "--events", "none", "-o", "json");
        JsonArray rows = JsonNode.Parse(output)!["comparison"]!.AsArray();
        return
        [
            .. entries.Select(entry =>
                OutcomeOf(
                    rows.Single(row =>
                        $"{row!["workload"]}".EndsWith(entry.Path[1..], StringComparison.Ordinal)
                    )!
                )
            ),
        ];
    }

    private static Outcome OutcomeOf(JsonNode row)
    {
        JsonNode window = row["windows"]![0]!;
        int count = window["regions"]!.AsArray().Sum(region => (int)region!["invoked"]!);
        int successes = (int)window["succeeded"]!;
        double? Milliseconds(string field) => successes == 0 ? null : (long)window[field]! / 1e6;
        return new Outcome(
            count,
            100.0 * (count - successes) / count,
            Milliseconds("latency_p50_ns"),
            Milliseconds("latency_p99_ns")
        );
    }

    [GeneratedRegex(@"(?<=^ +rate: )[0-9.]+", RegexOptions.Multiline)]
    private static partial Regex RatePattern();

    private async Task<string> Simlab(params string[] arguments)
    {
        using Process process = Process.Start(
            new ProcessStartInfo(simlab, arguments)
            {
                WorkingDirectory = folder,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        Task<string> errors = process.StandardError.ReadToEndAsync();
        string output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return process.ExitCode == 0
            ? output
            : throw new InvalidOperationException(
                $"simlab {string.Join(' ', arguments)} exited with {process.ExitCode}:\n{await errors}{output}"
            );
    }
}
