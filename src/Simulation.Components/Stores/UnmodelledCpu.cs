using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>
/// Warns when a replica gets work on which the real product spends far more CPU time than the model does. The
/// measurements are in results/validation/throughput.md.
/// </summary>
internal sealed class UnmodelledCpu(StoreCpu store)
{
    /// <summary>The duration of a counting window, as a multiple of the CPU time of a write.</summary>
    private const int WindowWrites = 400;

    /// <summary>The writes in a window that make a key hot. A real hot key reached 15% of a core's rate.</summary>
    private const int HotKeyWrites = WindowWrites * 15 / 100;

    private readonly Dictionary<string, int> _writesByKey = new(StringComparer.Ordinal);
    private SimTime _windowEnd;
    private bool _hasReportedLevel;

    public void OnOperation(SimTime now, string key, bool isWrite, RequestConsistency? consistency = null)
    {
        ProductCpu product = store.Plan.Product;
        if (
            !_hasReportedLevel
            && consistency is not null
            && product.DescribeExtraCost(consistency, isWrite) is { } cost
        )
        {
            _hasReportedLevel = true;
            store.Assume(
                "level-cpu",
                $"The simulated capacity of '{store.Component}' may be too high. {cost}"
            );
        }

        if (!isWrite || !product.HasRowContention)
        {
            return;
        }

        if (now >= _windowEnd)
        {
            _writesByKey.Clear();
            _windowEnd = now + (store.Plan.Write * WindowWrites);
        }

        int writes = _writesByKey[key] = _writesByKey.GetValueOrDefault(key) + 1;
        if (writes == HotKeyWrites)
        {
            store.Assume(
                "hot-key-cpu",
                $"'{store.Component}' has a hot key, so its simulated capacity may be too high. Contention costs no "
                    + "CPU in the model. With 64 writers of one row, real PostgreSQL, MySQL and MongoDB reached "
                    + "only 15% to 26% of one core's usual write rate."
            );
        }
    }
}
