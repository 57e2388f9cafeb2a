using System.Globalization;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Services;

/// <summary>Checks how many mesh certificates expire during a certificate authority outage.</summary>
internal static class ExpiredCertificates
{
    private const int MemberCount = 500;

    public static ControlledRow Row { get; } =
        new(
            "CERTS",
            "Certificates are valid for 24 h and renewed after 12 h, and the certificate authority is down: "
                + "the percentage of expired certificates.",
            "Istio, \"pilot-agent\", SECRET_TTL and SECRET_GRACE_PERIOD_RATIO: each certificate has 12 to "
                + "24 hours left",
            Measure,
            new NegativeControl(
                "Certificates are valid for 48 h and renewed after 95% of that.",
                ("of: [api]", "of: [api], certificates: {life: 48h, renew-at: 95%} ")
            )
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        yield return MeasureExpired(experiment, 12, 0);
        yield return MeasureExpired(experiment, 18, 50);
        yield return MeasureExpired(experiment, 24, 100);
    }

    private static KnownAnswer MeasureExpired(Experiment experiment, int hours, double published)
    {
        LabRun run = experiment.Run(Yaml(hours), seed: 1);
        return new KnownAnswer(
            string.Create(CultureInfo.InvariantCulture, $"% expired after {hours} h"),
            published,
            Estimate.Certain(100.0 * run.Metrics.Levels("net", "expired").Value / MemberCount),
            Tolerance.Within(2)
        );
    }

    private static string Yaml(int hours) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            scenario: v1
            name: certificates
            duration: {{hours + 1}}h
            topology:
              regions: {lab: {nodes: [n1]} }
            components:
              api: {kind: service, runs-on: [n1], replicas: {{MemberCount}} }
              net: {kind: mesh, of: [api]}
            workload:
              - {name: users, target: api, rate: 1/m, mix: {read: 100%} }
            faults:
              - {id: away, at: 1h, inject: certificate-authority-outage, component: net}
            """
        );
}
