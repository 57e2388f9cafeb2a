using Simulation.Checkers.Transactions.Anomalies;
using Simulation.Checkers.Transactions.Graphs;
using Simulation.Checkers.Transactions.Lists;
using Simulation.Checkers.Transactions.Registers;
using Simulation.Histories;

namespace Simulation.Checkers.Transactions.Truth;

/// <summary>
/// Judges transactions by what only the lab knows: in which order the versions of each key were installed,
/// and which of them each step was given. Every dependency is then known, so that no order has to be
/// guessed; linear for a history without cycles.
/// </summary>
/// <remarks>
/// Sources: Clark et al., "Validating Database System Isolation Level Implementations with Version
/// Certificate Recovery", EuroSys 2024 (Emme), for the judgement by known versions; Adya, MIT 1999, for the
/// dependencies.
/// </remarks>
public static class TransactionTruth
{
    /// <summary>
    /// One verdict for each model of transactions among those asked, in their order; null where the history
    /// is not one of transactions on single keys, or nothing is known of it.
    /// </summary>
    /// <param name="history">What clients saw.</param>
    /// <param name="truth">What replicas showed, and shards read.</param>
    /// <param name="models">The models.</param>
    /// <param name="options">The budget.</param>
    public static IReadOnlyList<ModelVerdict>? Judge(
        History history,
        GroundTruth truth,
        IReadOnlyList<ConsistencyModel> models,
        JudgeOptions options
    )
    {
        ConsistencyModel[] asked = [.. models.Where(model => model.Checker == CheckerCatalog.Transactions)];
        bool isKnown = asked.Length > 0 && truth.Changes.Count > 0;
        JudgeNotes notes = options.Notes ?? new JudgeNotes();
        if (!isKnown || notes.LogOf(history) is not { } log)
        {
            return null;
        }

        TrueVersions versions = TrueVersions.Of(log, truth);
        TrueReads reads = new(log, truth);
        TrueWords words = new(log, versions, reads);
        ListFacts? lists = log.HoldsLists.Contains(true) ? notes.ListsOf(log) : null;
        lists = lists?.Orders.Repeated is null ? lists : null;
        IReadOnlyList<Anomaly> direct =
        [
            .. TrueAnomalies.Find(log, versions, reads, words),
            .. Visible(log, lists),
        ];
        var core = CyclicCore.Of(
            log,
            versions.IsPresent,
            (edges, hasRealtime) =>
            {
                Draw(log, versions, reads, edges);
                if (hasRealtime)
                {
                    OrderEdges.AddRealtime(log, versions.IsPresent, edges);
                }

                if (lists is not null)
                {
                    // What lists show of the order agrees with it, or they show the mix of a write with others.
                    ListGraph.DrawWrites(log, lists.Orders, edges);
                }
            }
        );
        ModelJudge judge = new(Accesses(log, versions, reads, core), direct, options.ConfigurationsMax);
        return
        [
            .. asked.Select(model => new ModelVerdict(
                model,
                VerdictOn(ModelAxioms.Of(model.Name), judge, reads, log, words)
            )),
        ];
    }

    private static Verdict VerdictOn(
        ModelAxioms model,
        ModelJudge judge,
        TrueReads reads,
        TransactionLog log,
        TrueWords words
    )
    {
        if (judge.Judge(model, out bool isDecided) is { } anomaly)
        {
            return AnomalyVerdict.Of(log, anomaly, words);
        }

        return !isDecided ? new Verdict.Undecided("the budget ran out before the cycles were compared")
            : reads.UnknownCount > 0
                ? new Verdict.Undecided($"{reads.UnknownCount} reads do not tell whose version they saw")
            : model.IsRealtime && !log.History.HasRealTime
                ? new Verdict.Undecided("the history does not tell the order of events in real time")
            : new Verdict.Holds();
    }

    /// <summary>What clients, too, see to be wrong without any order.</summary>
    private static IEnumerable<Anomaly> Visible(TransactionLog log, ListFacts? lists)
    {
        if (log.HoldsLists.Contains(true))
        {
            return lists?.Anomalies ?? [];
        }

        RegisterFacts facts = new(log);
        RegisterWords words = new(facts);
        return facts.Anomalies.Select(anomaly =>
            Anomaly.Of(
                anomaly.Known,
                words.Tell(anomaly),
                [anomaly.Reader, .. anomaly.Writer < 0 ? (int[])[] : [anomaly.Writer]]
            )
        );
    }

    private static void Draw(TransactionLog log, TrueVersions versions, TrueReads reads, IEdgeSink edges)
    {
        for (int key = 0; key < log.KeyCount; key++)
        {
            int last = Applied.Nothing;
            foreach (int writer in versions.WritersOf(key))
            {
                if (versions.IsPresent[writer])
                {
                    if (last != Applied.Nothing)
                    {
                        edges.Add(last, writer, EdgeKinds.WriteWrite);
                    }

                    last = writer;
                }
            }
        }

        for (int reader = 0; reader < log.Count; reader++)
        {
            foreach (TrueRead read in reads.Of(reader))
            {
                DrawRead(versions, reader, read, edges);
            }
        }

        OrderEdges.AddSessions(log, versions.IsPresent, edges);
    }

    private static void DrawRead(TrueVersions versions, int reader, in TrueRead read, IEdgeSink edges)
    {
        int number = read.Writer == Applied.Nothing ? 0 : versions.NumberOf(read.Key, read.Writer);
        if (number > 0 && versions.IsPresent[read.Writer])
        {
            edges.Add(read.Writer, reader, EdgeKinds.WriteRead);
        }
        else if (read.Writer != Applied.Nothing)
        {
            return;
        }

        ReadOnlySpan<int> writers = versions.WritersOf(read.Key);
        while (number < writers.Length && !versions.IsPresent[writers[number]])
        {
            number++;
        }

        if (number < writers.Length && writers[number] != reader)
        {
            // Where the reader itself wrote the next version, that write leads on to the later ones.
            edges.Add(reader, writers[number], EdgeKinds.ReadWrite);
        }
    }

    private static AccessTable Accesses(
        TransactionLog log,
        TrueVersions versions,
        TrueReads reads,
        CyclicCore core
    )
    {
        Access[][] accesses = new Access[core.Transactions.Count][];
        for (int node = 0; node < accesses.Length; node++)
        {
            int transaction = core.Transactions[node];
            List<Access> own = [];
            foreach (TrueRead read in reads.Of(transaction))
            {
                int number = read.Writer == Applied.Nothing ? 0 : versions.NumberOf(read.Key, read.Writer);
                if (number > 0 || read.Writer == Applied.Nothing)
                {
                    own.Add(new Access(read.Key, number, false, read.Step));
                }
            }

            ReadOnlySpan<Step> steps = log.StepsOf(transaction);
            for (int i = 0; i < steps.Length; i++)
            {
                int number = versions.NumberOf(steps[i].Key, transaction);
                if (number > 0 && steps[i].Kind is StepKind.Write or StepKind.Append)
                {
                    own.Add(new Access(steps[i].Key, number, true, i));
                }
            }

            accesses[node] = [.. own.OrderBy(access => access.Step)];
        }

        return new AccessTable(core, accesses);
    }
}
