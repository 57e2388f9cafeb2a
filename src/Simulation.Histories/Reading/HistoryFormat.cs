namespace Simulation.Histories.Reading;

/// <summary>The supported history file formats. The format is detected from a file's content.</summary>
internal enum HistoryFormat
{
    /// <summary>
    /// simlab's own format: one JSON event per line, with <c>index</c> and usually <c>time</c>.
    /// </summary>
    Jsonl,

    /// <summary>One JSON event per line, ordered by <c>i</c> and without timestamps.</summary>
    EventsJsonl,

    /// <summary>One JSON history per line, with its events under <c>history</c>.</summary>
    CasesJsonl,

    /// <summary>
    /// Jepsen's EDN operation maps, either in one vector or list, or one after another as in Porcupine's
    /// key-value histories.
    /// </summary>
    Edn,

    /// <summary>The text log of a Jepsen run, as in Porcupine's etcd histories.</summary>
    JepsenLog,

    /// <summary>
    /// The format of Plume and PolySI: one transaction step per line, such as
    /// <c>r(key,value,session,transaction)</c>.
    /// </summary>
    Plume,

    /// <summary>
    /// AWDIT's format: one step per line, such as <c>r key value</c>, with separator lines between
    /// transactions.
    /// </summary>
    SessionText,

    /// <summary>DBCop's JSON format, which lists sessions of transactions.</summary>
    DbcopJson,

    /// <summary>
    /// DBCop's text format: transactions such as <c>[x:=1 y==2]</c>, with separator lines between sessions.
    /// </summary>
    DbcopText,
}
