using System.Globalization;

namespace Simulation.Tests.Agreement;

/// <summary>Writes <c>results/validation/agreement.md</c> from the tables. It simulates nothing.</summary>
internal static class AgreementPage
{
    public static string Write(
        BlindScore[] scores,
        KnownDisagreement[] known,
        LeftOutEntry[] leftOut,
        BatchNote[] batches
    ) =>
        $"""
            <!-- Written by RecordedAgreementTests with GOLDEN=update, from tests/data/agreement. -->
            # The product models compared with real servers under random faults

            A generator draws a deployment, its settings and its faults. Each schedule runs on real servers and in simlab.
            No schedule is chosen or dropped. The first scores cover only writes to databases.
            [Readers](#blind-scores-of-readers) and [services and queues](#blind-scores-of-services-and-queues) have their own,
            as do the products that ran with [their vendor's client](#blind-scores-with-the-vendors-client).

            ## Blind scores

            A batch is named after the commit whose models it tested. It is scored once, before any model is changed, so a
            later correction does not raise its score. This page has the latest batch of each model, and the landing check replays
            all batches without servers. [The table of evidence](evidence.md) also lists the models that have no score.
            A database gets one to three overlapping crashes, process kills, pauses or partitions.

            {Scores([.. scores.Where(score => score.Recording is DatabaseRecording)], batches)}

            - **agree**: one of {Replay.Seeds} seeds, the default number of `simlab run`, gives all answers of one real run.
              Both sides are random, so a stricter rule fails correct models.
            - **first seed**: seed 1 gives all answers of the first real run.
            - **two real runs agree**: the second real run gives all answers of the first. This compares one run with one run,
              so it is the first-seed score to expect of a perfect model.
            - **version**: the recorded servers. `simlab explain PRODUCT` names the modelled version, which can be newer.

            | answer | counts as the same if |
            |---|---|
            | acknowledged writes were lost | both or neither lose any, or the counts differ by at most 2; by 12 after a crash with `appendfsync`, because the recorder keeps unsynced writes |
            | writes came back | both or neither acknowledge a write in the last 3 s |
            | final leader | both end with the first leader, or both with another node |
            | longest time without an acknowledged write | it is within 30% or 2 s of the real one |
            | total time without acknowledged writes | it is within 30% or 2 s of the real one |

            A simulated crash lasts until the real server had started again, because that time depends on the recording machine.

            One client sends ten writes a second with a timeout of 500 ms, and tries another node after any failure. It is not
            a vendor's driver. There are no graceful stops, one-way partitions or slow links, and Redis Cluster is written to
            on one shard. [The tests' README](../../tests/README.md#recordings-of-real-servers) describes how to record a batch,
            and [real-software.md](real-software.md) has the schedules that the models were fitted to.

            ## Blind scores of readers

            {Scores([.. scores.Where(score => score.Recording is ReaderRecording)], batches)}

            {ReaderAnswers.Rules}

            ## Blind scores of services and queues

            {Scores(
                [.. scores.Where(score => score.Recording is ServiceRecording or QueueRecording)],
                batches
            )}

            {ServiceAnswers.Rules}

            {QueueAnswers.Rules}

            ## Blind scores with the vendor's client

            {Scores([.. scores.Where(score => score.Recording is IDriverRecording)], batches)}

            {Lines(NoisyAnswerLines(scores))}

            These scores are those of earlier models, whose clients and links have been corrected since.
            Three servers and each client run in their own network namespaces. A generator draws the settings and up to two
            faults. A seed must agree with the first real run.
            Each seed starts its load at another phase of the servers' timers. All other settings are the defaults.
            Data was in memory, so no power loss was recorded.
            Requests typically took 4 to 20 ms on the busy machine, so latencies below 100 ms are not compared.
            A simulated server is down until the real one had contacted its peers again.

            {CassandraAnswers.Rules}

            {KafkaAnswers.Rules}

            ## Known disagreements

            Today's models disagree with these recordings. Those in `aimed` were constructed, and the models were derived from
            those in `fitted`, so neither are scored. The aimed recordings of databases must agree on most seeds.
            A close race agrees on one of {Replay.CloseRaceSeeds} seeds.

            | product | recording | trigger | difference | cause |
            |---|---|---|---|---|
            {Lines(known.Select(KnownRow))}

            ## Defaults that the models leave out

            Each of these acts in an ordinary failure, and the model lacks it. An entry is a refused setting, or a
            phrase from `simlab explain PRODUCT`. A linked recording triggers its entry. What is marked "not confirmed"
            has no source from the vendor.
            [`left-out.tsv`](../../tests/data/agreement/left-out.tsv) also has the entries that do not act.

            | product | entry | default | effect | source |
            |---|---|---|---|---|
            {Lines(leftOut.Where(one => one.Acts).Select(LeftOutRow))}

            """;

