using System.Net.Http.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

/// <summary>
/// A worker that is paused still believes that it holds a lease after another worker has taken it over. With fencing
/// tokens, the storage rejects the former holder's writes.
/// </summary>
public sealed class LeaseTests
{
    private static readonly TimeSpan LeaseDuration = TimeSpan.FromSeconds(3);

    [Fact, Trait("sample", "bug")]
    public Task Two_nodes_write_under_one_lease() =>
        Simulate.Run(seeds: 20, argument: false, CompeteForLease);

    [Fact, Trait("sample", "fix")]
    public Task Fencing_rejects_the_former_holder() =>
        Simulate.Run(seeds: 20, argument: true, CompeteForLease);

    private static async Task CompeteForLease(Lab lab, bool usesFencing)
    {
        lab.Node("storage", Storage).Env("Fencing", usesFencing.ToString());
        lab.Node("worker", Worker).On("w1", "w2");
        lab.Faults.Swarm(until: TimeSpan.FromSeconds(40), "pause", "partition", "latency");

        await Task.Delay(TimeSpan.FromSeconds(45));
        using var http = new HttpClient();
        long[] tokens = (await http.GetFromJsonAsync<long[]>("http://storage:8080/writes"))!;
        Assert.NotEmpty(tokens);
        Assert.Equal(tokens.Order(), tokens);
    }

    /// <summary>Grants leases with increasing tokens, and records the token of each accepted write.</summary>
    private static Task Storage()
    {
        bool usesFencing = bool.Parse(Environment.GetEnvironmentVariable("Fencing")!);
        (long token, DateTime expiry) = (0, DateTime.MinValue);
        List<long> writes = [];
        WebApplication app = Web.CreateServer();
        app.MapGet("/writes", () => writes);
        app.MapPost("/lease", () =>
        {
            if (DateTime.UtcNow < expiry)
            {
                return Results.Conflict();
            }

            expiry = DateTime.UtcNow + LeaseDuration;
            return Results.Ok(++token);
        });
        app.MapPost("/writes/{writer}", (long writer) =>
        {
            if (usesFencing && writer < token)
            {
                return Results.Conflict();
            }

            writes.Add(writer);
            Console.WriteLine($"accepted a write with token {writer}; the latest lease is {token}");
            return Results.Ok();
        });
        return app.RunAsync();
    }

    private static async Task Worker()
    {
        using HttpClient http = Web.CreateClient();
        while (true)
        {
            DateTime expiry = DateTime.UtcNow + LeaseDuration;
            long? token = await TryAcquire(http);
            while (token is not null && DateTime.UtcNow + TimeSpan.FromSeconds(1) < expiry)
            {
                // The lease was valid at the check, but the process may stop for any time while it prepares the write.
                await Task.Delay(500);
                await http.TrySend(HttpMethod.Post, $"http://storage:8080/writes/{token}");
            }

            await Task.Delay(Random.Shared.Next(200, 800));
        }
    }

    private static async Task<long?> TryAcquire(HttpClient http)
    {
        try
        {
            using HttpResponseMessage response = await http.PostAsync("http://storage:8080/lease", null);
            return response.IsSuccessStatusCode ? await response.Content.ReadFromJsonAsync<long>() : null;
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException)
        {
            return null;
        }
    }
}
