using Simulation.Kernel.Determinism;
using Simulation.Reports;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

DeterminismLayer.Install();
LoadResult loaded = ScenarioLoader.Load(args[0], File.ReadAllText(args[0]), new() { ReadFile = File.ReadAllText });
RunResult result = ScenarioRunner.Run(loaded.Cells[0], new RunOptions());
DeterminismLayer.Release();
Console.WriteLine(string.Join('\n', [$"{result.Fingerprint:x16}", .. DeterminismLayer.Problems, .. result.Notes]));
return (int)Verdicts.Exit([result]);
