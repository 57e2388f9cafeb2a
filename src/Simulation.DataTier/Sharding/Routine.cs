namespace Simulation.DataTier.Sharding;

/// <summary>What an iterator of a <see cref="Routine"/> waits for.</summary>
/// <param name="Steps">Another iterator that runs first, or null to wait for <see cref="Routine.Resume"/>.</param>
internal readonly record struct Wait(IEnumerable<Wait>? Steps);

/// <summary>Runs nested iterators as one sequential procedure inside a process.</summary>
internal sealed class Routine
{
    private readonly Stack<IEnumerator<Wait>> _calls = new();

    /// <summary>Abandons the running procedure, and starts another.</summary>
    public void Start(IEnumerable<Wait> steps)
    {
        _calls.Clear();
        _calls.Push(steps.GetEnumerator());
        Resume();
    }

    public void Resume()
    {
        while (_calls.TryPeek(out IEnumerator<Wait>? call))
        {
            if (!call.MoveNext())
            {
                _calls.Pop();
            }
            else if (call.Current.Steps is { } nested)
            {
                _calls.Push(nested.GetEnumerator());
            }
            else
            {
                return;
            }
        }
    }
}
