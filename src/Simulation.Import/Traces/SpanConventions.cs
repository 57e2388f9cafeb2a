using System.Globalization;
using System.Text.RegularExpressions;

namespace Simulation.Import.Traces;

/// <summary>Interprets the attributes that give a span's kind, outcome and sampling probability.</summary>
internal static partial class SpanConventions
{
    /// <summary>The names of gRPC's status codes, by number.</summary>
    private static readonly string[] GrpcCodes = (
        "OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND ALREADY_EXISTS PERMISSION_DENIED "
        + "RESOURCE_EXHAUSTED FAILED_PRECONDITION ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL UNAVAILABLE "
        + "DATA_LOSS UNAUTHENTICATED"
    ).Split(' ');

    /// <summary>Returns the span's kind, or null if the kind is not a known one.</summary>
    public static SpanKind? KindOf(TagSet tags) =>
        tags[Tag.Kind]?.Trim().ToUpperInvariant().Replace("SPAN_KIND_", "", StringComparison.Ordinal) switch
        {
            "2" or "SERVER" => SpanKind.Server,
            "3" or "CLIENT" => SpanKind.Client,
            "4" or "PRODUCER" => SpanKind.Producer,
            "5" or "CONSUMER" => SpanKind.Consumer,
            null or "0" or "1" or "UNSPECIFIED" or "INTERNAL" => (tags[Tag.Database] ?? tags[Tag.Peer])
                is null
                ? SpanKind.Internal
                : SpanKind.Client,
            _ => null,
        };

    public static Outcome OutcomeOf(TagSet tags, bool hasTimeoutEvent)
    {
        int grpc = GrpcCodeOf(tags[Tag.GrpcStatus]);
        string? http = tags[Tag.HttpStatus] is [>= '1' and <= '5', _, _] code ? code : null;

        // The service worked if it rejected the request's arguments, although clients mark such spans as errors.
        if (
            http is ['4', _, _] and not ("408" or "429" or "499")
            || grpc is 3 or 5 or 6 or 7 or 9 or 11 or 16
        )
        {
            return Outcome.Success;
        }

        bool isFailure =
            tags[Tag.Status] is "2" or "STATUS_CODE_ERROR" or "ERROR" or "Error" or "error"
            || tags[Tag.Error] is not (null or "false" or "False")
            || http is ['5', _, _] or "408" or "429" or "499"
            || (http is null && tags[Tag.ResponseFlags] is not (null or "-"))
            || grpc is 2 or 4 or 8 or 12 or 13 or 14 or 15;
        if (!isFailure)
        {
            return Outcome.Success;
        }

        // A 504 response reports a timeout further downstream, not one of this call.
        bool isTimeout =
            grpc == 4
            || tags[Tag.ResponseFlags]?.Contains("UT", StringComparison.Ordinal) == true
            || (http is null && (hasTimeoutEvent || NamesTimeout(tags)));
        return isTimeout ? Outcome.Timeout : Outcome.Failure;
    }

    /// <summary>Returns whether the error attributes of a span or an event describe a timeout.</summary>
    public static bool NamesTimeout(TagSet tags) =>
        TimeoutText().IsMatch($"{tags[Tag.Error]};{tags[Tag.Exception]};{tags[Tag.ErrorMessage]}")
        || (tags[Tag.EventName] == "error" && TimeoutText().IsMatch(tags[Tag.EventMessage] ?? ""));

    /// <summary>Returns the exception type in a Zipkin annotation, which holds an event as JSON, or null.</summary>
    public static string? ExceptionIn(string? annotation) =>
        ExceptionType().Match(annotation ?? "") is { Success: true } type ? type.Value : null;

    /// <summary>Returns the value for <see cref="Span.SamplingProbability"/>.</summary>
    public static float SamplingOf(TagSet tags, string? traceState)
    {
        if (traceState is not null && Threshold().Match(traceState) is { Success: true } threshold)
        {
            // OpenTelemetry's rejection threshold is a 56-bit fraction without its trailing zeros.
            long rejected = Convert.ToInt64(threshold.Groups["digits"].Value.PadRight(14, '0'), 16);
            return (float)(((1L << 56) - rejected) / (double)(1L << 56));
        }

        return tags[Tag.SamplerType] switch
        {
            "ratelimiting" => float.NaN,
            "const" => 1,
            _ => float.TryParse(tags[Tag.SamplerParameter], CultureInfo.InvariantCulture, out float value)
            && value is > 0 and <= 1
                ? value
                : 0,
        };
    }

    /// <summary>Returns the number of a gRPC status that is written as a number or a name, or else -1.</summary>
    private static int GrpcCodeOf(string? status) =>
        status is null ? -1
        : int.TryParse(status, CultureInfo.InvariantCulture, out int number) ? number
        : Array.IndexOf(GrpcCodes, status.ToUpperInvariant());

    [GeneratedRegex(
        "time[d ]*out|deadline|(?:Task|Operation)Canceled",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex TimeoutText();

    [GeneratedRegex("""(?<="exception\.type": ?")[^"]+""")]
    private static partial Regex ExceptionType();

    [GeneratedRegex(@"\bot=(?:[^,]*;)?th:(?<digits>[0-9a-f]{1,14})\b")]
    private static partial Regex Threshold();
}
