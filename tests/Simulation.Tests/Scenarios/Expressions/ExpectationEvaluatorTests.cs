using CsCheck;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expectations;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;

namespace Simulation.Tests.Scenarios.Expressions;

public sealed class ExpectationEvaluatorTests
{
    private static readonly Window TenSeconds = new(new SimTime(20_000_000_000), new SimTime(30_000_000_000));
    private static readonly MetricReading Latencies = new MetricReading.Samples([
        .. Enumerable.Range(1, 1_000).Reverse().Select(i => i * 1_000_000L),
    ]);

    [Theory]
    [InlineData("p50(latency) == 500ms", Judgement.Held, "500ms")]
    [InlineData("p99(latency) == 990ms", Judgement.Held, "990ms")]
    [InlineData("p75(latency) == 750ms", Judgement.Held, "750ms")]
    [InlineData("P99.5 == 995ms", Judgement.Held, "995ms")]
    [InlineData("p999(latency) == 999ms", Judgement.Held, "999ms")]
    [InlineData("max(latency) < 1s", Judgement.Failed, "1s")]
    [InlineData("min(latency) != 1ms", Judgement.Failed, "1ms")]
    [InlineData("mean(latency) <= 500.5ms", Judgement.Held, "500.5ms")]
    [InlineData("mean(latency) < 500.5ms", Judgement.Failed, "500.5ms")]
    [InlineData("count(latency) >= 1000", Judgement.Held, "1,000")]
    [InlineData("rate(latency) > 100/s", Judgement.Failed, "100/s")]
    [InlineData("rate(latency) == 6000/m", Judgement.Held, "100/s")]
    public void Samples_are_aggregated_exactly(string text, Judgement judgement, string was)
    {
        Evaluation evaluation = Evaluate(text, new FakeMeasurements { Value = Latencies });

        Assert.Equal((judgement, was), (evaluation.Judgement, evaluation.Was));
    }

    [Theory]
    [InlineData("availability >= 33.3333%", Judgement.Held)]
    [InlineData("availability >= 33.3334%", Judgement.Failed)]
    [InlineData("availability == 33.3333%", Judgement.Failed)]
    public void A_ratio_is_compared_without_rounding(string text, Judgement judgement)
    {
        Evaluation evaluation = Evaluate(
            text,
            new FakeMeasurements { Value = new MetricReading.Share(1, 3) }
        );

        Assert.Equal((judgement, "33.3333%"), (evaluation.Judgement, evaluation.Was));
    }

    [Theory]
    [InlineData("lost_writes == 0", 3, Judgement.Failed, "3")]
    [InlineData("lost_writes == 0", 0, Judgement.Held, "0")]
    [InlineData("throughput >= 128.4/s", 1_284, Judgement.Held, "128.4/s")]
    [InlineData("throughput > 128.4/s", 1_284, Judgement.Failed, "128.4/s")]
    public void A_total_is_a_count_or_a_rate_over_the_window(
        string text,
        long total,
        Judgement judgement,
        string was
    )
    {
        Evaluation evaluation = Evaluate(
            text,
            new FakeMeasurements { Value = new MetricReading.Total(total) }
        );

        Assert.Equal((judgement, was), (evaluation.Judgement, evaluation.Was));
    }

    [Fact]
    public void A_failure_reports_the_value_the_sample_size_and_the_window()
    {
        Evaluation evaluation = Evaluate(
            "availability(region=us) >= 99%",
            new FakeMeasurements { Value = new MetricReading.Share(3, 1_000) }
        );

        Assert.Equal(
            "availability{region=us} was 0.3% (3 of 1,000) between 20s and 30s.",
            evaluation.Because
        );
    }

    [Theory]
    [InlineData("p99(latency) < 1h")]
    [InlineData("count(latency) >= 0")]
    [InlineData("availability >= 0%")]
    [InlineData("history(shoppers) is linearizable")]
    [InlineData("history(shoppers) satisfies read-your-writes, monotonic-reads")]
    [InlineData("converged within 1h")]
    public void An_expectation_without_measurements_is_unknown(string text)
    {
        MetricReading empty = text.StartsWith("availability", StringComparison.Ordinal)
            ? new MetricReading.Share(0, 0)
            : new MetricReading.Samples([]);

        Evaluation missing = Evaluate(text, new FakeMeasurements());
        Evaluation none = Evaluate(text, new FakeMeasurements { Value = empty });

        Assert.Equal(Judgement.Unknown, missing.Judgement);
        Assert.NotEmpty(missing.Because);
        Assert.Equal(Judgement.Unknown, none.Judgement);
    }

    [Theory]
    [InlineData(Judgement.Held, Judgement.Held, Judgement.Held)]
    [InlineData(Judgement.Unknown, Judgement.Failed, Judgement.Failed)]
    [InlineData(Judgement.Held, Judgement.Unknown, Judgement.Unknown)]
    [InlineData(Judgement.Failed, Judgement.Held, Judgement.Failed)]
    public void A_list_of_models_passes_only_if_every_model_holds(
        Judgement writes,
        Judgement reads,
        Judgement together
    )
    {
        var measured = new FakeMeasurements
        {
            Verdicts = { ["read-your-writes"] = writes, ["monotonic-reads"] = reads },
        };

        Evaluation evaluation = Evaluate(
            "history(shoppers) satisfies read-your-writes, monotonic-reads",
            measured
        );

        Assert.Equal(together, evaluation.Judgement);
    }

