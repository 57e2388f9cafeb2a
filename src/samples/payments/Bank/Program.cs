// Records payments with EF Core. With Deduplicate=true, a repeated request for an order pays nothing.
using Microsoft.EntityFrameworkCore;

var builder = WebApplication.CreateBuilder(args);
string database = builder.Configuration.GetConnectionString("Ledger") ?? "Data Source=ledger.db";
builder.Services.AddDbContext<Ledger>(options => options.UseSqlite(database));

var app = builder.Build();
using (IServiceScope scope = app.Services.CreateScope())
{
    scope.ServiceProvider.GetRequiredService<Ledger>().Database.EnsureCreated();
}

bool deduplicates = app.Configuration.GetValue<bool>("Deduplicate");
app.MapPost("/payments/{order:long}", async (long order, Ledger ledger) =>
{
    string key = deduplicates ? $"order-{order}" : Guid.NewGuid().ToString();
    int added = await ledger.Database.ExecuteSqlAsync(
        $"INSERT INTO Payments (Id, OrderId) VALUES ({key}, {order}) ON CONFLICT DO NOTHING"
    );
    app.Logger.LogInformation("Order {Order}: {Result}", order, added == 1 ? "paid" : "already paid");

    // The card network takes a while to confirm the payment.
    await Task.Delay(Random.Shared.Next(100, 900));
    return Results.Ok();
});
app.MapGet("/payments/duplicates", (Ledger ledger) =>
    ledger
        .Payments.GroupBy(payment => payment.OrderId)
        .Where(payments => payments.Count() > 1)
        .Select(payments => payments.Key)
        .ToListAsync()
);
app.MapGet("/payments/count", (Ledger ledger) => ledger.Payments.CountAsync());
app.Run();

internal sealed record Payment(string Id, long OrderId);

internal sealed class Ledger(DbContextOptions<Ledger> options) : DbContext(options)
{
    public DbSet<Payment> Payments => Set<Payment>();
}
