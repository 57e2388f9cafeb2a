using Corpus;

// The arguments are a connection string and the cases, each "NAME: STEP; STEP" or "masstransit".
var broker = new Uri(args[0]);
foreach (string[] batch in args[1..].Chunk(20))
{
    string[][] outputs = await Task.WhenAll(
        batch.Select(text =>
            text.Split(": ", 2) is [var name, var steps]
                ? new Script(broker, name).RunAsync(steps)
                : MassTransitCase.RunAsync(broker)
        )
    );
    Array.ForEach([.. outputs.SelectMany(lines => lines)], WriteLine);
}
