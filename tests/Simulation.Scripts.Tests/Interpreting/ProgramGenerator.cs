using System.Text;

namespace Simulation.Scripts.Tests.Interpreting;

/// <summary>Generates terminating async functions from a grammar. Every expression is a number.</summary>
/// <remarks>
/// In a rule, @E is an expression, @S statements, @L those of a loop, @N a new number and @I the rule's own number.
/// @F, @G and @H are the statements of an async function, a generator and an async generator.
/// </remarks>
internal sealed class ProgramGenerator(int seed)
{
    private static readonly string[] Roots =
    [
        "@S",
        "for (let tries = 0; tries < 4; tries++) try { @L } catch (e) { s(e); }",
        "for (const tries of [1, 2, 3, 4]) try { s(@E); } catch (e) { s(e); }",
    ];

    private static readonly string[] Leaves = ["s(@N)", "s(0)", "x", "y", "x++", "g.n++", "g.n", "o.p", "@N"];
    private static readonly string[] Awaits =
    [
        "await a(@N)",
        "await a(turn++ % 3)",
        "await a(turn++ % 4).then(risk)",
        "await a(0)",
        "await s(@N)",
        "await slow(a, @N)",
    ];

    private static readonly string[] Expressions = """
        (@E + @E)
        (@E - @E * @E) % 100
        ((@E & 3) ** (@E & 3))
        (+(@E < @E))
        (+(@E === @E))
        (+(@E == null))
        (+(@E in s([1, @E])))
        (-(@E))
        (~@E)
        (+!@E)
        (+(@E !== x++))
        (+([@E] instanceof Array))
        (`${@E}` + x++ + "a" + @E + g.n++).length
        (list[x++ & 1] = @E)
        [g.n++, x][@E & 1]
        (s({k: @E})?.k ?? x++)
        (typeof (@E)).length
        (void (@E) ?? @E)
        (@E && @E)
        (@E || @E)
        (s(null) ?? @E)
        (@E ?? @E)
        (@E ? @E : @E)
        (@E, @E, @E)
        (x = @E)
        (x += @E)
        (y ||= @E)
        (y &&= @E)
        (g.n -= @E)
        (g.n &&= @E)
        (g.w ??= @E)
        (o.p = @E)
        (o.p += @E)
        (s(g).v ??= @E)
        (s(list)[@E & 1] = @E)
        (s(list)[@E & 1] ^= @E)
        (s(list)[@E & 1] ||= @E)
        (s([2, 3])[@E & 1] **= @E & 1)
        (s(list)[@E & 1]++)
        (++s({n: @E}).n)
        (+delete s({0: 1})[@E])
        s(@E)
        sum(@E, @E, @E)
        sum(...list, @E, ...[@E])
        sum(...steps(s, 2), @E)
        s(sum)(@E)
        (g.n++ % 2 ? sum : s)(@E)
        o.plus(@E, @E)
        boxes[g.n++ & 1].plus(@E)
        new Box(s, @E).plus(@E)
        new (s(Box))(s, @E).p
        s([@E]).concat(@E).length
        s([@E, , ...list, @E])[0]
        s([@E, @E])[@E & 1]
        s({x, k: @E, [@E]: @E, ...g, z: @E, m() {}}).k
        s(`${@E}-${list}-${@E}`).length
        s(tag)`a${@E}b${@E}`
        (s(null)?.plus(@E) ?? 1)
        s(o)?.plus(@E)
        s(o).plus?.(@E)
        (s(@E ? list : null)?.[@E & 1].valueOf() ?? 2)
        ([x, y] = [@E, @E])[0]
        ({k: x, z: y = s(@N)} = {k: @E}).k
        (v => v + x)(@E)
        risk(@E)
        await (@E)
        await a(@E)
        await o.later(a, @E)
        await new Crate(s, @E).later(a, @E)
        await (async v => @E + v)(@E)
        await (async () => { @F return @E; })()
        await a(@E).then(risk).catch(s).finally(() => s(@N))
        await {then(done) { done(s(@N)); }}
        sum(...await Promise.all([slow(a, @E), @E, a(@E).then(risk)]))
        sum(...await Promise.all(list.map(async v => v + @E)))
        s(await Promise.allSettled([a(@E), a(@E).then(risk)])).length
        await Promise.race([slow(a, @E), a(@E)])
        await Promise.any([slow(a, @E), a(@E).then(risk)])
        """.Split('\n');

