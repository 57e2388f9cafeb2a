using Simulation.Testing;

namespace Simulation.Checkers.Tests.Specials.Logs;

public sealed class LogCheckTests
{
    private const string Holds = "";
    private const string Undecided = "?";

    /// <summary>Pairs a history that shows each anomaly with a similar one that does not.</summary>
    [Theory]
    [InlineData("log", "send 0 a1 0; send 0 a2 1; c1 poll 0@1=a2", "lost")]
    [InlineData("log", "send 0 a1 0; send 0 a2 1; c1 poll 0@0=a1,0@1=a2", Holds)]
    [InlineData("log", "send? 0 a1; send 0 a2 1; c1 poll 0@1=a2", Holds)]
    [InlineData("log", "send 0 a1 0; send 0 a2 1; c1 poll 0@0=a1", Undecided)]
    [InlineData("log", "send 0 a1 0; c1 poll", Undecided)]
    [InlineData("log", "send? 0 a1; c1 poll 0@0=a1", Undecided)]
    [InlineData("log", "send 0 a1 -; send 0 a2 -; c1 poll 0@0=a2", "lost")]
    [InlineData("log", "send 0 a1 -; send 0 a2 -; c1 poll 0@0=a1", Undecided)]
    [InlineData("log", "send 0 a1 0; c1 poll 0@0=a1,0@3=a1", "duplicate")]
    [InlineData("log", "send 0 a1 0; send 1 a2 0; c1 poll 0@0=a1,1@0=a2", Holds)]
    [InlineData("log", "send 0 a1 1; send 0 a2 0; c1 poll 0@0=a2,0@1=a1", "reordered")]
    [InlineData("log", "send 0 a1 1; send 0 b2 0; c1 poll 0@0=b2,0@1=a1", Holds)]
    [InlineData("log", "send 0 11 1; send 0 12 0; c1 poll 0@0=12,0@1=11", "reordered")]
    [InlineData("log", "send 0 11 1; c2 send 0 12 0; c1 poll 0@0=12,0@1=11", Holds)]
    [InlineData("log", "send 0 a1 0; send 0 a2 1; c1 poll 0@0=a1,0@1=a2; c1 poll 0@0=a1", "reordered")]
    [InlineData("log", "send 0 a1 0; send 0 a2 1; c1 poll 0@0=a1,0@1=a2; c2 poll 0@0=a1", Holds)]
    [InlineData("log", "send 0 a1 0; c1 poll 0@0=a1; c1 assign; c1 poll 0@0=a1", Holds)]
    [InlineData("log", "send 0 a1 0; c1 poll? 0@0=a1; c1 poll 0@0=a1", Holds)]
    [InlineData(
        "log",
        "send 0 a1 0; send 0 b1 1; send 0 a2 2; c1 poll 0@0=a1,0@1=b1,0@2=a2; c2 poll 0@0=a1,0@2=a2",
        "skipped"
    )]
    [InlineData(
        "log",
        "send 0 a1 0; send? 0 b1; send 0 a2 2; c1 poll 0@0=a1,0@1=b1,0@2=a2; c2 poll 0@0=a1,0@2=a2",
        Holds
    )]
    [InlineData("log", "send 0 a1 0; send 0 a2 2; c1 poll 0@0=a1,0@2=a2", Holds)]
    [InlineData("log", "send 0 a1 0; c1 poll 0@0=a1,0@1=b1", "phantom")]
    [InlineData("log", "send 0 a1 0; c1 poll 1@0=a1", "phantom")]
    [InlineData("log", "send! 0 a1; c1 poll 0@0=a1", "aborted-read")]
    [InlineData("log", "send? 0 a1; send 0 a2 1; c1 poll 0@0=a1,0@1=a2", Holds)]
    [InlineData("log", "send? 0 a1; send? 0 b1; c1 poll 0@0=a1; c2 poll 0@0=b1", "inconsistent-offsets")]
    [InlineData("log", "send? 0 a1; send 0 b1 0; c1 poll 0@0=a1,0@1=b1", "inconsistent-offsets")]
    [InlineData("log", "send? 0 a1; send 0 b1 1; c1 poll 0@0=a1,0@1=b1", Holds)]
    public void Log_anomalies_are_detected_from_sends_and_polls(string model, string text, string expected) =>
        Assert.Equal(expected, Check(model, text));

