using Simulation.Kernel.Metrics;

namespace Simulation.Services.Mesh;

/// <summary>Builds the report table of a mesh's calls, retries and ejections.</summary>
internal static class MeshReport
{
    /// <summary>Returns the table, or null if there were no calls.</summary>
    public static ComponentTable? Of(ComponentNumbers numbers)
    {
        long calls = numbers.Of("calls");
        long attempts = numbers.Of("attempts");
        long refusedHandshakes = numbers.Of("refused-handshakes");
        if (calls == 0)
        {
            return null;
        }

        return new ComponentTable(
            "Meshes",
            "A mesh sets the rules for calls between services, such as retries. "
                + "The solid bar shows first attempts. The rest are retries."
        )
        {
            Bar = [new TablePiece("", calls, attempts, IsMost: true)],
            Cells =
            [
                new("calls", new TableValue.Count(calls)),
                new("retries", new TableValue.Count(attempts - calls)),
                new("ejections", new TableValue.Count(numbers.Of("ejections"))),
                new("over the request limit", new TableValue.Count(numbers.Of("overflows"))),
                new("p99 propagation delay", new TableValue.Length(numbers.Length("rule-age", "p99"))),
                new(
                    "refused handshakes",
                    new TableValue.Count(refusedHandshakes),
                    IsBad: refusedHandshakes > 0
                ),
            ],
        };
    }
}
