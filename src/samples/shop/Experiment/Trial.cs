using System.IO.Compression;
using System.Text.Json;

namespace Shop.Experiment;

/// <summary>Measures a sample under some conditions, and compares it with its imported models.</summary>
/// <param name="folder">The folder for the traces, measurements and models.</param>
internal sealed class Trial(Sample sample, Condition[] conditions, int seconds, string folder)
{
    private readonly string _traces = Directory.CreateDirectory(Path.Combine(folder, "traces")).FullName;

    /// <summary>
    /// Runs one copy of the sample for each condition that the folder has no measurement of. No copy starts or stops
    /// while another is measured.
    /// </summary>
    public async Task Measure(int jobs)
    {
        foreach (Condition[] batch in conditions.Where(one => !File.Exists(PathOf(one))).Chunk(jobs))
        {
            RunningSample[] copies =
            [
                .. batch.Select(one => new RunningSample(
                    sample,
                    one,
                    one == Condition.Normal ? _traces : null
                )),
            ];
            try
            {
                await Task.WhenAll(copies.Select(copy => copy.Start()));
                await Task.WhenAll(copies.Select(Record));
            }
            finally
            {
                await Task.WhenAll(copies.Select(copy => copy.DisposeAsync().AsTask()));
            }
        }
    }

    public void SaveCapture(string path)
    {
        using var packed = new GZipStream(File.Create(path), CompressionLevel.SmallestSize);
        foreach (string file in Directory.GetFiles(_traces).Order())
        {
            packed.Write(File.ReadAllBytes(file));
        }

        Console.Error.WriteLine(
            $"Wrote {path}. The timers were {Measured(conditions[0]).LatenessMs:0} ms late at p99."
        );
    }

    /// <summary>Prints the sample's section of the results, and returns whether the comparison passed.</summary>
    public async Task<bool> Compare(string simlab)
    {
        // Traces from a busy machine would give a wrong model.
        bool hasNewTraces = conditions[0] == Condition.Normal && !Measured(Condition.Normal).WasBusy;
        string traces = hasNewTraces ? _traces : sample.RecordedTraces;

        async Task<List<Comparison>> Predict(string name, string? facts, IEnumerable<Condition> predicted)
        {
            ImportedModel model = await ImportedModel.Import(
                simlab,
                traces,
                facts,
                Path.Combine(folder, name)
            );
            List<Comparison> rows = [];
            foreach (Condition condition in predicted)
            {
                Measurement real = Measured(condition);
                rows.AddRange(
                    from row in sample.Entries.Zip(
                        real.Outcomes,
                        await model.Predict(condition, sample.Entries)
                    )
                    select new Comparison(
                        condition,
                        row.First,
                        row.Second,
                        row.Third,
                        real.WasBusy,
                        sample.ErrorTarget.Points
                    )
                );
            }

            return rows;
        }

        List<Comparison>[] results = await Task.WhenAll(
            Predict("facts", sample.Facts, conditions),
            Predict("no-facts", null, conditions),
            Predict(
                "control",
                sample.Facts.Replace("optional: true", "optional: false"),
                conditions.Where(one => one.IsControl)
            )
        );
        Comparison control = results[2][0];
        string source = hasNewTraces ? "the traces of the `normal` run" : "the recorded traces";
        Console.Write(ResultsPage.Method(sample, source, seconds, [.. conditions.Select(Measured)]));
        Console.Write(ResultsPage.Tables(results[0], results[1], control));

        // On a busy machine, the real application may fail as often as the false fact predicts.
        return !results[0].Any(row => row.IsOff) && (control.IsOff || control.WasBusy);
    }

    private async Task Record(RunningSample copy) =>
        File.WriteAllText(
            PathOf(copy.Condition),
            JsonSerializer.Serialize(await LoadGenerator.Measure(copy, seconds))
        );

    private Measurement Measured(Condition condition) =>
        JsonSerializer.Deserialize<Measurement>(File.ReadAllText(PathOf(condition)))!;

    private string PathOf(Condition condition) => Path.Combine(folder, $"{condition.Name}.json");
}
