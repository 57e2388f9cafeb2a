using Simulation.Reports.Designs;
using Simulation.Reports.Setup;
using Simulation.Testing;

namespace Simulation.Tests.Reports.Comparisons;

public sealed class WorkloadNotesTests
{
    private const string Unlinked = "assumed: 40 ms from eu to us";

    private const string NothingWritten =
        "No workload writes, so every read was empty: there was no value to cache, and none could be stale.";

    [Theory]
    [InlineData("100%", "eu", NothingWritten, Unlinked)]
    [InlineData("50%", "eu", Unlinked)]
    [InlineData("100%", "us", NothingWritten)]
    [InlineData("50%", "us")]
    public void Notes_flag_missing_links_and_read_only_workloads(
        string reads,
        string linked,
        params string[] notes
    )
    {
        Report report = new([
            TestScenario.Run(
                TestScenario
                    .Load(
                        $$"""
                        scenario: v1
                        name: far
                        duration: 2s
                        topology:
                          regions: {eu: {nodes: 1}, us: {nodes: 1} }
                          links: [{between: [eu, {{linked}}], latency: 10ms}]
                        components:
                          store: {kind: kv-store, protocol: raft, runs-on: [eu]}
                          fast: {kind: cache, of: store, runs-on: [eu]}
                        workload:
                          - {name: people, clients: {us: 2}, target: fast, rate: 20/s, mix: {{Mix(reads)}} }
                        """
                    )
                    .Single()
            ),
        ]);

        Assert.Equal(notes, report.Warnings.Select(one => one.Text).Concat(SystemNotes.Of(report)));
    }

    private static string Mix(string reads) => reads == "100%" ? "{read: 100%}" : "{read: 50%, write: 50%}";
}
