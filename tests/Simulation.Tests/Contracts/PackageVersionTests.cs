using System.Diagnostics;
using System.IO.Compression;
using Simulation.Kernel;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Runs the repository's version logic in a small repository of its own.</summary>
public sealed class PackageVersionTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-version-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_assembly_version_is_the_one_that_released_extensions_reference() =>
        Assert.Equal(new Version(1, 0, 0, 0), typeof(World).Assembly.GetName().Version);

    [SlowFact]
    public void Later_commits_have_higher_versions_and_an_archive_has_that_of_its_commit()
    {
        string clone = Directory.CreateDirectory(Path.Combine(_folder, "clone")).FullName;
        Array.ForEach([".gitattributes", "Directory.Build.targets"], file =>
            File.Copy(Repository.PathOf(file), Path.Combine(clone, file))
        );
        File.WriteAllText(
            Path.Combine(clone, "Empty.csproj"),
            """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
            </Project>
            """
        );
        Version withoutCommit = VersionIn(clone);
        Run(clone, "git init -q");
        Run(clone, "git add .");

        List<Version> versions = [withoutCommit];
        foreach (
            string time in (string[])
                ["2026-12-31T23:59:59Z", "2026-12-31T23:59:59Z", "2027-01-01T02:00:05+02:00"]
        )
        {
            Run(
                clone,
                "git -c user.name=n -c user.email=n@example.org -c commit.gpgsign=false commit -q --allow-empty -m m",
                time
            );
            versions.Add(VersionIn(clone));
        }

        Run(clone, "git archive --prefix=archive/ -o ../archive.zip HEAD");
        ZipFile.ExtractToDirectory(Path.Combine(_folder, "archive.zip"), clone);

        Assert.Equal(versions.Distinct().Order(), versions);
        Assert.Equal("1.20270101.5", versions[^1].ToString(3));
        Assert.Equal(versions[^1], VersionIn(Path.Combine(clone, "archive")));
    }

    private static Version VersionIn(string folder) =>
        Version.Parse(
            Run(folder, "dotnet msbuild -nodeReuse:false -t:SetVersionFromCommit -getProperty:PackageVersion")
        );

    private static string Run(string folder, string line, string? commitTime = null)
    {
        string[] words = line.Split(' ');
        ProcessStartInfo start = new(words[0], words[1..])
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
        };
        start.Environment["GIT_COMMITTER_DATE"] = commitTime;
        using Process process = Process.Start(start)!;
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.True(process.ExitCode == 0, $"{line}: {output}");
        return output;
    }
}
