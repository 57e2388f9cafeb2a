using System.Text;
using Simulation.Histories;
using Simulation.Real.Adapters;

namespace Simulation.Real.Tests;

public sealed class RedisReplyTests
{
    [Theory]
    [InlineData("+OK\r\n", null, "OK", null)]
    [InlineData("-READONLY no\r\n", null, null, "READONLY no")]
    [InlineData(":-7\r\n", -7L, null, null)]
    [InlineData("$2\r\n42\r\n", 42L, null, null)]
    [InlineData("$3\r\n4x2\r\n", null, "4x2", null)]
    [InlineData("$-1\r\n", null, null, null)]
    public void Reply_is_parsed_only_when_complete_and_consumes_its_exact_length(
        string bytes,
        long? value,
        string? text,
        string? error
    )
    {
        byte[] encoded = Encoding.ASCII.GetBytes(bytes);

        Assert.True(RedisReply.TryRead([.. encoded, (byte)':'], out RedisReply reply, out int length));
        Assert.Equal(new RedisReply(value is { } number ? Value.Of(number) : default, text, error), reply);
        Assert.Equal(encoded.Length, length);
        Assert.All(Enumerable.Range(0, encoded.Length), end =>
            Assert.False(RedisReply.TryRead(encoded.AsSpan(0, end), out _, out _))
        );
    }

    [Fact]
    public void Array_reply_is_parsed_into_a_list()
    {
        Assert.True(RedisReply.TryRead("*2\r\n:1\r\n$1\r\n2\r\n"u8, out RedisReply reply, out _));
        Assert.Equal(Value.Of(Value.Of(1), Value.Of(2)), reply.Value);
    }
}
