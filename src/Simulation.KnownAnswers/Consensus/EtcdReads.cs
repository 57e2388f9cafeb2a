using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Consensus;

/// <summary>Checks the rate of etcd's linearizable reads relative to its local (serializable) reads.</summary>
internal static class EtcdReads
{
    private const string Linearizable = "{from: nearest, level: linearizable}";
    private const string Local = "{from: nearest, level: serializable}";

    public static ControlledRow Row { get; } =
        new(
            "ETCD-READS",
            "Three etcd members and clients that read one key in a closed loop. The message cost and the mean link "
                + "latency come from the published serializable reads. The single client is assumed to use the leader. "
                + "Its links have a constant latency (exponential ones give 0.60). Those of 1,000 clients are "
                + "exponential, because constant ones make the clients move in lockstep and give 0.51.",
            "etcd documentation, \"Performance\": 1,353 against 2,909 reads/s with one client, and 141,578 against "
                + "185,758 with 1,000",
            Measure,
            new NegativeControl(
                "Only the leader serves linearizable reads.",
                (Linearizable, "{from: primary, level: linearizable}")
            ),
            new NegativeControl("Linearizable reads skip the read index.", (Linearizable, Local))
        );

    /// <summary>Returns the linearizable reads per second divided by the local reads per second.</summary>
    private static double Ratio(Experiment experiment, int clients, ulong seed)
    {
        double Count(string reads) => experiment.Run(Yaml(clients, reads), seed).Latencies().Count();
        return Count(Linearizable) / Count(Local);
    }

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        KnownAnswer Case(string name, int clients, double published) =>
            new(
                "linearizable over serializable reads/s, " + name,
                published,
                Estimate.Mean([
                    .. Enumerable.Range(1, 3).Select(seed => Ratio(experiment, clients, (ulong)seed)),
                ]),
                Tolerance.Share(0.25)
            )
            {
                IsCalibrated = true,
            };
        yield return Case("1 client of the leader", 1, 1_353.0 / 2_909);
        yield return Case("1,000 clients", 1_000, 141_578.0 / 185_758);
    }

    /// <summary>
    /// Three members serve 185,758 local reads a second, so a message costs 16 us. One client gets 2,909, so a read
    /// takes 344 us, which leaves 164 us for each direction. The first client uses the first member.
    /// </summary>
    private static string Yaml(int clients, string reads) =>
        $$"""
            scenario: v1
            name: etcd-reads
            duration: 7130ms
            warmup: 7030ms
            topology:
              message-cost: 16us
              regions: {lab: {nodes: [e1, e2, e3]} }
              links: [{within: [lab], latency: {{(clients == 1 ? "164us" : "exponential(164us)")}} }]
            components:
              store: {product: etcd}
            workload:
              - name: readers
                target: store
                clients: {lab: {{clients}} }
                starts: 7s
                think: 0s
                keys: {count: 1}
                mix: {read: 100%}
                reads: {{reads}}
            faults: [{id: move, at: 6s, inject: move-leaders, component: store, to: [e1]}]
            """;
}
