namespace Simulation.Platform.Pipelines.Streams;

/// <summary>The watermark of an operator with several inputs, which is the minimum over the inputs.</summary>
internal sealed class CombinedWatermark(int inputs)
{
    /// <summary>The watermark of an idle input, which does not hold back the others.</summary>
    public const long IdleMarker = long.MaxValue;

    private readonly long[] _watermarks = [.. Enumerable.Repeat(WatermarkGenerator.Unknown, inputs)];

    /// <summary>The event time before which no more records are expected.</summary>
    public long Watermark { get; private set; } = WatermarkGenerator.Unknown;

    /// <summary>Restores the watermark from a snapshot.</summary>
    public void Restore(long watermark) => Watermark = watermark;

    /// <summary>Updates an input's watermark. Returns whether the combined watermark advanced.</summary>
    public bool Update(int input, long watermark)
    {
        _watermarks[input] = watermark;
        long least = _watermarks.Min();
        if (least == IdleMarker || least <= Watermark)
        {
            return false;
        }

        Watermark = least;
        return true;
    }
}