    /// <summary>
    /// Delivery models check processing effects if the history records them, and polls otherwise.
    /// </summary>
    [Theory]
    [InlineData("at-most-once", "send 0 a1 0; c1 poll 0@0=a1,0@1=a1", "duplicate")]
    [InlineData("at-most-once", "send 0 a1 0; c1 poll 0@0=a1,0@1=a1; effect 0 a1; effect! 0 a1", Holds)]
    [InlineData(
        "at-most-once",
        "send 0 a1 0; c1 poll 0@0=a1; effect 0 a1; c2 poll 0@0=a1; effect 0 a1",
        "twice"
    )]
    [InlineData(
        "at-most-once",
        "send 0 a1 0; c1 poll 0@0=a1; effect? 0 a1; c2 poll 0@0=a1; effect 0 a1",
        Holds
    )]
    [InlineData("at-most-once", "send 0 a1 0; c1 poll 0@0=a1; effect 0 b1", "phantom")]
    [InlineData("at-most-once", "send! 0 a1; c1 poll 0@0=a1; effect 0 a1", "aborted-read")]
    [InlineData("at-most-once", "send 0 a1 0; send 0 a2 1; c1 poll 0@1=a2", Holds)]
    [InlineData("at-most-once", "send 0 a1 0; c1 poll", Undecided)]
    [InlineData(
        "at-least-once",
        "send 0 a1 0; send 0 a2 1; c1 poll 0@0=a1,0@1=a2; c1 settle 0 2; effect 0 a2",
        "lost-after-commit"
    )]
    [InlineData(
        "at-least-once",
        "send 0 a1 0; send 0 a2 1; c1 poll 0@0=a1,0@1=a2; c1 settle 0 1; effect 0 a1",
        Undecided
    )]
    [InlineData(
        "at-least-once",
        "send 0 a1 0; send 0 a2 1; c1 poll 0@0=a1,0@1=a2; c1 settle? 0 2; effect 0 a2",
        Undecided
    )]
    [InlineData(
        "at-least-once",
        "send 0 a1 0; c1 poll 0@0=a1; c1 settle 0 1; effect? 0 a1; effect 0 a1",
        Holds
    )]
    [InlineData(
        "at-least-once",
        "send 0 a1 0; c1 poll 0@0=a1; effect 0 a1; effect 0 a1; c1 settle 0 1",
        Holds
    )]
    [InlineData("at-least-once", "send 0 a1 0; send 0 a2 1; c1 poll 0@1=a2; effect 0 a2", "lost")]
    [InlineData("at-least-once", "send 0 a1 0; c1 poll 0@0=a1,0@1=a1", Holds)]
    [InlineData("exactly-once", "send 0 a1 0; c1 poll 0@0=a1; effect 0 a1; c1 settle 0 1", Holds)]
    [InlineData(
        "exactly-once",
        "send 0 a1 0; c1 poll 0@0=a1; effect 0 a1; effect 0 a1; c1 settle 0 1",
        "twice"
    )]
    [InlineData(
        "exactly-once",
        "send 0 a1 0; c1 poll 0@0=a1; c1 settle 0 1; effect! 0 a1; send 0 a2 1; effect 0 a2",
        "lost-after-commit"
    )]
    [InlineData("exactly-once", "send 0 a1 0; c1 poll 0@0=a1", Holds)]
    [InlineData("exactly-once", "send 0 a1 0; send 0 a2 1; c1 poll 0@1=a2", "lost")]
    [InlineData("exactly-once", "send 0 a1 0; c1 poll 0@0=a1; effect 0 a1 ship; effect 0 a1 bill", Holds)]
    [InlineData(
        "exactly-once",
        "send 0 a1 0; send 0 a2 1; c1 poll 0@0=a1; effect 0 a1 ship; settle 0 1 ship; settle 0 2 bill",
        Undecided
    )]
    [InlineData(
        "exactly-once",
        "send 0 a1 0; c1 poll 0@0=a1; effect 0 a1 ship; effect 0 a1 ship; effect 0 a1 bill",
        "twice"
    )]
    [InlineData(
        "exactly-once",
        "send 0 a1 0; send 0 a2 1; effect 0 a1 ship; effect 0 a2 ship; effect 0 a2 bill; settle 0 2 bill",
        "lost-after-commit"
    )]
    [InlineData(
        "exactly-once",
        "send 0 a1 0; send 0 a2 1; effect 0 a1 ship; effect 0 a2 ship; effect 0 a2 bill; settle 0 2 ship",
        Undecided
    )]
    [InlineData("in-order", "send 0 a1 1; send 0 a2 0; c1 poll 0@0=a2,0@1=a1; effect 0 a1", "reordered")]
    [InlineData("in-order", "send 0 a1 5; send 0 b1 5; c1 poll 0@5=b1", Holds)]
    [InlineData("in-order", "send? 0 a1; send? 0 b1; c1 poll 0@0=a1; c2 poll 0@0=b1", "inconsistent-offsets")]
    public void Delivery_model_rejects_the_anomalies_that_it_forbids(
        string model,
        string text,
        string expected
    ) => Assert.Equal(expected, Check(model, text));

