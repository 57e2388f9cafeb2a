using StackExchange.Redis;

/// <summary>Sells the next seat. If it is fenced, a seller whose lock has expired cannot finish its sale.</summary>
internal sealed class Seats(IDatabase redis, bool isFenced)
{
    private const string SellIfLocked = """
        if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
        return redis.call('rpush', KEYS[2], ARGV[2])
        """;

    public async Task<IResult> Sell()
    {
        string token = Guid.NewGuid().ToString();
        if (!await redis.LockTakeAsync("lock", token, TimeSpan.FromMilliseconds(500)))
        {
            return Results.Conflict();
        }

        try
        {
            long seat = await redis.ListLengthAsync("sold") + 1;
            await Task.Delay(200); // for example, a call to a payment service
            long count = isFenced
                ? (long)await redis.ScriptEvaluateAsync(SellIfLocked, ["lock", "sold"], [token, seat])
                : await redis.ListRightPushAsync("sold", seat);
            return count > 0 ? Results.Ok(seat) : Results.Conflict();
        }
        finally
        {
            await redis.LockReleaseAsync("lock", token);
        }
    }
}
