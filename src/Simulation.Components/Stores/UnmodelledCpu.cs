using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>
/// Reports a gap when a replica is busy with work on which the real product spends far more CPU time than the model
/// does. The
/// measurements are in results/validation/throughput.md.
/// </summary>
internal sealed class UnmodelledCpu(StoreCpu store)
{
    /// <summary>The duration of a counting window, as a multiple of the CPU time of a write.</summary>
    private const int WindowWrites = 400;

    /// <summary>The writes in a window that make a key hot. A real hot key reached 15% of a core's rate.</summary>
    private const int HotKeyWrites = WindowWrites * 15 / 100;

    private static readonly GapCondition HotKey = GapCondition.Reported(
        "It has a hot key, and contention costs no CPU in the model. With 64 writers of one row, real "
            + "PostgreSQL, MySQL and MongoDB reached only 15% to 26% of one core's usual write rate.",
        "Spread the writes over more keys",
        GapClaims.GoodService
    );

    private readonly Dictionary<string, int> _writesByKey = new(StringComparer.Ordinal);
    private SimTime _windowEnd;
    private int _operationCount;
    private string? _extraCost;
    private GapCondition? _levelGap;

    public void OnOperation(SimTime now, string key, bool isWrite, RequestConsistency? consistency = null)
    {
        ProductCpu product = store.Plan.Product;
        if (now >= _windowEnd)
        {
            _writesByKey.Clear();
            (_windowEnd, _operationCount, _extraCost) = (now + (store.Plan.Write * WindowWrites), 0, null);
        }

        // An operation with an extra cost takes at most as long as two writes.
        _extraCost ??= consistency is null ? null : product.DescribeExtraCost(consistency, isWrite);
        SimDuration elapsed = store.Plan.Write * WindowWrites - (_windowEnd - now);
        if (
            ++_operationCount >= HotKeyWrites
            && _extraCost is not null
            && store.Plan.Write * (2 * _operationCount) >= elapsed * (store.Plan.Threads ?? 1)
        )
        {
            _levelGap ??= GapCondition.Reported(
                $"Its capacity is an upper bound. {_extraCost}",
                "Lower the load, or add threads",
                GapClaims.GoodService
            );
            store.OnUnmodelledWork(_levelGap);
        }

        if (
            isWrite
            && product.HasRowContention
            && (_writesByKey[key] = _writesByKey.GetValueOrDefault(key) + 1) == HotKeyWrites
        )
        {
            store.OnUnmodelledWork(HotKey);
        }
    }
}
