using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;
using Simulation.Services.Routing.Gateways;
using Simulation.Testing;

namespace Simulation.Services.Tests.Routing.Gateways;

/// <summary>Tests routing, authentication, rate limiting and load shedding in <c>kind: gateway</c>.</summary>
public sealed class GatewayTests
{
    [Fact]
    public void Request_uses_the_first_route_that_matches_its_key() =>
        Expect(
            "routes: [{keys: k1, to: price}, {keys: \"k1*\", to: stock}, {to: shop}]",
            "",
            "availability == 100%",
            "price.arrivals / edge.calls > 0.04",
            "price.arrivals / edge.calls < 0.06",
            "stock.arrivals / edge.calls > 0.48",
            "stock.arrivals / edge.calls < 0.52"
        );

    [Fact]
    public void A_key_without_a_route_is_refused() =>
        Expect(
            "routes: [{keys: \"k1*\", to: shop}]",
            "",
            "availability > 50%",
            "availability < 60%",
            "edge.unauthorized == 0"
        );

    [Theory]
    [InlineData("", "availability == 100%", "price.arrivals / shop.arrivals == 1")]
    [InlineData("{id: f, at: 0s, inject: reject, nodes: [p1]}", "availability == 0%", "shop.arrivals > 1000")]
    public void Aggregated_route_fails_if_any_backend_fails(string fault, params string[] expected) =>
        Expect("routes: [{to: shop, together: [price, stock]}]", fault, expected);

    [Theory]
    [InlineData("", "identity.arrivals == 4", "edge.unauthorized == 0", "availability == 100%")]
    [InlineData(
        "{id: f, at: 25s, for: 20s, inject: reject, nodes: [i1]}",
        "availability >= 99.9%\n    during: 5s..29s",
        "availability == 0%\n    during: 31s..44s",
        "availability == 100%\n    during: 46s..59s"
    )]
    [InlineData(
        "{id: f, at: 10s, inject: clock-jump, nodes: [g1], by: 3m}",
        "availability == 100%\n    during: 0s..9s",
        "availability < 99%\n    during: 11s..59s",
        "edge.unauthorized > 100"
    )]
    [InlineData("{id: f, at: 10s, inject: clock-jump, nodes: [g1], by: 50s}", "edge.unauthorized == 0")]
    public void Tokens_are_validated_with_cached_signing_keys(string fault, params string[] expected) =>
        Expect("routes: [{to: shop}], auth: {keys-from: identity, cached: 15s, life: 30m}", fault, expected);

    [Theory]
    [InlineData("limit: {rate: 5/s, burst: 5, by: client}", 5 * 10)]
    [InlineData("limit: {rate: 30/s, burst: 5, by: all}", 30)]
    [InlineData("limit: {rate: 2/s, burst: 5, by: key}", 2 * 20)]
    public void Rate_limit_caps_the_forwarded_request_rate(string limit, int most) =>
        Expect(
            $"routes: [{{to: shop}}], {limit}",
            "",
            $"rate(edge.calls) <= {most + 1}/s\n    during: 5s..59s",
            $"rate(edge.calls) >= {most * 8 / 10}/s\n    during: 5s..59s",
            "edge.limited > 1000"
        );

    [Theory]
    [InlineData("", "rate(edge.calls) <= 41/s\n    during: 5s..59s", "edge.limited > 1000")]
    [InlineData("{id: f, at: 10s, inject: crash, nodes: [r1]}", "availability == 100%\n    during: 11s..59s")]
    [InlineData(
        "{id: f, at: 10s, inject: crash, nodes: [r1]}",
        "availability == 0%\n    during: 11s..59s",
        "without: refuse"
    )]
    public void Shared_rate_limit_is_counted_in_a_store(string fault, params string[] expected) =>
        Expect(
            $"routes: [{{to: shop}}], limit: {{rate: 40/s, by: all, shared: counts{Without(expected)}}}",
            fault,
            [.. expected.Where(that => !that.StartsWith("without", StringComparison.Ordinal))]
        );

