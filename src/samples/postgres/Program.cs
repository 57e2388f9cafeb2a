// Stores orders and deposits with EF Core. With Atomic=true, the database adds a deposit to the balance.
using Microsoft.EntityFrameworkCore;

var builder = WebApplication.CreateBuilder(args);
string? database = builder.Configuration.GetConnectionString("Shop");
builder.Services.AddDbContext<Shop>(options => options.UseNpgsql(database));

var app = builder.Build();
using (IServiceScope scope = app.Services.CreateScope())
{
    scope.ServiceProvider.GetRequiredService<Shop>().Database.EnsureCreated();
}

bool isAtomic = app.Configuration.GetValue<bool>("Atomic");
app.MapPost("/deposits/{amount:long}", async (long amount, Shop shop) =>
{
    await using var transaction = await shop.Database.BeginTransactionAsync();
    if (isAtomic)
    {
        await shop.Accounts.ExecuteUpdateAsync(set =>
            set.SetProperty(one => one.Balance, one => one.Balance + amount)
        );
    }
    else
    {
        // Under READ COMMITTED, another transaction can change the balance between this read and the write.
        Account account = await shop.Accounts.SingleAsync();
        account.Balance += amount;
    }

    shop.Deposits.Add(new Deposit(Id: 0, amount));
    await shop.SaveChangesAsync();
    await transaction.CommitAsync();
});
app.MapGet("/balance", async (Shop shop) => (await shop.Accounts.SingleAsync()).Balance);
app.MapPost("/orders/{number:long}", async (long number, Shop shop) =>
{
    shop.Orders.Add(new Order(Id: 0, number));
    await shop.SaveChangesAsync();
});
app.MapGet("/orders", (Shop shop) => shop.Orders.Select(order => order.Number).ToListAsync());
app.Run();

internal sealed record Order(long Id, long Number);

internal sealed record Deposit(long Id, long Amount);

internal sealed class Account
{
    public long Id { get; set; }

    public long Balance { get; set; }
}

internal sealed class Shop(DbContextOptions<Shop> options) : DbContext(options)
{
    public DbSet<Order> Orders => Set<Order>();

    public DbSet<Deposit> Deposits => Set<Deposit>();

    public DbSet<Account> Accounts => Set<Account>();

    protected override void OnModelCreating(ModelBuilder model) =>
        model.Entity<Account>().HasData(new Account { Id = 1 });
}
