using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Logs;

/// <summary>
/// Reports a replica's last visible record to the ground truth. A follower reports all records, and a leader
/// only committed ones. It survives broker crashes.
/// </summary>
internal sealed class ReplicaTruth(
    World world,
    GroundTruth truth,
    Node node,
    string partition,
    LostCommits lostCommits
)
{
    /// <summary>The leader's uncommitted batches.</summary>
    private readonly Queue<RecordBatch> _uncommittedBatches = new();
    private HashSet<int>? _leaderWrites;
    private int? _copyId;
    private int _lastReportedWrite = Applied.Nothing;

    /// <summary>Reports the log's state after truncation or recovery.</summary>
    public void Begin(PartitionLog log)
    {
        _uncommittedBatches.Clear();
        Report(LastWriteBefore(log, log.EndOffset), isAcceptance: false);
    }

    /// <summary>Hides the uncommitted records when the replica becomes leader.</summary>
    public void OnBecameLeader(PartitionLog log, long watermark)
    {
        _leaderWrites = lostCommits.OnBecameLeader(log, watermark);
        HideUncommitted(log, watermark);
    }

    /// <summary>Reports the records above the high watermark as if they had committed.</summary>
    public void Salvage(PartitionLog log, long watermark)
    {
        _leaderWrites = null;
        HideUncommitted(log, watermark);
        Commit(log.EndOffset);
    }

    /// <summary>Reports a batch replicated from the leader.</summary>
    public void RecordReplicated(RecordBatch batch) => Report(batch, isAcceptance: false);

    /// <summary>Holds a batch appended by the leader until it commits.</summary>
    public void Append(RecordBatch batch) => _uncommittedBatches.Enqueue(batch);

    /// <summary>Reports the batches below a new high watermark.</summary>
    public void Commit(long watermark)
    {
        while (_uncommittedBatches.TryPeek(out RecordBatch? batch) && batch.EndOffset <= watermark)
        {
            _uncommittedBatches.Dequeue();
            lostCommits.OnCommit(batch, _leaderWrites);
            Report(batch, isAcceptance: true);
        }
    }

    private void HideUncommitted(PartitionLog log, long watermark)
    {
        Report(LastWriteBefore(log, watermark), isAcceptance: false);
        _uncommittedBatches.Clear();
        foreach (RecordBatch batch in log.Read(watermark, log.EndOffset, long.MaxValue))
        {
            _uncommittedBatches.Enqueue(batch);
        }
    }

    private static int LastWriteBefore(PartitionLog log, long end) =>
        log.LastBatch is { Records: [.., LogRecord last] } batch && batch.EndOffset <= end
            ? last.Write
            : log
                .Batches.TakeWhile(one => one.EndOffset <= end)
                .Where(one => one.Records.Length > 0)
                .Select(one => one.Records[^1].Write)
                .LastOrDefault(Applied.Nothing);

    private void Report(RecordBatch batch, bool isAcceptance)
    {
        for (int place = 0; place < batch.Records.Length; place++)
        {
            int write = batch.Records[place].Write;
            if (write != Applied.Nothing)
            {
                Report(write, isAcceptance);
            }
        }
    }

    private void Report(int write, bool isAcceptance)
    {
        if (write != _lastReportedWrite)
        {
            _copyId ??= truth.Log.AddCopy(node.Index, partition);
            truth.Log.Apply(world.Loop.Now, _copyId.Value, write, _lastReportedWrite, isAcceptance);
            _lastReportedWrite = write;
        }
    }
}
