using System.Text.Json.Serialization;

namespace Simulation.Campaigns;

/// <summary>
/// Source-generated JSON serialization of campaign messages, without type names or reflection.
/// </summary>
[JsonSourceGenerationOptions(
    UseStringEnumConverter = true,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase
)]
[JsonSerializable(typeof(Plan))]
[JsonSerializable(typeof(AskWork))]
[JsonSerializable(typeof(Work))]
[JsonSerializable(typeof(Announce))]
[JsonSerializable(typeof(AskBrief))]
[JsonSerializable(typeof(Brief))]
[JsonSerializable(typeof(Pull))]
[JsonSerializable(typeof(Lease))]
[JsonSerializable(typeof(Report))]
[JsonSerializable(typeof(Acknowledge))]
[JsonSerializable(typeof(AskProgress))]
[JsonSerializable(typeof(Progress))]
[JsonSerializable(typeof(AskResults))]
[JsonSerializable(typeof(CampaignResults))]
[JsonSerializable(typeof(Hello))]
[JsonSerializable(typeof(Beat))]
[JsonSerializable(typeof(Alive))]
[JsonSerializable(typeof(Leave))]
[JsonSerializable(typeof(Fallen))]
[JsonSerializable(typeof(AskStaff))]
[JsonSerializable(typeof(Staff))]
[JsonSerializable(typeof(Planned))]
[JsonSerializable(typeof(Recorded))]
[JsonSerializable(typeof(Leased))]
[JsonSerializable(typeof(Standing))]
[JsonSerializable(typeof(TrialResult))]
[JsonSerializable(typeof(string))]
internal sealed partial class CampaignJson : JsonSerializerContext;
