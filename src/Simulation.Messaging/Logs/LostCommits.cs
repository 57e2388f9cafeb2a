using Simulation.Histories;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.Logs;

/// <summary>
/// Corrects a partition's ground truth after committed records were lost. The ground truth treats a record as
/// evidence that the record before it survives. That is false for a record that was lost and then sent again.
/// </summary>
internal sealed class LostCommits(GroundTruth truth)
{
    private readonly HashSet<int> _resentWrites = [];
    private long _committedEnd;
    private (int Min, int Max) _committedWrites = (int.MaxValue, int.MinValue);

    /// <summary>The range of the writes committed before the last loss, or null if nothing was lost.</summary>
    private (int Min, int Max)? _suspectWrites;

    /// <summary>
    /// Checks a new leader's log. Returns its committed writes if they must be passed to <see cref="OnCommit"/>, and
    /// null if nothing was lost or the log has been cleaned.
    /// </summary>
    public HashSet<int>? OnBecameLeader(PartitionLog log, long watermark)
    {
        if (log.EndOffset < _committedEnd)
        {
            _committedEnd = log.EndOffset;
            _suspectWrites = _committedWrites;
        }

        if (_suspectWrites is null || !IsComplete(log))
        {
            return null;
        }

        int[] writes =
        [
            .. log
                .Batches.TakeWhile(batch => batch.EndOffset <= watermark)
                .SelectMany(batch => batch.Records)
                .Select(record => record.Write),
        ];

        // After an unclean election, the leader may have the original of a resent record.
        foreach (
            IGrouping<int, int> predecessors in Enumerable
                .Range(0, writes.Length)
                .Where(index => _resentWrites.Contains(writes[index]))
                .GroupBy(index => writes[index], index => index > 0 ? writes[index - 1] : Applied.Nothing)
        )
        {
            truth.Log.RetractReplacements(predecessors.Key, [.. predecessors]);
        }

        return [.. writes];
    }

    /// <summary>Records a batch that a leader is about to report as committed.</summary>
    /// <param name="leaderWrites">The leader's result of <see cref="OnBecameLeader"/>.</param>
    public void OnCommit(RecordBatch batch, HashSet<int>? leaderWrites)
    {
        _committedEnd = Math.Max(_committedEnd, batch.EndOffset);
        foreach (ref readonly LogRecord record in batch.Records.AsSpan())
        {
            int write = record.Write;
            _committedWrites = (Math.Min(_committedWrites.Min, write), Math.Max(_committedWrites.Max, write));
            if (
                leaderWrites is not null
                && write >= _suspectWrites!.Value.Min
                && write <= _suspectWrites.Value.Max
                && leaderWrites.Add(write)
            )
            {
                _resentWrites.Add(write);
                truth.Log.RetractReplacements(write, []);
            }
        }
    }

    private static bool IsComplete(PartitionLog log) =>
        log.Batches.Sum(batch => batch.Mark == TransactionMarker.None ? batch.Records.Length : 1L)
        == log.EndOffset;
}
