using System.Text.Json.Nodes;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Tests <c>simlab import</c> against the recorded traces of <c>src/samples/tickets</c>.</summary>
public sealed class SampleTicketsTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("sample-tickets").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowFact]
    public void The_imported_model_exhausts_the_pools_as_the_real_application_does()
    {
        string capture = Repository.PathOf("src", "samples", "tickets", "capture", "tickets");
        string scenario = Path.Combine(_folder, "tickets.yaml");
        Simlab(
            "import",
            $"{capture}.traces.jsonl.gz",
            "--facts",
            $"{capture}.facts.yaml",
            "--name",
            "tickets",
            "--out",
            _folder
        );

        // The faults exhaust different pools, so one run covers both.
        File.AppendAllText(
            scenario,
            """
            faults:
              - {id: cache, at: 0s, inject: crash, service: redis}
              - {id: slow, at: 0s, inject: slow-service, service: payments, add: 1s}
            """
        );
        JsonArray rows = JsonNode.Parse(
            Simlab("run", scenario, "--no-report", "--events", "none", "-o", "json")
        )!["comparison"]!.AsArray();

        // The expected values were measured on the running application.
        Assert.Equal(37, ErrorPercentOf(rows, "get-event"), tolerance: 5);
        Assert.Equal(54, ErrorPercentOf(rows, "post-order"), tolerance: 5);
        Assert.Equal(54, ErrorPercentOf(rows, "get-history"), tolerance: 5);
    }

    private static double ErrorPercentOf(JsonArray rows, string workload)
    {
        JsonNode window = rows.Single(row => (string?)row!["workload"] == workload)!["windows"]![0]!;
        return 100
            - (
                100.0
                * (int)window["succeeded"]!
                / window["regions"]!.AsArray().Sum(region => (int)region!["invoked"]!)
            );
    }

    private static string Simlab(params string[] arguments)
    {
        (int exit, string output, string error) = SimlabProgram.Run(arguments);
        Assert.True(exit == 0, error);
        return output;
    }
}