    private static string VersionsOf(IEnumerable<BlindScore> scores) =>
        string.Join(", ", scores.SelectMany(one => one.Recording.Runs).Select(run => run.Version).Distinct());

    /// <summary>Returns the tables of the scores and of their batches.</summary>
    private static string Scores(BlindScore[] scores, BatchNote[] batches) =>
        $"""
            | product | version | batch | agree | first seed | two real runs agree | longest delay of the recorder |
            |---|---|---|--:|--:|--:|--:|
            {Lines(ScoreRows(scores))}

            | batch | how it was recorded |
            |---|---|
            {Lines(
                from batch in batches
                where scores.Any(score => score.Recording.Batch == batch.Name)
                select Row($"`{batch.Name}`", batch.Conditions)
            )}
            """;

    /// <summary>Returns each product's part of each batch, with the agreement between its real runs.</summary>
    private static IEnumerable<string> ScoreRows(IEnumerable<BlindScore> scores) =>
        scores
            .GroupBy(score => (score.Recording.Product, score.Recording.Batch))
            .OrderBy(part => part.Key.Product, StringComparer.Ordinal)
            .Select(part =>
                Row(
                    part.Key.Product,
                    VersionsOf(part),
                    $"`{part.Key.Batch}`",
                    Count(part, score => score.Agrees),
                    Count(part, score => score.FirstSeedAgrees),
                    Count(part.Where(score => score.Recording.Runs.Count > 1), score =>
                        score.Recording.RealRunsAgree
                    ),
                    Seconds(part.SelectMany(score => score.Recording.Runs).Max(run => run.Late))
                )
            );

    private static IEnumerable<string> NoisyAnswerLines(BlindScore[] scores) =>
        from score in scores
        where score.Recording.NoisyAnswer is not null
        group score by (score.Recording.Product, score.Recording.Batch, score.Recording.NoisyAnswer) into part
        select $"Without the answer `{part.Key.NoisyAnswer}`, in which real runs differ most, {part.Key.Product} "
            + $"agrees on {Count(part, score => score.AgreesWithoutNoisyAnswer)} in batch `{part.Key.Batch}`.";

    private static string Count(IEnumerable<BlindScore> scores, Func<BlindScore, bool> agrees) =>
        $"{scores.Count(agrees)} of {scores.Count()}";

    private static string KnownRow(KnownDisagreement one) =>
        Row(
            one.Recording.Product,
            LinkTo(one.Recording),
            one.Trigger,
            one.Difference,
            one.IsCloseRace ? $"A close race. {one.Cause}" : one.Cause
        );

    private static string LeftOutRow(LeftOutEntry one) =>
        Row(
            one.Product,
            one.Entry,
            one.Default,
            one.Effect,
            one.Recording is null ? one.Source : $"{one.Source}; {LinkTo(one.Recording)}"
        );

    private static string LinkTo(Recording recording) =>
        $"[{recording.Name}](../../tests/data/agreement/{recording.Name}.json)";

    private static string Seconds(double value) =>
        string.Create(CultureInfo.InvariantCulture, $"{value:0.0} s");

    private static string Row(params string[] cells) => $"| {string.Join(" | ", cells)} |";

    private static string Lines(IEnumerable<string> lines) => string.Join("\n", lines);
}
