using StackExchange.Redis;

var builder = WebApplication.CreateBuilder(args);
builder.AddNpgsqlDataSource("orders");
builder.AddRedisClient("cache");
builder.AddRabbitMQClient("bus");
builder.Services.AddSingleton<Orders>();

bool usesOutbox = builder.Configuration.GetValue<bool>("Outbox");
if (usesOutbox)
{
    builder.Services.AddHostedService<OutboxRelay>();
}

var app = builder.Build();
var orders = app.Services.GetRequiredService<Orders>();
await orders.CreateTables();

app.MapGet("/", (IConnectionMultiplexer cache) => cache.GetDatabase().StringIncrementAsync("visits"));
app.MapGet("/orders", orders.Count);
app.MapPost("/orders/{id}", (long id) =>
    usesOutbox ? orders.PlaceWithOutbox(id) : orders.PlaceWithDualWrite(id)
);
app.Run();