    /// <summary>Queues have no offsets, so a dequeue counts as the commit.</summary>
    [Theory]
    [InlineData("exactly-once", "enqueue q a1; effect q a1; dequeue q a1", Holds)]
    [InlineData("exactly-once", "enqueue q a1; effect q a1; effect q a1; dequeue q a1", "twice")]
    [InlineData("at-least-once", "enqueue q a1; effect q a1; effect q a1; dequeue q a1", Holds)]
    [InlineData(
        "at-least-once",
        "enqueue q a1; dequeue q a1; enqueue q a2; effect q a2",
        "lost-after-commit"
    )]
    [InlineData("at-least-once", "enqueue q a1; enqueue q a2; effect q a2; dequeue! q", "lost")]
    [InlineData(
        "at-least-once",
        "enqueue q a1; enqueue q a2; effect q a2; dequeue? q; dequeue! q",
        Undecided
    )]
    [InlineData("at-least-once", "enqueue q a2; effect q a2; dequeue! q; enqueue q a1", Undecided)]
    [InlineData("at-least-once", "enqueue q a1; dequeue q a1", Undecided)]
    [InlineData("in-order", "enqueue q a1; effect q a1; dequeue q a1", Undecided)]
    [InlineData("total-queue", "enqueue q a1; effect q a1; dequeue q a1", Holds)]
    public void Delivery_models_apply_to_queue_histories(string model, string text, string expected) =>
        Assert.Equal(expected, Check(model, text));

    [Fact]
    public void Each_anomaly_is_explained_with_its_witness_operations()
    {
        string[] histories =
        [
            "send 0 a1 0; send 0 a2 1; send 0 a3 2; c1 poll 0@0=a1,0@2=a3",
            "send 0 a1 7; send 0 a2 8; c1 poll 0@8=a2",
            "send 0 a1 0; send? 0 b1; c1 poll 0@0=a1,0@1=b1,0@3=a1",
            "send 0 a1 1; send 0 a2 0; c1 poll 0@0=a2,0@1=a1",
            "send 0 a1 0; send 1 b1 0; c1 poll 0@0=a1,1@0=b1; c1 poll 0@0=a1",
            "send 0 a1 0; send 0 a2 1; send 0 a3 2; c1 poll 0@0=a1,0@1=a2,0@2=a3; c2 poll 0@0=a1; c2 poll 0@2=a3",
            "c1 poll 0@0=a1",
            "send! 0 a1; c1 poll 0@0=a1",
            "send? 0 a1; send? 0 b1; c1 poll 0@0=a1; c2 poll 0@0=b1",
            "send 0 a1 0; send? 0 b1; c1 poll 0@0=b1,0@1=a1",
            "send 0 a1 0; c1 poll 0@0=a1; c1 effect 0 a1; c2 poll 0@0=a1; c2 effect 0 a1",
            "send 0 a1 0; send 0 a2 1; c1 poll 0@0=a1,0@1=a2; c1 settle 0 2; c1 effect 0 a1",
        ];

        string explanation = string.Concat(
            histories.Select(text =>
                $"{text}\n"
                + string.Concat(
                    LogAnomalies
                        .Of(LogLanguage.Parse(text))
                        .Select(one =>
                            $"  {one.Name} ({string.Join(' ', one.Operations.Select(shown => shown.Index))}): "
                            + $"{one.Because}\n"
                        )
                )
            )
        );

        Assert.Equal(Golden.Expected("anomalies/log", explanation), explanation);
    }

    [Theory]
    [InlineData("c1 poll; fly 0", "the history has operations that are not log operations, such as fly")]
    public void Non_log_history_is_undecided(string text, string reason) =>
        Assert.Equal(
            reason,
            Assert
                .IsType<Verdict.Undecided>(Judge.Check(LogLanguage.Parse(text), "log", JudgeOptions.Default))
                .Reason
        );

    private static string Check(string model, string text) =>
        Judge.Check(LogLanguage.Parse(text), model, JudgeOptions.Default) switch
        {
            Verdict.Holds => Holds,
            Verdict.Undecided => Undecided,
            Verdict.Violated violated => violated.Anomaly,
            _ => "another verdict",
        };
}
