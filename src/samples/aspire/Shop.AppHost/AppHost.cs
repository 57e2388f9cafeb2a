var builder = DistributedApplication.CreateBuilder(args);

var orders = builder.AddPostgres("db").AddDatabase("orders");
var cache = builder.AddRedis("cache");
var bus = builder.AddRabbitMQ("bus");

var api = builder
    .AddProject<Projects.Api>("api")
    .WithHttpEndpoint()
    .WithExternalHttpEndpoints()
    .WithEnvironment("Outbox", "false")
    .WithReference(orders)
    .WithReference(cache)
    .WithReference(bus)
    .WaitFor(orders)
    .WaitFor(bus);

builder.AddProject<Projects.Worker>("worker").WithReference(orders).WithReference(bus).WaitFor(api);

builder.Build().Run();
