namespace Simulation.Kernel.Randomness;

/// <summary>
/// A distribution defined by its quantile function. Samples are interpolated from a table, except in the
/// tails, where interpolation would be inaccurate and the function is evaluated directly.
/// </summary>
internal abstract class TabulatedDistribution : Distribution
{
    private const int CellBits = 10;
    private const int CellCount = 1 << CellBits;
    private const int TailCellCount = 48;

    private long[]? _table;

    /// <inheritdoc/>
    public sealed override long Draw(RandomStream random)
    {
        ulong bits = random.NextBits();
        int cell = (int)(bits >> (64 - CellBits));
        if (cell is < TailCellCount or >= CellCount - TailCellCount)
        {
            return ToUnits(Quantile(((bits >> 11) + 0.5) * (1.0 / (1UL << 53))));
        }

        long[] table = _table ??= Tabulate();
        long low = table[cell];
        long within = (long)((bits >> (64 - CellBits - 20)) & 0xFFFFF);
        long width = table[cell + 1] - low;
        return low + ((width >> 20) * within) + (((width & 0xFFFFF) * within) >> 20);
    }

    /// <summary>Returns the quantile in base units for a probability in (0, 1). The result may be negative.</summary>
    protected abstract double Quantile(double probability);

    private long[] Tabulate()
    {
        long[] table = new long[CellCount];
        for (int cell = TailCellCount; cell <= CellCount - TailCellCount; cell++)
        {
            table[cell] = ToUnits(Quantile((double)cell / CellCount));
        }

        return table;
    }
}
