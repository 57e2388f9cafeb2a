using Simulation.Checkers.Specials;
using Simulation.Checkers.Specials.Logs;
using Simulation.Histories;

namespace Simulation.Checkers.Tests.Specials.Logs;

internal static class LogAnomalies
{
    /// <summary>Returns one entry for each kind of anomaly in a history, whichever model forbids it.</summary>
    public static LogAnomaly[] Of(History history)
    {
        LogFindings findings = LogAnalysis.Of(history, Value.Nil).Findings;
        return
        [
            .. from kind in Enum.GetValues<LogAnomalyKind>()
            where findings[kind] > 0
            select LogCheck.Describe(history, findings, kind),
        ];
    }
}
