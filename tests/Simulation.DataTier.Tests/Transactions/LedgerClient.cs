using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Tests.Transactions;

/// <summary>
/// Runs transactions sequentially. Each reads two lists and appends the same unique number to both. A request
/// that times out is retried at other nodes.
/// </summary>
internal sealed class LedgerClient(int number, DatabaseWorld world, Ledger ledger) : Process
{
    private const int MaxRetries = 3;

    private ProcessTimer _timer = null!;
    private TransferEntry? _open;
    private TransactionRequest? _request;
    private int _target;
    private int _retries;

    protected override void OnStart()
    {
        _timer = CreateTimer("client");
        _timer.Set(2.Seconds + (10 * number).Milliseconds);
    }

    protected override void OnTimer(ProcessTimer timer)
    {
        if (_open is null)
        {
            Begin();
        }
        else if (_retries < MaxRetries)
        {
            _retries++;
            SendTo(_target + 1);
        }
        else
        {
            End("unknown");
        }
    }

    protected override void OnMessage(ProcessRef source, object message)
    {
        var reply = (TransactionReply)message;
        if (_open is null || reply.Operation != _open.Operation)
        {
            return;
        }

        switch (reply.Status)
        {
            case TransactionStatus.Done:
                _open.Reads = reply.Results;
                End("committed");
                break;
            case TransactionStatus.Aborted when _retries == 0:
                End("aborted");
                break;
            default:
                End("unknown");
                break;
        }
    }

    private void Begin()
    {
        int operation = ledger.Entries.Count;
        int first = Random.NextBelow(Ledger.Lists.Count);
        int second = (first + 1 + Random.NextBelow(Ledger.Lists.Count - 1)) % Ledger.Lists.Count;
        _open = new TransferEntry(operation, Ledger.Lists[first], Ledger.Lists[second])
        {
            Invoked = World.Loop.Now,
        };
        ledger.Entries.Add(_open);
        _request = new TransactionRequest(
            operation,
            number,
            0,
            [
                new(TransactionFunction.Read, _open.First, Value.Nil),
                new(TransactionFunction.Append, _open.First, Value.Of(operation)),
                new(TransactionFunction.Read, _open.Second, Value.Nil),
                new(TransactionFunction.Append, _open.Second, Value.Of(operation)),
            ],
            TransactionEnd.Commit
        );
        _retries = 0;
        SendTo(number);
    }

    private void SendTo(int place)
    {
        _target = place;
        Send(world.Database.Replicas[place % world.Database.Replicas.Count], _request!);
        _timer.Set(1.Seconds);
    }

    private void End(string state)
    {
        _open!.State = state;
        _open.Completed = World.Loop.Now;
        _open = null;
        if (World.Loop.Now < ledger.Stop)
        {
            _timer.Set(5.Milliseconds);
        }
        else
        {
            _timer.Cancel();
        }
    }
}

/// <summary>A transaction run by a <see cref="LedgerClient"/>.</summary>
internal sealed class TransferEntry(int operation, string first, string second)
{
    public int Operation => operation;

    public string First => first;

    public string Second => second;

    public SimTime Invoked { get; init; }

    public SimTime Completed { get; set; } = SimTime.MaxValue;

    public string State { get; set; } = "unknown";

    public IReadOnlyList<Value> Reads { get; set; } = [];
}

/// <summary>The transactions of all clients in a run.</summary>
internal sealed class Ledger(SimTime stop)
{
    public static IReadOnlyList<string> Lists { get; } = ["a", "b", "c", "d", "e", "f"];

    public SimTime Stop => stop;

    public List<TransferEntry> Entries { get; } = [];

    public override string ToString() =>
        string.Join(
            "\n",
            Entries.Select(entry =>
                $"{entry.Operation} {entry.First} {entry.Second} {entry.Invoked}..{entry.Completed} {entry.State}"
            )
        );

    /// <summary>Returns the first violation in the final lists, or null if there is none.</summary>
    /// <param name="final">Each list's final value, in the order of <see cref="Lists"/>.</param>
    /// <param name="readsArePrefixes">Whether each transaction must have read exactly the elements before its
    /// own.</param>
    /// <param name="keepsRealTime">Whether the lists must preserve the real-time order of
    /// transactions.</param>
    public string? FindViolation(IReadOnlyList<Value> final, bool readsArePrefixes, bool keepsRealTime)
    {
        for (int place = 0; place < Lists.Count; place++)
        {
            int[] list = [.. (final[place].AsList ?? []).Select(item => (int)item.AsNumber)];
            string? fault = CheckElements(Lists[place], list)
                ?? (readsArePrefixes ? CheckPrefixReads(Lists[place], list) : null)
                ?? (keepsRealTime ? CheckRealTimeOrder(Lists[place], list) : null);
            if (fault is not null)
            {
                return fault;
            }
        }

        return null;
    }

    private string? CheckElements(string name, int[] list)
    {
        if (list.Distinct().Count() != list.Length)
        {
            return $"{name} has something twice: {string.Join(" ", list)}";
        }

        var members = list.ToHashSet();
        foreach (TransferEntry entry in Entries.Where(entry => entry.First == name || entry.Second == name))
        {
            if (entry.State == "committed" && !members.Contains(entry.Operation))
            {
                return $"{name} lost {entry.Operation}";
            }

            if (entry.State == "aborted" && members.Contains(entry.Operation))
            {
                return $"{name} has {entry.Operation}, which aborted";
            }
        }

        foreach (TransferEntry entry in Entries.Where(entry => entry.State == "unknown"))
        {
            bool isHere = members.Contains(entry.Operation);
            if (isHere && entry.First != name && entry.Second != name)
            {
                return $"{name} has {entry.Operation}, which was not for it";
            }
        }

        return null;
    }

    private string? CheckPrefixReads(string name, int[] list)
    {
        foreach (TransferEntry entry in Entries.Where(entry => entry.State == "committed"))
        {
            int step =
                entry.First == name ? 0
                : entry.Second == name ? 2
                : -1;
            if (step < 0)
            {
                continue;
            }

            int[] read = [.. (entry.Reads[step].AsList ?? []).Select(item => (int)item.AsNumber)];
            int[] before = [.. list.TakeWhile(item => item != entry.Operation)];
            if (!read.SequenceEqual(before))
            {
                return $"{entry.Operation} read {string.Join(" ", read)} in {name}, not {string.Join(" ", before)}";
            }
        }

        return null;
    }

    private string? CheckRealTimeOrder(string name, int[] list)
    {
        for (int place = list.Length - 1; place > 0; place--)
        {
            TransferEntry later = Entries[list[place]];
            TransferEntry earlier = Entries[list[place - 1]];
            if (later.State == "committed" && later.Completed < earlier.Invoked)
            {
                return $"{name} has {earlier.Operation} before {later.Operation}, which had ended";
            }
        }

        return null;
    }
}
