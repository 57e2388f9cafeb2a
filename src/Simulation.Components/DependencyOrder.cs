namespace Simulation.Components;

/// <summary>A topological order of named items, such as components or pipeline steps.</summary>
internal sealed class DependencyOrder
{
    private DependencyOrder(IReadOnlyList<int> order, IReadOnlyList<int> cycle) =>
        (Order, Cycle) = (order, cycle);

    /// <summary>
    /// The indexes of the items, each after its dependencies and otherwise as early as it was listed. Items that depend
    /// on a cycle are missing.
    /// </summary>
    public IReadOnlyList<int> Order { get; }

    /// <summary>The items of one cycle, each of which depends on the next. Empty if there is no cycle.</summary>
    public IReadOnlyList<int> Cycle { get; }

    /// <summary>Sorts items by their dependencies. Unknown names are ignored.</summary>
    public static DependencyOrder Of(IReadOnlyList<(string Name, IReadOnlyList<string> Dependencies)> items)
    {
        ILookup<string, int> indexes = Enumerable
            .Range(0, items.Count)
            .ToLookup(index => items[index].Name, StringComparer.Ordinal);
        int[][] dependencies =
        [
            .. items.Select(item => item.Dependencies.SelectMany(name => indexes[name]).ToArray()),
        ];
        ILookup<int, int> dependents = dependencies
            .SelectMany((own, dependent) => own.Select(dependency => (dependency, dependent)))
            .ToLookup(edge => edge.dependency, edge => edge.dependent);
        int[] unresolved = [.. dependencies.Select(own => own.Length)];
        SortedSet<int> ready = [.. Enumerable.Range(0, items.Count).Where(index => unresolved[index] == 0)];
        List<int> order = [];
        while (ready.Count > 0)
        {
            int next = ready.Min;
            ready.Remove(next);
            order.Add(next);
            foreach (int dependent in dependents[next])
            {
                if (--unresolved[dependent] == 0)
                {
                    ready.Add(dependent);
                }
            }
        }

        return new DependencyOrder(
            order,
            order.Count == items.Count ? [] : FindCycle(dependencies, unresolved)
        );
    }

    /// <summary>Follows unresolved dependencies until an item repeats.</summary>
    private static int[] FindCycle(int[][] dependencies, int[] unresolved)
    {
        List<int> path = [];
        bool[] isVisited = new bool[unresolved.Length];
        int item = Array.FindIndex(unresolved, count => count > 0);
        while (!isVisited[item])
        {
            isVisited[item] = true;
            path.Add(item);
            item = dependencies[item].First(dependency => unresolved[dependency] > 0);
        }

        return [.. path.Skip(path.IndexOf(item))];
    }
}
