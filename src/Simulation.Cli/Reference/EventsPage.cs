using Simulation.Components;
using Simulation.Experiments.Reference;
using Simulation.Reports.Files;

namespace Simulation.Cli.Reference;

/// <summary>The reference page for component and protocol events.</summary>
internal static class EventsPage
{
    public static ReferencePage Create(KindCatalog kinds)
    {
        MarkdownTable table = new("component or protocol", "events");
        foreach (ComponentKind component in kinds.Components)
        {
            table.Row(MarkdownTable.Code(component.Name), MarkdownTable.Codes(component.Events));
        }

        foreach (ComponentProtocol protocol in kinds.Protocols)
        {
            table.Row(MarkdownTable.Code(protocol.Name), MarkdownTable.Codes(protocol.Happenings));
        }

        return new ReferencePage(
            "events.md",
            "Events",
            "The events that each component and protocol emits. `reached: [leader-elected]` requires "
                + "an event, and `never leader-elected` under `expect:` forbids it.",
            "If no component of a design emits a leadership event, its name refers to the equivalent event. "
                + "`leader-elected` then matches the election of a new primary. `primary-elected` matches the "
                + "replacement of a leader, which is `handed-over` and `leadership-transferred` if it was planned, and "
                + "otherwise a `failover`. `stepped-down` and `leader-stepped-down` match each other. "
                + "`never` is unknown for an event that cannot occur in the design.\n\n"
                + table
        );
    }
}
