using Simulation.Cli.Lab;

namespace Simulation.Tests.Agreement;

/// <summary>Writes <c>results/validation/evidence.md</c>, and the lines of it that <c>explain</c> prints.</summary>
internal static class EvidencePage
{
    private const string OnlyDocuments = "Only documents and laws. It was not compared with real software.";

    public static readonly EvidenceEntry[] Entries = AgreementTables.ReadEvidence();

    public static readonly (string Sort, string Name)[] Models =
    [
        .. ApplicationWorkers
            .Kinds.Models.Select(one => one.Name)
            .Union(
                ApplicationWorkers.Kinds.Products.Select(one => one.Name),
                StringComparer.OrdinalIgnoreCase
            )
            .Select(name => ("product", name)),
        .. ApplicationWorkers.Kinds.Components.Select(one => ("kind", one.Name)),
    ];

    public static string Write() =>
        $"""
            <!-- Written by RecordedAgreementTests with GOLDEN=update, from tests/data/agreement. -->
            # How far to trust each model

            A **blind test** ran random fault schedules on real servers that the model had not been fitted to. Its score is the number
            of schedules in which simlab gave all of the real answers. `simlab run` uses five seeds by default.
            Real runs also differ from each other, and [the scores' page](agreement.md) says by how much.

            A model that was **fitted** to real software matches those runs, and can still be wrong in others. The remaining models follow
            their vendors' **documents** or [published results](README.md), and obey [laws](../../tests/README.md#laws) such as that of a link's capacity.
            `simlab explain NAME` prints the same line, and what the model leaves out.

            {TableOf("product")}

            {TableOf("kind")}

            """;

    public static string WriteLines() =>
        "# Written by RecordedAgreementTests with GOLDEN=update.\n"
        + string.Concat(Models.Select(one => $"{one.Sort}\t{one.Name}\t{LineOf(one)}\n"));

    private static string TableOf(string sort) =>
        $"| {sort} | evidence | details |\n|---|---|---|\n"
        + string.Join(
            '\n',
            from model in Models
            where model.Sort == sort
            let entry = EntryOf(model)
            orderby entry is null, entry?.Recordings.Length == 0
            select $"| {model.Name} | {LineOf(model)} | {(entry?.Page is { } page ? $"[{page}]({page})" : "")} |"
        );

    private static EvidenceEntry? EntryOf((string Sort, string Name) model) =>
        Array.Find(Entries, entry => (entry.Sort, entry.Name) == model);

    public static string LineOf((string Sort, string Name) model) =>
        EntryOf(model) switch
        {
            null => OnlyDocuments,
            { Recordings: [], Other: var other } => other!,
            var entry =>
                $"Blind test: {string.Join("; ", entry.Recordings.Select(ScoreOf))}. {entry.Other}".TrimEnd(),
        };

    private static string ScoreOf((string Label, string Product) recordings)
    {
        BlindScore[] scores = Array.FindAll(AgreementTables.ReadLatest(), score =>
            score.Recording.Product == recordings.Product
        );
        return $"{recordings.Label} {scores.Count(one => one.FirstSeedAgrees)} of {scores.Length} with one seed, "
            + $"and {scores.Count(one => one.Agrees)} with five";
    }
}
