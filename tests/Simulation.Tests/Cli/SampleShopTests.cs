using System.Diagnostics;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Tests <c>simlab import</c> against the application in <c>src/samples/shop</c>.</summary>
public sealed class SampleShopTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("sample-shop").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowFact]
    public void The_example_imports_without_input_files_and_keeps_edited_facts()
    {
        string facts = Path.Combine(_folder, "shop.facts.yaml");
        (int exit, _, string error) = SimlabProgram.Run(["import", "--example", "--out", _folder]);
        Assert.True(exit == 0, error);

        File.WriteAllText(
            facts,
            File.ReadAllText(facts).Replace("workers: 12", "workers: 77", StringComparison.Ordinal)
        );
        (exit, _, error) = SimlabProgram.Run(["import", "--example", "--out", _folder]);

        Assert.True(exit == 0, error);
        Assert.Contains(
            "workers: 77",
            File.ReadAllText(Path.Combine(_folder, "shop.yaml")),
            StringComparison.Ordinal
        );
    }

    [SlowFact]
    [RealTime]
    public async Task The_imported_model_predicts_the_error_rates_of_the_real_shop_with_a_killed_service()
    {
        string project = Repository.PathOf("src", "samples", "shop", "Experiment");
        await Dotnet("build", project, "-c", "Release", "--disable-build-servers", "-v", "quiet");

        string table = await Dotnet(
            Path.Combine(project, "bin", "Release", "net11.0", "ShopExperiment.dll"),
            $"--simlab={SimlabProgram.Executable}",
            "--only=store-killed",
            "--seconds=15"
        );

        Assert.Contains(
            "| store-killed | POST /checkout | 37 | 100.0 | 100.0 |",
            table,
            StringComparison.Ordinal
        );
    }

    /// <summary>Runs <c>dotnet</c>, which must succeed, and returns its output.</summary>
    private static async Task<string> Dotnet(params string[] arguments)
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        using Process process = Process.Start(
            new ProcessStartInfo("dotnet", arguments)
            {
                UseShellExecute = false,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        Task<string> error = process.StandardError.ReadToEndAsync(cancellation);
        string output = await process.StandardOutput.ReadToEndAsync(cancellation);
        await process.WaitForExitAsync(cancellation);
        Assert.True(process.ExitCode == 0, output + await error);
        return output;
    }
}
