using Simulation.Components;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Event logs format a message at any time after it is sent, and diagrams match its records by text.</summary>
public sealed class MessageTextTests
{
    private const int MessagesPerScenario = 5_000;

    [SlowFact]
    public void The_text_of_a_message_does_not_change_after_it_is_sent()
    {
        string[] changes =
        [
            .. FingerprintFile
                .Scenarios.Select(scenario => TestScenario.LoadFile(scenario + ".yaml")[^1])
                .Where(cell => cell.Isolation == Isolation.None)
                .SelectMany(FirstMessagesOf)
                .Where(sent => sent.Text != MessageText.Of(sent.Message))
                .DistinctBy(sent => sent.Message.GetType())
                .Select(sent => $"'{sent.Text}' became '{MessageText.Of(sent.Message)}'"),
        ];

        Assert.True(changes.Length == 0, string.Join('\n', changes));
    }

    private static List<(object Message, string Text)> FirstMessagesOf(ScenarioCell cell)
    {
        SentMessages sink = new();
        ScenarioRunner.Trace(
            cell,
            new RunOptions { Sink = sink, IsCancelled = () => sink.Sent.Count >= MessagesPerScenario }
        );
        Assert.NotEmpty(sink.Sent);
        return sink.Sent;
    }

    private sealed class SentMessages : ITraceSink
    {
        public List<(object Message, string Text)> Sent { get; } = [];

        public void Write(SimTime time, TraceKind kind, string? source, string? target, string detail) { }

        public void WriteMessage(
            SimTime time,
            TraceKind kind,
            string source,
            string target,
            object message,
            string? reason
        )
        {
            if (kind == TraceKind.Sent)
            {
                Sent.Add((message, MessageText.Of(message)));
            }
        }
    }
}
