using System.Globalization;
using Simulation.Components.Stores;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>
/// The failures that a mesh or a policy retries, parsed from a list such as the <c>retryOn</c> of Istio.
/// </summary>
/// <remarks>Source: Istio, <c>retry.go</c>; Envoy, <c>retry_state_impl.cc</c>; Linkerd 2.16, "Retries".</remarks>
internal sealed class RetryConditions
{
    /// <summary>The default of Istio since version 1.24.</summary>
    public const string IstioDefault =
        "connect-failure,refused-stream,unavailable,cancelled,retriable-status-codes";

    /// <summary>The default for products that define no retry conditions.</summary>
    public const string AnyServerError = "5xx,unavailable,internal";

    /// <summary>The conditions that a simulated failure can meet, apart from status codes.</summary>
    public static readonly string[] Names =
    [
        "5xx",
        "gateway-error",
        "reset",
        "connect-failure",
        "reset-before-request",
        "envoy-ratelimited",
        "unavailable",
        "internal",
    ];

    /// <summary>The conditions that real policies list, but that no simulated failure meets.</summary>
    private static readonly string[] UnmetNames =
    [
        "refused-stream",
        "retriable-status-codes",
        "retriable-4xx",
        "cancelled",
        "deadline-exceeded",
        "resource-exhausted",
    ];

    private readonly FailureKind[] _failures;

    private RetryConditions(FailureKind[] failures) => _failures = failures;

    /// <summary>Whether no failure is retried.</summary>
    public bool IsEmpty => _failures.Length == 0;

    /// <summary>Returns the conditions of a mesh for HTTP or gRPC calls.</summary>
    public static RetryConditions Of(MeshOptions options, bool isRpc)
    {
        RetryConditions listed = Of(
            options.Retries.RetryOn
                ?? (
                    options.NeedsRetryConditions
                        ? []
                        : [options.Like == MeshProduct.Istio ? IstioDefault : AnyServerError]
                ),
            isRpc
        );
        return options.Like == MeshProduct.Linkerd ? new([.. listed._failures, FailureKind.Timeout]) : listed;
    }

    /// <summary>Returns the conditions of a list for HTTP or gRPC calls.</summary>
    public static RetryConditions Of(IReadOnlyList<string> list, bool isRpc)
    {
        string[] conditions = Split(list);
        return new([
            .. Enum.GetValues<FailureKind>()
                .Where(failure => Array.Exists(conditions, condition => IsMet(condition, failure, isRpc))),
        ]);
    }

    /// <summary>Returns a message for each condition that is neither a known name nor a status code or range.</summary>
    public static IEnumerable<string> ProblemsIn(IReadOnlyList<string> list) =>
        Split(list)
            .Except([.. Names, .. UnmetNames], StringComparer.Ordinal)
            .Where(name => RangeOf(name) is null)
            .Select(name =>
                $"unsupported retry condition '{name}': use {string.Join(", ", Names)}, or a status from 400 to 599"
            );

    /// <summary>Returns whether a failure has a 4xx status, which does not count against the replica.</summary>
    public static bool IsClientError(FailureKind failure) => StatusOf(failure) < 500;

    /// <summary>Returns whether a failure is retried.</summary>
    public bool Matches(FailureKind failure) => Array.IndexOf(_failures, failure) >= 0;

    private static string[] Split(IReadOnlyList<string> list) =>
        string.Join(',', list)
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static bool IsMet(string condition, FailureKind failure, bool isRpc)
    {
        bool hasNoResponse = StatusOf(failure) is null;
        // A gRPC error travels in a response with HTTP status 200.
        int? status = isRpc ? null : StatusOf(failure);
        return condition switch
        {
            "5xx" => hasNoResponse || status >= 500,
            "gateway-error" => hasNoResponse || status >= 502,
            "reset" => hasNoResponse,
            "connect-failure" or "reset-before-request" => failure == FailureKind.ConnectFailure,
            "envoy-ratelimited" => failure == FailureKind.RateLimited,
            "unavailable" => isRpc && failure == FailureKind.Unavailable,
            "internal" => isRpc && failure == FailureKind.InternalError,
            _ => RangeOf(condition) is var (low, high) && status >= low && status <= high,
        };
    }

    /// <summary>Returns the HTTP status of a failure, or null if there was no response.</summary>
    private static int? StatusOf(FailureKind failure) =>
        failure switch
        {
            FailureKind.Unauthorized => 401,
            FailureKind.NotFound => 404,
            FailureKind.RateLimited => 429,
            FailureKind.InternalError => 500,
            FailureKind.Unavailable => 503,
            FailureKind.GatewayTimeout => 504,
            _ => null,
        };

    /// <summary>Parses an error status such as 503 or a range such as 500-504. Returns null for other text.</summary>
    private static (int Low, int High)? RangeOf(string condition)
    {
        string[] ends = condition.Split('-', 2);
        return
            int.TryParse(ends[0], NumberStyles.None, CultureInfo.InvariantCulture, out int low)
            && int.TryParse(ends[^1], NumberStyles.None, CultureInfo.InvariantCulture, out int high)
            && low >= 400
            && low <= high
            && high <= 599
            ? (low, high)
            : null;
    }
}
