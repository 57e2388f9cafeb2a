using Simulation.Checkers.Transactions.Graphs;
using Simulation.Histories;

namespace Simulation.Checkers.Transactions.Registers;

/// <summary>Describes register reads and writes and the dependencies between transactions.</summary>
internal sealed class RegisterExplainer(RegisterFacts facts)
{
    /// <summary>Formats a key and value, such as <c>x=3</c> or <c>x=nil</c>.</summary>
    public string FormatAssignment(int key, int value) =>
        $"{FormatKey(key)}={(value == 0 ? "nil" : FormatUnquoted(facts.Log.ValueAt(value)))}";

    /// <summary>Formats a key without quotes.</summary>
    public string FormatKey(int key) => FormatUnquoted(facts.Log.KeyAt(key));

    /// <summary>Formats the value that a transaction wrote to a key.</summary>
    public string FormatWrite(int writer, int key) => FormatAssignment(key, facts.ValueOf(writer, key));

    /// <summary>Describes a read and the writer that it observed.</summary>
    public string DescribeRead(int reader, int key, int writer) =>
        writer == RegisterFacts.InitialWriter
            ? $"T{reader} read {FormatKey(key)}=nil, the initial value"
            : $"T{reader} read {FormatWrite(writer, key)}, which T{writer} wrote";

    /// <summary>Describes a write-read edge.</summary>
    public string DescribeReadFrom(int writer, int reader)
    {
        ReadOnlySpan<int> writers = facts.ReadWritersOf(reader);
        return DescribeRead(reader, facts.ReadKeysOf(reader)[writers.IndexOf(writer)], writer);
    }

    /// <summary>Describes a session or real-time edge.</summary>
    public string DescribeOrder(int source, int target, EdgeKinds kind)
    {
        Operation first = facts.Log.History.Operations[source];
        Operation second = facts.Log.History.Operations[target];
        return kind == EdgeKinds.Session ? $"client {first.Process} ran T{source} before T{target}"
            : facts.Log.History.HasTimes
                ? $"T{source} completed at {first.Completed}, before T{target} began at {second.Invoked}"
            : $"T{source} completed (event {first.CompletedOrder}) before T{target} began "
                + $"(event {second.InvokedOrder})";
    }

    /// <summary>Describes an invalid read.</summary>
    public string Describe(in ReadAnomaly anomaly)
    {
        string read = $"T{anomaly.Reader} read {FormatAssignment(anomaly.Key, anomaly.Value)}";
        return anomaly.Kind switch
        {
            ReadAnomalyKind.ThinAir => $"{read}, which was never written",
            ReadAnomalyKind.Aborted => $"{read}, which was written by aborted transaction T{anomaly.Writer}",
            ReadAnomalyKind.Intermediate => $"{read}, which T{anomaly.Writer} wrote and then overwrote",
            ReadAnomalyKind.Future => $"{read} before writing that value itself",
            ReadAnomalyKind.Internal =>
                $"{read}, although it had written {FormatAssignment(anomaly.Key, anomaly.OwnValue)}",
        };
    }

    /// <summary>Returns the short name of an edge kind, such as <c>ww</c>.</summary>
    public static string NameOf(EdgeKinds kind) =>
        kind switch
        {
            EdgeKinds.WriteWrite => "ww",
            EdgeKinds.WriteRead => "wr",
            EdgeKinds.ReadWrite => "rw",
            EdgeKinds.Session => "session",
            EdgeKinds.Realtime => "realtime",
            _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "no single kind"),
        };

    /// <summary>Returns the verdict for a cycle.</summary>
    /// <param name="anomaly">The name of the anomaly.</param>
    /// <param name="summary">A clause that summarizes the anomaly.</param>
    /// <param name="edges">The cycle.</param>
    /// <param name="others">The transactions outside the cycle that the explanations mention.</param>
    public Verdict.Violated ToViolation(
        string anomaly,
        string summary,
        IReadOnlyList<OrderEdge> edges,
        IEnumerable<int> others
    )
    {
        SortedSet<int> transactions = [.. others, .. edges.Select(edge => edge.Source)];
        string because = string.Join(
            "; ",
            edges.Select(edge => $"T{edge.Source} < T{edge.Target}, because {edge.Because}")
        );
        return new Verdict.Violated(
            anomaly,
            $"{because}: {summary}",
            [.. transactions.Select(transaction => facts.Log.History.Operations[transaction])]
        )
        {
            Edges = edges,
        };
    }

    private static string FormatUnquoted(Value value) => value.AsText ?? value.ToString();
}
