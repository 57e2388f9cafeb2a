using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports.SpaceTime;
using Simulation.Reports.Traces;

namespace Simulation.Tests.Reports.SpaceTime;

public sealed class FlightLogTests
{
    [Fact]
    public void A_message_ends_where_it_was_delivered()
    {
        IReadOnlyList<Flight> flights = Read((1, TraceKind.Sent, "Ping"), (4, TraceKind.Delivered, "Ping"));

        Flight flight = Assert.Single(flights);
        Assert.Equal((FlightEnd.Delivered, At(1), At(4)), (flight.End, flight.Sent, flight.Ended));
    }

    [Fact]
    public void The_drop_reason_is_parsed_from_message_text_that_contains_parentheses()
    {
        IReadOnlyList<Flight> flights = Read(
            (1, TraceKind.Sent, "Put (again) x"),
            (1, TraceKind.Dropped, "Put (again) x (partition)")
        );

        Flight flight = Assert.Single(flights);
        Assert.Equal((FlightEnd.Dropped, "partition", "Put"), (flight.End, flight.Reason, flight.Kind));
    }

    [Fact]
    public void Identical_messages_are_matched_in_FIFO_order()
    {
        IReadOnlyList<Flight> flights = Read(
            (1, TraceKind.Sent, "Beat"),
            (2, TraceKind.Sent, "Beat"),
            (5, TraceKind.Delivered, "Beat"),
            (6, TraceKind.Delivered, "Beat")
        );

        Assert.Equal([(At(1), At(5)), (At(2), At(6))], flights.Select(one => (one.Sent, one.Ended!.Value)));
    }

    [Fact]
    public void A_message_that_arrives_twice_is_drawn_twice()
    {
        IReadOnlyList<Flight> flights = Read(
            (1, TraceKind.Sent, "Beat"),
            (5, TraceKind.Delivered, "Beat"),
            (6, TraceKind.Delivered, "Beat"),
            (7, TraceKind.Sent, "Beat"),
            (9, TraceKind.Delivered, "Beat")
        );

        Assert.Equal(
            [(At(1), At(5)), (At(1), At(6)), (At(7), At(9))],
            flights.OrderBy(one => one.Ended).Select(one => (one.Sent, one.Ended!.Value))
        );
    }

    [Fact]
    public void Unmatched_deliveries_are_skipped_and_unmatched_sends_are_in_flight()
    {
        IReadOnlyList<Flight> flights = Read((3, TraceKind.Delivered, "Old"), (4, TraceKind.Sent, "New"));

        Assert.Equal((FlightEnd.UnderWay, "New"), (Assert.Single(flights).End, flights[0].Words));
    }

    [Fact]
    public void A_key_and_the_reason_for_a_drop_may_have_parentheses()
    {
        Flight flight = Assert.Single(
            Read((1, TraceKind.Sent, "Put a (b)"), (2, TraceKind.Dropped, "Put a (b) (cut (west))"))
        );

        Assert.Equal((FlightEnd.Dropped, "cut (west)"), (flight.End, flight.Reason));
    }

    private static IReadOnlyList<Flight> Read(params (long Time, TraceKind Kind, string Words)[] records)
    {
        FlightLog log = new();
        foreach ((long time, TraceKind kind, string words) in records)
        {
            log.Take(new TraceLine(At(time), kind, "a", "b", words));
        }

        return log.Flights;
    }

    private static SimTime At(long nanoseconds) => new(nanoseconds);
}
