// Sells numbered seats under a Redis lock, and caches their prices in Redis.
using Npgsql;
using StackExchange.Redis;

var app = WebApplication.Create(args);
IDatabase redis = (await ConnectionMultiplexer.ConnectAsync(app.Configuration["Redis"]!)).GetDatabase();

var seats = new Seats(redis, app.Configuration.GetValue<bool>("Fenced"));
app.MapPost("/seats", seats.Sell);

if (app.Configuration.GetConnectionString("Prices") is { } database)
{
    var prices = new Prices(
        NpgsqlDataSource.Create(database),
        redis,
        app.Configuration.GetValue<bool>("Versioned")
    );
    await prices.CreateTable();
    app.MapGet("/prices/{name}", async (string name) => new { Price = await prices.Read(name) });
    app.MapPut("/prices/{name}/{price:long}", prices.Write);
}

app.Run();
