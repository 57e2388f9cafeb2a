// Runs real applications under each condition, and compares them with what simlab predicts from their traces.
// See README.md for the options.
using Shop.Experiment;

IConfiguration options = new ConfigurationBuilder().AddCommandLine(args).Build();
int seconds = Math.Clamp(options.GetValue("seconds", 120), 1, 600);
string[] names = (options["sample"] ?? "shop").Split(',');
string[]? only = options["only"]?.Split(',');
Sample[] samples = [.. Sample.All.Where(sample => names.Contains(sample.Name))];
string? error = FindUnknown("sample", names, Sample.All.Select(sample => sample.Name))
    ?? FindUnknown(
        "condition",
        only ?? [],
        samples.SelectMany(sample => sample.Conditions).Select(one => one.Name)
    )
    ?? (options["capture"] is not null && samples.Length > 1 ? "--capture needs a single --sample" : null);
if (error is not null)
{
    Console.Error.WriteLine(error);
    return 2;
}

string? simlab = File.Exists(options["simlab"]) ? Path.GetFullPath(options["simlab"]!) : options["simlab"];
string folder = Path.GetFullPath(
    options["keep"] ?? Directory.CreateTempSubdirectory("shop-experiment").FullName
);
try
{
    bool hasPassed = true;
    foreach (Sample sample in samples)
    {
        // A comparison always includes the condition of its negative control.
        Condition[] conditions =
        [
            .. sample.Conditions.Where(one =>
                only?.Contains(one.Name) != false || (simlab is not null && one.IsControl)
            ),
        ];
        var trial = new Trial(sample, conditions, seconds, Path.Combine(folder, $"{sample.Name}-{seconds}s"));
        await trial.Measure(Math.Max(1, options.GetValue("jobs", conditions.Length)));
        if (options["capture"] is { } capture)
        {
            trial.SaveCapture(capture);
        }

        if (simlab is not null)
        {
            Console.Write(sample == samples[0] ? ResultsPage.Introduction : "");
            hasPassed &= await trial.Compare(simlab);
        }
    }

    return hasPassed ? 0 : 1;
}
finally
{
    if (options["keep"] is null)
    {
        Directory.Delete(folder, recursive: true);
    }
}

static string? FindUnknown(string noun, string[] given, IEnumerable<string> known) =>
    given.Except(known).FirstOrDefault() is { } unknown
        ? $"unknown {noun} '{unknown}': use {string.Join(", ", known.Distinct())}"
        : null;
