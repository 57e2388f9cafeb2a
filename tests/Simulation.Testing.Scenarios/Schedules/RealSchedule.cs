using System.Globalization;

namespace Simulation.Testing.Schedules;

/// <summary>A schedule that was played on a real server, with the lock waits that the server reported.</summary>
public sealed record RealSchedule(PlayedSchedule Played, IReadOnlySet<LockWait> Waits)
{
    /// <summary>Parses a schedule, and its outcome in the format of <see cref="ToString"/>.</summary>
    public static RealSchedule Parse(string schedule, string outcome)
    {
        string[] parts = outcome.Split(" | ");
        PlayedSchedule played = PlayedSchedule.Parse(schedule, parts[0]);
        IEnumerable<LockWait> waits =
            from part in parts.Skip(1)
            let words = part.Split(' ', '@')
            select new LockWait(
                played.Steps[int.Parse(words[0], CultureInfo.InvariantCulture) - 1],
                int.Parse(words[1], CultureInfo.InvariantCulture) - 1,
                IsForGap: words.Contains("gap"),
                IsDuringDeadlock: words.Contains("deadlock")
            );
        return new(played, waits.ToHashSet());
    }

    /// <summary>
    /// Formats the results and then the waits. <c>3@5 gap</c> means that the third step was waiting for a gap lock
    /// at the fifth.
    /// </summary>
    public override string ToString()
    {
        IEnumerable<string> waits =
            from step in Played.Steps.Index()
            from wait in Waits
            where ReferenceEquals(wait.Step, step.Item)
            orderby step.Index, wait.Position, wait.IsForGap, wait.IsDuringDeadlock
            select $"{step.Index + 1}@{wait.Position + 1}"
                + (wait.IsForGap ? " gap" : "")
                + (wait.IsDuringDeadlock ? " deadlock" : "");
        return string.Join(" | ", waits.Prepend($"{Played}"));
    }
}

/// <summary>A statement that was blocked at a position of its schedule.</summary>
public sealed record LockWait(ScheduleStep Step, int Position, bool IsForGap, bool IsDuringDeadlock);
