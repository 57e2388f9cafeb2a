using System.Globalization;
using Simulation.Kernel.Randomness;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Queueing;

/// <summary>Checks the response times, waiting times and loss rates of Markovian queues.</summary>
internal static class QueueTheory
{
    private const double HalfWidthMax = 0.02;

    private static readonly NegativeControl ConstantService = new("The service time is constant.");

    private static readonly NegativeControl ExtraSlot = new(
        "A service without a queue has one waiting slot."
    );

    public static ControlledRow Row { get; } =
        new(
            "QUEUE",
            "A service with Poisson arrivals and exponential service times. Times are in mean service "
                + "times.",
            "Kleinrock, \"Queueing Systems\", volume 1, Wiley 1975, sections 3.2 to 3.6 and 5.12",
            Measure,
            ConstantService,
            ExtraSlot
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        // Higher loads and rarer losses need more jobs for a narrow confidence interval.
        yield return MeasureMeanResponse(CreateTrial(1, 1, 0.5, 500_000, experiment), experiment);
        yield return MeasureResponseP99(CreateTrial(2, 1, 0.5, 1_200_000, experiment), experiment);
        yield return MeasureMeanResponse(CreateTrial(3, 1, 0.8, 2_500_000, experiment), experiment);
        yield return MeasureMeanResponse(CreateTrial(4, 1, 0.9, 9_000_000, experiment), experiment);
        yield return MeasureMeanWait(CreateTrial(5, 2, 0.8, 4_500_000, experiment), 1.777778, experiment);
        yield return MeasureMeanWait(CreateTrial(6, 4, 0.8, 4_500_000, experiment), 0.745541, experiment);
        yield return MeasureMeanWait(CreateTrial(7, 8, 0.8, 7_000_000, experiment), 0.286028, experiment);
        yield return MeasureLossRate(
            CreateTrial(8, 1, 0.8, 5_000_000, experiment) with
            {
                QueueLimit = 9,
            },
            0.0234929,
            experiment
        );
        yield return MeasureLossRate(
            CreateTrial(9, 10, 0.8, 500_000, experiment) with
            {
                QueueLimit = 0,
            },
            0.1216611,
            experiment
        );
    }

    /// <summary>Checks the M/M/1 response time, which is exponential with mean 1 / (1 - load).</summary>
    private static KnownAnswer MeasureMeanResponse(StationTrial trial, Experiment experiment) =>
        MeasureStatistic(
            "mean response time",
            trial,
            1 / (1 - trial.Load),
            window => window.ResponseTimes.Average(),
            experiment
        );

    /// <summary>Checks the M/M/1 p99 response time, which is ln 100 times the mean.</summary>
    private static KnownAnswer MeasureResponseP99(StationTrial trial, Experiment experiment) =>
        MeasureStatistic("p99 response time", trial, 4.60517 / (1 - trial.Load), P99, experiment);

    /// <summary>Checks the M/M/c waiting time against the Erlang C formula.</summary>
    private static KnownAnswer MeasureMeanWait(StationTrial trial, double published, Experiment experiment) =>
        MeasureStatistic("mean wait", trial, published, window => window.Waits.Average(), experiment);

    /// <summary>Checks the loss rate of M/M/1/K, or of M/M/c/c against the Erlang B formula.</summary>
    private static KnownAnswer MeasureLossRate(StationTrial trial, double published, Experiment experiment) =>
        MeasureStatistic("loss rate", trial, published, window => window.LossRatio, experiment);

    private static StationTrial CreateTrial(
        ulong seed,
        int workers,
        double load,
        int jobs,
        Experiment experiment
    ) =>
        new()
        {
            Seed = seed,
            Workers = workers,
            Load = load,
            JobCount = experiment.Samples(jobs),
        };

    private static double P99(StationWindow window)
    {
        double[] ascending = [.. window.ResponseTimes.Order()];
        return Estimate.Quantile(ascending, 0.99).Value;
    }

    private static KnownAnswer MeasureStatistic(
        string what,
        StationTrial trial,
        double published,
        Func<StationWindow, double> measure,
        Experiment experiment
    )
    {
        string capacity = trial.QueueLimit is { } limit ? $", capacity {trial.Workers + limit}" : "";
        string setting = string.Create(
            CultureInfo.InvariantCulture,
            $"{what}, {trial.Workers} workers{capacity}, load {trial.Load:0.0}"
        );
        return experiment.RetryOnFailure(attempt => new KnownAnswer(
            setting,
            published,
            EstimateOverWindows(Configure(experiment, trial).ForAttempt(attempt), measure),
            experiment.Widen(Tolerance.InIntervalOf(HalfWidthMax))
        ));
    }

    private static StationTrial Configure(Experiment experiment, StationTrial trial) =>
        experiment.Applies(ConstantService)
            ? trial with
            {
                ServiceTime = Distribution.Constant(StationTrial.ServiceMean.Nanoseconds),
            }
        : experiment.Applies(ExtraSlot) && trial.QueueLimit == 0 ? trial with { QueueLimit = 1 }
        : trial;

    private static Estimate EstimateOverWindows(StationTrial trial, Func<StationWindow, double> measure)
    {
        IReadOnlyList<StationWindow> windows = trial.Run();
        return Estimate.Mean([.. windows.Select(measure)]) with
        {
            SampleCount = windows.Sum(window => window.AdmittedCount + window.RejectedCount),
        };
    }
}