    private static readonly string[] Statements = """
        s(@E);
        @E;
        x = @E;
        y += @E;
        { const v = @E, w = @E; @S s(v + w); }
        { let x = @N; @S later.push(() => x); }
        var v@I = @E; s(v@I);
        { const {k, z = s(@N), ...rest} = s({k: @E, r: 1}), [p] = steps(s, @E & 3); s([k, z, p, rest]); }
        if (@E) { @S }
        if (@E % 2) { @S } else if (@E) s(@E); else { @S }
        if (@E % 2) return @E;
        if (@E % 3 === 1) throw @E;
        for (let i = 0; i < 2; i++) { later.push(() => i); @L s(i); }
        for (let i = @E & 1, j = s(@N); i < 2 + (@E & 1); i += 1 + (@E & 1)) { @L }
        { let i; for (i = @E & 1; i < 2; i++) s(@E); }
        { let i = 0; while (i++ < 2 && (@E || i < 2)) { @L } }
        { let i = 0; do { @L } while (i++ < 2 && @E); }
        { let i = 0; while (i < 2 && @E) i++; s(i); }
        { let i = 0; do i++; while (i < 3 && @E); s(i); }
        for (let i = 0; i < 2 && @E; i++, @E) x++;
        if (@E) x++; else y++;
        switch (@E) { case @E: x++; default: y++; }
        [x, o.p] = [@E, @E];
        for (const v of [@E, @E]) { later.push(() => v); @L s(v); }
        for (const [k, v] of new Map([[1, @E], [2, 3]])) s(k + @E + v);
        for (const v of steps(s, 2)) { @L }
        for (const k in s({p: @E, q: 1})) { @L s(k); }
        l@I: for (const i of [1, 2]) { for (let j of list) { if (@E % 2) continue l@I; @L if (@E) break l@I; } s(i); }
        l@I: { @S if (@E) break l@I; @S }
        switch (@E & 3) { case 0: @S case @E & 3: { @S break; } default: @S case s(3): s(@N); }
        switch (@E & 1) { case 0: const v = @E; @S s(v); break; case 1: @S }
        try { @S risk(@E); } catch (e) { @S s(e); }
        try { @S } finally { @S }
        try { throw @E; } catch { @S } finally { @S }
        try { return @E; } finally { @S }
        try { throw {k: @N}; } catch ({k}) { @S s(k); }
        try { await Promise.reject(@E); } catch (e) { s(e); @S }
        (async () => { @F })().then(s, s);
        { function* f() { @G } const it = f(); for (let i = 0; i < 4; i++) s(it.next(i)); s(it.return(@N)); }
        { function* f() { @G yield* steps(s, 2); } for (const v of feed(f())) { s(v); @L if (turn++ % 2) break; } }
        for await (const v of [a(@N), @N]) { @L s(v); }
        { async function* f() { @H } for await (const v of feed(f(), Symbol.asyncIterator)) { s(v); @L } }
        """.Split('\n');

    private readonly Random _random = new(seed);
    private int _number;

    public string Next(int depth) =>
        "async (a, s, g) => { let x = 1, y = 0, turn = g.n++; const o = new Box(s, 5), "
        + "boxes = [o, new Box(s, 6)], list = [0, 4], later = []; "
        + Expand(Roots[_random.Next(Roots.Length)], new Context(depth, CanAwait: true))
        + " return [x, y, list, later.map(f => f())]; }";

    private string Expand(string rule, Context context)
    {
        int id = ++_number;
        Context inner = context with { Depth = context.Depth - 1 };
        if (
            rule.Contains("async v", StringComparison.Ordinal)
            || rule.Contains("@F", StringComparison.Ordinal)
        )
        {
            inner = new Context(inner.Depth, CanAwait: true);
        }

        if (
            context.CanAwait
            && Array.Exists(["finally {", "of steps", "feed(", "for await"], cleanup =>
                rule.Contains(cleanup, StringComparison.Ordinal)
            )
        )
        {
            inner = inner with { CanYield = false };
        }

        string[] parts = rule.Split('@');
        var text = new StringBuilder(parts[0]);
        foreach (string part in parts.Skip(1))
        {
            text.Append(
                    part[0] switch
                    {
                        'N' => $"{++_number}",
                        'I' => $"{id}",
                        'E' => Expression(inner),
                        'L' => Block(inner with { IsInLoop = true }),
                        'G' or 'H' => Block(
                            new Context(
                                inner.Depth,
                                CanAwait: part[0] == 'H',
                                CanYield: true,
                                CanReturn: part[0] == 'G'
                            )
                        ),
                        _ => Block(inner),
                    }
                )
                .Append(part.AsSpan(1));
        }

        return text.ToString();
    }

    private string Expression(Context context) =>
        Pick(
            _random.Next(10) switch
            {
                _ when context.Depth > 0 && _random.Next(3) > 0 => Expressions,

                < 6 when context.CanAwait => Awaits,
                _ => Leaves,
            },
            context
        );

    private string Block(Context context) =>
        Pick(context.Depth > 0 ? Statements : ["s(@E);", "@E;", "g.n++;", "x = y + 1;"], context)
        + _random.Next(8) switch
        {
            0 or 1 when context.IsInLoop => Pick([" if (@E % 2) break;", " if (@E % 2) continue;"], context),
            2 => " " + Block(context),
            > 3 when context.CanYield => Pick(
                [
                    " yield @E;",
                    " { const v = yield @E; y += v; }",
                    " yield* steps(s, @E & 1);",
                    " if (@E % 2) return yield @E;",
                ],
                context
            ),
            _ => "",
        };

    private string Pick(string[] rules, Context context)
    {
        string rule = rules[_random.Next(rules.Length)];
        bool isAllowed = context.CanAwait
            ? context.CanReturn || !rule.Contains("return ", StringComparison.Ordinal)
            : !rule.Contains("await", StringComparison.Ordinal);
        return isAllowed ? Expand(rule, context) : Pick(rules, context);
    }

    private sealed record Context(
        int Depth,
        bool CanAwait,
        bool CanYield = false,
        bool CanReturn = true,
        bool IsInLoop = false
    );
}
