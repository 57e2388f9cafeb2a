using System.Runtime.InteropServices;
using Simulation.Applications.Threading;
using Simulation.Kernel.Time;
using Simulation.Runtime;

namespace Simulation.Applications.Processes;

/// <summary>Lets the seed decide at which points of synchronization the threads of one process are preempted.</summary>
/// <remarks>
/// Each point has its own draws, so leaving out other points does not change them. A point switches less often the
/// more it is reached, so that a hot loop costs neither much real nor much simulated time.
/// </remarks>
internal sealed class ProcessSwitches(ApplicationProcess process, ApplicationOptions options, ulong seed)
{
    /// <summary>The name for all points in the user's own code.</summary>
    public const string Projects = "projects";

    /// <summary>The name for all points in packages.</summary>
    public const string Packages = "packages";

    /// <summary>One in this many of a point's first visits switches.</summary>
    private const int FirstOdds = 3;

    /// <summary>Later, the number of switches each time that the number of visits grows by the factor e.</summary>
    private const int SwitchesPerGrowth = 8;

    private readonly bool _mayIncludePackages = options.ThreadSwitches.Any(place => place != Projects);
    private readonly Dictionary<int, Visits> _visits = [];

    /// <summary>Whether the process has listened on a port.</summary>
    public bool IsServer { get; set; }

    /// <summary>Lets other threads run before the current one if the seed says so.</summary>
    public void Reach(SwitchPoint point)
    {
        SimThread thread = SimThread.Current;
        thread.LastSwitchPoint = point.Description;
        if (
            (!point.IsInProject && !_mayIncludePackages)
            || thread.Process.HasEnded
            || StaticStorage.IsInitializing
        )
        {
            return;
        }

        Visits visits = CollectionsMarshal.GetValueRefOrAddDefault(_visits, point.Id, out _) ??= new(
            Includes(point)
        );
        thread.CountSpins(point.IsInProject || visits.IsIncluded ? 1 : 0);
        if (!visits.IsIncluded)
        {
            return;
        }

        // Code takes no time, so two requests overlap only if the first is held up. Elsewhere, time stays exact.
        SimDuration preemption = point.IsInProject && IsServer ? options.Preemption : SimDuration.Zero;
        bool hasRivals = thread.Process.HasReadyWork;
        if (!hasRivals && preemption == SimDuration.Zero)
        {
            return;
        }

        long count = hasRivals ? ++visits.WithRivals : ++visits.Alone;
        var draws = new SplitMix(
            new SplitMix(seed ^ unchecked((uint)point.Id)).Next() ^ (ulong)((2 * count) + (hasRivals ? 1 : 0))
        );
        if (draws.Next() % (ulong)Math.Max(FirstOdds, count / SwitchesPerGrowth) != 0)
        {
            return;
        }

        // The other threads either take one step each, or run until they all wait.
        SimDuration? wait =
            hasRivals && draws.Next() % 2 == 0
                ? null
                : new SimDuration((long)(draws.Next() % (ulong)(preemption.Nanoseconds + 1)));
        process.Host.AddSwitch(process.Ref, point, wait ?? SimDuration.Zero);
        thread.Preempt(wait);
    }

    private bool Includes(SwitchPoint point)
    {
        if (options.ThreadSwitches.Contains(point.Place, StringComparer.Ordinal))
        {
            process.Host.ReachedPlaces.Add(point.Place);
            return true;
        }

        return options.ThreadSwitches.Contains(
            point.IsInProject ? Projects : Packages,
            StringComparer.Ordinal
        );
    }

    /// <summary>How often a point was reached while other work was ready, and while none was.</summary>
    private sealed class Visits(bool isIncluded)
    {
        public bool IsIncluded => isIncluded;

        public long WithRivals { get; set; }

        public long Alone { get; set; }
    }
}
