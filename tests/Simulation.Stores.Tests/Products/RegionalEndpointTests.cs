using Simulation.Testing;

namespace Simulation.Stores.Tests.Products;

/// <summary>Source: Amazon, "Request routing with DynamoDB global tables", and Aurora's reader endpoints.</summary>
public sealed class RegionalEndpointTests
{
    public static IEnumerable<string> CheckedSettings =>
        ["aurora-global dc-failover", "dynamodb-global-tables dc-failover"];

    [Theory]
    [InlineData("dynamodb-global-tables", "", "< 1%")]
    [InlineData("dynamodb-global-tables, kind: database", "", "< 1%")]
    [InlineData("dynamodb-global-tables, dc-failover: true", "", "> 99%")]
    [InlineData("aurora-global", "reads: {from: replica}", "< 1%")]
    [InlineData("aurora-global, dc-failover: true", "reads: {from: replica}", "> 99%")]
    public void An_application_has_the_endpoint_of_one_region(string product, string reads, string served) =>
        TestScenario.AssertHeld(
            TestScenario.Run(
                TestScenario
                    .Load(
                        $$"""
                        scenario: v1
                        name: endpoints
                        duration: 20s
                        topology: {regions: {east: {zones: [a, b, c]}, west: {zones: [a, b, c]} } }
                        components:
                          db: {product: {{product}} }
                          app: {kind: service, runs-on: [west], calls: [db]}
                        workload: [{name: users, target: app, clients: {west: 2}, rate: 20/s, mix: {read: 100%}, {{reads}} }]
                        faults: [{id: out, at: 5s, inject: crash, service: db, regions: [west]}]
                        expect: [{that: availability {{served}}, during: 10s..20s}]
                        """
                    )
                    .Single()
            )
        );
}
