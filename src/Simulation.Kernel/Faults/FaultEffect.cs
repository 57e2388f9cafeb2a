using System.Globalization;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>Counts what a fault affected. Counters are listed in the order in which they were created.</summary>
public sealed class FaultEffect
{
    internal const string EmptyLine = "touched nothing";

    private readonly List<Tally> _tallies = [];

    /// <summary>Whether the fault had no effect.</summary>
    public bool IsEmpty => _tallies.TrueForAll(tally => tally.Count == 0 || !tally.CountsAsEffect);

    /// <summary>The sum of all counters.</summary>
    public long Count => _tallies.Sum(tally => tally.Count);

    /// <summary>Whether the fault was applied to nodes of which none runs a process.</summary>
    internal bool HasHitIdleNodes { get; private set; }

    /// <summary>The longest delay that was added to one message, sync or request. Null if none was recorded.</summary>
    internal SimDuration? LongestDelay { get; private set; }

    /// <summary>Returns the counter with this label, creating it if needed. Cache the result on hot paths.</summary>
    /// <param name="one">The singular label, such as <c>message dropped</c>.</param>
    /// <param name="many">The plural label, such as <c>messages dropped</c>.</param>
    public Tally Of(string one, string many) => Of(one, many, countsAsEffect: true);

    /// <summary>
    /// Returns a counter for targets on which the fault is armed. It appears in the summary, but does not
    /// count as an effect by itself.
    /// </summary>
    /// <param name="one">The singular label, such as <c>disk affected</c>.</param>
    /// <param name="many">The plural label.</param>
    public Tally InWaitFor(string one, string many) => Of(one, many, countsAsEffect: false);

    /// <summary>The counters as one line of text.</summary>
    public string Line =>
        IsEmpty
            ? EmptyLine
            : string.Join(
                ", ",
                _tallies
                    .Where(tally => tally.Count > 0)
                    .Select(tally => tally + (tally.IsPartial ? " in part" : ""))
            );

    /// <summary>Records a delay that the fault adds, and returns it. A negative delay becomes zero.</summary>
    internal SimDuration RecordDelay(long nanoseconds)
    {
        SimDuration delay = new(Math.Max(0, nanoseconds));
        LongestDelay = LongestDelay > delay ? LongestDelay : delay;
        return delay;
    }

    /// <summary>Adds affected nodes to a counter, unless none of them runs a process.</summary>
    internal void AddNodes(Tally tally, IReadOnlyList<Node> nodes)
    {
        if (nodes.Any(node => node.Processes.Count > 0))
        {
            tally.Add(nodes.Count);
        }
        else
        {
            HasHitIdleNodes |= nodes.Count > 0;
        }
    }

    private Tally Of(string one, string many, bool countsAsEffect)
    {
        Tally? tally = _tallies.Find(other =>
            string.Equals(other.SingularLabel, one, StringComparison.Ordinal)
        );
        if (tally is null)
        {
            tally = new Tally(one, many, countsAsEffect);
            _tallies.Add(tally);
        }

        return tally;
    }

    /// <summary>A counter for one kind of effect.</summary>
    public sealed class Tally
    {
        private readonly string _pluralLabel;

        internal Tally(string one, string many, bool countsAsEffect)
        {
            SingularLabel = one;
            CountsAsEffect = countsAsEffect;
            _pluralLabel = many;
        }

        internal string SingularLabel { get; }

        internal bool CountsAsEffect { get; }

        internal long Count { get; private set; }

        /// <summary>Whether the label overstates the effect.</summary>
        internal bool IsPartial { get; set; }

        /// <summary>Increases the counter.</summary>
        public void Add(long count = 1) => Count += count;

        /// <inheritdoc/>
        public override string ToString() =>
            Count.ToString("N0", CultureInfo.InvariantCulture)
            + " "
            + (Count == 1 ? SingularLabel : _pluralLabel);
    }
}
