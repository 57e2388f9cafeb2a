using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace Simulation.Server.Answers;

/// <summary>Reads JSON request bodies.</summary>
internal static class JsonRequest
{
    /// <summary>The maximum request size, about twenty times that of the largest bundled scenario.</summary>
    public const int BytesMax = 256 << 10;

    /// <summary>Returns the content of a request. If the request is invalid, sends an error and returns null.</summary>
    /// <param name="expected">A description of the required fields, for the error.</param>
    /// <param name="read">Reads the body. For another shape, it returns null or lets the element throw.</param>
    public static async Task<T?> ReadAsync<T>(
        HttpContext context,
        string expected,
        Func<JsonElement, T?> read
    )
        where T : class
    {
        int status = StatusCodes.Status400BadRequest;
        string problem = $"The request must be a JSON object with {expected}.";
        try
        {
            using JsonDocument document = await JsonDocument
                .ParseAsync(context.Request.Body, default, context.RequestAborted)
                .ConfigureAwait(false);
            if (read(document.RootElement) is { } content)
            {
                return content;
            }
        }
        catch (Exception failure)
            when (failure is JsonException or InvalidOperationException or KeyNotFoundException)
        {
            // The body has another shape, or a string is not valid Unicode.
        }
        catch (BadHttpRequestException failure)
            when (failure.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            status = failure.StatusCode;
            problem = $"The scenario is larger than {BytesMax >> 10} KB. Run it from a terminal instead.";
        }

        await JsonResponse.SendProblemAsync(context, status, problem).ConfigureAwait(false);
        return null;
    }
}
