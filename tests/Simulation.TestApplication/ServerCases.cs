using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Npgsql;

namespace Simulation.TestApplication;

/// <summary>Clients of PostgreSQL and Redis. The connection string decides which.</summary>
internal static class ServerCases
{
    /// <summary>
    /// Runs steps such as <c>a 1.5 commit</c>, in which the session a sends a query at 1.5 s or as soon as it can.
    /// Logs the first value of each result.
    /// </summary>
    public static Task RunScriptAsync(string server, string[] steps)
    {
        var clock = Stopwatch.StartNew();
        return Task.WhenAll(
            steps
                .Select(step => step.Split(' ', 3))
                .GroupBy(step => step[0])
                .Select(async own =>
                {
                    using var session = new Session(server);
                    foreach (string[] step in own)
                    {
                        TimeSpan wait =
                            TimeSpan.FromSeconds(double.Parse(step[1], CultureInfo.InvariantCulture))
                            - clock.Elapsed;
                        await Task.Delay(wait > TimeSpan.Zero ? wait : TimeSpan.Zero);
                        Console.WriteLine($"{own.Key}: {await session.TryAsync(step[2])}");
                    }
                })
        );
    }

    /// <summary>Runs eight clients whose transfers deadlock, and logs the number of each outcome.</summary>
    public static async Task ContendAsync(string server, int transfers)
    {
        using var setup = new Session(server);
        await setup.QueryAsync("create table accounts as select generate_series(0, 7) id, 0 balance");
        List<string> outcomes = [];
        await Task.WhenAll(
            Enumerable
                .Range(0, 8)
                .Select(async _ =>
                {
                    using var session = new Session(server);
                    const string Update =
                        "update accounts set balance = balance + {0} where id = {1} returning now(), random()";
                    for (int count = 0; count < transfers; count++)
                    {
                        await session.QueryAsync("begin");
                        await session.TryAsync(string.Format(null, Update, 1, Random.Shared.Next(8)));
                        string second = await session.TryAsync(
                            string.Format(null, Update, -1, Random.Shared.Next(8))
                        );
                        await session.QueryAsync("commit");
                        lock (outcomes)
                        {
                            outcomes.Add(
                                second.StartsWith("error", StringComparison.Ordinal) ? second : "done"
                            );
                        }
                    }
                })
        );
        Console.WriteLine(string.Join(' ', outcomes.CountBy(outcome => outcome).OrderBy(one => one.Key)));
    }

    /// <summary>Stores the number in each POST request. It stores a multiple of the setting Twice two times.</summary>
    public static void ServeOrders(string server)
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        WebApplication app = builder.Build();
        int twice = app.Configuration.GetValue("Twice", int.MaxValue);
        Stack<Session> idle = [];
        bool hasTable = false;
        app.MapPost("/{number:long}", async (long number) =>
        {
            Session session = idle.TryPop(out Session? open) ? open : new Session(server);
            if (session.IsPostgres && !hasTable)
            {
                await session.QueryAsync("create table if not exists orders (number bigint)");
                hasTable = true;
            }

            for (int count = number % twice == 0 ? 2 : 1; count > 0; count--)
            {
                await session.QueryAsync(
                    session.IsPostgres ? $"insert into orders values ({number})" : $"RPUSH orders {number}"
                );
            }

            session.Release(idle.Push);
        });
        app.Run();
    }

    /// <summary>Runs the lines of the setting Start, and then those of Write for each POST request.</summary>
    public static async Task ServeStepsAsync()
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        WebApplication app = builder.Build();
        string server = app.Configuration["Server"]!;
        ConcurrentStack<Session> idle = [];
        async Task RunAsync(string setting, string value)
        {
            Session session = idle.TryPop(out Session? open) ? open : new Session(server);
            string lines = app.Configuration[setting] ?? "";
            foreach (string line in lines.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            {
                await session.QueryAsync(line.Replace("@value", value, StringComparison.Ordinal));
            }

            session.Release(idle.Push);
        }

        await RunAsync("Start", "");
        app.MapPost("/{value}", (string value) => RunAsync("Write", value));
        await app.RunAsync();
    }

    /// <summary>A connection that opens on first use, and again after it has broken.</summary>
    private sealed class Session(string server) : IDisposable
    {
        private NpgsqlConnection? _postgres;
        private TcpClient? _redis;
        private StreamReader? _replies;

        public bool IsPostgres => server.Contains("Host=", StringComparison.Ordinal);

        public async Task<string> TryAsync(string query)
        {
            try
            {
                return await QueryAsync(query);
            }
            catch (Exception failure) when (failure is NpgsqlException or IOException or SocketException)
            {
                return "error " + ((failure as PostgresException)?.SqlState ?? failure.Message);
            }
        }

        public async Task<string> QueryAsync(string query)
        {
            if (!IsPostgres)
            {
                return await CallRedisAsync(query);
            }

            if (_postgres?.State != System.Data.ConnectionState.Open)
            {
                _postgres = new NpgsqlConnection("Pooling=false;" + server);
                await _postgres.OpenAsync();
            }

            // *N* expands to N characters.
            string[] parts = query.Split('*');
            bool isLong = parts.Length == 3 && parts[1].All(char.IsAsciiDigit);
            string sql = isLong
                ? parts[0] + new string('x', int.Parse(parts[1], CultureInfo.InvariantCulture)) + parts[2]
                : query;
            await using var command = new NpgsqlCommand(sql, _postgres);
            string value = Convert.ToString(
                await command.ExecuteScalarAsync(),
                CultureInfo.InvariantCulture
            )!;
            return value.Length > 1_000 ? $"{value.Length} characters" : value;
        }

        /// <summary>Returns the connection to Npgsql's pool if it has one, and else keeps the session.</summary>
        public void Release(Action<Session> keep)
        {
            if (server.Contains("Pooling=true", StringComparison.Ordinal))
            {
                Dispose();
            }
            else
            {
                keep(this);
            }
        }

        public void Dispose()
        {
            _postgres?.Dispose();
            _replies?.Dispose();
            _redis?.Dispose();
        }

        private async Task<string> CallRedisAsync(string command)
        {
            TcpClient client = _redis ?? new TcpClient();
            if (_redis is null)
            {
                await client.ConnectAsync(server.Split(':')[0], 6379);
                _replies = new StreamReader(client.GetStream());
            }

            _redis = null;
            await client.GetStream().WriteAsync(Encoding.UTF8.GetBytes(command + "\r\n"));
            string reply = await ReadReplyAsync();
            _redis = client;
            return reply;
        }

        private async Task<string> ReadReplyAsync()
        {
            string line = await _replies!.ReadLineAsync() ?? throw new IOException("closed");
            List<string> items = [];
            for (
                int count = line[0] == '*' ? int.Parse(line[1..], CultureInfo.InvariantCulture) : 0;
                count > 0;
                count--
            )
            {
                items.Add(await ReadReplyAsync());
            }

            return line switch
            {
                ['-', ..] => throw new IOException(line[1..]),
                "$-1" or "*-1" or "_" => "nil",
                ['$', ..] => (await _replies.ReadLineAsync())!,
                ['*', ..] => string.Join(' ', items),
                _ => line[1..],
            };
        }
    }
}
