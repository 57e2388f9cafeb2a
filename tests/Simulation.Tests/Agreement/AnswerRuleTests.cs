using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using Simulation.Histories;
using Simulation.Testing;

namespace Simulation.Tests.Agreement;

/// <summary>Tests the rules that turn requests and messages into answers.</summary>
[Landing]
public sealed class AnswerRuleTests
{
    /// <summary>Two writes in sequence, one concurrent with the second, and one that was never acknowledged.</summary>
    private static readonly ServiceRequest[] Writes =
    [
        new(Sent: 10, Ended: 11, Ok: true, "k", IsWrite: true, Value: 1),
        new(Sent: 12, Ended: 14, Ok: true, "k", IsWrite: true, Value: 2),
        new(Sent: 13, Ended: 15, Ok: true, "k", IsWrite: true, Value: 3),
        new(Sent: 8, Ended: 9, Ok: false, "k", IsWrite: true, Value: 4),
    ];

    [Theory]
    [InlineData(10.5, 0, false)]
    [InlineData(11.5, 0, true)]
    [InlineData(13.5, 1, false)]
    [InlineData(14.5, 1, true)]
    [InlineData(16, 2, false)]
    [InlineData(16, 4, false)]
    public void A_read_is_stale_only_after_a_later_write_was_acknowledged(
        double sent,
        long value,
        bool isStale
    )
    {
        var staleness = Staleness.Of([.. Writes, Read(sent, value)], warmupSeconds: 0);

        Assert.Equal(isStale ? 100 : 0, staleness.Percent);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(8, true)]
    [InlineData(10, false)]
    public void Stale_reads_differ_from_none_only_if_many_entries_were_stale(int entries, bool isSame)
    {
        ServiceRequest[] ofOneKey = [.. Writes, .. Enumerable.Repeat(Read(20, value: 1), 50)];
        ServiceRequest[] requests =
        [
            .. Enumerable
                .Range(0, entries)
                .SelectMany(key => ofOneKey.Select(one => one with { Key = $"k{key}" })),
        ];

        Assert.Equal(isSame, new Staleness(0, 0).IsSameAs(Staleness.Of(requests, warmupSeconds: 0)));
    }

    [SlowFact]
    public void The_recorder_summarizes_a_service_as_the_replay_does()
    {
        var recording = (ServiceRecording)Recording.All["aimed/service-awaited-fill"];
        Random random = new(1);
        ServiceRequest[] requests =
        [
            .. Enumerable
                .Range(1, 2000)
                .Select(id =>
                {
                    double sent = id / 50.0;
                    bool isOk = random.NextDouble() > (sent is > 12 and < 28 ? 0.4 : 0.01);
                    bool isWrite = id % 10 == 0;
                    long value = isWrite ? id : 10 * random.Next(id / 10);
                    return new ServiceRequest(
                        sent,
                        sent + random.NextDouble(),
                        isOk,
                        $"k{id % 3}",
                        isWrite,
                        value
                    );
                }),
        ];

        var replayed = ServiceAnswers.Of(recording, requests, hitPercent: 50);

        Assert.True(replayed is { Stale.Percent: > 0, RecoverySeconds: > 0 }, $"{replayed}");
        Assert.Equal(
            replayed,
            RunRecorder<ServiceAnswers>("service_answers.py", recording, new { requests, hits = 50 })
        );
    }

    [SlowFact]
    public void The_recorder_summarizes_a_queue_as_the_replay_does()
    {
        var recording = (QueueRecording)Recording.All["a77aa22e/rabbitmq-78013"];
        History history = LeanRun.Of(recording.Scenario, seed: 1).Workloads[0].Whole;
        MessageEvent[] confirms = MessageEvent.AllOf(history, Functions.Enqueue);
        MessageEvent[] processed = [.. MessageEvent.AllOf(history, Functions.Effect), .. confirms[..3]];
        static object[][] Pairs(MessageEvent[] events) =>
            Array.ConvertAll(events, one => new object[] { one.Second, one.Message });
        var input = new
        {
            confirms = Pairs(confirms),
            processed = Pairs(processed),
            lost = 1,
        };

        var replayed = QueueAnswers.Of(recording, confirms, processed, input.lost);

        Assert.Equal(replayed, RunRecorder<QueueAnswers>("queue_answers.py", recording, input));
    }

    private static ServiceRequest Read(double sent, long value) =>
        new(sent, sent + 0.1, Ok: true, "k", IsWrite: false, value);

    private static TAnswers RunRecorder<TAnswers>(string script, Recording recording, object input)
    {
        Requirement.Linux("the recorder");
        JsonNode given = JsonSerializer.SerializeToNode(input, Recording.Json)!;
        given["schedule"] = JsonNode.Parse(File.ReadAllText(Recording.PathOf($"{recording.Name}.json")));
        ProcessStartInfo start = new("python3", ["-B", Repository.PathOf("tests", "Agreement", script)])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        using Process python = Process.Start(start)!;
        python.StandardInput.Write(given.ToJsonString());
        python.StandardInput.Close();
        return JsonSerializer.Deserialize<TAnswers>(python.StandardOutput.ReadToEnd(), Recording.Json)!;
    }
}
