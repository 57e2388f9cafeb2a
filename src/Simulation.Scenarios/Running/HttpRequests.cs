using System.Text.Json;
using System.Text.Json.Nodes;
using Simulation.Histories;
using Simulation.Language.Format;

namespace Simulation.Scenarios.Running;

/// <summary>Interprets the responses to HTTP requests, for real and simulated services.</summary>
internal static class HttpRequests
{
    private const int NotFound = 404;

    /// <summary>The statuses that RFC 9110, section 15.5, defines as a refusal to process the request.</summary>
    /// <remarks>
    /// Redirects are not listed, because a server may send one after it has applied a POST. Neither are 404, 409 and
    /// 422, whose definitions do not rule out an effect, or 408, which gateways also send for a backend's timeout.
    /// </remarks>
    private static readonly int[] RejectionStatuses =
    [
        400,
        401,
        403,
        405,
        407,
        411,
        412,
        413,
        414,
        415,
        421,
        426,
    ];

    /// <summary>Returns whether a status means that the request took effect.</summary>
    public static bool IsSuccess(this RealRequestOptions request, int status) =>
        request.Success.Count > 0
            ? request.Success.Contains(status)
            : status is >= 200 and < 300
                && !request.Mismatch.Contains(status)
                && !request.Refused.Contains(status);

    /// <summary>Returns whether the status of a read means that the key has no value.</summary>
    public static bool IsMissingKey(this RealRequestOptions read, int status) =>
        status == NotFound && !read.Refused.Contains(NotFound);

    /// <summary>Returns whether an error status guarantees that the request had no effect.</summary>
    public static bool IsRefusal(this RealRequestOptions request, int status) =>
        request.Refused.Contains(status) || RejectionStatuses.Contains(status);

    /// <summary>Returns the nil, number or list at the request's <c>value</c> path, or null if there is none.</summary>
    public static Value? ValueIn(this RealRequestOptions request, string response)
    {
        try
        {
            return ToValue(Select(response, request.Value));
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or FormatException)
        {
            return null;
        }
    }

    /// <summary>Returns the part of a JSON text at a dotted path. A missing property gives null.</summary>
    /// <exception cref="JsonException">The text is not JSON.</exception>
    /// <exception cref="InvalidOperationException">The path leads through a value that is not an object.</exception>
    public static JsonNode? Select(string json, string? path) =>
        (path ?? "")
            .Split('.', StringSplitOptions.RemoveEmptyEntries)
            .Aggregate(JsonNode.Parse(json), (found, name) => found?[name]);

    private static Value ToValue(JsonNode? node) =>
        node switch
        {
            null => default,
            JsonArray items => Value.Of([.. items.Select(ToValue)]),
            _ => Value.Of(node.GetValue<long>()),
        };
}
