using System.Runtime.Caching;
using Microsoft.EntityFrameworkCore;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Corpus;

/// <summary>EF Core, serializers and caches.</summary>
public static class DataPrograms
{
    public static Task SqliteFile() =>
        Store(new DbContextOptionsBuilder<Shop>().UseSqlite("Data Source=shop.db").Options);

    public static Task InMemoryKeys() =>
        Store(new DbContextOptionsBuilder<Shop>().UseInMemoryDatabase("shop").Options);

    public static void SqliteSharedMemory()
    {
        var connection = new Microsoft.Data.Sqlite.SqliteConnection(
            "Data Source=shop;Mode=Memory;Cache=Shared"
        );
        connection.Open();
        var command = connection.CreateCommand();
        command.CommandText = "create table if not exists visits(n); insert into visits values (1)";
        command.ExecuteNonQuery();
        Pause();
        command.CommandText = "select count(*) from visits";
        WriteLine($"visits: {command.ExecuteScalar()}");
    }

    public static void NewtonsoftDefaults()
    {
        WriteLine(JsonConvert.SerializeObject(new { ItemCount = 1 }));
        var settings = new JsonSerializerSettings
        {
            ContractResolver = new CamelCasePropertyNamesContractResolver(),
        };
        JsonConvert.DefaultSettings = () => settings;
        Pause();
        WriteLine(
            $"{JsonConvert.SerializeObject(new { ItemCount = 1 })}; own: {JsonConvert.DefaultSettings() == settings}"
        );
    }

    public static async Task NewerSystemTextJson()
    {
        var options = new System.Text.Json.JsonSerializerOptions
        {
            PropertyNamingPolicy = System.Text.Json.JsonNamingPolicy.KebabCaseUpper,
        };
        WriteLine($"version: {options.GetType().Assembly.GetName().Version.Major}");
        await using var app = await Serve(app =>
            app.MapPost("/", (Product product) => Results.Json(product, options))
        );
        var response = await app.Client().PostAsJsonAsync("/", new Product { Id = 1, Name = "tea" }, options);
        WriteLine(await response.Content.ReadAsStringAsync());
    }

    public static async Task DefaultMemoryCache()
    {
        var (cache, owner) = (MemoryCache.Default, Unique());
        WriteLine($"entries: {cache.GetCount()}");
        cache.Set("owner", owner, DateTimeOffset.UtcNow.AddHours(1));
        cache.Set("short", 1, DateTimeOffset.UtcNow.AddMilliseconds(100));
        WriteLine(
            $"expired: {await Eventually(() => cache.Get("short") is null)}; own: {owner.Equals(cache.Get("owner"))}"
        );
    }

    private static async Task Store(DbContextOptions<Shop> options)
    {
        await using var shop = new Shop(options);
        WriteLine($"created: {await shop.Database.EnsureCreatedAsync()}");
        foreach (var name in new[] { "tea", "milk" })
        {
            shop.Add(new Product { Name = name });
            await shop.SaveChangesAsync();
            Pause();
        }
        await using var reader = new Shop(options);
        WriteLine(
            Join(
                await reader
                    .Products.OrderBy(product => product.Id)
                    .Select(product => product.Id + " " + product.Name)
                    .ToListAsync()
            )
        );
    }
}

public sealed class Product
{
    public int Id { get; set; }

    public string Name { get; set; }
}

public sealed class Shop(DbContextOptions<Shop> options) : DbContext(options)
{
    public DbSet<Product> Products => Set<Product>();
}
