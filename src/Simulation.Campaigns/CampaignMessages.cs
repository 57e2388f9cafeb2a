using System.Text.Json.Serialization;

namespace Simulation.Campaigns;

/// <summary>
/// A message or stored event of a campaign. Each one is listed in <see cref="CampaignSerializer"/>.
/// </summary>
internal interface ICampaignMessage;

/// <summary>Starts a campaign, or resumes it if it is already stored.</summary>
/// <param name="Name">The scenario's name, for display.</param>
/// <param name="Trials">The number of trials.</param>
/// <param name="Brief">The sweep specification, from which a slot can run any trial. The campaign does not
/// parse it.</param>
internal sealed record Plan(string Name, int Trials, string Brief) : ICampaignMessage;

/// <summary>A slot's request to the directory for the campaigns that have work.</summary>
internal sealed record AskWork : ICampaignMessage;

/// <summary>The directory's reply to <see cref="AskWork"/>, with the campaign ids in sorted order.</summary>
internal sealed record Work(string[] Campaigns) : ICampaignMessage;

/// <summary>A campaign's report to the directory of whether it has work.</summary>
internal sealed record Announce(string Campaign, bool IsOpen) : ICampaignMessage;

/// <summary>A slot's request for the sweep specification.</summary>
internal sealed record AskBrief : ICampaignMessage;

/// <summary>A campaign's reply to <see cref="AskBrief"/>, with the sweep specification.</summary>
internal sealed record Brief(string Campaign, string Text) : ICampaignMessage;

/// <summary>A slot's request for a lease.</summary>
/// <param name="Milliseconds">The slot's recent time per trial, or 0 if unknown.</param>
/// <param name="Holds">The trials that the slot has leased and not yet reported. A campaign that has moved to
/// another node recovers its leases from this.</param>
internal sealed record Pull(int Milliseconds, int[] Holds) : ICampaignMessage;

/// <summary>Assigns trials to a slot. An empty lease means that no work is available now.</summary>
/// <param name="Trials">The trial numbers, in the order in which to run them.</param>
/// <param name="IsSuspect">Whether a slot was lost while it held these trials, so that they must run in a
/// separate process.</param>
internal sealed record Lease(int[] Trials, bool IsSuspect) : ICampaignMessage;

/// <summary>Trial results from a slot, which resends them until they are acknowledged.</summary>
/// <param name="Number">The sequence number of the report within its slot.</param>
/// <param name="Results">The results, in the order in which the trials ran.</param>
internal sealed record Report(int Number, TrialResult[] Results) : ICampaignMessage;

/// <summary>Confirms to a slot that its report has been stored.</summary>
internal sealed record Acknowledge(int Number) : ICampaignMessage;

/// <summary>A request for a campaign's progress.</summary>
internal sealed record AskProgress : ICampaignMessage;

/// <summary>The progress of a campaign.</summary>
/// <param name="Trials">The number of trials, or 0 before the plan is known.</param>
/// <param name="Done">The number of trials with a result.</param>
/// <param name="Failed">The number of trials that failed.</param>
/// <param name="Unknown">The number of trials with an unknown verdict.</param>
/// <param name="Slots">The number of slots that work on the campaign.</param>
/// <param name="Workers">The number of processes to which those slots belong.</param>
internal sealed record Progress(int Trials, int Done, int Failed, int Unknown, int Slots, int Workers)
    : ICampaignMessage
{
    /// <summary>The number of recorded trials that ended in an internal error.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Errors { get; init; }
}

/// <summary>A request for one page of results.</summary>
/// <param name="From">The first trial of the page.</param>
/// <param name="Count">The maximum number of trials.</param>
internal sealed record AskResults(int From, int Count) : ICampaignMessage;

/// <summary>The results recorded so far, in trial order.</summary>
/// <param name="Recorded">One result for each finished trial.</param>
/// <param name="Contradicted">The trials whose fingerprint changed when they ran again, which is a
/// determinism bug.</param>
internal sealed record CampaignResults(TrialResult[] Recorded, int[] Contradicted) : ICampaignMessage
{
    /// <summary>
    /// The first trial of the next page. A page covers fewer trials than requested if its results are large.
    /// </summary>
    public int Next { get; init; }
}

/// <summary>A worker's first message on a connection.</summary>
/// <param name="Worker">The worker's id, which identifies it when it reconnects.</param>
internal sealed record Hello(string Worker) : ICampaignMessage;

/// <summary>The heartbeat that a coordinator sends to each worker every second.</summary>
/// <param name="Uid">The coordinator's unique id, which changes when it restarts.</param>
/// <param name="Colleagues">All coordinators of the cluster, to which the worker can fail over.</param>
internal sealed record Beat(int Uid, Colleague[] Colleagues) : ICampaignMessage;

/// <summary>The identity and address of a coordinator.</summary>
/// <param name="Uid">The coordinator's unique id.</param>
/// <param name="Host">The IP address.</param>
/// <param name="Port">The TCP port.</param>
internal sealed record Colleague(int Uid, string Host, int Port);

/// <summary>A worker's reply to each heartbeat.</summary>
internal sealed record Alive : ICampaignMessage;

/// <summary>Announces that a worker is leaving, so that its trials can be reassigned immediately.</summary>
internal sealed record Leave : ICampaignMessage;

/// <summary>
/// Notifies a campaign, on behalf of a slot, that the slot's process died. A trial may have crashed it.
/// </summary>
internal sealed record Fallen : ICampaignMessage;

/// <summary>A request to the directory for the number of workers in the cluster.</summary>
internal sealed record AskStaff : ICampaignMessage;

/// <summary>
/// A number of workers. Coordinators report their own, and the directory replies to <see cref="AskStaff"/>
/// with the total.
/// </summary>
internal sealed record Staff(int Workers) : ICampaignMessage;

/// <summary>The stored event that creates a campaign.</summary>
internal sealed record Planned(string Name, int Trials, string Brief) : ICampaignMessage;

/// <summary>
/// The stored event for new results, and for trials whose fingerprint changed when they ran again.
/// </summary>
internal sealed record Recorded(TrialResult[] Results, int[] Contradicted) : ICampaignMessage;

/// <summary>The stored event for trials that were leased to a slot.</summary>
internal sealed record Leased(int[] Trials) : ICampaignMessage;

/// <summary>A snapshot of a campaign's state.</summary>
/// <param name="Name">The scenario's name.</param>
/// <param name="Trials">The number of trials.</param>
/// <param name="Brief">The sweep specification.</param>
/// <param name="Results">The recorded results, in trial order.</param>
/// <param name="Contradicted">The trials whose fingerprint changed when they ran again.</param>
/// <param name="Out">The trials that were leased and have no result.</param>
internal sealed record Standing(
    string Name,
    int Trials,
    string Brief,
    TrialResult[] Results,
    int[] Contradicted,
    int[] Out
) : ICampaignMessage;
