using Simulation.Histories;
using Simulation.Kernel.Archives;

namespace Simulation.Components.Waits;

/// <summary>Records for the report which process answered the last call of each successful request.</summary>
internal sealed class Responders
{
    private readonly Log _log = new();

    /// <summary>Records a request that has just succeeded, given its waits in the order of their start.</summary>
    public void Add(int operation, ReadOnlySpan<WaitEntry> waits)
    {
        for (int index = waits.Length - 1; index >= 0; index--)
        {
            // The client's own call is still open. Any other open call did not contribute to the reply.
            ref readonly WaitEntry wait = ref waits[index];
            if (
                wait is { Kind: WaitKind.Attempt, Failure: null }
                && (!wait.IsOpen || ReferenceEquals(wait.At, waits[0].At))
            )
            {
                _log.Add((operation, wait.Target.Index));
                return;
            }
        }
    }

    /// <summary>Returns the index of the process that answered each of some operations, if it is known.</summary>
    public Dictionary<int, int> Find(IReadOnlySet<int> operations)
    {
        Dictionary<int, int> found = [];
        foreach ((int operation, int process) in _log)
        {
            if (found.Count == operations.Count)
            {
                break;
            }

            if (operations.Contains(operation))
            {
                found.Add(operation, process);
            }
        }

        return found;
    }

    private sealed class Log : ArchivedList<(int Operation, int Process)>
    {
        protected override void Write(
            PackedWriter writer,
            ReadOnlySpan<(int Operation, int Process)> elements
        )
        {
            int last = 0;
            foreach ((int operation, int process) in elements)
            {
                writer.Number((long)operation - last);
                writer.Number(process);
                last = operation;
            }
        }

        protected override void Read(PackedReader reader, Span<(int Operation, int Process)> elements)
        {
            int operation = 0;
            for (int index = 0; index < elements.Length; index++)
            {
                operation = (int)(operation + reader.Number());
                elements[index] = (operation, (int)reader.Number());
            }
        }
    }
}
