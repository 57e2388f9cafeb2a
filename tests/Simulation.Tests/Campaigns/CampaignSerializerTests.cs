using System.Text;
using Simulation.Campaigns;

namespace Simulation.Tests.Campaigns;

public sealed class CampaignSerializerTests
{
    private static readonly CampaignSerializer Serializer = new(null!);

    private const string ResultBytes =
        """{"trial":7,"verdict":"Failed","runId":"a1b2c3","fingerprint":"00ff","signature":"lost","because":"why","events":12}""";

    private static readonly TrialResult Result = new(
        7,
        TrialVerdict.Failed,
        "a1b2c3",
        "00ff",
        "lost",
        "why",
        12
    );

    /// <summary>
    /// Each message with its manifest and serialized form. The form must not change for a given manifest, because
    /// later versions and other nodes must be able to read it.
    /// </summary>
    public static TheoryData<object, string, string> Messages =>
        new()
        {
            { new Planned("swarm", 500, "b"), "planned-2", """{"name":"swarm","trials":500,"brief":"b"}""" },
            {
                new Recorded([Result], [3]),
                "recorded-1",
                $$"""{"results":[{{ResultBytes}}],"contradicted":[3]}"""
            },
            { new Leased([4, 5]), "leased-1", """{"trials":[4,5]}""" },
            {
                new Standing("swarm", 500, "b", [Result], [3], [4, 5]),
                "standing-1",
                $$"""{"name":"swarm","trials":500,"brief":"b","results":[{{ResultBytes}}],"contradicted":[3],"out":[4,5]}"""
            },
            { new Plan("swarm", 500, "b"), "plan-2", """{"name":"swarm","trials":500,"brief":"b"}""" },
            { new AskWork(), "ask-work-1", "{}" },
            { new Work(["c1", "c2"]), "work-1", """{"campaigns":["c1","c2"]}""" },
            { new Announce("c1", true), "announce-1", """{"campaign":"c1","isOpen":true}""" },
            { new AskBrief(), "ask-brief-1", "{}" },
            { new Brief("c1", "b"), "brief-1", """{"campaign":"c1","text":"b"}""" },
            { new Pull(12, [4, 5]), "pull-2", """{"milliseconds":12,"holds":[4,5]}""" },
            { new Lease([4, 5], true), "lease-2", """{"trials":[4,5],"isSuspect":true}""" },
            { new Report(2, [Result]), "report-1", $$"""{"number":2,"results":[{{ResultBytes}}]}""" },
            { new Acknowledge(2), "acknowledge-1", """{"number":2}""" },
            { new AskProgress(), "ask-progress-1", "{}" },
            {
                new Progress(500, 40, 3, 1, 8, 2),
                "progress-2",
                """{"trials":500,"done":40,"failed":3,"unknown":1,"slots":8,"workers":2}"""
            },
            { new AskResults(0, 100), "ask-results-2", """{"from":0,"count":100}""" },
            {
                new CampaignResults([Result], [3]) { Next = 8 },
                "results-2",
                $$"""{"recorded":[{{ResultBytes}}],"contradicted":[3],"next":8}"""
            },
            { new Hello("w1"), "hello-1", """{"worker":"w1"}""" },
            {
                new Beat(7, [new Colleague(7, "10.0.0.5", 5101)]),
                "beat-1",
                """{"uid":7,"colleagues":[{"uid":7,"host":"10.0.0.5","port":5101}]}"""
            },
            { new Alive(), "alive-1", "{}" },
            { new Leave(), "leave-1", "{}" },
            { new Fallen(), "fallen-1", "{}" },
            { new AskStaff(), "ask-staff-1", "{}" },
            { new Staff(3), "staff-1", """{"workers":3}""" },
        };

    [Theory]
    [MemberData(nameof(Messages))]
    public void Messages_keep_their_manifest_and_serialized_form(
        object message,
        string manifest,
        string bytes
    )
    {
        Assert.Equal(manifest, Serializer.Manifest(message));
        Assert.Equal(bytes, Encoding.UTF8.GetString(Serializer.ToBinary(message)));
        Assert.Equal(
            bytes,
            Encoding.UTF8.GetString(
                Serializer.ToBinary(Serializer.FromBinary(Encoding.UTF8.GetBytes(bytes), manifest))
            )
        );
    }

    [Fact]
    public void Every_message_type_has_a_pinned_serialized_form()
    {
        IEnumerable<Type> messages = typeof(ICampaignMessage)
            .Assembly.GetTypes()
            .Where(type => type.IsAssignableTo(typeof(ICampaignMessage)) && type.IsClass);

        Assert.Equal(
            messages.Select(type => type.Name).Order(StringComparer.Ordinal),
            Messages.Select(row => row.Data.Item1.GetType().Name).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void An_unknown_manifest_is_reported_as_another_version()
    {
        var refused = Assert.Throws<System.Runtime.Serialization.SerializationException>(() =>
            Serializer.FromBinary([], "recorded-9")
        );

        Assert.Contains("another version of simlab", refused.Message);
    }
}
