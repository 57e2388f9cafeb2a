using System.Net;
using Npgsql;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Quantities;
using Simulation.Language.Format;
using Simulation.Real.Adapters;

namespace Simulation.Real.Tests;

/// <summary>Tests that values are padded to the workload's value size and still round-trip.</summary>
public sealed class ValuePaddingTests
{
    private const int Size = 3_000;

    [Theory]
    [InlineData(7)]
    [InlineData(-1_234_567)]
    public void Padded_value_has_the_configured_size_and_round_trips(long number)
    {
        string text = new ValuePadding(new ByteSize(Size)).Pad(Value.Of(number));

        Assert.Equal(Size, text.Length);
        Assert.Equal(number, ValuePadding.ParseNumber(text));
    }

    [SlowTheory]
    [InlineData(RealLanguage.Redis)]
    [InlineData(RealLanguage.Postgres)]
    public async Task Server_stores_the_full_padded_value(RealLanguage speaks)
    {
        using TestFolder folder = new();
        await using Server server = await Server.Start(speaks, folder);
        AdapterSettings setting = new()
        {
            Options = new RealOptions { Speaks = speaks, Nodes = [] },
            Address = new IPEndPoint(IPAddress.Loopback, server.Port),
            Prefix = "sized",
            IsStartedBySimlab = true,
            Functions = [KvFunction.Read, KvFunction.Write, KvFunction.Cas],
            KeyCount = 1,
            Connections = 1,
            ValueSize = new ByteSize(Size),
        };
        await using Adapter adapter = AdapterCatalog.Create(setting);
        await adapter.Prepare();

        await adapter.Execute(new Demand(KvFunction.Write, "k0", Value.Of(1), default));
        await adapter.Execute(new Demand(KvFunction.Cas, "k0", Value.Of(2), Value.Of(1)));

        Answer read = await adapter.Execute(new Demand(KvFunction.Read, "k0", default, default));
        Assert.Equal(Value.Of(2), read.Result);
        Assert.Equal(Size, await KeptBytes(speaks, setting.Address));
    }

    private static async Task<long> KeptBytes(RealLanguage speaks, IPEndPoint address)
    {
        CancellationToken called = TestContext.Current.CancellationToken;
        if (speaks == RealLanguage.Redis)
        {
            using RedisConnection connection = await RedisConnection.Open(address, called);
            return (await connection.SendCommand("STRLEN", "sized:k0")).Value.AsNumber;
        }

        await using NpgsqlDataSource source = NpgsqlDataSource.Create(
            $"Host={address.Address};Port={address.Port};Username=postgres;Database=postgres;SSL Mode=Disable"
        );
        await using NpgsqlCommand command = source.CreateCommand(
            "select pg_column_size(v) + octet_length(beside) from sized.registers where k = 'k0'"
        );
        return (int)(await command.ExecuteScalarAsync(called))!;
    }
}
