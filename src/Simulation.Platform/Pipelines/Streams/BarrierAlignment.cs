namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// Tracks a checkpoint's barriers on the inputs of an operator. With <paramref name="blocksInputs"/>, an input is
/// blocked after its barrier (exactly-once). Without it, later records can enter the snapshot and are also
/// replayed (at-least-once).
/// </summary>
/// <remarks>
/// Source: Carbone et al., "Lightweight Asynchronous Snapshots for Distributed Dataflows", 2015, algorithm 1.
/// </remarks>
internal sealed class BarrierAlignment(int inputs, bool blocksInputs)
{
    private readonly bool[] _hasArrived = new bool[inputs];
    private int _arrivedCount;

    /// <summary>The latest checkpoint for which a barrier has arrived.</summary>
    public long Checkpoint { get; private set; }

    /// <summary>Returns whether an input is blocked for alignment.</summary>
    public bool IsBlocked(int input) => blocksInputs && _hasArrived[input];

    /// <summary>
    /// Records a barrier. A newer checkpoint aborts the current alignment. Returns true, and unblocks all
    /// inputs, once every barrier has arrived.
    /// </summary>
    public bool OnBarrier(int input, long checkpoint)
    {
        if (checkpoint < Checkpoint)
        {
            return false;
        }

        if (checkpoint > Checkpoint)
        {
            Checkpoint = checkpoint;
            Clear();
        }

        _arrivedCount += _hasArrived[input] ? 0 : 1;
        _hasArrived[input] = true;
        if (_arrivedCount < inputs)
        {
            return false;
        }

        Clear();
        return true;
    }

    private void Clear()
    {
        Array.Clear(_hasArrived);
        _arrivedCount = 0;
    }
}
