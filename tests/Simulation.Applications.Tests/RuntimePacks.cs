using System.Diagnostics;
using Simulation.Runtime;

namespace Simulation.Applications.Tests;

/// <summary>Other versions and platforms of .NET, from their runtime packs on NuGet.</summary>
internal static class RuntimePacks
{
    private static readonly Lock Gate = new();

    /// <summary>Returns the assemblies of a runtime pack. Skips the test if NuGet does not serve it.</summary>
    public static DotnetInstallation Of(string platform, string version) =>
        new(Download("Microsoft.NETCore.App", platform, version).Assemblies);

    /// <summary>Returns a runnable installation of a version for Linux x64, with ASP.NET Core.</summary>
    public static DotnetInstallation Install(string version)
    {
        string root = Path.Combine(AppContext.BaseDirectory, "dotnet-" + version);
        string resolver = Path.Combine(root, "host", "fxr", version, "libhostfxr.so");
        string host = Path.Combine(root, DotnetInstallation.HostName);
        lock (Gate)
        {
            if (!File.Exists(host))
            {
                foreach (string framework in (string[])["Microsoft.NETCore.App", "Microsoft.AspNetCore.App"])
                {
                    (string assemblies, string native) = Download(framework, "linux-x64", version);
                    string folder = Directory
                        .CreateDirectory(Path.Combine(root, "shared", framework, version))
                        .FullName;
                    Directory.CreateDirectory(Path.GetDirectoryName(resolver)!);
                    foreach (
                        string file in new[] { assemblies, native }
                            .Where(Directory.Exists)
                            .SelectMany(Directory.GetFiles)
                    )
                    {
                        string name = Path.GetFileName(file);
                        File.Copy(
                            file,
                            name == "libhostfxr.so" ? resolver : Path.Combine(folder, name),
                            overwrite: true
                        );
                    }
                }

                File.Copy(Path.Combine(DotnetInstallation.Current.Root, DotnetInstallation.HostName), host);
            }
        }

        return new DotnetInstallation(Path.Combine(root, "shared", "Microsoft.NETCore.App", version));
    }

    private static (string Assemblies, string Native) Download(
        string framework,
        string platform,
        string version
    )
    {
        string package = $"{framework}.Runtime.{platform}".ToLowerInvariant();
        string packages =
            Environment.GetEnvironmentVariable("NUGET_PACKAGES")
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
              <PropertyGroup><TargetFramework>net10.0</TargetFramework><NuGetAudit>false</NuGetAudit></PropertyGroup>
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
        string runtime = Path.Combine(packages, package, version, "runtimes", platform);
        return (
            Directory.GetDirectories(Path.Combine(runtime, "lib")).Single(),
            Path.Combine(runtime, "native")
        );
    }
}
