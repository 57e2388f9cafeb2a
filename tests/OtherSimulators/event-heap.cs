#:property TargetFramework=net11.0
#:property TieredPGO=true
#:property CheckForOverflowUnderflow=false
#:property PublishAot=false
#:property GenerateDocumentationFile=false

// The request-response workload on a bare event heap, as a baseline for a hand-written simulator.
//
//   dotnet build tests/OtherSimulators/event-heap.cs -c Release -o /tmp/event-heap
//   dotnet /tmp/event-heap/event-heap.dll 100 10000000
//
// README.md describes the workload.

using System.Diagnostics;
using System.Globalization;

int size = int.Parse(args[0], CultureInfo.InvariantCulture);
long messages = long.Parse(args[1], CultureInfo.InvariantCulture);

// Warm up first, to exclude JIT compilation from the measurement.
Run(size, messages);
long start = Stopwatch.GetTimestamp();
Run(size, messages);
double seconds = Stopwatch.GetElapsedTime(start).TotalSeconds;
Console.WriteLine(
    string.Create(
        CultureInfo.InvariantCulture,
        $"event-heap request-response {size} {messages} {seconds:F4} {messages / seconds:F0}"
    )
);

static void Run(int size, long messages)
{
    Simulation simulation = new();
    Node[] nodes = new Node[size];
    for (int index = 0; index < size; index++)
    {
        nodes[index] = new Node(simulation, nodes, index);
    }

    foreach (Node node in nodes)
    {
        node.SendRequest();
    }

    for (long delivered = 0; delivered < messages; delivered++)
    {
        Arrival arrival = simulation.Next();
        nodes[arrival.Target].Receive(arrival.Source, arrival.IsRequest);
    }
}

/// <summary>A message in flight. Events at the same time run in the order they were scheduled.</summary>
internal readonly record struct Arrival(long Time, long Order, int Source, int Target, bool IsRequest)
{
    public bool IsBefore(in Arrival other) =>
        Time < other.Time || (Time == other.Time && Order < other.Order);
}

internal sealed class Node(Simulation simulation, Node[] nodes, int index)
{
    public void SendRequest()
    {
        int target = simulation.NextBelow(nodes.Length - 1);
        simulation.Send(index, target < index ? target : target + 1, isRequest: true);
    }

    public void Receive(int source, bool isRequest)
    {
        if (isRequest)
        {
            simulation.Send(index, source, isRequest: false);
        }
        else
        {
            SendRequest();
        }
    }
}

/// <summary>The clock, the random generator and a 4-ary heap, which touches less memory than a binary one.</summary>
internal sealed class Simulation
{
    private const int Children = 4;
    private Arrival[] _heap = new Arrival[1_024];
    private int _count;
    private long _now;
    private long _order;
    private ulong _randomState = 1;

    /// <summary>SplitMix64 and Lemire's reduction.</summary>
    public int NextBelow(int bound)
    {
        ulong word = _randomState += 0x9E3779B97F4A7C15;
        word = (word ^ (word >> 30)) * 0xBF58476D1CE4E5B9;
        word = (word ^ (word >> 27)) * 0x94D049BB133111EB;
        return (int)(((word >> 32) * (ulong)bound) >> 32);
    }

    public void Send(int source, int target, bool isRequest)
    {
        if (_count == _heap.Length)
        {
            Array.Resize(ref _heap, 2 * _count);
        }

        Arrival added = new(_now + 500_000 + NextBelow(1_000_000), _order++, source, target, isRequest);
        Arrival[] heap = _heap;
        int place = _count++;
        while (place > 0 && added.IsBefore(heap[(place - 1) / Children]))
        {
            heap[place] = heap[(place - 1) / Children];
            place = (place - 1) / Children;
        }

        heap[place] = added;
    }

    public Arrival Next()
    {
        Arrival[] heap = _heap;
        Arrival first = heap[0];
        Arrival last = heap[--_count];
        int place = 0;
        for (int child = 1; child < _count; child = (Children * place) + 1)
        {
            int least = child;
            for (int other = child + 1; other < Math.Min(child + Children, _count); other++)
            {
                least = heap[other].IsBefore(heap[least]) ? other : least;
            }

            if (!heap[least].IsBefore(last))
            {
                break;
            }

            heap[place] = heap[least];
            place = least;
        }

        heap[place] = last;
        _now = first.Time;
        return first;
    }
}
