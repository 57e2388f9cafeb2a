using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>Records for the report why a stream dropped, delayed or repeated records. No process reads it.</summary>
internal sealed class StreamMechanisms(World world, string name, StreamSetting setting)
{
    private readonly Dictionary<int, SimTime> _lastReads = [];
    private SimTime _lastRead;

    private MechanismLog? Log => MechanismLog.In(world);

    /// <summary>Records that a source has read records from a partition.</summary>
    public void RecordRead(int partition) => _lastReads[partition] = _lastRead = world.Loop.Now;

    /// <summary>Records that the watermark still waits for a partition.</summary>
    public void RecordAwaited(int partition)
    {
        SimTime since = _lastReads.GetValueOrDefault(partition);
        if (_lastRead - since > setting.Window)
        {
            Log?.AddPeriod(name, "stalled-watermark", Symptoms.Metrics, since)?.Text =
                $"partition {partition} had no records and held back the watermark, so no window closed";
        }
    }

    /// <summary>Records the records that a window operator has dropped.</summary>
    public void RecordLate(long count)
    {
        if (count > 0)
        {
            Log?.Add(name, "late-record", Symptoms.Metrics, count: count)?.Text =
                "a record was dropped, because its window had closed when it arrived; the watermark waits "
                + $"{setting.Watermark.Bound} for late records";
        }
    }

    /// <summary>Records that the job starts again from a checkpoint, which is 0 if there is none.</summary>
    public void RecordRestart(long checkpoint) =>
        Log
            ?.Add(name, "checkpoint-replay", Explained.Duplicates with { Symptoms = Symptoms.Metrics })
            ?.Text =
                $"the job restarted from {(checkpoint == 0 ? "the beginning" : $"checkpoint {checkpoint}")} and "
                + "processed the later records again; "
                + setting.Sink switch
                {
                    SinkRule.Plain => "the plain sink had already published their results",
                    SinkRule.Idempotent => "the idempotent sink replaced their results",
                    _ => "the transactional sink had not committed their results",
                };
}
