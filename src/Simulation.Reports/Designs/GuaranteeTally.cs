using Simulation.Checkers;
using Simulation.Checkers.Sessions;
using Simulation.Histories;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>What one run shows of one consistency model.</summary>
/// <param name="Judgement">The checker's verdict, or a failure if the ground truth violates the model.</param>
internal sealed record GuaranteeTally(string Workload, string Model, Judgement Judgement)
{
    /// <summary>The number of reads that must have been able to break a guarantee for it to have held.</summary>
    public const int ChancesMin = 20;

    /// <summary>The number of reads that violate a session guarantee by the actual version order.</summary>
    public int Breaches { get; private init; }

    /// <summary>The reads that could have broken the model, up to <see cref="ChancesMin"/>.</summary>
    public int Chances { get; private init; } = ChancesMin;

    /// <summary>Whether a store's configuration can promise the model, as opposed to a final state.</summary>
    public bool RestsOnRequests { get; private init; }

    public bool IsOfTransactions => ConsistencyModels.Find(Model)?.Scope == ModelScope.Transactions;

    /// <summary>Returns a tally for each checked model of a run.</summary>
    public static GuaranteeTally[] Of(RunResult run) =>
        [
            .. from workload in run.Workloads
            let chances = new Lazy<ReadChances>(() => ReadChances.In(workload.Whole))
            from model in run.Models
            where model.Workload == workload.Name
            let breaches = workload.WhiteBox.Where(one => one.Model == model.Model).Sum(one => one.Breaches)
            select new GuaranteeTally(
                workload.Name,
                model.Model,
                breaches > 0 ? Judgement.Failed : model.Judgement
            )
            {
                Breaches = WhiteBox.Guarantees.Contains(model.Model, StringComparer.Ordinal) ? breaches : 0,
                Chances = model.Reads is null ? ChancesMin : chances.Value.Of(model.Model),
                RestsOnRequests = model.RestsOnRequests,
            },
        ];

    /// <summary>The numbers of reads that follow some write of their key.</summary>
    /// <param name="Own">The session wrote the key.</param>
    /// <param name="Foreign">Another session wrote the key.</param>
    /// <param name="Repeated">Another session wrote the key, and this one has read it before.</param>
    private sealed record ReadChances(int Own, int Foreign, int Repeated)
    {
        private const int SeveralSessions = -1;

        public static ReadChances In(History history)
        {
            Dictionary<string, int> writerByKey = new(StringComparer.Ordinal);
            HashSet<(int Session, string Key, bool IsRead)> done = [];
            (int own, int foreign, int repeated) = (0, 0, 0);
            foreach (Operation one in history.Lend().TakeWhile(_ => Math.Min(own, repeated) < ChancesMin))
            {
                if (one.Outcome != Outcome.Succeeded)
                {
                    continue;
                }

                string key = one.Key ?? "";
                bool isForeign = writerByKey.GetValueOrDefault(key, one.Session) != one.Session;
                bool isRepeated = !done.Add((one.Session, key, one.OnlyReads));
                if (one.OnlyReads)
                {
                    own += done.Contains((one.Session, key, false)) ? 1 : 0;
                    foreign += isForeign ? 1 : 0;
                    repeated += isForeign && isRepeated ? 1 : 0;
                }
                else
                {
                    writerByKey[key] = isForeign ? SeveralSessions : one.Session;
                }
            }

            return new(own, foreign, repeated);
        }

        public int Of(string model) =>
            model switch
            {
                "read-your-writes" => Own,
                "monotonic-reads" => Repeated,
                Guarantee.Linearizable => Math.Max(Own, Foreign),
                _ => Foreign,
            };
    }
}
