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

        await app.RunAsync();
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
internal sealed class BooksController : ControllerBase
{
    [HttpGet("{page?}")]
    public OkResult List() => Ok();

    [Authorize]
    [HttpGet("/mine")]
    public OkResult Mine() => Ok();
}
