using Simulation.Kernel;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// Credit-based flow control for an operator's inputs. Each input has exclusive buffers, and floating buffers
/// go to inputs with a backlog. A sender needs one credit per buffer, which bounds the memory in flight.
/// </summary>
/// <remarks>Source: Apache Flink, "Credit-based Flow Control", FLINK-7282.</remarks>
internal sealed class CreditTracker(int inputs, BufferOptions options)
{
    private readonly int[] _credits = [.. Enumerable.Repeat(options.PerChannel, inputs)];
    private readonly int[] _filledBuffers = new int[inputs];
    private readonly int[] _backlog = new int[inputs];
    private int _freeFloatingBuffers = options.Floating;

    /// <summary>
    /// Records a received buffer and its sender's backlog. Returns the additional credit to grant.
    /// </summary>
    public int OnBufferReceived(int input, int waiting)
    {
        Invariant.That(_credits[input] > 0);
        _credits[input]--;
        _filledBuffers[input]++;
        _backlog[input] = waiting;
        return GrantFloating(input);
    }

    /// <summary>Frees a buffer. Returns the input that gets new credit, and the amount.</summary>
    public (int Input, int Credit) OnBufferFreed(int input)
    {
        _filledBuffers[input]--;
        if (_credits[input] + _filledBuffers[input] < options.PerChannel)
        {
            _credits[input]++;
            return (input, 1);
        }

        _freeFloatingBuffers++;
        for (int step = 0; step < _credits.Length; step++)
        {
            int other = (input + step) % _credits.Length;
            if (GrantFloating(other) is var credit and > 0)
            {
                return (other, credit);
            }
        }

        return (input, 0);
    }

    /// <summary>Grants an input as many floating buffers as its backlog needs.</summary>
    private int GrantFloating(int input)
    {
        int credit = Math.Clamp(_backlog[input] - _credits[input], 0, _freeFloatingBuffers);
        _freeFloatingBuffers -= credit;
        _credits[input] += credit;
        return credit;
    }
}
