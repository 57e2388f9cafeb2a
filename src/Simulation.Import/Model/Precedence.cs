using Simulation.Import.Input;

namespace Simulation.Import.Model;

/// <summary>Chooses between values from different sources.</summary>
internal static class Precedence
{
    /// <summary>Returns the value with the higher precedence, and logs a conflict if the sources disagree.</summary>
    /// <param name="subject">The name of the value, for the message.</param>
    /// <param name="current">The value so far.</param>
    /// <param name="other">Another value, or null. It wins if its source has the same precedence.</param>
    /// <param name="format">Formats a value. Values conflict if their texts differ.</param>
    public static Sourced<T> Choose<T>(
        this ImportLog log,
        string subject,
        Sourced<T> current,
        Sourced<T>? other,
        Func<T, string> format
    )
    {
        if (other is null)
        {
            return current;
        }

        (Sourced<T> used, Sourced<T> ignored) =
            other.Source >= current.Source ? (other, current) : (current, other);
        if (
            !ignored.IsAssumed
            && ignored.Source != used.Source
            && format(used.Value) != format(ignored.Value)
        )
        {
            log.Conflicts.Add(
                $"{subject}: using {format(used.Value)} ({used.Origin}), not {format(ignored.Value)} ({ignored.Origin})"
            );
        }

        return used;
    }

    /// <summary>Applies a timeout and a retry policy, each of which may be null, to a dependency.</summary>
    public static void ChoosePolicy(
        this ImportLog log,
        Dependency dependency,
        Sourced<long?>? timeout,
        Sourced<RetryPolicy?>? retry
    )
    {
        dependency.Timeout = log.Choose(
            $"{dependency.Edge} timeout",
            dependency.Timeout,
            timeout,
            Numbers.Timeout
        );
        dependency.Retry = log.Choose($"{dependency.Edge} retries", dependency.Retry, retry, policy =>
            $"{policy?.Max ?? 0}"
        );
    }
}