    [Theory]
    [InlineData(Judgement.Held, Judgement.Failed)]
    [InlineData(Judgement.Failed, Judgement.Held)]
    [InlineData(Judgement.Unknown, Judgement.Unknown)]
    public void Is_not_model_passes_only_if_an_anomaly_was_found(Judgement verdict, Judgement expected)
    {
        var measured = new FakeMeasurements { Verdicts = { ["linearizable"] = verdict } };

        Evaluation evaluation = Evaluate("history(shoppers) is not linearizable", measured);

        Assert.Equal(expected, evaluation.Judgement);
        Assert.Equal(expected == Judgement.Held, evaluation.Because.Length == 0);
    }

    [Fact]
    public void Convergence_is_checked_against_its_time_limit()
    {
        Judgement atLimit = Converged(new Convergence.After(5.Seconds));
        Judgement late = Converged(new Convergence.After(new SimDuration(5_000_000_001)));
        Judgement never = Converged(new Convergence.Never());

        Assert.Equal([Judgement.Held, Judgement.Failed, Judgement.Failed], [atLimit, late, never]);

        static Judgement Converged(Convergence convergence) =>
            Evaluate("converged within 5s", new FakeMeasurements { Agreement = convergence }).Judgement;
    }

    [Fact]
    public void Never_fails_if_the_event_occurs_once()
    {
        Evaluation none = Evaluate("never failover", new FakeMeasurements());
        Evaluation once = Evaluate("never failover", new FakeMeasurements { Failovers = 1 });

        Assert.Equal(Judgement.Held, none.Judgement);
        Assert.Equal((Judgement.Failed, "once"), (once.Judgement, once.Was));
    }

    [Fact]
    public void Run_stopped_passes_only_if_a_stop_condition_ended_the_run()
    {
        Evaluation ran = Evaluate("run stopped", new FakeMeasurements());
        Evaluation stopped = Evaluate(
            "run stopped",
            new FakeMeasurements { StoppedBecause = "availability < 1% for 10s" }
        );

        Assert.Equal(Judgement.Failed, ran.Judgement);
        Assert.Equal((Judgement.Held, "availability < 1% for 10s"), (stopped.Judgement, stopped.Was));
    }

    [Fact]
    public void Percentiles_use_the_nearest_rank_method()
    {
        Gen.Long[0, 1_000]
            .List[1, 300]
            .Sample(
                values =>
                {
                    Evaluation evaluation = Evaluate(
                        "p99(latency) < 1h",
                        new FakeMeasurements { Value = new MetricReading.Samples(values) }
                    );

                    long p99 = Assert.Single(values.Distinct(), value =>
                        new SimDuration(value).ToString() == evaluation.Was
                    );
                    Assert.True(values.Count(value => value <= p99) * 100 >= values.Count * 99);
                    Assert.True(values.Count(value => value < p99) * 100 < values.Count * 99);
                },
                iter: 500
            );
    }

    [Theory]
    [InlineData("lost_writes / operations <= 1.05", Judgement.Held, "1")]
    [InlineData("lost_writes / operations < 50%", Judgement.Failed, "100%")]
    [InlineData("mean(latency) / p50(latency) == 1.001", Judgement.Held, "1.001")]
    public void A_quotient_is_compared_as_a_number_or_a_percentage(
        string text,
        Judgement judgement,
        string was
    )
    {
        MetricReading value = text.Contains("latency", StringComparison.Ordinal)
            ? Latencies
            : new MetricReading.Total(7);

        Evaluation evaluation = Evaluate(text, new FakeMeasurements { Value = value });

        Assert.Equal((judgement, was), (evaluation.Judgement, evaluation.Was));
    }

    [Fact]
    public void Division_by_zero_is_unknown()
    {
        Evaluation evaluation = Evaluate(
            "lost / operations <= 1",
            new FakeMeasurements { Value = new MetricReading.Total(0) }
        );

        Assert.Equal(Judgement.Unknown, evaluation.Judgement);
    }

    private static Evaluation Evaluate(string text, FakeMeasurements measured) =>
        ExpectationEvaluator.Evaluate(Vocabularies.Read(text), measured, TenSeconds);

    private sealed class FakeMeasurements : IMeasurements
    {
        public MetricReading? Value { get; init; }

        public Convergence Agreement { get; init; } = new Convergence.Unmeasured();

        public Dictionary<string, Judgement> Verdicts { get; } = [];

        public int Failovers { get; init; }

        public string? StoppedBecause { get; init; }

        public MetricReading? Measure(
            string metric,
            IReadOnlyList<(string Key, string Value)> filters,
            Window window
        ) => Value;

        public ModelOutcome? VerdictOf(string workload, string model) =>
            Verdicts.TryGetValue(model, out Judgement judgement)
                ? new ModelOutcome(workload, model, judgement, "", "because", [])
                : null;

        public Convergence ConvergedAfter(Window window) => Agreement;

        public SimTime? Fired { get; init; }

        public SimTime? FirstFired(string alert, Window window) =>
            Fired is { } at && at >= window.Start && at < window.End ? at : null;

        public int? HappeningCount(string name, Window window) => name == "failover" ? Failovers : 0;
    }
}
