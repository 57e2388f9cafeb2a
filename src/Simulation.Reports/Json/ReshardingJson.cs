using Simulation.Results.Running;

namespace Simulation.Reports.Json;

/// <summary>Writes the moves of a component as JSON.</summary>
internal static class ReshardingJson
{
    public static JsonMap Of(ReshardingOutcome outcome) =>
        new JsonMap()
            .With("component", outcome.Component)
            .With("duration_ns", outcome.Duration.Nanoseconds)
            .With("failed_requests", outcome.FailedRequests)
            .With("lost_writes", outcome.LostWrites)
            .With("moves", outcome.Moves.Select(MoveJson).ToList())
            .With("requests_after", outcome.RequestsAfter.Cast<object>())
            .With("requests_before", outcome.RequestsBefore.Cast<object>());

    private static JsonMap MoveJson(MoveOutcome move) =>
        new JsonMap()
            .With("begun_ns", move.Begun?.Nanoseconds)
            .With("blocked_ns", move.Blocked.Nanoseconds)
            .With("change", move.Change)
            .With("copied_bytes", move.CopiedBytes)
            .With("finished_ns", move.Shortfall is null ? move.End.Nanoseconds : null)
            .With("longest_blocked_ns", move.LongestBlocked.Nanoseconds)
            .WithOnly(move.PlannedWith is not null, "planned_with", move.PlannedWith)
            .With("requested_ns", move.Requested.Nanoseconds)
            .With("unfinished", move.Shortfall);
}
