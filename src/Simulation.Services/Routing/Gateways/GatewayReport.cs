using Simulation.Kernel.Metrics;

namespace Simulation.Services.Routing.Gateways;

/// <summary>Builds the report table of forwarded and rejected gateway requests.</summary>
internal static class GatewayReport
{
    /// <summary>Returns the table, or null if there were no requests.</summary>
    public static ComponentTable? Of(ComponentNumbers numbers)
    {
        long requests = numbers.Of("requests");
        if (requests == 0 || !numbers.Has("coalesced"))
        {
            return null;
        }

        long joined = numbers.Of("coalesced");
        long limited = numbers.Of("limited");
        long shed = numbers.Of("shed");
        long unauthorized = numbers.Of("unauthorized");
        return new ComponentTable(
            "Gateways",
            "A gateway is a system's entry point, which routes or rejects requests. The solid bar "
                + "shows the requests that were forwarded to backends."
        )
        {
            Bar =
            [
                new TablePiece("", requests - joined - limited - shed - unauthorized, requests, IsMost: true),
            ],
            Cells =
            [
                new("requests", new TableValue.Count(requests)),
                new("coalesced", new TableValue.Share(joined, requests)),
                new("rate limited", new TableValue.Share(limited, requests)),
                new("shed", new TableValue.Share(shed, requests)),
                new("unauthorized", new TableValue.Count(unauthorized)),
                new("p99 response time", new TableValue.Length(numbers.Length("answer-time", "p99"))),
            ],
        };
    }
}