    [Fact]
    public void Gateway_in_a_mesh_uses_the_mesh_retry_policy() =>
        Expect(
            "routes: [{to: shop}]",
            "{id: f, at: 10s, for: 20s, inject: reject, nodes: [s1]}",
            "availability >= 99.5%",
            "net.attempts > 3000"
        );

    [Theory]
    [InlineData(100, 95, 0)]
    [InlineData(100, 50, 46.9)]
    [InlineData(1_000, 0, 80)]
    public void Admission_control_rejects_the_fraction_given_by_the_Envoy_formula(
        int asked,
        int answered,
        double percent
    )
    {
        var control = new AdmissionControl(new GatewayShed(), new RandomStream(1));
        for (int index = 0; index < asked; index++)
        {
            control.RecordOutcome(SimTime.Zero, isSuccess: index < answered);
        }

        int refused = Enumerable.Range(0, 20_000).Count(_ => !control.ShouldAdmit(SimTime.Zero));

        Assert.InRange(refused / 200.0, percent - 1, percent + 1);
        Assert.True(control.ShouldAdmit(SimTime.Zero + 31.Seconds));
    }

    [Theory]
    [InlineData("routes: []", "needs at least one route")]
    [InlineData("routes: [{to: api}, {keys: k1, to: api}]", "the route for 'k1' is unreachable")]
    [InlineData(
        "routes: [{keys: \"k*\", to: api}, {keys: \"k1*\", to: api}]",
        "the route for 'k1*' is unreachable"
    )]
    [InlineData("routes: [{keys: \"k*1\", to: api}]", "followed by a star")]
    [InlineData("routes: [{to: api, together: [api]}]", "may appear only once")]
    [InlineData("routes: [{to: api, together: [two]}]", "supports none of the operations")]
    [InlineData("routes: [{to: api}], shed: {throttle: 2, below: 50%}", "'throttle' cannot be combined")]
    public void Invalid_gateway_options_are_rejected(string gateway, string expected)
    {
        string[] problems = TestScenario.Problems(
            $$"""
            scenario: v1
            name: wrong
            duration: 1s
            topology: {regions: {eu: {nodes: [n1]} } }
            components:
              api: {kind: service}
              two: {kind: service}
              edge: {kind: gateway, {{gateway}} }
            workload: [{name: w, target: edge, rate: 1/s, mix: {write: 100%} }]
            """
        );

        Assert.Contains(problems, problem => problem.Contains(expected, StringComparison.Ordinal));
    }

    private static string Without(string[] expected) =>
        string.Concat(
            expected
                .Where(that => that.StartsWith("without", StringComparison.Ordinal))
                .Select(that => ", " + that)
        );

    private static void Expect(string gateway, string fault, params string[] expected)
    {
        RunResult result = TestScenario.Run(
            TestScenario
                .Load(
                    $$"""
                    scenario: v1
                    name: at-the-edge
                    seed: 2
                    duration: 60s
                    topology:
                      regions: {eu: {nodes: [g1, s1, s2, p1, i1, r1]} }
                      links: [{within: [eu], latency: 1ms}]
                    components:
                      shop: {kind: service, runs-on: [s1, s2]}
                      price: {kind: service, runs-on: [p1]}
                      stock: {kind: service, runs-on: [s2]}
                      identity: {kind: service, runs-on: [i1]}
                      counts: {kind: kv-store, protocol: raft, runs-on: [r1]}
                      edge: {kind: gateway, runs-on: [g1], {{gateway}} }
                      net: {kind: mesh, of: [edge, shop]}
                    workload:
                      - name: c
                        target: edge
                        clients: {eu: 10}
                        rate: 100/s
                        keys: {count: 20, pick: uniform}
                        mix: {read: 100%}
                        timeout: 2s
                    faults: [{{fault}}]
                    expect:
                    {{string.Join("\n", expected.Select(that => $"  - that: {that}"))}}
                    """
                )
                .Single()
        );

        TestScenario.AssertHeld(result);
        Assert.Empty(result.Offences);
    }
}
