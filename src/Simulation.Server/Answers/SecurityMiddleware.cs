using System.Net;
using Microsoft.AspNetCore.Http;
using Simulation.Server.Lab;

namespace Simulation.Server.Answers;

/// <summary>
/// Middleware that checks the host, user, origin and method of every request, and sets the security headers of
/// every response.
/// </summary>
internal sealed class SecurityMiddleware(ServerOptions options, OwnerCheck owner)
{
    /// <summary>The path of the scenario editor. POST is allowed only below it.</summary>
    public const string WorkbenchRoot = "/new";

    private const string OpenerPolicy = "Cross-Origin-Opener-Policy";

    /// <summary>
    /// The content security policy of the server's own pages. Allows only its own files and no inline script
    /// or style.
    /// </summary>
    private const string DefaultPolicy =
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self' data:; "
        + "base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    /// <summary>
    /// The content security policy of stored reports, which have inline scripts and are untrusted. They run
    /// in a sandbox that can neither read other pages nor send requests.
    /// </summary>
    private const string ReportPolicy =
        "sandbox allow-scripts; default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; "
        + "img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /// <summary>Sets the headers for a page that comes from a results folder.</summary>
    /// <remarks>Browsers refuse to show a sandboxed page that also has a restrictive opener policy.</remarks>
    public static void Sandbox(HttpResponse response)
    {
        response.Headers.ContentSecurityPolicy = ReportPolicy;
        response.Headers[OpenerPolicy] = "unsafe-none";
    }

    /// <summary>Rejects forbidden requests and passes on the others.</summary>
    public async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        HttpResponse response = context.Response;
        response.Headers.ContentSecurityPolicy = DefaultPolicy;
        response.Headers.XContentTypeOptions = "nosniff";
        response.Headers.XFrameOptions = "DENY";
        response.Headers["Referrer-Policy"] = "no-referrer";
        response.Headers[OpenerPolicy] = "same-origin";
        response.Headers["Cross-Origin-Resource-Policy"] = "same-origin";
        response.Headers.CacheControl = "no-store";
        if (!IsKnownHost(context.Request.Host))
        {
            await ErrorPage
                .WriteAsync(
                    context,
                    StatusCodes.Status403Forbidden,
                    "Host not allowed",
                    "This server accepts only local requests. Use 127.0.0.1 or localhost in the address."
                )
                .ConfigureAwait(false);
        }
        else if (!context.Request.Path.StartsWithSegments("/assets") && !owner.Admits(context))
        {
            await RefuseStrangerAsync(context).ConfigureAwait(false);
        }
        else if (IsForWorkbench(context.Request))
        {
            await PassSameOriginJsonAsync(context, next).ConfigureAwait(false);
        }
        else if (!HttpMethods.IsGet(context.Request.Method) && !HttpMethods.IsHead(context.Request.Method))
        {
            response.Headers.Allow = "GET, HEAD";
            await ErrorPage
                .WriteAsync(
                    context,
                    StatusCodes.Status405MethodNotAllowed,
                    "Method not allowed",
                    "This address is read-only. It accepts only GET and HEAD requests."
                )
                .ConfigureAwait(false);
        }
        else if (IsCrossSiteFetch(context.Request))
        {
            await RefuseCrossSiteAsync(context).ConfigureAwait(false);
        }
        else
        {
            await PassAsync(context, next).ConfigureAwait(false);
        }
    }

    private static Task RefuseStrangerAsync(HttpContext context) =>
        ErrorPage.WriteAsync(
            context,
            StatusCodes.Status403Forbidden,
            "Token needed",
            "Open the address that 'simlab serve' printed in its terminal. It ends with '?token='."
        );

    private static Task RefuseCrossSiteAsync(HttpContext context) =>
        ErrorPage.WriteAsync(
            context,
            StatusCodes.Status403Forbidden,
            "Cross-site request refused",
            "This request came from another site's page."
        );

    private bool IsForWorkbench(HttpRequest request) =>
        HttpMethods.IsPost(request.Method)
        && options.OpenWorkbench is not null
        && request.Path.StartsWithSegments(WorkbenchRoot);

    /// <summary>
    /// Passes on a POST only if it is same-origin JSON, to prevent CSRF. Another site's form cannot send
    /// JSON, and its scripts would need a CORS permission that this server never grants.
    /// </summary>
    private async Task PassSameOriginJsonAsync(HttpContext context, RequestDelegate next)
    {
        HttpRequest request = context.Request;
        string site = request.Headers["Sec-Fetch-Site"].ToString();
        string origin = request.Headers.Origin.ToString();
        bool isSameOrigin =
            site is "" or "same-origin"
            && (origin.Length == 0 || origin == $"{request.Scheme}://{request.Host}");
        if (!isSameOrigin)
        {
            await RefuseCrossSiteAsync(context).ConfigureAwait(false);
        }
        else if (!request.HasJsonContentType())
        {
            await ErrorPage
                .WriteAsync(
                    context,
                    StatusCodes.Status415UnsupportedMediaType,
                    "Unsupported content type",
                    "The content type must be application/json."
                )
                .ConfigureAwait(false);
        }
        else
        {
            await PassAsync(context, next).ConfigureAwait(false);
        }
    }

    private async Task PassAsync(HttpContext context, RequestDelegate next)
    {
        try
        {
            await next(context).ConfigureAwait(false);
        }
        catch (Exception abandoned)
            when (abandoned is OperationCanceledException or IOException
                && context.RequestAborted.IsCancellationRequested
            )
        {
            // The client disconnected.
        }
        catch (Exception failure)
        {
            options.Complain($"{context.Request.Path}: {failure.Message.ReplaceLineEndings(" ")}");
            if (context.Response.HasStarted)
            {
                context.Abort();
                return;
            }

            await ErrorPage
                .WriteAsync(
                    context,
                    StatusCodes.Status500InternalServerError,
                    "Server error",
                    failure is IOException or InvalidDataException or UnauthorizedAccessException
                        ? failure.Message
                        : "This is a bug in simlab. See the terminal of 'simlab serve' for details."
                )
                .ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Prevents DNS rebinding by accepting only loopback host names when the server listens on loopback.
    /// </summary>
    private bool IsKnownHost(HostString host) =>
        !IPAddress.IsLoopback(options.Address)
        || string.Equals(host.Host, "localhost", StringComparison.OrdinalIgnoreCase)
        || (
            IPAddress.TryParse(host.Host.Trim('[', ']'), out IPAddress? address)
            && IPAddress.IsLoopback(address)
        );

    /// <summary>Another site may link to this server, but may not fetch or embed its pages.</summary>
    private static bool IsCrossSiteFetch(HttpRequest request) =>
        request.Headers["Sec-Fetch-Site"] == "cross-site" && request.Headers["Sec-Fetch-Mode"] != "navigate";
}
