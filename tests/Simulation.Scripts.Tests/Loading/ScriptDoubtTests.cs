using Simulation.Scenarios.Loading;
using static Simulation.Scripts.Tests.Loading.ScriptedScenario;

namespace Simulation.Scripts.Tests.Loading;

public sealed class ScriptDoubtTests
{
    [Theory]
    [InlineData("off", "if (params.p) return;", true)]
    [InlineData("No", "return !params['p'];", true)]
    [InlineData("off", "const {p: q = true} = params; return q ? 1 : 2;", true)]
    [InlineData("off", "while (Date.now() < 0 || params?.p) break;", true)]
    [InlineData("off", "return params.p === false;", true)]
    [InlineData("on", "return params.p === true;", true)]
    [InlineData("50%", "return Math.random() < params.p;", true)]
    [InlineData("5ms", "const {p} = params; return Date.now() + p;", true)]
    [InlineData("1k", "return count('a') === params.p;", true)]
    [InlineData("1k", "let n = 0; n -= params.p ?? 1;", true)]
    [InlineData("1m30s", "return Math.min(params.p, 1);", true)]
    [InlineData("False", "if (params.p) return;", false)]
    [InlineData("on", "if (params.p) return;", false)]
    [InlineData("off", "if (params.p === 'off') return;", false)]
    [InlineData("off", "return params.p || 'fast';", false)]
    [InlineData("5ms", "if (params.p) await sleep(params.p);", false)]
    [InlineData("5ms", "return 'after ' + 1 + params.p;", false)]
    [InlineData("50%", "return parseFloat(params.p) / 100;", false)]
    [InlineData("0.5", "return Math.random() < params.p;", false)]
    public void Text_that_is_used_as_a_boolean_or_number_is_doubted(string value, string body, bool isDoubted)
    {
        LoadResult loaded = Load($"{WithFile}params: {{p: {value}}}", Code($"await db.get('a'); {body}"));

        Assert.Equal(isDoubted ? [3] : [], loaded.Problems.Select(one => one.Where.Line));
        Assert.Equal(isDoubted, loaded.Cells[0].Script!.Doubts.Count > 0);
    }

    [Theory]
    [InlineData("export const spare = () => check('b', true);", true)]
    [InlineData("const helper = () => check('b', true);", true)]
    [InlineData("export const Verify = () => check('a', true);", true)]
    [InlineData("export const spare = () => check('a', true);", false)]
    [InlineData("export const spare = () => count('b');", false)]
    public void A_check_that_no_design_reaches_is_doubted(string function, bool isDoubted) =>
        Assert.All<string[]>(
            [
                [],
                ["p=2"],
            ],
            sets =>
                Assert.Equal(
                    isDoubted,
                    Load(WithFile + "params: {p: 1}", Code("check('a', params.p > 0);") + function, sets)
                        .Cells[0]
                        .Script!.Doubts.Count > 0
                )
        );

    [Theory]
    [InlineData]
    [InlineData("design=one")]
    public void A_check_of_another_design_is_not_doubted(params string[] sets)
    {
        const string Designs =
            "designs: {one: {}, two: {components: {api: {endpoints: {place-order: {run: other}}}}}}";

        LoadResult loaded = Load(
            WithFile + Designs,
            Code() + "export const other = () => check('b', true);",
            sets
        );

        Assert.Empty(loaded.Cells[0].Script!.Doubts);
    }

    [Theory]
    [InlineData("const a = \u201Cb\u201D;", "typographic quotes")]
    [InlineData("const a = () => sleep(40ms);", "duration in quotes")]
    [InlineData("const a = 1 as number;", "TypeScript")]
    [InlineData("interface A {}", "TypeScript")]
    [InlineData("exports.setup = () => 1;", "write 'export async function")]
    public void A_common_mistake_gets_its_own_advice(string line, string advice) =>
        Load(WithFile, Code() + line).AssertProblem(advice);
}
