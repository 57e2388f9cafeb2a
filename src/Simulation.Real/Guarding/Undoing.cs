using System.Net;
using Simulation.Real.Adapters;

namespace Simulation.Real.Guarding;

/// <summary>Undoes what a run made, last things first.</summary>
internal static class Undoing
{
    private const int TriesMax = 100;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    /// <summary>Undoes all that can be undone.</summary>
    /// <param name="orders">What was made, in that order.</param>
    /// <returns>What could not be undone, in words.</returns>
    public static async Task<IReadOnlyList<string>> UndoAll(IEnumerable<GuardOrder> orders)
    {
        List<string> left = [];

        // Containers come first: a cluster removes nothing while most of its members are down.
        foreach (GuardOrder order in orders.Reverse().OrderBy(order => order.Container is null))
        {
            try
            {
                await Undo(order);
            }
            catch (Exception failure)
            {
                // What comes next must be undone all the same.
                left.Add(failure.Message);
            }
        }

        return left;
    }

    private static async Task Undo(GuardOrder order)
    {
        if (order.Running is { } process)
        {
            ProcessTree.Kill(process);
        }

        if (order.Container is { } container)
        {
            await container.Restore();
        }

        if (order.PidFile is { } pidFile)
        {
            await PostgresSegment.Remove(pidFile);
        }

        if (order.Folder is { } folder)
        {
            await Delete(folder);
        }

        if (order.Space is { } space)
        {
            await using Adapter adapter = AdapterCatalog.Create(
                new AdapterSetting
                {
                    Options = space.Options,
                    Address = new IPEndPoint(IPAddress.Parse(space.Address), space.Port),
                    Space = space.Space,
                    KeyCount = space.KeyCount,
                    IsContainer = space.IsContainer,
                }
            );
            await adapter.Remove();
        }
    }

    /// <summary>Somebody who is just ending may still write into it.</summary>
    private static async Task Delete(string folder)
    {
        for (int tries = 1; Directory.Exists(folder); tries++)
        {
            try
            {
                Directory.Delete(folder, recursive: true);
            }
            catch (IOException) when (tries < TriesMax)
            {
                await Task.Delay(Pause);
            }
        }
    }
}
