using System.Text.Json;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Simulation.TestApplication;

/// <summary>A site with routes in several styles. Two of its pages call the site in the variable Backend.</summary>
internal static class PageCases
{
    private static readonly HttpClient Client = new();

    public static async Task ServeAsync(bool onlyListsRoutes)
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddRazorComponents();
        if (builder.Configuration.GetValue<bool>("Controllers"))
        {
            builder.Services.AddControllers();
        }

        WebApplication app = builder.Build();
        RouteGroupBuilder site = app.MapGroup("/site").WithTags(onlyListsRoutes ? "listed" : "served");
        await Task.Yield();
        site.MapGet("/", () => "home");
        site.MapGet("streamed", () => new RazorComponentResult<StreamedPage>());
        MapStock(site.MapGroup("stock"));
        site.MapGroup("admin").RequireAuthorization().MapGet("users", () => "");
        if (onlyListsRoutes)
        {
            foreach (
                Endpoint endpoint in ((IEndpointRouteBuilder)app).DataSources.SelectMany(one => one.Endpoints)
            )
            {
                Console.WriteLine(((RouteEndpoint)endpoint).RoutePattern.RawText);
            }

            return;
        }

        MapAccount(app);
        if (app.Configuration["Extra"] is { } extra)
        {
            app.MapGet(extra, () => "");
            app.MapFallback(() => "not found");
        }

        if (app.Configuration["Polled"] is { } polled)
        {
            _ = PollAsync(new Uri(polled + "/site"));
        }

        if (app.Configuration.GetValue<bool>("Controllers"))
        {
            app.MapControllers();
        }

        await app.RunAsync();
    }

    private static void MapAccount(WebApplication app)
    {
        app.MapPost("/login", (HttpResponse response) => response.Cookies.Append("session", "s1"));
        app.MapGet("/balance", ([FromHeader] string authorization) => authorization == "t" ? 0.00m : 1);
        app.MapPatch(
            "/orders/{name}",
            (string name, [FromHeader] Guid key, [FromBody] JsonElement order, HttpRequest request) =>
            {
                Console.WriteLine($"{key} {name} {order}");
                return request.Cookies["session"] == "s1"
                    ? Results.Ok(new { name, order })
                    : Results.Unauthorized();
            }
        );
    }

    private static async Task PollAsync(Uri page)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(700));
        while (await timer.WaitForNextTickAsync())
        {
            _ = Client.GetStringAsync(page);
        }
    }

    private static void MapStock(RouteGroupBuilder stock)
    {
        stock.MapGet("", CallBackendAsync);
        stock.MapGet("{id:int}", (int id) => id);
        stock.MapGet("search", (int size) => size);
        stock.MapPost("orders", [Authorize] () => "");
    }

    private static Task<string> CallBackendAsync() =>
        Client.GetStringAsync(new Uri(Environment.GetEnvironmentVariable("Backend") + "/site"));

    [StreamRendering]
    private sealed class StreamedPage : ComponentBase
    {
        protected override async Task OnInitializedAsync()
        {
            await Task.Delay(50);
            await CallBackendAsync();
        }
    }
}

/// <summary>A controller whose routes import must find.</summary>
[Microsoft.AspNetCore.Mvc.Route("api/[controller]")]
public sealed class BooksController : ControllerBase
{
    /// <summary>Needs no login.</summary>
    [HttpGet("{page?}")]
    public OkResult List() => Ok();

    /// <summary>Needs a login.</summary>
    [Authorize]
    [HttpGet("/mine")]
    public OkResult Mine() => Ok();
}
