using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Real.Adapters;

namespace Manual;

/// <summary>
/// An example of a user-written client. It implements registers with Redis inline commands.
/// </summary>
public sealed class InlineClient : IRealClient
{
    public IReadOnlyList<KvFunction> Functions => [KvFunction.Read, KvFunction.Write];

    public async Task<Answer> Ask(RealTarget target, Demand demand, CancellationToken timeout)
    {
        if (demand.Function == KvFunction.Write)
        {
            await Send(target, $"HSET {target.Prefix} {demand.Key} {demand.Argument}", timeout);
            return Answer.Succeeded();
        }

        string? read = await Send(target, $"HGET {target.Prefix} {demand.Key}", timeout);
        return Answer.Succeeded(
            read is null ? Value.Nil : Value.Of(long.Parse(read, CultureInfo.InvariantCulture))
        );
    }

    public Task Remove(RealTarget target) => Send(target, "DEL " + target.Prefix, CancellationToken.None);

    private static async Task<string?> Send(RealTarget target, string command, CancellationToken timeout)
    {
        using TcpClient connection = new();
        await connection.ConnectAsync(target.Address, timeout);
        await connection.GetStream().WriteAsync(Encoding.UTF8.GetBytes(command + "\r\n"), timeout);
        using StreamReader reader = new(connection.GetStream());
        return await reader.ReadLineAsync(timeout) switch
        {
            "$-1" or [':', ..] => null,
            ['$', ..] => await reader.ReadLineAsync(timeout),
            var other => throw new IOException(other ?? "the connection ended"),
        };
    }
}
