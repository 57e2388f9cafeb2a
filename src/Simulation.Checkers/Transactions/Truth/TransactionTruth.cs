using Simulation.Checkers.Transactions.Anomalies;
using Simulation.Checkers.Transactions.Graphs;
using Simulation.Checkers.Transactions.Lists;
using Simulation.Checkers.Transactions.Registers;
using Simulation.Histories;

namespace Simulation.Checkers.Transactions.Truth;

/// <summary>
/// Checks transactions against the ground truth, which records each key's version order and the version that
/// each step observed. All dependencies are known, so no search is needed. Takes linear time if there are no
/// cycles.
/// </summary>
/// <remarks>
/// Sources: Clark et al., "Validating Database System Isolation Level Implementations with Version
/// Certificate Recovery", EuroSys 2024 (Emme), for checking with known versions; Adya, MIT 1999, for the
/// dependencies.
/// </remarks>
internal static class TransactionTruth
{
    /// <summary>
    /// Returns one verdict per requested transactional model, in order. Returns null if there is no such
    /// model or no ground truth, or if the history does not consist of read, write and append transactions.
    /// </summary>
    /// <param name="history">The operations that clients observed.</param>
    /// <param name="truth">The writes that replicas applied and the versions that shards read.</param>
    /// <param name="models">The models to check.</param>
    /// <param name="options">The search budget.</param>
    public static IReadOnlyList<ModelVerdict>? Judge(
        History history,
        GroundTruth truth,
        IReadOnlyList<ConsistencyModel> models,
        JudgeOptions options
    )
    {
        ConsistencyModel[] requested =
        [
            .. models.Where(model => model.Checker == CheckerCatalog.Transactions),
        ];
        bool isKnown = requested.Length > 0 && truth.Changes.Count > 0;
        JudgeNotes notes = options.Notes ?? new JudgeNotes();
        if (!isKnown || notes.LogOf(history) is not { } log)
        {
            return null;
        }

        InstalledVersions versions = InstalledVersions.Of(log, truth);
        GroundTruthReads reads = new(log, truth);
        GroundTruthExplainer explainer = new(log, versions, reads);
        ListFacts? lists = log.IsListKey.Contains(true) ? notes.ListFactsOf(log) : null;
        lists = lists?.Orders.RepeatedAppend is null ? lists : null;
        IReadOnlyList<Anomaly> direct =
        [
            .. GroundTruthAnomalies.Find(log, versions, reads, explainer),
            .. ClientVisibleAnomalies(log, lists),
        ];
        var core = CyclicCore.Of(log, versions.IsPresent, (edges, hasRealtime) =>
        {
            AddEdges(log, versions, reads, edges);
            if (hasRealtime)
            {
                OrderEdges.AddRealtime(log, versions.IsPresent, edges);
            }

            if (lists is not null)
            {
                // The order that list reads reveal must agree with the true order. Otherwise it creates a
                // write cycle.
                ListGraph.AddWriteEdges(log, lists.Orders, edges);
            }
        });
        ModelChecker checker = new(
            BuildAccessTable(log, versions, reads, core),
            direct,
            options.ConfigurationsMax
        );
        return
        [
            .. requested.Select(model => new ModelVerdict(
                model,
                CheckModel(ModelAxioms.Of(model.Name), checker, reads, log, explainer)
            )),
        ];
    }

    private static Verdict CheckModel(
        ModelAxioms model,
        ModelChecker checker,
        GroundTruthReads reads,
        TransactionLog log,
        GroundTruthExplainer explainer
    )
    {
        if (checker.FindAnomaly(model, out bool isDecided) is { } anomaly)
        {
            return AnomalyVerdict.Of(log, anomaly, explainer);
        }

        return !isDecided ? new Verdict.Undecided("the budget ran out while searching for dependency cycles")
            : reads.UnknownCount > 0
                ? new Verdict.Undecided($"{reads.UnknownCount} reads cannot be matched to a version")
            : model.IsRealtime && !log.History.HasRealTime
                ? new Verdict.Undecided("the history does not record the real-time order of events")
            : new Verdict.Holds();
    }

    /// <summary>Returns the non-cyclic anomalies that are also visible in the client history.</summary>
    private static IEnumerable<Anomaly> ClientVisibleAnomalies(TransactionLog log, ListFacts? lists)
    {
        if (log.IsListKey.Contains(true))
        {
            return lists?.Anomalies ?? [];
        }

        RegisterFacts facts = new(log);
        RegisterExplainer explainer = new(facts);
        return facts.Anomalies.Select(anomaly =>
            Anomaly.Of(
                anomaly.Definition,
                explainer.Describe(anomaly),
                [anomaly.Reader, .. anomaly.Writer < 0 ? (int[])[] : [anomaly.Writer]]
            )
        );
    }

    private static void AddEdges(
        TransactionLog log,
        InstalledVersions versions,
        GroundTruthReads reads,
        IEdgeSink edges
    )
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
            foreach (ResolvedRead read in reads.Of(reader))
            {
                AddReadEdges(versions, reader, read, edges);
            }
        }

        OrderEdges.AddSessions(log, versions.IsPresent, edges);
    }

    private static void AddReadEdges(
        InstalledVersions versions,
        int reader,
        in ResolvedRead read,
        IEdgeSink edges
    )
    {
        int number = read.Writer == Applied.Nothing ? 0 : versions.VersionNumberOf(read.Key, read.Writer);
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
            // If the reader wrote the next version itself, its write-write edges lead to the later ones.
            edges.Add(reader, writers[number], EdgeKinds.ReadWrite);
        }
    }

    private static AccessTable BuildAccessTable(
        TransactionLog log,
        InstalledVersions versions,
        GroundTruthReads reads,
        CyclicCore core
    )
    {
        Access[][] accesses = new Access[core.Transactions.Count][];
        for (int node = 0; node < accesses.Length; node++)
        {
            int transaction = core.Transactions[node];
            List<Access> own = [];
            foreach (ResolvedRead read in reads.Of(transaction))
            {
                int number =
                    read.Writer == Applied.Nothing ? 0 : versions.VersionNumberOf(read.Key, read.Writer);
                if (number > 0 || read.Writer == Applied.Nothing)
                {
                    own.Add(new Access(read.Key, number, false, read.Step));
                }
            }

            ReadOnlySpan<Step> steps = log.StepsOf(transaction);
            for (int i = 0; i < steps.Length; i++)
            {
                int number = versions.VersionNumberOf(steps[i].Key, transaction);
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
