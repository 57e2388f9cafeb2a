// Runs one query in a transaction for each request, and cancels it after the time in the setting Timeout.
using System.Diagnostics;
using Npgsql;

var builder = WebApplication.CreateBuilder(args);
builder.Logging.ClearProviders();
var app = builder.Build();
var timeout = app.Configuration.GetValue("Timeout", TimeSpan.FromSeconds(30));
app.MapPost("/reports", async () =>
{
    await using var connection = new NpgsqlConnection(app.Configuration["Database"]);
    await connection.OpenAsync();
    await using NpgsqlTransaction transaction = await connection.BeginTransactionAsync();
    await using var command = new NpgsqlCommand(app.Configuration["Query"], connection);
    using var deadline = new CancellationTokenSource(timeout);
    var clock = Stopwatch.StartNew();
    try
    {
        await command.ExecuteNonQueryAsync(deadline.Token);
        await transaction.CommitAsync();
    }
    catch (OperationCanceledException)
    {
        return;
    }

    if (clock.Elapsed > timeout + TimeSpan.FromSeconds(10))
    {
        Console.WriteLine($"A query ignored its cancellation, and finished after {clock.Elapsed}.");
    }
});
Console.WriteLine("Started.");
app.Run();
