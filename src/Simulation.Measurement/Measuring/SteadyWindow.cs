using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Keeps the first fault out of the request metrics of <c>during: steady</c>.</summary>
/// <remarks>
/// A request belongs to the window in which it was sent, so a fault that fails the requests in flight would count
/// against the time before it. Leaving out only those requests would favour the fast ones, so the window ends early.
/// </remarks>
internal static class SteadyWindow
{
    /// <summary>
    /// Ends a window before the first request that was in flight, and not overdue, when the fault began. The window
    /// keeps each workload's slowest answer and every request that had failed by then.
    /// </summary>
    /// <param name="window">The time from the warm-up to the first fault.</param>
    /// <param name="facts">The run.</param>
    public static Window WithoutRequestsInFlight(Window window, RunFacts facts)
    {
        SimTime fault = window.End;
        SimTime keptUntil = window.Start;
        List<SimTime> inFlight = [];
        foreach (
            RequestTable table in facts
                .Records.SelectMany(record => new[] { record.Requests.CallTable, record.Requests.Table })
                .Distinct()
        )
        {
            IEnumerable<TimedRequest> sent = table.InvokedIn(window.Start, fault);
            SimDuration slowest = SimDuration.Zero;
            foreach (TimedRequest ended in sent.Where(one => one.Ended < fault))
            {
                if (!ended.IsAnswered || ended.Latency > slowest)
                {
                    slowest = ended.IsAnswered ? ended.Latency : slowest;
                    keptUntil = ended.Invoked > keptUntil ? ended.Invoked : keptUntil;
                }
            }

            inFlight.AddRange(
                from one in sent
                where one.Ended >= fault && fault - one.Invoked <= slowest * 2
                select one.Invoked
            );
        }

        return window with
        {
            End = inFlight.Where(time => time > keptUntil).Append(fault).Min(),
        };
    }
}
