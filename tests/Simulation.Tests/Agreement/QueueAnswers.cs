using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Tests.Agreement;

/// <summary>The confirm of a message, or the end of its processing.</summary>
internal sealed record MessageEvent(double Second, string Message)
{
    /// <summary>Returns the successful operations of one function.</summary>
    public static MessageEvent[] AllOf(History history, string function) =>
        [
            .. history
                .Operations.Where(one => one.Function == function && one.Outcome == Outcome.Succeeded)
                .Select(one => new MessageEvent(
                    (one.Completed!.Value - SimTime.Zero).TotalSeconds,
                    $"{one.Argument}"
                )),
        ];
}

/// <summary>What a run of a queue is compared by. <c>queue_answers.py</c> computes it for a real run.</summary>
/// <param name="Lost">The number of confirmed messages that were neither processed nor left in the queue.</param>
/// <param name="Duplicates">How often a message was processed again.</param>
/// <param name="PublishingGapSeconds">The longest time without a confirm.</param>
/// <param name="ConsumingGapSeconds">The longest time without a processed message.</param>
/// <param name="Back">Whether messages were confirmed and processed in the final seconds of the load.</param>
internal sealed record QueueAnswers(
    int Lost,
    int Duplicates,
    double PublishingGapSeconds,
    double ConsumingGapSeconds,
    bool Back
)
{
    /// <summary>The published description of the recordings and of <see cref="DifferencesOf"/>.</summary>
    public const string Rules = """
        A **RabbitMQ** queue is a quorum or classic queue on three brokers, of which one or two are killed, paused or cut off.
        One amqplib client publishes ten messages a second with confirms for 45 s, and another consumes them. After a failure,
        each connects to the next broker after 100 ms, and the simulated clients are configured likewise. A simulated crash lasts until the broker of the first real run had started again.

        | answer | counts as the same if |
        |---|---|
        | lost messages | the counts differ by at most 2, or by at most a factor of 2 |
        | duplicates | the counts differ by at most 2, or by at most a factor of 2 |
        | longest time without a confirm | it is within 30% or 2 s of the real one |
        | longest time without a processed message | it is within 30% or 2 s of the real one |
        | the queue came back | both or neither confirm and process messages in the last 3 s of the load |
        """;

    private const double FinalSeconds = 3;

    public static QueueAnswers Of(
        QueueRecording recording,
        MessageEvent[] confirms,
        MessageEvent[] processed,
        int lost
    )
    {
        double end = recording.LoadSeconds;
        bool IsFinal(MessageEvent one) => end - FinalSeconds <= one.Second && one.Second < end;
        string[] messages =
        [
            .. processed.Where(one => one.Second < recording.Duration).Select(one => one.Message),
        ];
        return new(
            lost,
            messages.Length - messages.Distinct().Count(),
            LongestGapSeconds(confirms, end),
            LongestGapSeconds(processed, end),
            confirms.Any(IsFinal) && processed.Any(IsFinal)
        );
    }

    /// <summary>Returns the names of the answers in which another run differs from this real one.</summary>
    public string[] DifferencesOf(QueueAnswers other) =>
        Tolerance.Differing(
            ("lost", IsSameCount(Lost, other.Lost)),
            ("duplicates", IsSameCount(Duplicates, other.Duplicates)),
            ("publishing", Tolerance.IsSameDuration(PublishingGapSeconds, other.PublishingGapSeconds)),
            ("consuming", Tolerance.IsSameDuration(ConsumingGapSeconds, other.ConsumingGapSeconds)),
            ("back", Back == other.Back)
        );

    private static bool IsSameCount(int one, int other) =>
        Math.Abs(one - other) <= 2 || Tolerance.IsWithinFactor(2, one, other);

    private static double LongestGapSeconds(MessageEvent[] events, double end)
    {
        double[] times = [0, .. events.Select(one => one.Second).Where(second => second < end).Order(), end];
        return Math.Round(times.Zip(times.Skip(1), (earlier, later) => later - earlier).Max(), 1);
    }
}
