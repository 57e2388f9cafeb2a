using Simulation.Components.Scrapes;
using Simulation.Kernel.Nodes;
using Simulation.Results.Slo;

namespace Simulation.Measurement.Measuring;

/// <summary>
/// Collects the alerts that components raised from their own monitoring data, as opposed to SLO alerts, which
/// see every request.
/// </summary>
internal static class ComponentAlerts
{
    /// <summary>Returns the alerts that fired, in order of their first firing.</summary>
    /// <param name="happenings">The component events, or null if they were not recorded.</param>
    public static IReadOnlyList<AlertOutcome> Of(IReadOnlyList<Happening>? happenings)
    {
        var alerts = new List<(string Name, List<AlertSpan> Spans)>();
        foreach (Happening happening in happenings ?? [])
        {
            if (happening.Name is not (AlertEvents.Fired or AlertEvents.Resolved))
            {
                continue;
            }

            int index = alerts.FindIndex(alert => alert.Name == happening.Detail);
            if (index < 0)
            {
                index = alerts.Count;
                alerts.Add((happening.Detail, []));
            }

            UpdateSpans(alerts[index].Spans, happening);
        }

        return [.. alerts.Select(alert => new AlertOutcome(alert.Name, "as monitored", [], alert.Spans))];
    }

    /// <summary>
    /// Opens or closes a firing period. A component that crashed may fire again without having resolved.
    /// </summary>
    private static void UpdateSpans(List<AlertSpan> spans, Happening happening)
    {
        bool isOpen = spans.Count > 0 && spans[^1].Resolved is null;
        if (happening.Name == AlertEvents.Fired && !isOpen)
        {
            spans.Add(new AlertSpan(happening.Time, null));
        }
        else if (happening.Name == AlertEvents.Resolved && isOpen)
        {
            spans[^1] = spans[^1] with { Resolved = happening.Time };
        }
    }
}
