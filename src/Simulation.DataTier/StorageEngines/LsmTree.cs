namespace Simulation.DataTier.StorageEngines;

/// <summary>The levels of an LSM tree with leveled compaction, and RocksDB's default limits.</summary>
/// <remarks>Source: RocksDB Tuning Guide, "Level Style Compaction", and RocksDB's write controller.</remarks>
internal sealed class LsmTree
{
    /// <summary>The files in level 0 while compaction keeps up (level0_file_num_compaction_trigger).</summary>
    public const int UsualFiles = 4;

    /// <summary>The files in level 0 from which writes are delayed (level0_slowdown_writes_trigger).</summary>
    public const int SlowdownFiles = 20;

    /// <summary>The files in level 0 from which writes stop (level0_stop_writes_trigger).</summary>
    public const int StopFiles = 36;

    /// <summary>The inverse false positive rate of a Bloom filter with 10 bits per key.</summary>
    public const int LookupsPerFalsePositive = 100;

    private const int Fanout = 10;

    public LsmTree(double dataBytes, long memtableBytes)
    {
        // A byte is flushed to level 0, and then merged with a level 1 of the same size.
        double levelBytes = UsualFiles * memtableBytes;
        WriteAmplification = 2 + Math.Min(1, dataBytes / levelBytes);
        StoredBytes = dataBytes + Math.Min(dataBytes, levelBytes);
        for (Levels = 1; levelBytes < dataBytes; Levels++, levelBytes *= Fanout)
        {
            WriteAmplification += Math.Min(Fanout, dataBytes / levelBytes);
            StoredBytes += levelBytes;
        }
    }

    /// <summary>The number of levels below level 0.</summary>
    public int Levels { get; }

    /// <summary>The bytes that flushes and compactions write for each byte that enters the memtable.</summary>
    public double WriteAmplification { get; }

    /// <summary>The size of all levels.</summary>
    public double StoredBytes { get; }

    /// <summary>Returns the rate of delayed writes. It is 16 MiB/s, less 20% for each further file.</summary>
    public static double DelayedBytesPerSecond(int files) =>
        Enumerable
            .Range(0, Math.Min(files, StopFiles) - SlowdownFiles)
            .Aggregate((double)(16 << 20), (rate, _) => rate * 0.8);
}
