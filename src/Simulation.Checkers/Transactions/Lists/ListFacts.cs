using Simulation.Checkers.Transactions.Anomalies;

namespace Simulation.Checkers.Transactions.Lists;

/// <summary>What the lists that were read show without any cycle.</summary>
internal sealed class ListFacts(TransactionLog log)
{
    /// <summary>The transactions.</summary>
    public TransactionLog Log => log;

    /// <summary>The order of the versions of each list.</summary>
    public VersionOrders Orders { get; } = VersionOrders.Infer(log);

    /// <summary>What is wrong with reads and appends by themselves; only where no append is repeated.</summary>
    public IReadOnlyList<Anomaly> Anomalies =>
        field ??= ListReads.Find(log, Orders, new ListWords(log, Orders));
}
