using System.Collections.Concurrent;
using System.Diagnostics;

namespace Simulation.Real.Guarding;

/// <summary>
/// A second process that undoes what the run did when the lab is gone, however it ended. It is told of each folder
/// and of each name in somebody else's system before that comes to be, and it is the parent of all that is started,
/// so that nothing can begin behind its back.
/// </summary>
internal sealed class Guard : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly Process _process;
    private readonly Lock _gate = new();
    private readonly ConcurrentQueue<(int Number, TaskCompletionSource<GuardAnswer> Answer)> _asked = new();
    private readonly Task _listening;
    private readonly List<GuardOrder> _orders = [];
    private readonly TaskCompletionSource<int> _begun = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );
    private int _number;
    private bool _isUndone;

    private Guard(ProcessStartInfo start)
    {
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        _process = System.Diagnostics.Process.Start(start)!;
        _listening = Task.Run(Listen);
    }

    /// <summary>
    /// Starts the second process. It is nobody's child, so that it lives on where all that the lab started is killed.
    /// </summary>
    /// <param name="start">How: a program that gives its input and output to <see cref="GuardDuty.Watch"/>.</param>
    /// <param name="journal">The file in which all is written down until it is undone; null for none.</param>
    public static async Task<Guard> Begin(ProcessStartInfo start, string? journal = null)
    {
        Guard guard = new(start);

        // Nothing is done before somebody watches who has no parent any more.
        await guard._process.WaitForExitAsync().WaitAsync(Patience);
        await guard.Process.WaitAsync(Patience);
        if (journal is not null)
        {
            guard.Tell(new GuardOrder { Journal = journal });
        }

        return guard;
    }

    /// <summary>The number of the process that watches: not the one that was started, which only lets it go.</summary>
    public Task<int> Process => _begun.Task;

    /// <summary>A folder is about to be made.</summary>
    public void Own(string folder) => Tell(new GuardOrder { Folder = folder });

    /// <summary>A PostgreSQL is about to be started, which names its shared memory in this file.</summary>
    public void OwnSegment(string pidFile) => Tell(new GuardOrder { PidFile = pidFile });

    /// <summary>Something is about to be made in a system that was there before.</summary>
    public void Own(SpaceOrder space) => Tell(new GuardOrder { Space = space });

    /// <summary>A container may be killed or paused from now on.</summary>
    public void Own(Container container) => Tell(new GuardOrder { Container = container });

    /// <summary>Has a program started; gives its process.</summary>
    /// <exception cref="IOException">It cannot be started.</exception>
    public async Task<int> Start(ProgramOrder program)
    {
        TaskCompletionSource<GuardAnswer> asked = new(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            _asked.Enqueue((++_number, asked));
            Tell(new GuardOrder { Number = _number, Start = program });
        }

        GuardAnswer answer = await asked.Task.WaitAsync(Patience);
        if (answer.Failure is { } failure)
        {
            throw new IOException(failure);
        }

        lock (_gate)
        {
            _orders.Add(new GuardOrder { Running = ProcessTree.Describe(answer.Process) });
        }

        return answer.Process;
    }

    /// <summary>Has all undone, and waits for it. Where somebody killed the guard, the lab does it itself.</summary>
    public async ValueTask DisposeAsync()
    {
        using (_process)
        {
            try
            {
                _process.StandardInput.Close();
            }
            catch (IOException)
            {
                // Nobody is there to read what was left to say.
            }

            // It says so when it has done all; a pipe that ends without a word is that of somebody who was killed.
            await _listening.WaitAsync(Patience);
            if (!_isUndone)
            {
                await Undoing.UndoAll(_orders);
            }
        }
    }

    private void Tell(GuardOrder order)
    {
        lock (_gate)
        {
            if (order.Start is null)
            {
                _orders.Add(order);
            }

            _process.StandardInput.WriteLine(GuardOrder.Write(order));
            _process.StandardInput.Flush();
        }
    }

    private async Task Listen()
    {
        while (await _process.StandardOutput.ReadLineAsync() is { } line)
        {
            GuardAnswer answer = GuardOrder.Read<GuardAnswer>(line);
            if (answer.Number == GuardAnswer.Begun)
            {
                _begun.SetResult(answer.Process);
                continue;
            }

            _isUndone |= answer is { Number: GuardAnswer.Undone, Failure: null };
            while (_asked.TryDequeue(out (int Number, TaskCompletionSource<GuardAnswer> Answer) next))
            {
                if (next.Number == answer.Number)
                {
                    next.Answer.SetResult(answer);
                    break;
                }
            }
        }

        _begun.TrySetException(new IOException("the guard has ended"));
        while (_asked.TryDequeue(out (int Number, TaskCompletionSource<GuardAnswer> Answer) next))
        {
            next.Answer.SetException(new IOException("the guard has ended"));
        }
    }
}
