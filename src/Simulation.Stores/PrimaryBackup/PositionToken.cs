using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>The end of the log that a session has read or written.</summary>
internal sealed record PositionToken(LogPosition Position) : SessionToken
{
    /// <summary>Returns the token for the reply to a read, or null if it is not part of a session.</summary>
    public static PositionToken? ForRead(KvRequest request, GroupMember self, long end) =>
        IsInSession(request, self) ? new(self.Journal.PositionAt(end)) : null;

    /// <summary>Returns the token for an applied write, or null if nothing suggests that a session needs it.</summary>
    /// <remarks>A service may set the level only on the step that reads.</remarks>
    public static PositionToken? ForWrite(KvRequest request, GroupMember self) =>
        self.Group.HasSessions || IsInSession(request, self) ? new(self.Journal.AppliedPosition) : null;

    /// <summary>Returns whether the promotion of another region has lost a write that the session has seen.</summary>
    public static bool IsLost(KvRequest request, GroupMember self) =>
        request.Token is PositionToken { Position: var seen }
        && self.Options.Regions is not null
        && IsInSession(request, self)
        && self.Journal.AppliedPosition.Epoch > seen.Epoch
        && !self.Journal.HasRecord(seen.End - 1, seen.Epoch);

    internal override SessionToken Merge(SessionToken received) =>
        received is PositionToken other && Position.Covers(other.Position) ? this : received;

    private static bool IsInSession(KvRequest request, GroupMember self) =>
        self.Options.ReadLevelOf(request.Consistency) == LevelKind.Session;
}
