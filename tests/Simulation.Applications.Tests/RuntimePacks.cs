using System.Diagnostics;
using Simulation.Runtime;

namespace Simulation.Applications.Tests;

/// <summary>Other versions and platforms of .NET, from their runtime packs on NuGet.</summary>
internal static class RuntimePacks
{
    /// <summary>Returns the assemblies of a runtime pack. Skips the test if NuGet does not serve it.</summary>
    public static DotnetInstallation Of(string platform, string version)
    {
        string package = $"Microsoft.NETCore.App.Runtime.{platform}".ToLowerInvariant();
        string packages = Environment.GetEnvironmentVariable("NUGET_PACKAGES")
            ?? Path.Combine(
                Environment.GetFolderPath(Environment.SpecialFolder.UserProfile),
                ".nuget",
                "packages"
            );
        using var folder = new TemporaryFolder();
        string project = Path.Combine(folder.Path, "pack.csproj");
        File.WriteAllText(
            project,
            $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><NuGetAudit>false</NuGetAudit></PropertyGroup>
              <ItemGroup><PackageDownload Include="{package}" Version="[{version}]" /></ItemGroup>
            </Project>
            """
        );
        Assert.SkipUnless(
            File.Exists(Path.Combine(packages, package, version, ".nupkg.metadata"))
                || RealProcess
                    .Run(new ProcessStartInfo("dotnet", ["restore", project, "--disable-build-servers"]))
                    .ExitCode == 0,
            $"NuGet does not serve {package} {version}."
        );
        string libraries = Path.Combine(packages, package, version, "runtimes", platform, "lib");
        return new DotnetInstallation(Directory.GetDirectories(libraries).Single());
    }
}
