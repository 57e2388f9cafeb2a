using System.Runtime.Serialization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Akka.Actor;
using Akka.Serialization;

namespace Simulation.Campaigns;

/// <summary>
/// Serializes campaign messages and events as JSON with a short, versioned manifest, so that later versions
/// of simlab can read them.
/// </summary>
internal sealed class CampaignSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    private static readonly (string Manifest, JsonTypeInfo Form)[] Formats =
    [
        ("plan-2", CampaignJson.Default.Plan),
        ("ask-work-1", CampaignJson.Default.AskWork),
        ("work-1", CampaignJson.Default.Work),
        ("announce-1", CampaignJson.Default.Announce),
        ("ask-brief-1", CampaignJson.Default.AskBrief),
        ("brief-1", CampaignJson.Default.Brief),
        ("pull-2", CampaignJson.Default.Pull),
        ("lease-2", CampaignJson.Default.Lease),
        ("report-1", CampaignJson.Default.Report),
        ("acknowledge-1", CampaignJson.Default.Acknowledge),
        ("ask-progress-1", CampaignJson.Default.AskProgress),
        ("progress-2", CampaignJson.Default.Progress),
        ("ask-results-2", CampaignJson.Default.AskResults),
        ("results-2", CampaignJson.Default.CampaignResults),
        ("hello-1", CampaignJson.Default.Hello),
        ("beat-1", CampaignJson.Default.Beat),
        ("alive-1", CampaignJson.Default.Alive),
        ("leave-1", CampaignJson.Default.Leave),
        ("fallen-1", CampaignJson.Default.Fallen),
        ("ask-staff-1", CampaignJson.Default.AskStaff),
        ("staff-1", CampaignJson.Default.Staff),
        ("planned-2", CampaignJson.Default.Planned),
        ("recorded-1", CampaignJson.Default.Recorded),
        ("leased-1", CampaignJson.Default.Leased),
        ("standing-1", CampaignJson.Default.Standing),
    ];

    /// <inheritdoc/>
    public override int Identifier => 9001;

    /// <inheritdoc/>
    public override string Manifest(object o) => FormatOf(o).Manifest;

    /// <inheritdoc/>
    public override byte[] ToBinary(object obj) =>
        JsonSerializer.SerializeToUtf8Bytes(obj, FormatOf(obj).Form);

    /// <inheritdoc/>
    public override object FromBinary(byte[] bytes, string manifest) =>
        Read(bytes, manifest)
        ?? throw new SerializationException($"'{manifest}' is from another version of simlab");

    internal static (string Manifest, byte[] Bytes) Write(ICampaignMessage message)
    {
        (string manifest, JsonTypeInfo form) = FormatOf(message);
        return (manifest, JsonSerializer.SerializeToUtf8Bytes(message, form));
    }

    /// <summary>Deserializes a message. Returns null if this version does not know the manifest.</summary>
    internal static object? Read(byte[] bytes, string manifest)
    {
        (_, JsonTypeInfo? form) = Array.Find(Formats, one => one.Manifest == manifest);
        return form is null ? null : JsonSerializer.Deserialize(bytes, form);
    }

    private static (string Manifest, JsonTypeInfo Form) FormatOf(object message)
    {
        (string Manifest, JsonTypeInfo Form) found = Array.Find(Formats, one =>
            one.Form.Type == message.GetType()
        );
        return found.Form is null
            ? throw new SerializationException($"{message.GetType().Name} has no serialized form")
            : found;
    }
}
