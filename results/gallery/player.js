(() => {
"use strict";
const modules = {};
modules["player/dom.js"] = (() => {
// Creates and updates elements. Text is always inserted as text.

function create(name, style, ...children) {
  const element = document.createElement(name);
  if (style) element.className = style;
  element.append(...children);
  return element;
}

function createButton(style, onClick, ...children) {
  const button = create("button", style, ...children);
  button.type = "button";
  button.addEventListener("click", onClick);
  return button;
}

function createSvg(markup) {
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  svg.classList.add("stage");
  svg.innerHTML = markup;
  return svg;
}

function createDrawing(markup, width, height) {
  const svg = createSvg(markup);
  svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
  svg.setAttribute("aria-hidden", "true");
  return svg;
}

function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

function readPlayback(element) {
  try {
    return JSON.parse(element.getAttribute("data-playback") ?? "");
  } catch {
    return null;
  }
}
return { create, createButton, createSvg, createDrawing, setText, readPlayback };
})();
modules["player/format.js"] = (() => {
// Formats quantities as the report's tables do. A test compares it with HeadlineRow.Format.

const decimals = (value, digits) => String(Number(value.toFixed(digits)));

const thousands = value => value.toFixed(0).replace(/\B(?=(\d{3})+$)/g, ",");

const formatCount = value => (value >= 100 ? thousands(value) : decimals(value, value >= 0.1 ? 2 : 4));

const formatSome = (count, noun) => `${formatCount(count)} ${noun}${count === 1 ? "" : "s"}`;

const formatTime = time => `${(time / 1000).toFixed(1)} s`;

const toPercent = fraction =>
  fraction > 0 && fraction < 1 ? Math.min(99, Math.max(1, Math.round(fraction * 100))) : fraction * 100;

const formatPercent = fraction => `${toPercent(fraction)}%`;

function scaled(value, [unit, ...larger]) {
  return value >= 999.5 && larger.length > 0
    ? scaled(value / 1000, larger)
    : `${decimals(value, value < 9.95 ? 1 : 0)} ${unit}`;
}

function formatRatio(ratio) {
  if (ratio > 0 && ratio < 0.001) return "<0.1%";
  const digits = ratio > 0.99 && ratio < 1 ? 2 : 1;
  return `${(Math.floor(ratio * 10 ** (digits + 2) + 1e-9) / 10 ** digits).toFixed(digits)}%`;
}

function formatQuantity(value, unit) {
  if (value === null) return "-";
  switch (unit) {
    case "duration":
      if (value >= 1e6) return `${thousands(value / 60_000)} min`;
      return value === 0 ? "0 s" : scaled(value * 1e6, ["ns", "us", "ms", "s"]);
    case "ratio":
      return formatRatio(value);
    case "rate":
      return `${formatCount(value)}/s`;
    case "bytes":
      return scaled(value, ["B", "KB", "MB", "GB"]);
    case "money":
      return `$${value < 1e8 ? (value / 1e6).toFixed(2) : thousands(value / 1e6)}`;
    default:
      return formatCount(value);
  }
}
return { formatCount, formatSome, formatTime, toPercent, formatPercent, formatQuantity };
})();
modules["player/lists.js"] = (() => {
// Helpers for arrays.

const sum = values => values.reduce((total, value) => total + value, 0);

const largest = values =>
  values.reduce((/** @type {number} */ most, value) => Math.max(most, value ?? 0), 0);

const distinct = items => [...new Set(items)];

const range = count => Array.from({ length: count }, (_, index) => index);

const chunks = (items, size) =>
  range(Math.ceil(items.length / size)).map(index => items.slice(index * size, (index + 1) * size));

function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return [...groups.values()];
}

function sortBy(items, rankOf) {
  const ranks = items.map(rankOf);
  return range(items.length)
    .sort((one, other) => ranks[one] - ranks[other] || one - other)
    .map(index => items[index]);
}

function runningTotals(values) {
  let total = 0;
  return values.map(value => (total += value));
}
return { sum, largest, distinct, range, chunks, groupBy, sortBy, runningTotals };
})();
modules["player/schema.js"] = (() => {
// Checks a stored playback before anything is drawn, because the file may be damaged or edited.


const VERSION = 1;
const STEPS_MAX = 1000;

const number = value => Number.isFinite(value);
const string = value => typeof value === "string";
const orNull = check => value => value === null || check(value);
const ifPresent = check => value => value === undefined || check(value);
const list = check => value => Array.isArray(value) && value.every(check);
const tuple =
  (...checks) =>
  value =>
    Array.isArray(value) && checks.every((check, index) => check(value[index]));
const records = fields =>
  list(value => Object.entries(fields).every(([key, check]) => check(Object(value)[key])));
const indexIn = items => value => Array.isArray(items) && typeof value === "number" && value in items;

const numbers = list(number);
const optional = orNull(number);
const changes = list(tuple(number, number));
const periods = list(tuple(number, optional));

function fieldsOf(run) {
  const [node, member] = [indexIn(run.nodes), indexIn(run.members)];
  const flowEnd = tuple(member, orNull(node));
  const step = value => typeof value === "number" && value > 0 && run.duration / value <= STEPS_MAX;
  const counts = value =>
    Array.isArray(value) && numbers(value) && value.length === Math.ceil(run.duration / run.step);
  const requests = {
    ok: counts,
    failed: counts,
    latency: counts,
    stalled: changes,
    waiting: ifPresent(numbers),
  };
  const wrongData = { lost: counts, overwritten: numbers, stale: orNull(numbers) };
  const hits = { nodes: list(node), members: list(member), links: list(tuple(list(node), list(node))) };
  const values = { step, values: list(optional), targets: list(optional) };
  const moves = records({ shard: number, requested: number, begun: optional, end: optional });
  return {
    design: string,
    seed: string,
    duration: value => number(value) && run.duration > 0,
    warmup: number,
    step,
    clients: records({ workload: string, region: string, label: string, ...requests, ...wrongData }),
    nodes: records({
      name: string,
      cloud: ifPresent(string),
      region: string,
      zone: ifPresent(string),
      outages: ifPresent(periods),
    }),
    members: records({ name: string, kind: string, role: string, leader: string }),
    calls: list(tuple(member, member, string)),
    units: list(tuple(member, optional, node, list(numbers))),
    groups: records({ label: string, shard: optional, terms: list(tuple(number, optional, node)) }),
    faults: records({ id: string, kind: string, start: number, end: optional, ...hits }),
    faultsOmittedFrom: optional,
    flows: list(tuple(flowEnd, flowEnd, changes)),
    shards: records({ member, shard: number, step, requests: numbers, queue: numbers }),
    resources: records({ kind: string, owner: string, full: periods }),
    reshardings: records({
      step,
      bytes: changes,
      phases: list(tuple(number, string)),
      blocked: changes,
      moves,
    }),
    series: records({ key: string, label: string, caption: string, relevance: number, ...values }),
    story: list(tuple(number, string, string, number)),
    totals: records({ label: string, text: string }),
    expectations: ifPresent(records({ that: string, during: string, judgement: string, rounded: string })),
    findings: records({ verdict: string, text: string, time: optional }),
    why: ifPresent(string),
    reasons: ifPresent(list(string)),
  };
}

function checkPlayback(data) {
  const run = Object(data);
  if (run.version !== VERSION) {
    throw new Error(
      number(run.version) ? "another version of simlab wrote its playback" : "its playback is damaged",
    );
  }
  for (const [key, check] of Object.entries(fieldsOf(run))) {
    if (!check(run[key])) throw new Error(`the field "${key}" of its playback is damaged`);
  }
  return run;
}
return { checkPlayback };
})();
modules["player/model.js"] = (() => {
// Resolves the indexes of a playback into objects that refer to each other.

const { distinct, groupBy } = modules["player/lists.js"];
const { checkPlayback } = modules["player/schema.js"];






function buildModel(playback, seeds) {
  const run = checkPlayback(playback);
  const nodes = run.nodes.map((node, index) => ({ cloud: "", zone: "", outages: [], ...node, index }));
  const regions = distinct(nodes.map(node => node.region));
  const members = run.members.map((member, index) => ({
    ...member,
    index,
    units: [],
    groups: run.groups.filter(group => group.component === member.name && member.role !== "clients"),
    isSharded: run.units.some(([owner, shard]) => owner === index && shard),
  }));
  for (const [index, shard, node, changes] of run.units) {
    const member = members[index];
    member.units.push({
      member,
      shard,
      node: nodes[node],
      changes,
      groups: member.groups.filter(
        group => group.shard === shard && group.terms.some(([, , leader]) => leader === node),
      ),
      resources: run.resources.filter(
        one =>
          one.node === node &&
          (one.member ?? index) === index &&
          (!member.isSharded || (one.shard ?? shard) === shard),
      ),
      clients: run.clients.find(
        one =>
          member.role === "clients" &&
          one.workload === member.name &&
          nodes[node].region === (regions.includes(one.region) ? one.region : ""),
      ),
    });
  }
  const units = members.flatMap(member => member.units);
  const hosts = new Set(units.map(unit => unit.node));
  const clients = groupBy(run.clients, one => one.workload).flatMap(same =>
    same.sort((one, other) => regions.indexOf(one.region) - regions.indexOf(other.region)),
  );
  const servers = nodes.filter(node => node.name && hosts.has(node));
  return { run, seeds: seeds ?? { runs: [run], count: 1 }, nodes, members, units, clients, servers };
}

const roleOf = (model, group) =>
  model.members.find(member => member.groups.includes(group))?.leader ?? "leader";

const nameOf = (model, group) =>
  model.members.find(({ groups }) => groups.length === 1 && groups[0] === group)?.name ??
  (group.shard === null ? group.label : `${group.component} shard ${group.shard}`);

const pluralOf = role => (role === "primary" ? "primaries" : `${role}s`);

const namesOf = nodes => distinct(nodes.map(node => node.name)).filter(Boolean);
return { buildModel, roleOf, nameOf, pluralOf, namesOf };
})();
modules["player/steps.js"] = (() => {
// Reads values that a playback stores by step or by period.


const stepAt = (time, step, duration) =>
  (time >= duration ? Math.ceil(duration / step) : Math.floor(time / step)) - 1;

const includes = ([start, end], time) => start <= time && time < (end ?? Infinity);

const valueIn = (changes, step) => changes.findLast(([from]) => from <= step)?.[1];

const heldValue = (values, step) => values[Math.min(step, values.length - 1)] ?? null;

const varies = series => new Set([...series.values, ...series.targets, null]).size > 2;

const REQUESTED = 4;

const isNotable = series =>
  varies(series) &&
  series.relevance > 0 &&
  (series.relevance >= REQUESTED ||
    series.targets.length > 0 ||
    !["count", "rate"].includes(series.unit) ||
    series.values.some(value => (value ?? 0) >= 10));
return { stepAt, includes, valueIn, heldValue, varies, isNotable };
})();
modules["player/service.js"] = (() => {
// Describes what the clients of a workload experience at one time.

const { formatCount, formatPercent } = modules["player/format.js"];
const { sum } = modules["player/lists.js"];
const { stepAt, valueIn } = modules["player/steps.js"];


const RECENT = { requests: 10, timeMax: 3000 };

const WIDE = { requests: 100, timeMax: 10_000 };

const CHANCE_MAX = 0.01;



const waitingIn = ({ waiting, stalled }, step) =>
  (waiting ? waiting[step] : valueIn(stalled, step)) ?? 0;

function outcomesIn(clients, first, last) {
  const [ok, failed] = [clients.ok, clients.failed].map(counts => sum(counts.slice(first, last + 1)));
  const waiting = waitingIn(clients, last);
  const all = ok + failed + Math.max(0, waiting - waitingIn(clients, first - 1));
  return { served: ok + failed > 0 ? ok / all : null, failed: failed && failed / all, waiting };
}

function latencyIn({ ok, latency }, first, last) {
  const counts = ok.slice(first, last + 1);
  const total = sum(counts);
  return total ? sum(counts.map((count, index) => count * latency[first + index])) / total : null;
}

function startOf(run, clients, last, { requests, timeMax }) {
  let first = Math.max(0, last);
  for (let ended = 0; first > 0; first--) {
    ended += clients.ok[first] + clients.failed[first];
    const isEnough = ended >= requests || (ended === 0 && waitingIn(clients, last) > 0);
    if ((last - first + 1) * run.step >= (isEnough ? 1000 : timeMax)) break;
  }
  return first;
}

function hasRecovered(run, clients, first, last) {
  let step = last;
  while (step >= first && !clients.failed[step] && waitingIn(clients, step) <= waitingIn(clients, step - 1))
    step--;
  if (step < first) return true;
  const { served } = outcomesIn(clients, startOf(run, clients, step, WIDE), step);
  return (served ?? 0) ** sum(clients.ok.slice(step + 1, last + 1)) < CHANCE_MAX;
}

const known = new WeakMap();

function serviceAt(run, clients, time) {
  const last = stepAt(time, run.step, run.duration);
  const services = known.get(clients) ?? [];
  known.set(clients, services);
  return (services[last + 1] ??= measureService(run, clients, last));
}

function measureService(run, clients, last) {
  const first = startOf(run, clients, last, RECENT);
  const recent = outcomesIn(clients, first, last);
  const earlier = startOf(run, clients, last, WIDE);

  // The wide window would hide the start and the end of an outage for seconds.
  const isClear = !recent.served || (recent.served === 1 && hasRecovered(run, clients, earlier, last));
  const outcomes = isClear ? recent : outcomesIn(clients, earlier, last);
  return { ...describe(outcomes), ...outcomes, latency: latencyIn(clients, first, last) };
}

function describe({ served, waiting }) {
  if (served === null)
    return waiting ? { tone: "warn", text: "no replies" } : { tone: "quiet", text: "idle" };
  if (served < 1) return { tone: served < 0.5 ? "bad" : "warn", text: `${formatPercent(served)} served` };
  return waiting
    ? { tone: "warn", text: `${formatCount(waiting)} waiting` }
    : { tone: "good", text: "100% served" };
}
return { waitingIn, outcomesIn, latencyIn, serviceAt };
})();
modules["player/network.js"] = (() => {
// Computes which nodes can reach each other while some faults are active.

const { groupBy } = modules["player/lists.js"];



class Network {
  constructor(model, faults) {
    this.paths = faults
      .flatMap(fault => fault.links)
      .flatMap(([near, far, isCut, isOneWay]) => {
        const [from, to] = [new Set(near), new Set(far)];
        return [{ from, to, isCut }, ...(isOneWay ? [] : [{ from: to, to: from, isCut }])];
      });
    this.isolation = this.findIsolation(
      this.paths.some(path => path.isCut) ? model.servers : [],
      model.nodes.filter(node => !node.name),
    );
  }

  between(near, far) {
    const [outbound, inbound] = [this.affects(near, far, true), this.affects(far, near, true)];
    if (outbound) return inbound ? "cut" : "outbound";
    if (inbound) return "inbound";
    return this.affects(near, far, false) || this.affects(far, near, false) ? "degraded" : "";
  }

  affects(sources, targets, isCut) {
    return (
      sources.length * targets.length > 0 &&
      sources.every(source => {
        const paths = this.paths.filter(path => path.isCut === isCut && path.from.has(source.index));
        return targets.every(target => target !== source && paths.some(path => path.to.has(target.index)));
      })
    );
  }

  findIsolation(servers, clients) {
    const regions = groupBy(servers, node => node.region);
    const sidesOf = ({ index }) => this.paths.map(path => [path.from.has(index), path.to.has(index)]).join();
    const cuts = regions.flatMap(region => {
      const isJoined = other =>
        ["", region[0].region].includes(other[0].region) ||
        ["", "degraded"].includes(this.between(region, other));
      const peers = regions.filter(isJoined).flat();
      const callers = clients.filter(client => isJoined([client]));
      return groupBy(region, sidesOf).map(nodes => {
        const unreached = peers.filter(peer => this.affects([nodes[0]], [peer], true));
        const unheard = peers.filter(peer => this.affects([peer], [nodes[0]], true));
        const losesReplies = this.affects([nodes[0]], callers, true);
        const losesRequests = this.affects(callers, [nodes[0]], true);
        const isMute = losesReplies || 2 * unreached.length >= servers.length;
        const isDeaf = losesRequests || 2 * unheard.length >= servers.length;
        const oneWay = isMute ? "cannot send" : "cannot receive";
        return {
          nodes,
          lost: [...unreached, ...unheard],
          losesClients: losesReplies || losesRequests,
          isMinority: isMute || isDeaf,
          words: isMute && isDeaf ? "cut off" : oneWay,
        };
      });
    });

    // A side that keeps the clients or the majority is not marked, because the other's marks explain what it lost.
    const unreachable = new Set(cuts.filter(cut => cut.losesClients).flatMap(cut => cut.nodes));
    const minority = new Set(cuts.filter(cut => cut.isMinority).flatMap(cut => cut.nodes));
    return new Map(
      cuts
        .filter(cut => cut.losesClients || cut.lost.some(peer => !unreachable.has(peer)))
        .filter(cut => cut.isMinority || cut.lost.some(peer => !minority.has(peer)))
        .flatMap(cut => cut.nodes.map(node => [node, cut.isMinority ? cut.words : "partly cut"])),
    );
  }
}
return { Network };
})();
modules["player/state.js"] = (() => {
// Computes the state of a system at one time.

const { distinct } = modules["player/lists.js"];
const { Network } = modules["player/network.js"];
const { includes, stepAt } = modules["player/steps.js"];



const leadersOf = (group, time) =>
  distinct(group.terms.filter(term => includes(term, time)).map(([, , node]) => node));

const isLeaderless = (group, time) =>
  group.terms[0]?.[0] <= time && leadersOf(group, time).length === 0;

const isDown = (node, time) => node.outages.some(outage => includes(outage, time));

const isFull = (resource, time) => resource.full.some(period => includes(period, time));

const hits = ({ nodes, members }, unit) =>
  nodes.length + members.length > 0 &&
  (nodes.length === 0 || nodes.includes(unit.node.index)) &&
  (members.length === 0 || members.includes(unit.member.index));

class State {
  constructor(model, time) {
    this.model = model;
    this.run = model.run;
    this.time = Math.min(time, this.run.duration);
    this.step = stepAt(time, this.run.step, this.run.duration);
    this.faults = this.run.faults.filter(fault => includes([fault.start, fault.end], this.time));
    this.network = new Network(model, this.faults);
    this.units = new Map();
  }

  of(unit) {
    const state = this.units.get(unit) ?? this.compute(unit);
    this.units.set(unit, state);
    return state;
  }

  compute(unit) {
    const [, total = 0, down = 0, paused = 0, starting = 0] =
      unit.changes.findLast(([from]) => from <= this.time) ?? [];
    const stopped = Math.min(total, down + paused);
    const led = unit.groups
      .map(group => leadersOf(group, this.time))
      .filter(leaders => down < total && leaders.includes(unit.node.index));
    const common = {
      total,
      stopped,
      led: led.length,
      hasRival: led.some(leaders => leaders.length > 1),
      isStarting: led.length > 0 && starting > 0,
    };
    if (total === 0) return { ...common, health: "absent", trouble: null };
    if (stopped === 0) return { ...common, health: "up", trouble: this.troubleOf(unit) };
    const [health, tone] = down
      ? /** @type {const} */ (["down", "bad"])
      : /** @type {const} */ (["frozen", "warn"]);
    return { ...common, health: stopped < total ? "up" : health, trouble: { tone, text: health } };
  }

  troubleOf(unit) {
    const isolation = this.network.isolation.get(unit.node);
    if (isolation) return { tone: "bad", text: isolation };
    const fault = this.faults.findLast(one => hits(one, unit));
    if (fault) return { tone: "warn", text: fault.kind.replaceAll("-", " ") };
    return unit.resources.some(resource => isFull(resource, this.time))
      ? { tone: "warn", text: "at limit" }
      : null;
  }
}
return { leadersOf, isLeaderless, isDown, isFull, State };
})();
modules["player/badges.js"] = (() => {
// Summarizes what is wrong with a system at one time.

const { formatCount, formatPercent, formatSome, formatTime } = modules["player/format.js"];
const { distinct, sortBy, sum } = modules["player/lists.js"];
const { nameOf, pluralOf, roleOf } = modules["player/model.js"];
const { latencyIn, serviceAt } = modules["player/service.js"];
const { isFull, isLeaderless, leadersOf } = modules["player/state.js"];
const { heldValue, stepAt } = modules["player/steps.js"];


const SLOW_FACTOR = 10;
const NOTICEABLE_MS = 100;

const ALL_SERVED = { tone: "good", text: "all requests served" };

const VERDICTS = [
  { tone: "bad", text: "Failed" },
  { tone: "warn", text: "Unknown" },
  { tone: "warn", text: "Warning" },
];

const verdictOf = run => VERDICTS.find(({ text }) => run.findings.some(one => one.verdict === text));

const hasPassed = ({ expectations = [], findings }) =>
  expectations.length > 0 && expectations.every(one => one.judgement === "held") && findings.length === 0;

function passOf({ run, seeds: { runs } }) {
  if (!hasPassed(run)) return undefined;
  const { length } = runs.filter(hasPassed);
  return length === runs.length
    ? { tone: "good", text: "Passed" }
    : { tone: "warn", text: `Only ${length} of ${runs.length} seeds ${length === 1 ? "passes" : "pass"}` };
}

const others = items => (items.length > 1 ? ` (+${items.length - 1} more)` : "");

function clientBadges({ run, clients }, time) {
  const active = clients
    .map(one => ({ label: one.label, ...serviceAt(run, one, time) }))
    .filter(one => one.tone !== "quiet");
  const harmed = sortBy(
    active.filter(one => one.tone !== "good"),
    one => one.served ?? 0.5,
  );
  if (harmed.length === 0) return active.length > 0 ? [ALL_SERVED] : [];
  if (active.length > 1 && active.every(one => one.served === 0))
    return [{ tone: "bad", text: "all requests fail" }];
  const [{ label, tone, served, failed, waiting, text }] = harmed;
  const parts = [failed && `${formatPercent(failed)} fail`, waiting && `${formatCount(waiting)} waiting`];
  const trouble = served ? parts.filter(Boolean).join(", ") : "all requests fail";
  return [{ tone, text: `${label}: ${served === null ? text : trouble}${others(harmed)}` }];
}

function qualityBadges({ run, clients }, time) {
  const lastCalm = stepAt(run.faults[0]?.start ?? 0, run.step, run.duration);
  const slow = clients.flatMap(one => {
    const { tone, latency } = serviceAt(run, one, time);
    if (tone !== "good" || !latency || latency < NOTICEABLE_MS) return [];
    const factor = latency / (latencyIn(one, Math.floor(run.warmup / run.step), lastCalm) || Infinity);
    return factor < SLOW_FACTOR ? [] : [`${one.label}: ${formatCount(Math.round(factor))} times slower`];
  });
  const checks = run.series.filter(
    one => one.isFailedCheck && (heldValue(one.values, stepAt(time, one.step, run.duration)) ?? 1) < 1,
  );
  return [
    ...checks.slice(0, 1).map(({ label }) => ({ tone: "bad", text: `${label} fails${others(checks)}` })),
    ...slow.slice(0, 1).map(text => ({ tone: "warn", text: text + others(slow) })),
  ];
}

function systemBadges(model, time) {
  const { groups, resources } = model.run;
  const contested = groups.filter(group => leadersOf(group, time).length > 1);
  const leaderless = groups.filter(group => isLeaderless(group, time));
  const full = distinct(
    resources.filter(one => isFull(one, time)).map(one => `${one.owner}: ${one.kind} at limit`),
  );
  const texts = full.slice(0, 1).map(text => text + others(full));
  for (const same of [leaderless, contested].filter(list => list.length > 0)) {
    const [count, role] = [leadersOf(same[0], time).length, roleOf(model, same[0])];
    const leaders = count === 0 ? `no ${role}` : `${count === 2 ? "two" : count} ${pluralOf(role)}`;
    texts.unshift(groups.length > 1 ? `${nameOf(model, same[0])}: ${leaders}${others(same)}` : leaders);
  }
  return texts.map(text => ({ tone: "warn", text }));
}

function dataBadges({ run }, time) {
  const end = stepAt(time, run.step, run.duration) + 1;
  const recent = Math.max(0, end - Math.ceil(2000 / run.step));
  const count = (pick, from) => sum(run.clients.map(one => sum(pick(one)?.slice(from, end) ?? [])));
  const overwritten = count(one => one.overwritten, 0);
  const destroyed = count(one => one.lost, 0) - overwritten;
  const fate = time < run.duration && count(one => one.lost, recent) ? "will be lost" : "lost";
  return [
    ...(count(one => one.stale, recent) ? [{ tone: "warn", text: "stale reads" }] : []),
    ...(destroyed ? [{ tone: "loss", text: `${formatSome(destroyed, "acknowledged write")} ${fate}` }] : []),
    ...(overwritten
      ? [{ tone: "loss", text: `${formatSome(overwritten, "write")} lost to concurrent writes` }]
      : []),
  ];
}

const losesWrites = ({ clients }) => clients.some(one => one.lost.some(Boolean));

function noLossBadge({ run, seeds: { runs, count } }) {
  if (runs.some(losesWrites)) return { tone: "loss", text: "another seed loses writes" };
  if (!run.knowsLosses) return { tone: "quiet", text: "lost writes unknown" };
  return runs.length === count && runs.every(one => one.knowsLosses)
    ? { tone: "good", text: "no write is lost" }
    : { tone: "quiet", text: "this seed loses no write" };
}

function badgesAt(model, time, neighbours) {
  const { duration, faultsOmittedFrom } = model.run;
  const badges =
    time > duration
      ? [{ tone: "quiet", text: `this run ended at ${formatTime(duration)}` }]
      : [...clientBadges(model, time), ...qualityBadges(model, time), ...systemBadges(model, time)];
  badges.push(...dataBadges(model, time));
  if (!losesWrites(model) && [...neighbours, ...model.seeds.runs].some(losesWrites))
    badges.push(noLossBadge(model));
  if (time >= (faultsOmittedFrom ?? Infinity))
    badges.push({ tone: "quiet", text: "further faults are not drawn" });

  // A violation such as a duplicate fails no request, but its card must not look healthy.
  const isWrong = [verdictOf(model.run), ...badges].some(one => one?.tone === "bad");
  return badges.map(badge => (isWrong && badge === ALL_SERVED ? { ...badge, tone: "quiet" } : badge));
}
return { verdictOf, passOf, badgesAt };
})();
modules["player/svg.js"] = (() => {
// Builds SVG text. Every value is escaped here, so no other file writes markup.



const escape = words =>
  words
    .replace(/[&<>"']/g, letter => `&#${letter.charCodeAt(0)};`)
    .replace(/[^ -\ufffd]|[\u202a-\u202e\u2066-\u2069]/g, " ");

const print = value => (typeof value === "number" ? String(Math.round(value * 10) / 10) : escape(value));

function tag(name, attributes, ...children) {
  const pairs = Object.entries(attributes).map(([key, value]) => ` ${key}="${print(value).trim()}"`);
  return `<${name}${pairs.join("")}${children.length > 0 ? `>${children.join("")}</${name}>` : "/>"}`;
}

const text = (x, y, words, style) => words && tag("text", { x, y, class: style }, escape(words));

const rect = ({ x, y, width, height }, rx, style) =>
  tag("rect", { x, y, width, height, rx, class: style });

const path = (commands, style) => tag("path", { d: commands.map(print).join(" "), class: style });

const tooltip = words => tag("title", {}, escape(words));

const shape = (style, ...children) => ({ svg: tag("g", { class: style }, ...children) });

const pickable = (target, style, ...children) => ({ ...shape(style, ...children), target });

function widthOf(words, size) {
  const narrow = words.match(/[ijlftr .,:()/-]/g)?.length ?? 0;
  const wide = words.match(/[mwA-Z%]/g)?.length ?? 0;
  const eastAsian = words.match(/[\u2e80-\uffff]/g)?.length ?? 0;
  return size * (0.6 * words.length - 0.26 * narrow + 0.26 * wide + 0.42 * eastAsian);
}

function fit(words, size, width) {
  const needed = widthOf(words, size);
  if (needed <= width + 1) return words;
  const letters = [...words];
  const half = Math.floor((letters.length * (width - size)) / needed / 2);
  return half < 1 ? "" : `${letters.slice(0, half).join("")}…${letters.slice(-half).join("")}`;
}
return { escape, tag, text, rect, path, tooltip, shape, pickable, widthOf, fit };
})();
modules["player/plots.js"] = (() => {
// Draws the small charts of lanes.

const { formatCount } = modules["player/format.js"];
const { largest, range } = modules["player/lists.js"];
const { outcomesIn, waitingIn } = modules["player/service.js"];
const { path, rect, text, widthOf } = modules["player/svg.js"];



const LANE_HEIGHT = 22;
const AXIS_HEIGHT = 16;

const TICK_GAP = 48;

function plotAxis(duration, width) {
  const least = (duration * TICK_GAP) / width;
  const power = 10 ** Math.floor(Math.log10(least));
  const interval = power * ([1, 2, 5].find(factor => factor * power >= least) ?? 10);
  return range(Math.floor(duration / interval) + 1)
    .map(index => {
      const x = (width * index * interval) / duration;
      const label = `${formatCount((index * interval) / 1000)} s`;
      const align = index === 0 ? "" : x + widthOf(label, 10) / 2 > width ? " end" : " middle";
      const tick = rect({ x: Math.min(x, width - 1), y: 0, width: 1, height: 4 }, 0, "quiet");
      return tick + text(x, AXIS_HEIGHT - 2, label, `minor${align}`);
    })
    .join("");
}

function outline(values, step, { x, peak }) {
  const levels = values.map(
    value =>
      LANE_HEIGHT -
      (value && value > 0 ? Math.max(1, Math.round(2 * LANE_HEIGHT * Math.min(1, value / peak)) / 2) : 0),
  );
  return [
    "M",
    0,
    LANE_HEIGHT,
    ...levels.flatMap((y, index) => (y === levels[index + 1] ? [] : ["V", y, "H", x((index + 1) * step)])),
  ];
}

const plotArea = (values, step, scale, tone) =>
  path([...outline(values, step, scale), "V", LANE_HEIGHT, "Z"], `area ${tone}`);

const plotTarget = (values, step, scale) => path(outline(values, step, scale), "desired");

function plotRequests(run, clients, scale) {
  const second = Math.ceil(1000 / run.step);
  const heights = clients.ok.map((ok, step) => {
    // A step without replies repeats the last second, so that a low request rate does not look like a gap.
    const isAlone = ok + clients.failed[step] > 0 && !waitingIn(clients, step);
    const { served, failed, waiting } = outcomesIn(
      clients,
      isAlone ? step : Math.max(0, step - second),
      step,
    );
    const leastPixels = waiting ? 3 : Math.sign(failed);
    return {
      warn: Math.sign(waiting),
      bad: failed && (served ? served + failed : 1),
      good: Math.min(served ?? 0, 1 - leastPixels / LANE_HEIGHT),
    };
  });
  return /** @type {const} */ (["warn", "bad", "good"])
    .map(tone =>
      plotArea(
        heights.map(height => height[tone]),
        run.step,
        scale,
        tone,
      ),
    )
    .join("");
}

function plotTerms({ nodes }, terms, { x }) {
  const ends = [];
  const bars = terms.map(([start, last, node]) => {
    const track = range(ends.length + 1).findIndex(index => x(ends[index] ?? 0) <= x(start) + 0.5);
    ends[track] = last ?? Infinity;
    return { start, end: ends[track], track, name: nodes[node].name };
  });
  return bars
    .map(({ start, end, track, name }) => {
      const tracks =
        1 +
        largest([
          track,
          ...bars
            .filter(other => x(other.start) + 0.5 < x(end) && x(other.end) > x(start) + 0.5)
            .map(other => other.track),
        ]);
      const height = LANE_HEIGHT / tracks;
      const box = { x: x(start), y: track * height, width: Math.max(1, x(end) - x(start)), height };
      return (
        rect(box, 0, "term") +
        text(
          box.x + 3,
          box.y + height / 2 + 3.4,
          tracks < 3 && widthOf(name, 10) + 4 < box.width ? name : "",
          "remark inverse",
        )
      );
    })
    .join("");
}

function plotStrip(changes, step, { x }, toneOf) {
  return changes
    .map(([from, value], index) => {
      const width = Math.max(1, x((changes[index + 1]?.[0] ?? Infinity) * step) - x(from * step));
      return toneOf(value) && rect({ x: x(from * step), y: 0, width, height: 4 }, 0, `area ${toneOf(value)}`);
    })
    .join("");
}
return { LANE_HEIGHT, AXIS_HEIGHT, plotAxis, plotArea, plotTarget, plotRequests, plotTerms, plotStrip };
})();
modules["player/lanes.js"] = (() => {
// Lists what can be charted over time for one run.

const { formatCount, formatQuantity } = modules["player/format.js"];
const { groupBy, largest, range, runningTotals, sortBy, sum } = modules["player/lists.js"];
const { nameOf, roleOf } = modules["player/model.js"];
const { plotArea, plotRequests, plotStrip, plotTarget, plotTerms } = modules["player/plots.js"];
const { serviceAt } = modules["player/service.js"];
const { leadersOf } = modules["player/state.js"];
const { heldValue, isNotable, stepAt, valueIn, varies } = modules["player/steps.js"];



const FEW = 10;
const NEGLIGIBLE_BYTES = 1e6;

const addUp = (run, lists) =>
  range(Math.ceil(run.duration / run.step)).map(step => sum(lists.map(list => list?.[step] ?? 0)));

const requestLane = (run, clients) => ({
  topic: "requests",
  key: `${clients.workload} ${clients.region}`,
  label: `requests of ${clients.label}`,
  relevance:
    1 +
    (sum(clients.failed) + largest(clients.waiting ?? [])) /
      Math.max(1, sum(clients.failed) + sum(clients.ok)),
  peak: 1,
  plot: scale => plotRequests(run, clients, scale),
  read: time => serviceAt(run, clients, time).text,
});

const leaderLanes = model =>
  model.run.groups.map(group => ({
    topic: "leader",
    key: nameOf(model, group),
    label: `${roleOf(model, group)} of ${nameOf(model, group)}`,
    relevance: group.terms.filter(([, end]) => end !== null).length,
    peak: 1,
    plot: scale => plotTerms(model, group.terms, scale),
    read: time =>
      leadersOf(group, time)
        .map(node => model.nodes[node].name)
        .join(" and ") || "none",
  }));

function wrongDataLane(run, lists, { label, tone, isComplete }) {
  const totals = runningTotals(addUp(run, lists));
  const peak = largest(totals);
  if (peak === 0 && !isComplete) return [];
  return [
    {
      topic: "data",
      key: label,
      label,
      relevance: Math.min(1, peak),
      peak: Math.max(peak, FEW),
      isConstant: peak === 0,
      plot: scale => plotArea(totals, run.step, scale, tone),
      read: time =>
        peak
          ? `${isComplete ? "" : "≥ "}${formatCount(totals[stepAt(time, run.step, run.duration)] ?? 0)} so far`
          : "none",
    },
  ];
}

function moveLane(run, { component, step, bytes, phases, blocked }) {
  const copied = range(Math.round(run.duration / step)).map(index => valueIn(bytes, index) ?? 0);
  return {
    topic: "data",
    key: `moves ${component}`,
    label: `data moved in ${component}`,
    relevance:
      largest(copied) > NEGLIGIBLE_BYTES ||
      sum(range(copied.length).map(index => (valueIn(phases, index) ? step : 0))) > run.duration / 20
        ? 1
        : 0,
    peak: 1.25 * largest(copied),
    plot: scale =>
      plotArea(copied, step, scale, "metric") +
      plotStrip(phases, step, scale, phase => phase && (phase === "waiting" ? "warn" : "change")) +
      plotStrip(blocked, step, scale, isBlocked => (isBlocked ? "bad" : "")),
    read: time => {
      const index = Math.floor(time / step);
      const phase = valueIn(blocked, index) ? "writes blocked" : valueIn(phases, index);
      return [phase, formatQuantity(valueIn(bytes, index - 1) ?? 0, "bytes")].filter(Boolean).join(" · ");
    },
  };
}

function metricLane(run, series) {
  const { key, label, step, unit } = series;
  const [values, targets] = [series.values, series.targets].map(list =>
    range(Math.ceil(run.duration / step)).map(index => heldValue(list, index)),
  );
  return {
    topic: "metric",
    key,
    label,
    relevance: isNotable(series) ? series.relevance : 0,
    // The warm-up may be off the scale, because a cold start would flatten the rest.
    peak:
      largest([...values.slice(Math.floor(run.warmup / step)), ...targets, unit === "ratio" ? 1 : 0]) ||
      largest(values),
    isConstant: !varies(series),
    plot: scale =>
      plotArea(values, step, scale, "metric") +
      (series.isFailedCheck
        ? plotStrip([...values.entries()], step, scale, value => ((value ?? 1) < 1 ? "bad" : ""))
        : "") +
      (series.targets.length > 0 ? plotTarget(targets, step, scale) : ""),
    read: time => {
      if (!varies(series))
        return `always ${formatQuantity(values.find(value => value !== null) ?? null, unit)}`;
      const [value, target] = [values, targets].map(list => list[stepAt(time, step, run.duration)] ?? null);
      return formatQuantity(value, unit) + (target === null ? "" : ` of ${formatQuantity(target, unit)}`);
    },
  };
}

function workloadSeries(run, regions) {
  const size = Math.ceil(Math.min(1000, run.duration / 20) / run.step);
  const totals = pick => {
    const steps = addUp(run, regions.map(pick));
    // The last step is left out, because it also has the requests that ended after the run.
    return range(Math.floor((steps.length - 1) / size)).map(index =>
      sum(steps.slice(index * size, (index + 1) * size)),
    );
  };
  const [step, counts] = [size * run.step, totals(one => one.ok)];
  const waits = totals(one => one.ok.map((count, index) => count * one.latency[index]));
  return [
    {
      name: "mean latency",
      unit: "duration",
      values: counts.map((count, index) => (count ? waits[index] / count : null)),
      factor: 5,
    },
    {
      name: "throughput",
      unit: "rate",
      values: counts.map(count => (1000 * count) / step),
      factor: run.resources.length > 0 ? 1.5 : 2.5,
    },
  ].map(({ name, unit, values, factor }) => {
    const sorted = sortBy(
      values.slice(Math.ceil(run.warmup / step)).flatMap(value => value || []),
      value => value,
    );
    const [{ workload }] = regions;
    const label = `${name} of ${workload}`;
    const isCharted = run.series.some(one => [name, `${name}{workload=${workload}}`].includes(one.key));
    const isSustained = 3 * sorted.length > values.length;
    const relevance =
      !isCharted &&
      isSustained &&
      sorted[Math.floor(0.95 * sorted.length)] > factor * sorted[sorted.length >> 2]
        ? 1.5
        : 0;
    return { key: label, label, component: "", caption: "", unit, relevance, step, values, targets: [] };
  });
}

function lanesOf(model) {
  const { run, clients } = model;
  const series = [
    ...run.series,
    ...groupBy(clients, one => one.workload).flatMap(regions => workloadSeries(run, regions)),
  ];
  return [
    ...clients.map(one => requestLane(run, one)),
    ...leaderLanes(model),
    ...wrongDataLane(
      run,
      clients.map(one => one.lost),
      { label: "writes acknowledged, later lost", tone: "loss", isComplete: run.knowsLosses },
    ),
    ...wrongDataLane(
      run,
      clients.map(one => one.stale),
      {
        label: "stale reads",
        tone: "warn",
        isComplete: clients.length > 0 && clients.every(one => one.stale),
      },
    ),
    ...run.reshardings.map(resharding => moveLane(run, resharding)),
    ...series.map(one => metricLane(run, one)),
  ];
}
return { lanesOf };
})();
modules["player/shared-lanes.js"] = (() => {
// Aligns the lanes of several runs, so that each has the same position and scale on every card.

const { lanesOf } = modules["player/lanes.js"];
const { groupBy, largest, range, sortBy } = modules["player/lists.js"];
const { LANE_HEIGHT } = modules["player/plots.js"];
const { rect } = modules["player/svg.js"];



const TOPICS = [
  { topic: "requests", mainMax: 3, missing: "no requests" },
  { topic: "leader", mainMax: 1, missing: "no single leader" },
  { topic: "data", mainMax: 3, missing: "not measured" },
  { topic: "metric", mainMax: 4, missing: "not measured" },
];
const LANES_PER_TOPIC_MAX = 24;

function shareLanes(models) {
  const byRun = models.map(lanesOf);
  const times = range(51).map(index => (index * largest(models.map(model => model.run.duration))) / 50);
  const relevanceOf = same => largest(same.map(lane => lane.relevance));
  return TOPICS.flatMap(({ topic, mainMax, missing }) => {
    const all = groupBy(
      byRun.flat().filter(lane => lane.topic === topic),
      lane => lane.key,
    );
    const ranked = sortBy(all, same => -relevanceOf(same)).slice(0, LANES_PER_TOPIC_MAX);

    // A metric that equals a more relevant one in every run adds nothing.
    const alike = groupBy(ranked.filter(relevanceOf), same =>
      topic === "metric" ? same.map(lane => times.map(lane.read)).join() : same,
    );
    const main = alike.slice(0, mainMax).map(([first]) => first);
    return all
      .filter(same => ranked.includes(same))
      .map(same => ({
        lanes: byRun.map(
          (lanes, index) =>
            lanes.find(lane => same.includes(lane)) ?? {
              ...same[0],
              plot: () => "",
              read: () =>
                topic === "leader" && models[index].run.groups.length > 0 ? "not in this design" : missing,
            },
        ),
        peak: largest(same.map(lane => lane.peak)),
        isMain: main.includes(same),
        hasPlot: same.some(lane => !lane.isConstant),
      }));
  });
}

function plotLane({ lanes, peak }, models, index, width) {
  const duration = largest(models.map(model => model.run.duration));
  const x = time => (width * Math.min(time, models[index].run.duration)) / duration;
  return rect({ x: 0, y: 0, width, height: LANE_HEIGHT }, 2, "trough") + lanes[index].plot({ x, peak });
}
return { shareLanes, plotLane };
})();
modules["player/rows.js"] = (() => {
// Decides the rows of a stage and the size of their chips.

const { chunks, groupBy, largest, sortBy } = modules["player/lists.js"];
const { isNotable } = modules["player/steps.js"];




const LARGE = { name: "large", radius: 15, pitch: 45 };
const SMALL = { name: "small", radius: 9, pitch: 22 };
const DOT = { name: "dot", radius: 4.3, pitch: 11 };

const NAMED_MAX = 12;
const GAUGES_MAX = 2;

function inCallOrder({ run, members }) {
  const calls = run.calls.filter(([, , role]) => role !== "control");
  const [visited, ordered] = [new Set(), new Set()];
  const visit = member => {
    if (visited.has(member)) return;
    visited.add(member);
    calls.filter(([, to]) => to === member.index).forEach(([from]) => visit(members[from]));
    ordered.add(member);
  };
  members.forEach(visit);
  return [...ordered];
}

function rowsOfMember({ run }, units, size) {
  const [{ member }] = units;
  const row = { member, label: member.name, units, size, gauges: [] };
  if (member.role === "clients") return [{ ...row, kind: "clients" }];
  const shards = groupBy(units, unit => unit.shard);
  if (member.isSharded && shards.length <= NAMED_MAX) {
    const shardSize = size === DOT || largest(shards.map(shard => shard.length)) > NAMED_MAX ? DOT : SMALL;
    return [
      { ...row, kind: "heading", units: [] },
      ...shards.map(
        shard =>
          /** @type {Row} */ ({
            ...row,
            kind: "shard",
            label: `shard ${shard[0].shard}`,
            units: shard,
            size: shardSize,
          }),
      ),
    ];
  }
  const series = run.series.filter(one => one.component === member.name && isNotable(one));
  const gauges = sortBy(series.slice(0, GAUGES_MAX), one => one.caption.length);
  return [{ ...row, kind: "replicas", gauges, size: units.length > NAMED_MAX ? DOT : size }];
}

function rowsOf(model, isInside, { size, isList }) {
  const rows = inCallOrder(model)
    .map(member => member.units.filter(isInside))
    .filter(units => units.length > 0)
    .flatMap(units => rowsOfMember(model, units, size));
  if (isList) return rows;

  // Workloads share the first rows, side by side if there is only one region.
  const regions = groupBy(
    rows.filter(row => row.kind === "clients").flatMap(row => row.units),
    unit => unit.node.region,
  );
  const perRow =
    groupBy(
      rows.flatMap(row => row.units),
      unit => unit.node.region,
    ).length > 1
      ? 1
      : 3;
  const lines = groupBy(
    regions.flatMap(units => chunks(units, perRow).map((part, line) => ({ part, line }))),
    one => one.line,
  );
  return [
    ...lines.flatMap(line =>
      rowsOfMember(
        model,
        line.flatMap(one => one.part),
        size,
      ),
    ),
    ...rows.filter(row => row.kind !== "clients"),
  ];
}
return { LARGE, SMALL, DOT, rowsOf };
})();
modules["player/chips.js"] = (() => {
// Draws a chip for each replica, and a pill for each workload's clients.

const { formatPercent, formatQuantity, formatSome } = modules["player/format.js"];
const { LARGE, SMALL } = modules["player/rows.js"];
const { serviceAt } = modules["player/service.js"];
const { isDown } = modules["player/state.js"];
const { fit, path, pickable, rect, text, tooltip, widthOf } = modules["player/svg.js"];


const countOf = ({ total, stopped }, isLarge) =>
  stopped ? `${total - stopped}/${total}` : isLarge && total < 10 ? `${total} up` : `×${total}`;

function remarksOn(unit, { led, isStarting, hasRival, trouble, health, stopped }) {
  // Each partition has a leader, so the word alone would suggest a split brain.
  const groupCount = unit.member.groups.filter(group => group.shard === unit.shard).length;
  const role = groupCount > 1 ? `leads ${led}/${groupCount}` : unit.member.leader;
  return [
    ...(led
      ? [{ tone: isStarting || hasRival ? "warn" : "change", text: isStarting ? "starting" : role }]
      : []),
    ...(trouble
      ? [health === "up" && stopped ? { ...trouble, text: `${stopped} ${trouble.text}` } : trouble]
      : []),
  ];
}

function drawRemarks({ x, y, half, space }, remarks) {
  return remarks
    .flatMap(({ tone, text: words }) => {
      const lines = widthOf(words, 10) <= space ? [words] : words.split(/ (?=\S+$)/);
      const fits = lines.every(line => widthOf(line, 10) <= space + 2);
      return (fits ? lines : ["fault"]).map(line => ({ tone, line }));
    })
    .map(({ tone, line }, index) =>
      text(x, y + half + 12 + 10.5 * index, line, `remark halo middle ${tone}`),
    );
}

function drawChip(spot, state) {
  const { unit, size, x, y, half, halfWidth } = spot;
  const { member, node } = unit;
  const now = state.of(unit);
  const remarks = remarksOn(unit, now);
  const shard = member.isSharded ? unit.shard : null;
  const status = now.health === "absent" ? ["not running"] : remarks.map(remark => remark.text);
  if (spot.inscription === null && now.total > 0) status.unshift(formatSome(now.total, "instance"));
  const parts = [
    tooltip(
      [`${member.name}${shard === null ? "" : ` shard ${shard}`} on ${node.name}`, ...status].join(", "),
    ),
    rect(
      { x: x - halfWidth, y: y - half, width: 2 * halfWidth, height: 2 * half },
      member.role === "stateful" ? half : half / 3,
      "body",
    ),
  ];
  if (now.health === "down") {
    const arm = half / 3;
    parts.push(
      path(["M", x - arm, y - arm, x + arm, y + arm, "M", x - arm, y + arm, x + arm, y - arm], "cross"),
    );
  } else if (now.health !== "absent") {
    parts.push(
      text(
        x,
        y + (size === LARGE ? 4 : 3.2),
        spot.inscription ?? countOf(now, size === LARGE),
        "inscription middle",
      ),
    );
  }
  if (size === LARGE) {
    const isNameHidden = now.health === "down" && spot.inscription;
    parts.push(
      ...drawRemarks(spot, isNameHidden ? [{ tone: "bad", text: `${spot.inscription} down` }] : remarks),
    );
  }
  const styles = [
    "chip",
    size.name,
    now.health,
    now.led && "leads",
    (now.hasRival || now.isStarting) && "unsettled",
    now.trouble && `is-${now.trouble.tone}`,
  ];
  const target = {
    kind: "node",
    label: node.name,
    node: node.name,
    component: member.name,
    componentKind: member.kind,
    shard,
    leads: now.led > 0,
  };
  return pickable(target, styles.filter(Boolean).join(" "), ...parts);
}

function drawPill({ unit, x, y, half, space }, state, isOutside) {
  const { member, clients, node } = unit;
  const { trouble } = state.of(unit);
  const unused = { tone: "quiet", text: "clients", served: null, latency: null };
  const service = clients ? serviceAt(state.run, clients, state.time) : unused;
  const { tone, served, latency } = service;
  const words = tone === "quiet" && isDown(node, state.time) ? "down" : service.text;
  const width = space - 8;
  const name = (isOutside && clients?.label) || member.name;
  const mean = latency === null ? "" : formatQuantity(latency, "duration");
  const parts = [
    tooltip(
      [`${clients?.label ?? member.name}: ${words}`, mean && `mean latency ${mean}`, trouble?.text]
        .filter(Boolean)
        .join(", "),
    ),
    rect({ x: x - width / 2, y: y - half, width, height: 2 * half }, 8, "body"),
  ];
  if (half === SMALL.radius) {
    const brief = served === null || (served === 1 && tone !== "good") ? "–" : formatPercent(served);
    parts.push(text(x, y + 3.5, widthOf(words, 10) < width - 4 ? words : brief, "remark middle"));
  } else {
    const detail =
      mean && widthOf(`${name} · 000 ms`, 9.4) < width - 4 ? `${name} · ${mean}` : fit(name, 9.4, width - 4);
    parts.push(text(x, y - 2, words, "heading middle"), text(x, y + 11, detail, "minor middle"));
  }
  return pickable(
    { kind: "workload", label: member.name, workload: member.name, region: node.region },
    `pill is-${tone}`,
    ...parts,
  );
}
return { drawChip, drawPill };
})();
modules["player/grid.js"] = (() => {
// Measures the columns of a stage, and chooses the most detailed style that fits a width.

const { distinct, groupBy, largest, sum } = modules["player/lists.js"];
const { DOT, LARGE, SMALL, rowsOf } = modules["player/rows.js"];
const { widthOf } = modules["player/svg.js"];





const REGION_GAP = 20;
const REGION_PADDING = 6;
const ARCS_WIDTH = 44;

const WIRED_MAX = 5;
const LABEL_WIDTH_MAX = 104;
const PILL_WIDTH_MIN = 92;

const SHRINK_MAX = 0.88;

const unitsIn = (units, region, zone) =>
  units.filter(({ node }) => node.region === region && node.zone === (zone ?? node.zone));

const chipsPerLine = (size, count) =>
  size === DOT ? Math.min(count, Math.max(5, Math.ceil(Math.sqrt(2 * count)))) : count;

function measureRegion(all, rows, { hasZones, isList }) {
  const name = all[0].region;
  const servers = all.filter(node => node.name);
  const names = distinct(servers.map(node => node.zone));
  const chipRows = rows.filter(row => row.kind !== "clients");
  const zones = (hasZones && names.length > 1 ? names : [null]).map(zone => ({
    name: zone,
    width: largest([
      16,
      ...chipRows.map(row => row.size.pitch * chipsPerLine(row.size, unitsIn(row.units, name, zone).length)),
    ]),
  }));
  const pills = largest(
    rows.filter(row => row.kind === "clients").map(row => unitsIn(row.units, name, null).length),
  );
  const title = Math.min(LABEL_WIDTH_MAX, widthOf(name || "outside", 12)) + 6;
  const width = Math.max(
    sum(zones.map(zone => zone.width)),
    pills * (isList ? 40 : PILL_WIDTH_MIN),
    title,
    36,
  );
  return { name, nodes: servers.length > 0 ? servers : all, zones, width: width + 2 * REGION_PADDING };
}

function measure(model, style) {
  const { isList } = style;
  const served = new Set(model.servers.map(node => node.region).filter(Boolean));
  const isInside = unit => isList || served.size === 0 || served.has(unit.node.region);
  const rows = rowsOf(model, isInside, style);
  const hosts = new Set(model.units.filter(isInside).map(unit => unit.node));
  const regions = groupBy(
    model.nodes.filter(node => hosts.has(node)),
    node => node.region,
  ).map(nodes => measureRegion(nodes, rows, style));
  const labels = rows
    .filter(row => isList || row.kind !== "clients")
    .map(row =>
      Math.max(
        widthOf(row.label, 11),
        !isList && row.kind === "replicas" ? widthOf(row.member.kind, 9.4) : 0,
      ),
    );
  const left =
    labels.length > 1
      ? Math.min(LABEL_WIDTH_MAX, largest([44, ...labels])) + 8 + (isList ? ARCS_WIDTH : 0)
      : 0;
  const aside = isList || rows.some(row => row.kind === "shard") ? 100 : 0;
  const width = left + sum(regions.map(region => region.width + REGION_GAP)) - REGION_GAP + aside;
  return { isList, rows, regions, left, aside, width, outside: model.units.filter(unit => !isInside(unit)) };
}

function gridFor(model, width) {
  const components = model.members.filter(member => member.role !== "clients" && member.units.length > 0);
  const isList = components.length > WIRED_MAX || model.members.length > 2 * WIRED_MAX;
  const [roomy, dense] = isList ? [SMALL, DOT] : [LARGE, SMALL];
  for (const size of [roomy, dense]) {
    const grid = measure(model, { size, isList, hasZones: true });
    if (grid.width * SHRINK_MAX <= width) return grid;
  }
  return measure(model, { size: dense, isList, hasZones: false });
}

function columnsFor(models, width, margin) {
  const needed = largest([
    250,
    ...models.map(model => SHRINK_MAX * gridFor(model, width / 2 - margin).width),
  ]);
  const lines = Math.ceil(models.length / Math.max(1, Math.floor(width / (needed + margin))));
  return Math.ceil(models.length / lines) || 1;
}
return { REGION_GAP, REGION_PADDING, ARCS_WIDTH, unitsIn, chipsPerLine, gridFor, columnsFor };
})();
modules["player/inscriptions.js"] = (() => {
// Shortens the name of a node to what fits into its chip.

const { DOT, LARGE } = modules["player/rows.js"];
const { widthOf } = modules["player/svg.js"];


function inscribe({ member, node: { name } }, size, space) {
  const plain = { halfWidth: size.radius };
  if (size === DOT) return { ...plain, inscription: "" };
  if (member.kind === "traffic-router") return { ...plain, inscription: "⇄" };
  if (member.units.some(unit => unit.changes.some(([, count]) => count > 1)))
    return { ...plain, inscription: null };
  const widthFor = words => (size === LARGE ? widthOf(words, 11) + 8 : widthOf(words, 9) + 2);
  const widthMax = size === LARGE ? space - 5 : 2 * size.radius;
  const endings = [...name.matchAll(/[^-_. ]+/g), ...name.matchAll(/\d+$/g)].map(match =>
    name.slice(match.index),
  );
  const starts = [3, 2, 1].map(length => [...name].slice(0, length).join(""));
  const inscription = [name, ...endings, ...starts].find(words => widthFor(words) <= widthMax) ?? "";
  return { inscription, halfWidth: Math.max(size.radius, widthFor(inscription) / 2) };
}
return { inscribe };
})();
modules["player/layout.js"] = (() => {
// Gives everything on a stage its position once, so that nothing moves while time plays.

const { REGION_GAP, REGION_PADDING, chipsPerLine, gridFor, unitsIn } = modules["player/grid.js"];
const { inscribe } = modules["player/inscriptions.js"];
const { chunks, groupBy, largest, sum } = modules["player/lists.js"];
const { DOT, LARGE, SMALL } = modules["player/rows.js"];
const { widthOf } = modules["player/svg.js"];






const TITLE_HEIGHT = 24;
const BRACKET_HEIGHT = 15;
const GAUGE_HEIGHT = 14;
const ZONE_NAME_HEIGHT = 16;

const PILL_HALF = 17;
const OUTSIDE_WIDTH = 112;
const OUTSIDE_HEIGHT = 62;

function placeColumns({ regions, left }, width) {
  const stretch = (width - REGION_GAP * (regions.length - 1)) / sum(regions.map(region => region.width));
  return regions.map((region, index) => {
    const x = left + sum(regions.slice(0, index).map(before => before.width * stretch + REGION_GAP));
    const scale = (region.width * stretch - 2 * REGION_PADDING) / sum(region.zones.map(zone => zone.width));
    const widths = region.zones.map(zone => zone.width * scale);
    const zones = region.zones.map(({ name }, at) => ({
      name,
      x: x + REGION_PADDING + sum(widths.slice(0, at)),
      width: widths[at],
    }));
    return { ...region, x, zones, width: region.width * stretch };
  });
}

function spread(units, box, { size, y, half }) {
  const isClients = units[0]?.member.role === "clients";
  const count = isClients ? units.length : chipsPerLine(size, units.length);
  const pitchMax = size === DOT ? size.pitch : 1.8 * size.pitch;
  const space = Math.min(box.width / count, isClients ? 150 : pitchMax);
  return units.map((unit, index) => {
    const x = box.x + box.width / 2 + ((index % count) - (count - 1) / 2) * space;
    return {
      ...inscribe(unit, size, space),
      unit,
      size,
      space,
      half,
      x,
      y: y + Math.floor(index / count) * size.pitch,
    };
  });
}

function placeOutside(units, box) {
  const groups = groupBy(units, unit => (unit.member.role === "clients" ? unit : unit.member));
  return chunks(groups, Math.max(2, Math.floor(box.width / OUTSIDE_WIDTH))).flatMap((line, number) =>
    line.flatMap((group, index) => {
      const width = box.width / line.length;
      const size = group.length * SMALL.pitch > width ? DOT : SMALL;
      const half = group[0].member.role === "clients" ? PILL_HALF : size.radius;
      return spread(
        group,
        { x: box.x + index * width, width },
        { size, half, y: half + 2 + number * OUTSIDE_HEIGHT },
      );
    }),
  );
}

function spaceBelow(row, next) {
  if (next?.kind === "shard") return 3;
  if (row.kind === "clients") return next?.kind === "clients" ? 16 : 28;
  if (row.kind === "shard") return next ? 30 : 20;
  return (row.size === LARGE ? 38 : 32) + (next ? 8 : 0);
}

function placeRows({ rows, isList }, columns, top, gaugeHeight) {
  let end = top;
  return rows.map((row, index) => {
    const pillHalf = isList ? SMALL.radius : PILL_HALF;
    const half = row.kind === "clients" ? pillHalf : row.size.radius;
    const margin = row.kind === "heading" ? 7 : Math.max(half, 7);
    const line = { size: row.size, half, y: end + margin };
    const spots = columns.flatMap(column =>
      (row.kind === "clients"
        ? [{ x: column.x + 3, width: column.width - 6, name: null }]
        : column.zones
      ).flatMap(zone => spread(unitsIn(row.units, column.name, zone.name), zone, line)),
    );
    const bottom = largest([line.y, ...spots.map(spot => spot.y)]) + margin;
    end = bottom + (isList ? 6 : spaceBelow(row, rows[index + 1]) + row.gauges.length * gaugeHeight);
    return { ...row, spots, y: line.y, bottom, end };
  });
}

function layOut(model, available) {
  const grid = gridFor(model, available);
  const { isList, left } = grid;
  const width = Math.max(grid.width, available);
  const spare = width - grid.width;
  const captions = grid.rows.flatMap(row => (isList ? [] : row.gauges)).map(series => series.caption);
  const gaugeWidth = largest(captions.map(caption => widthOf(caption, 9) + 8));
  const hasSideGauges = gaugeWidth <= grid.aside + spare;
  const notesWidth = grid.aside && grid.aside + Math.min(130, spare / 2);
  const right = width - 1 - Math.max(notesWidth, hasSideGauges ? gaugeWidth : 0);
  const columns = placeColumns(grid, right - left);
  const outside = placeOutside(grid.outside, { x: left, width: right - left });
  const hasClouds =
    groupBy(
      columns.filter(column => column.name),
      column => column.nodes[0].cloud,
    ).length > 1;
  const top = largest([2, ...outside.map(spot => spot.y + 40)]) + (hasClouds ? 14 : 0);
  const hasZones = columns.some(column => column.zones.length > 1);
  const rows = placeRows(grid, columns, top + TITLE_HEIGHT + 4, hasSideGauges ? 0 : GAUGE_HEIGHT);
  const rowsEnd = rows.at(-1)?.end ?? top;
  const bottom = rowsEnd + (hasZones ? ZONE_NAME_HEIGHT : 0);
  const height = bottom + 2 + (columns.filter(column => column.name).length > 2 ? 2.5 * BRACKET_HEIGHT : 0);
  const edges = { left, right, top, bottom, rowsEnd };
  return { isList, hasClouds, hasSideGauges, width, height, ...edges, columns, rows, outside };
}
return { TITLE_HEIGHT, BRACKET_HEIGHT, GAUGE_HEIGHT, ZONE_NAME_HEIGHT, layOut };
})();
modules["player/trouble.js"] = (() => {
// Summarizes the state of several replicas whose chips are too small for words.

const { groupBy, sortBy, sum } = modules["player/lists.js"];
const { pluralOf } = modules["player/model.js"];
const { isLeaderless } = modules["player/state.js"];


function countTrouble(units, state) {
  const states = units.map(unit => state.of(unit));
  const troubled = states.flatMap(({ trouble, stopped, total }) =>
    trouble ? [{ ...trouble, count: stopped || total }] : [],
  );
  const [worst] = sortBy(
    groupBy(troubled, one => one.text),
    same => (same[0].tone === "bad" ? 0 : 1),
  );
  if (!worst) return states.some(one => one.isStarting) ? { tone: "warn", text: "starting" } : null;
  const [count, total] = [sum(worst.map(one => one.count)), sum(states.map(one => one.total))];
  return {
    tone: worst[0].tone,
    text: count < total ? `${count} of ${total} ${worst[0].text}` : worst[0].text,
  };
}

function troubleAmong(units, state) {
  const { leader, groups } = units[0].member;
  const own = groups.filter(group => units.some(unit => unit.shard === group.shard));
  const leaderless = own.filter(group => isLeaderless(group, state.time)).length;
  if (leaderless > 0)
    return {
      tone: "bad",
      text: leaderless < own.length ? `${leaderless} without ${leader}` : `no ${leader}`,
    };
  if (units.some(unit => state.of(unit).hasRival)) return { tone: "warn", text: `rival ${pluralOf(leader)}` };
  return countTrouble(units, state);
}
return { countTrouble, troubleAmong };
})();
modules["player/shards.js"] = (() => {
// Writes beside each shard its trouble, its move, or its share of the requests.

const { formatCount, formatPercent } = modules["player/format.js"];
const { sum } = modules["player/lists.js"];
const { troubleAmong } = modules["player/trouble.js"];
const { stepAt, valueIn } = modules["player/steps.js"];
const { fit, rect, tag, text } = modules["player/svg.js"];


const LONG_QUEUE = 10;

const WINDOW = 3;

function moveOf({ member, units }, { run, time }) {
  const resharding = run.reshardings.find(one => one.component === member.name);
  const move = resharding?.moves.findLast(one => one.shard === units[0].shard && one.requested <= time);
  if (!resharding || !move) return null;
  if (time >= (move.end ?? Infinity)) {
    if (!move.isFinished) return { tone: "bad", text: "move abandoned" };
    return move.isRemoval ? { tone: "quiet", text: "removed" } : null;
  }
  if (time < (move.begun ?? Infinity)) return { tone: "quiet", text: "move is queued" };
  const phase = valueIn(resharding.phases, Math.floor(time / resharding.step)) || "copy";
  if (phase === "waiting") return { tone: "warn", text: "move is waiting" };
  return {
    tone: "change",
    text: phase === "copy" ? `${move.isRemoval ? "sending" : "receiving"} data` : phase,
  };
}

function drawShardNote(row, state, { x, width }) {
  if (row.units.every(unit => state.of(unit).health === "absent")) return "";
  const shards = state.run.shards.filter(one => one.member === row.member.index);
  const own = shards.find(one => one.shard === row.units[0].shard);
  const step = own ? stepAt(state.time, own.step, state.run.duration) : 0;
  const requestsOf = shard => sum(shard.requests.slice(Math.max(0, step + 1 - WINDOW), step + 1));
  const total = sum(shards.map(requestsOf));
  const queue = own?.queue[step] ?? 0;

  // A shard that has lost only a follower still serves, and the follower's chip shows its state.
  const leaders = row.units.filter(unit => state.of(unit).led > 0);
  const trouble = troubleAmong(leaders.length > 0 ? leaders : row.units, state);
  const queued =
    queue >= LONG_QUEUE && trouble?.tone !== "bad"
      ? { tone: "warn", text: `${formatCount(queue)} queued` }
      : null;
  const remark = queued ?? trouble ?? moveOf(row, state);
  if (remark) return text(x, row.y + 4, fit(remark.text, 10, width), `remark ${remark.tone}`);
  if (!own || total === 0) return "";
  const fraction = requestsOf(own) / total;

  // All cards have the same scale. A full bar is four times a fair share, or all requests.
  const length = Math.max(1, Math.min(1, fraction * Math.max(1, shards.length / 4)) * (width - 32));
  return tag(
    "g",
    {},
    rect({ x, y: row.y - 5, width: length, height: 10 }, 2, "load"),
    text(x + length + 4, row.y + 4, formatPercent(fraction), "minor"),
  );
}
return { drawShardNote };
})();
modules["player/labels.js"] = (() => {
// Writes the name of each row, and the notes and metrics that go with it.

const { formatQuantity } = modules["player/format.js"];
const { ARCS_WIDTH, unitsIn } = modules["player/grid.js"];
const { GAUGE_HEIGHT } = modules["player/layout.js"];
const { groupBy, largest, sum } = modules["player/lists.js"];
const { namesOf, pluralOf } = modules["player/model.js"];
const { DOT, LARGE } = modules["player/rows.js"];
const { drawShardNote } = modules["player/shards.js"];
const { heldValue, stepAt } = modules["player/steps.js"];
const { fit, pickable, rect, tag, text, tooltip, widthOf } = modules["player/svg.js"];
const { countTrouble, troubleAmong } = modules["player/trouble.js"];


const componentTarget = ({ name, kind, units }) => ({
  kind: "component",
  label: name,
  component: name,
  componentKind: kind,
  nodes: namesOf(units.map(unit => unit.node)),
});

function targetOf({ kind, member, units }) {
  const { name } = member;
  if (kind === "clients") return { kind: "workload", label: name, workload: name, region: "" };
  const shard = kind === "shard" ? units[0].shard : null;
  if (shard === null) return componentTarget(member);
  const nodes = namesOf(units.map(unit => unit.node));
  return {
    kind: "shard",
    label: `shard ${shard} of ${name}`,
    component: name,
    componentKind: member.kind,
    shard,
    group: `${name}.${shard}`,
    nodes,
  };
}

function drawNames({ rows, outside, left, isList }) {
  const x = isList ? ARCS_WIDTH : 0;
  const width = left - x - 6;
  const names = rows
    .filter(row => left > 0 && (isList || row.kind !== "clients"))
    .map(row => {
      const { kind } = row.member;
      const target = targetOf(row);
      const hasKind = !isList && row.kind === "replicas" && kind !== row.label && widthOf(kind, 9.4) <= width;
      return pickable(
        target,
        "row",
        tooltip(`${target.label} (${row.member.facts ?? kind})`),
        rect({ x, y: row.y - 10, width, height: hasKind ? 30 : 20 }, 5, "hit"),
        text(x, row.y + 4, fit(row.label, 11, width), row.kind === "shard" ? "quiet" : "label"),
        text(x, row.y + 16, hasKind ? kind : "", "minor"),
      );
    });
  const routers = groupBy(
    outside.filter(spot => spot.unit.member.role !== "clients"),
    spot => spot.unit.member,
  ).map(spots => {
    const { member } = spots[0].unit;
    const [middle, y] = [
      sum(spots.map(spot => spot.x)) / spots.length,
      largest(spots.map(spot => spot.y + spot.half)) + 12,
    ];
    return pickable(
      componentTarget(member),
      "row",
      tooltip(`${member.name} (${member.facts ?? member.kind})`),
      text(middle, y, fit(member.name, 11, 100), "label middle"),
    );
  });
  return [...routers, ...names];
}

const readGauge = (series, { time, run }) =>
  formatQuantity(heldValue(series.values, stepAt(time, series.step, run.duration)), series.unit);

function gaugeText(series, state, width) {
  const words = `${series.caption}: ${readGauge(series, state)}`;
  return widthOf(words, 9.4) <= width ? words : "";
}

function drawCounts({ columns }, row, state) {
  return columns.map(({ name, x, width }) => {
    const units = unitsIn(row.units, name, null);
    const [total, led] = [
      sum(units.map(unit => state.of(unit).total)),
      sum(units.map(unit => state.of(unit).led)),
    ];
    const { leader } = row.member;
    const usual = led
      ? { tone: "change", text: `● ${led > 1 ? `${led} ${pluralOf(leader)}` : leader}` }
      : { tone: "quiet", text: total && row.size === DOT ? `${total} up` : "" };
    const remark = countTrouble(units, state) ?? usual;
    const words = fit(remark.text, 10, width + 8);
    const length = widthOf(words, 10) + 8;
    const plate = rect(
      { x: x + (width - length) / 2, y: row.bottom + 5, width: length, height: 14 },
      7,
      "gauge",
    );
    return (
      words &&
      tag("g", {}, plate, text(x + width / 2, row.bottom + 15.5, words, `remark middle ${remark.tone}`))
    );
  });
}

function drawGauges({ left, right, hasSideGauges }, row, state) {
  if (hasSideGauges || row.gauges.length === 0) {
    return row.gauges.flatMap((series, index) => [
      text(right + 8, row.y - 8 + 30 * index, series.caption, "minor"),
      text(right + 8, row.y + 6 + 30 * index, readGauge(series, state), "heading"),
    ]);
  }
  const width = Math.min(
    right - left - 4,
    largest(row.gauges.map(series => widthOf(`${series.caption}: 0,000/s`, 9.4))) + 10,
  );
  const centre = sum(row.spots.map(spot => spot.x)) / row.spots.length;
  const [middle, y] = [
    Math.max(left + width / 2 + 2, Math.min(right - width / 2 - 2, centre)),
    row.bottom + (row.size === LARGE ? 29 : 22),
  ];
  return [
    rect({ x: middle - width / 2, y, width, height: row.gauges.length * GAUGE_HEIGHT + 2 }, 5, "gauge"),
    ...row.gauges.map((series, index) =>
      text(middle, y + 11.5 + index * GAUGE_HEIGHT, gaugeText(series, state, width + 20), "reading middle"),
    ),
  ];
}

function notesOf(layout, row, state) {
  const aside = { x: layout.right + 8, width: layout.width - layout.right - 8 };
  if (row.kind === "clients") return [];
  if (row.kind === "shard") return [drawShardNote(row, state, aside)];
  if (row.kind === "heading") {
    const { index, groups, leader, units } = row.member;
    const first = layout.columns.find(column => unitsIn(units, column.name, null).length > 0);
    return [
      text(
        (first?.x ?? layout.left) + 5,
        row.y + 1,
        groups.length > 0 ? `● ${leader}` : "",
        "remark halo change",
      ),
      text(
        aside.x,
        row.y + 3,
        state.run.shards.some(shard => shard.member === index) ? "share of requests" : "",
        "minor",
      ),
    ];
  }
  if (!layout.isList)
    return [...(row.size === LARGE ? [] : drawCounts(layout, row, state)), ...drawGauges(layout, row, state)];
  const trouble = troubleAmong(row.units, state);
  if (trouble)
    return [text(aside.x, row.y + 4, fit(trouble.text, 10, aside.width), `remark ${trouble.tone}`)];
  const gauge = row.gauges.map(series => gaugeText(series, state, aside.width)).find(Boolean);
  if (gauge) return [text(aside.x, row.y + 4, gauge, "minor")];
  const { groups, isSharded, leader } = row.member;
  const legend = groups.length > 1 ? `${isSharded ? "shard" : "partition"} ${pluralOf(leader)}` : leader;
  return [
    text(aside.x, row.y + 4, row.units.some(unit => state.of(unit).led) ? `● ${legend}` : "", "minor change"),
  ];
}

const drawNotes = (layout, state) =>
  layout.rows
    .flatMap(row => notesOf(layout, row, state))
    .filter(Boolean)
    .map(svg => ({ svg }));
return { drawNames, drawNotes };
})();
modules["player/moment.js"] = (() => {
// Chooses the time at which the player opens, so that its first view already makes the scenario's point.

const { largest, range, runningTotals, sortBy, sum } = modules["player/lists.js"];
const { waitingIn } = modules["player/service.js"];
const { includes, isNotable, valueIn, varies } = modules["player/steps.js"];



const HARM_MIN = 5;

const weightOf = harms => sum(harms.map(harm => harm.weight));

function harmsOf(run) {
  const firstFault = run.faults[0]?.start ?? Infinity;
  const start = Math.min(firstFault, Math.max(run.warmup, run.duration / 20));
  const harms = range(Math.ceil(run.duration / run.step) - 1)
    .map(step => ({
      time: (step + 1) * run.step,
      weight: sum(
        run.clients.map(
          one =>
            // A request that hangs counts when it starts to wait, and not again when it times out.
            Math.max(0, one.failed[step] + waitingIn(one, step) - waitingIn(one, step - 1)) +
            one.lost[step] -
            (one.overwritten[step] ?? 0) +
            (valueIn(one.stalled, step) ?? 0),
        ),
      ),
    }))
    .filter(harm => harm.weight > 0 && harm.time > start);

  // Earlier failures count only if they dominate, as when the fault is the remedy for an overload.
  const later = harms.filter(harm => harm.time > firstFault);
  return weightOf(harms) > 10 * Math.max(HARM_MIN, weightOf(later)) ? harms : later;
}

function distinctHarmsOf(runs) {
  const ranked = sortBy(runs.map(harmsOf), weightOf);
  const [best, worst] = [ranked[0], ranked[ranked.length - 1]];
  if (weightOf(worst) < Math.max(HARM_MIN, 1.5 * weightOf(best)))
    return sortBy(ranked.flat(), harm => harm.time);
  const shared = new Map(best.map(({ time, weight }) => [time, weight]));
  return worst.map(({ time, weight }) => ({ time, weight: Math.max(0, weight - (shared.get(time) ?? 0)) }));
}

function failedCheckTime(runs) {
  const points = runs
    .flatMap(run => run.series.filter(one => one.isFailedCheck))
    .flatMap(({ values, step }) =>
      values.map((value, index) => ({ time: (index + 1) * step, passed: value ?? 1 })),
    );
  return sortBy(points, point => point.passed).find(point => point.passed < 1)?.time;
}

function peakOf(run) {
  const series = run.series.find(one => isNotable(one) && one.values.at(-1) !== largest(one.values));
  if (!series || run.faults.length === 0) return [];
  const points = series.values.flatMap((value, step) =>
    value === null ? [] : [{ time: (step + 1) * series.step, value }],
  );
  const usual = sortBy(points, point => point.value)[points.length >> 1].value;
  return points
    .filter(({ time }) => time > run.faults[0].start)
    .map(({ time, value }) => ({ time, weight: Math.abs(value - usual) }));
}

function contrastTime(runs) {
  const constant = runs.flatMap(run => run.series).filter(one => !varies(one));
  const series = runs
    .flatMap(run => run.series.slice(0, 1))
    .find(one => isNotable(one) && constant.some(other => other.key === one.key));
  return series && (series.values.indexOf(largest(series.values)) + 1) * series.step;
}

function openingTime(runs) {
  const faults = runs.flatMap(run => run.faults);
  const all = distinctHarmsOf(runs);
  const during = all.filter(({ time }) => faults.some(fault => includes([fault.start, fault.end], time)));
  const total = weightOf(all);
  if (total >= HARM_MIN) {
    const harms = 2 * weightOf(during) > total ? during : all;
    const totals = runningTotals(harms.map(harm => harm.weight));
    const half = largest(totals) / 2;
    return harms[totals.findIndex(value => value >= half)].time;
  }
  const failure = runs.flatMap(run => run.findings).find(finding => finding.time !== null);
  const [peak] = sortBy(runs.map(peakOf).find(harms => harms.length > 0) ?? [], harm => -harm.weight);
  const { duration } = runs[0];
  const { start, end } = faults[0] ?? { start: 0, end: null };
  return Math.min(
    duration,
    failure?.time ??
      failedCheckTime(runs) ??
      contrastTime(runs) ??
      peak?.time ??
      Math.round((start + (end ?? duration)) / 2),
  );
}
return { openingTime };
})();
modules["player/places.js"] = (() => {
// Draws clouds, regions and zones, and the state of the links between regions.

const { REGION_GAP } = modules["player/grid.js"];
const { BRACKET_HEIGHT, TITLE_HEIGHT, ZONE_NAME_HEIGHT } = modules["player/layout.js"];
const { range } = modules["player/lists.js"];
const { namesOf } = modules["player/model.js"];
const { isDown } = modules["player/state.js"];
const { fit, path, pickable, rect, shape, text, tooltip, widthOf } = modules["player/svg.js"];


const FLAGS = { "": "", cut: "cut", outbound: "cut →", inbound: "← cut", degraded: "degraded" };

function areDown(nodes, state) {
  const running = new Set(nodes.filter(node => !isDown(node, state.time)));
  return (
    running.size < nodes.length &&
    !state.model.units.some(unit => running.has(unit.node) && state.of(unit).total > 0)
  );
}

function drawRegions({ columns, top, bottom, rows, isList }, state) {
  // Clients are drawn for a whole region, so the zones start below them.
  const clients = rows.findLast(row => !isList && row.kind === "clients");
  const zonesTop = clients ? clients.bottom + 12 : top + TITLE_HEIGHT;
  return columns.map(({ x, width, nodes, zones }) =>
    shape(
      areDown(nodes, state) ? "region down" : "region",
      rect({ x, y: top, width, height: bottom - top }, 10, "ground"),
      ...zones.slice(1).map(zone => path(["M", zone.x, zonesTop, "V", bottom], "divider")),
      ...(isList ? rows : []).map(row => path(["M", x, row.y, "h", width], "divider")),
    ),
  );
}

const title = (target, box, label) =>
  pickable(target, "place", tooltip(target.label), rect(box, 6, "hit"), label);

function drawZones({ name: region, zones, nodes }, y) {
  return zones.flatMap(({ name: zone, x, width }) => {
    if (!zone) return [];
    const words = widthOf(`zone ${zone}`, 10) < width - 4 ? `zone ${zone}` : fit(zone, 10, width);
    const target = {
      kind: "zone",
      label: `zone ${zone} of ${region}`,
      region,
      zone,
      nodes: namesOf(nodes.filter(node => node.zone === zone)),
    };
    return [
      title(
        target,
        { x, y, width, height: ZONE_NAME_HEIGHT },
        text(x + width / 2, y + 10, words, "minor middle"),
      ),
    ];
  });
}

function drawPlaceNames({ columns, top, rowsEnd, hasClouds }, state) {
  return columns.flatMap(column => {
    const { name, nodes, x, width } = column;
    if (!name) return [shape("place", text(x + 9, top + 16, "outside", "minor"))];
    const isOut = areDown(nodes, state);
    const words =
      isOut && widthOf(`${name} is down`, 12) < width - 18 ? `${name} is down` : fit(name, 12, width - 16);
    const shapes = [
      title(
        { kind: "region", label: `region ${name}`, region: name, nodes: namesOf(nodes) },
        { x, y: top, width, height: TITLE_HEIGHT },
        text(x + 9, top + 16, words, isOut ? "heading halo bad" : "heading halo"),
      ),
      ...drawZones(column, rowsEnd),
    ];
    const [{ cloud }] = nodes;
    if (hasClouds && cloud) {
      const inCloud = namesOf(state.model.servers.filter(node => node.cloud === cloud));
      shapes.unshift(
        title(
          { kind: "cloud", label: `cloud ${cloud}`, cloud, nodes: inCloud },
          { x, y: top - 15, width, height: 14 },
          text(x + 9, top - 4, fit(cloud, 10, width - 9), "minor"),
        ),
      );
    }
    return shapes;
  });
}

function flag(x, y, link) {
  const width = widthOf(FLAGS[link], 10) + 14;
  return (
    link &&
    rect({ x: x - width / 2, y: y - 7, width, height: 14 }, 7, "flag") +
      text(x, y + 3.5, FLAGS[link], "middle")
  );
}

function linkShape({ name: from }, { name: to }, link, ...children) {
  const label = `the link between ${from} and ${to}`;
  const meaning = {
    "": label,
    cut: `${label} is cut`,
    degraded: `${label} is degraded`,
    outbound: `messages from ${from} to ${to} are dropped`,
    inbound: `messages from ${to} to ${from} are dropped`,
  }[link];
  return pickable(
    { kind: "link", label, from, to },
    `link ${link || "intact"}`,
    tooltip(meaning),
    ...children,
  );
}

function drawLinks({ columns: all, top, bottom, rowsEnd }, { network }) {
  const columns = all.filter(column => column.name);
  const pairs = columns.flatMap((far, right) =>
    columns
      .slice(0, right)
      .map((near, left) => ({ left, right, link: network.between(near.nodes, far.nodes) })),
  );
  const unexplained = new Set(
    pairs.filter(pair => columns.length > 2 && (pair.link || pair.right - pair.left === 2)),
  );
  const gaps = columns.slice(1).map((far, index) => {
    const across = pairs.filter(pair => pair.left <= index && index < pair.right);
    const around = [index, index + 1].map(column =>
      pairs.filter(pair => pair.left === column || pair.right === column),
    );
    const whole = across.every(pair => pair.link && pair.link === across[0].link)
      ? across
      : around.find(same => same.every(pair => pair.link === "cut"));
    whole?.forEach(pair => unexplained.delete(pair));
    const [x, link] = [far.x - REGION_GAP / 2, whole?.[0].link ?? ""];
    const teeth = range(Math.floor((bottom - top) / 8)).flatMap(tooth => [
      x + (tooth % 2 ? 4 : -4),
      top + 2 + 8 * tooth,
    ]);
    const gap = rect({ x: far.x - REGION_GAP, y: top, width: REGION_GAP, height: bottom - top }, 5, "hit");
    return linkShape(
      columns[index],
      far,
      link,
      gap,
      link && path(["M", ...teeth], "rift"),
      flag(x, rowsEnd - 6, link),
    );
  });
  const brackets = [...unexplained].map(({ left, right, link }) => {
    const [near, far] = [columns[left], columns[right]];
    const [inset, y] =
      right - left > 1 ? [4, bottom + 1.6 * BRACKET_HEIGHT] : [12, bottom + 0.6 * BRACKET_HEIGHT];
    const [from, to] = [near.x + near.width / 2 + inset, far.x + far.width / 2 - inset];
    return linkShape(
      near,
      far,
      link,
      rect({ x: from, y: y - 7, width: to - from, height: link ? 14 : 21 }, 5, "hit"),
      path(["M", from, bottom, "V", y, "H", to, "V", bottom], "bracket"),
      flag((from + to) / 2, y, link) ||
        text((from + to) / 2, y + 11, fit(`link ${near.name} – ${far.name}`, 10, to - from), "middle"),
    );
  });
  return [...gaps, ...brackets];
}
return { drawRegions, drawPlaceNames, drawLinks };
})();
modules["player/routes.js"] = (() => {
// Finds the path of each flow of messages on a stage.

const { ARCS_WIDTH } = modules["player/grid.js"];
const { groupBy, largest } = modules["player/lists.js"];
const { DOT } = modules["player/rows.js"];




const WIRES_MAX = 12;

function anchorAround(spots) {
  const margin = spots.length > 1 ? 3 : 0;
  const reach = spots[0].half + margin;
  const ys = spots.map(spot => spot.y);
  const left = Math.min(...spots.map(spot => spot.x - spot.halfWidth)) - margin;
  const right = largest(spots.map(spot => spot.x + spot.halfWidth)) + margin;
  return {
    units: spots.map(spot => spot.unit),
    x: (left + right) / 2,
    width: right - left,
    top: Math.min(...ys) - reach,
    bottom: largest(ys) + reach,
  };
}

const curve = (fromX, fromY, toX, toY) => ["C", fromX, (fromY + toY) / 2, toX, (fromY + toY) / 2, toX, toY];

function pathBetween({ rows, columns }, from, to) {
  const start = ["M", from.x, from.bottom];
  const isInternal = from.units[0].member === to.units[0].member;

  // Clients call a router beside them in a straight line, which leaves its name free.
  if (!isInternal && from.top < to.bottom && to.top < from.bottom)
    return ["M", from.x, (to.top + to.bottom) / 2, "H", to.x];
  if (isInternal) {
    const low =
      Math.max(from.bottom, to.bottom) +
      Math.min(from.units.length > 1 ? 18 : 36, 16 + Math.abs(to.x - from.x) / 8);
    return [...start, "C", from.x, low, to.x, low, to.x, to.bottom];
  }
  const passed = rows.filter(
    row =>
      row.y > from.bottom &&
      row.y < to.top &&
      row.member !== to.units[0].member &&
      row.spots.some(spot => [from, to].some(end => end.units[0].node.region === spot.unit.node.region)),
  );
  const column = columns.find(one => one.name === to.units[0].node.region);
  if (passed.length === 0 || !column) return [...start, ...curve(from.x, from.bottom, to.x, to.top)];
  const spots = passed.flatMap(row => row.spots).filter(spot => spot.unit.node.region === column.name);
  const sides = [to.x, ...spots.flatMap(({ x, space }) => [x - space / 2 - 8, x + space / 2 + 8])];
  const edge =
    passed.length % 2
      ? Math.min(largest(sides), column.x + column.width - 4)
      : Math.max(Math.min(...sides), column.x + 4);
  const [enter, leave] = [
    passed[0].y - passed[0].spots[0].half,
    Math.max(passed[passed.length - 1].bottom, to.top - 24),
  ];
  return [
    ...start,
    ...curve(from.x, from.bottom, edge, enter),
    "V",
    leave,
    ...curve(edge, leave, to.x, to.top),
  ];
}

function wireRoutes({ run, nodes }, layout) {
  const spots = [...layout.outside, ...layout.rows.flatMap(row => row.spots)];
  const cells = groupBy(spots, ({ unit }) => `${unit.member.index} ${unit.node.region}`).map(anchorAround);
  const chips = spots
    .filter(spot => spot.size !== DOT && !spot.unit.member.isSharded)
    .map(spot => anchorAround([spot]));
  const anchorOf = ([member, node, isWholeRegion], isBundled) => {
    const own = chips.filter(({ units }) => units[0].member.index === member);
    return isBundled || isWholeRegion || own.length === 0
      ? cells.find(
          ({ units }) =>
            units[0].member.index === member && units[0].node.region === nodes[node ?? -1]?.region,
        )
      : own.find(({ units }) => units[0].node.index === node);
  };
  return groupBy(run.flows, ([from, to]) => `${from[0]} ${to[0]}`).flatMap(flows => {
    const isInternal = flows[0][0][0] === flows[0][1][0];
    const isBundled = !isInternal && flows.length > WIRES_MAX;
    const wires = flows.flatMap(([source, target, rates]) => {
      const [from, to] = [anchorOf(source, isBundled), anchorOf(target, isBundled)];
      if (!from || !to || from === to || (isInternal && from.top < layout.top && to.top < layout.top))
        return [];
      return [isInternal && from.x > to.x ? { from: to, to: from, rates } : { from, to, rates }];
    });
    return groupBy(wires, ({ from, to }) => `${from.x} ${from.top} ${to.x}`).map(same => {
      const [{ from, to }] = same;
      return {
        from,
        to,
        isInternal,
        rates: same.map(wire => wire.rates),
        path: pathBetween(layout, from, to),
      };
    });
  });
}

function arcRoutes({ run }, { rows }) {
  const anchorOf = row => ({
    units: row.member.units,
    x: ARCS_WIDTH - 4,
    width: 0,
    top: row.y,
    bottom: row.y,
  });
  return groupBy(
    run.flows.filter(([from, to]) => from[0] !== to[0]),
    ([from, to]) => `${from[0]} ${to[0]}`,
  ).flatMap(flows => {
    const [caller, callee] = [flows[0][0], flows[0][1]].map(([member]) =>
      rows.find(row => row.member.index === member),
    );
    if (!caller || !callee) return [];
    const [from, to] = [anchorOf(caller), anchorOf(callee)];
    const bulge = from.x - Math.min(1.2 * ARCS_WIDTH, 3.2 * Math.sqrt(Math.abs(callee.y - caller.y)));
    const path = [
      "M",
      from.x,
      caller.y + 2,
      "C",
      bulge,
      caller.y + 2,
      bulge,
      callee.y - 2,
      to.x,
      callee.y - 2,
    ];
    return [{ from, to, path, isInternal: false, rates: flows.map(([, , rates]) => rates) }];
  });
}

const routesOf = (model, layout) => (layout.isList ? arcRoutes : wireRoutes)(model, layout);
return { routesOf };
})();
modules["player/wires.js"] = (() => {
// Draws the messages that flow at one time.

const { distinct, groupBy, largest, sortBy, sum } = modules["player/lists.js"];
const { serviceAt } = modules["player/service.js"];
const { valueIn } = modules["player/steps.js"];
const { path, rect, shape } = modules["player/svg.js"];


const MINOR_FACTOR = 20;
const WIRES_PER_PAIR_MAX = 16;

const isStopped = (anchor, state) => anchor.units.every(unit => state.of(unit).health !== "up");

const isAbsent = (anchor, state) => anchor.units.every(unit => state.of(unit).health === "absent");

const leads = (anchor, state) => anchor.units.some(unit => state.of(unit).led > 0);

function drawWire({ from, to, isInternal, path: commands }, rate, state) {
  const [isSourceStopped, isTargetStopped] = [isStopped(from, state), isStopped(to, state)];
  if ((isSourceStopped && (isTargetStopped || !isInternal)) || isAbsent(from, state) || isAbsent(to, state))
    return [];
  const [near, far] = [from, to].map(anchor => anchor.units.map(unit => unit.node));
  const link = state.network.between(near, far);
  if (isSourceStopped || isTargetStopped || link === "cut" || (link === "outbound" && !isInternal)) {
    return [shape("flow broken", path(commands, "line"))];
  }

  // Across a one-way cut, dots move in the direction that still works. Otherwise they leave the leader.
  const isOneWay = link === "outbound" || link === "inbound";
  const isReversed = isOneWay ? link === "outbound" : isInternal && leads(to, state) && !leads(from, state);

  // Outcomes are recorded for clients, not for wires. A wire's outcome is known only if all of its clients' requests
  // had the same one. A wire to a router beside the clients carries only their look-ups.
  const services = from.units.map(({ clients }) =>
    clients && to.top > from.bottom ? serviceAt(state.run, clients, state.time) : null,
  );
  const styles = {
    internal: isInternal,
    served: services.every(service => service?.tone === "good"),
    failing: services.every(service => service?.served === 0),
    broken: isOneWay,
    degraded: link === "degraded",
    reversed: isReversed,
    dense: rate > 100,
    sparse: rate < 10,
  };
  const names = Object.entries(styles).flatMap(([name, applies]) => (applies ? [name] : []));
  return [shape(["flow", ...names].join(" "), path(commands, "line"), path(commands, "dots"))];
}

function drawWires(routes, state) {
  const active = routes
    .map(route => ({ route, rate: sum(route.rates.map(rates => valueIn(rates, state.step) ?? 0)) }))
    .filter(wire => wire.rate > 0);
  return groupBy(
    active,
    ({ route }) => `${route.from.units[0].member.index} ${route.to.units[0].member.index}`,
  ).flatMap(wires => {
    const least = largest(wires.map(wire => wire.rate)) / MINOR_FACTOR;
    const busiest = sortBy(wires, wire => -wire.rate).slice(0, WIRES_PER_PAIR_MAX);
    return wires
      .filter(wire => busiest.includes(wire) && (wire.rate >= least || wire.route.isInternal))
      .flatMap(({ route, rate }) => drawWire(route, rate, state));
  });
}

function drawTrays(routes) {
  return distinct(routes.flatMap(route => [route.from, route.to]))
    .filter(anchor => anchor.units.length > 1)
    .map(({ x, width, top, bottom }) =>
      shape("tray", rect({ x: x - width / 2, y: top, width, height: bottom - top }, 8, "box")),
    );
}

const drawIdleRoutes = routes => routes.map(route => shape("flow idle", path(route.path, "line")));
return { drawWires, drawTrays, drawIdleRoutes };
})();
modules["player/stage.js"] = (() => {
// Draws a system at one time. Regions are columns, and components are rows in the order of their calls.
// Nothing here or in its imports touches a page, so simlab can also run it to write SVG files.

const { drawChip, drawPill } = modules["player/chips.js"];
const { drawNames, drawNotes } = modules["player/labels.js"];
const { layOut } = modules["player/layout.js"];
const { buildModel } = modules["player/model.js"];
const { openingTime } = modules["player/moment.js"];
const { drawLinks, drawPlaceNames, drawRegions } = modules["player/places.js"];
const { routesOf } = modules["player/routes.js"];
const { State } = modules["player/state.js"];
const { tag } = modules["player/svg.js"];
const { drawIdleRoutes, drawTrays, drawWires } = modules["player/wires.js"];


class Stage {
  constructor(model, width) {
    this.model = model;
    this.layout = layOut(model, width);
    this.routes = routesOf(model, this.layout);
    this.backdrop = this.layout.isList ? drawIdleRoutes(this.routes) : drawTrays(this.routes);
    this.names = drawNames(this.layout);
  }

  draw(time) {
    const { layout } = this;
    const state = new State(this.model, time);
    const chips = [...layout.outside, ...layout.rows.flatMap(row => row.spots)].map(spot =>
      spot.unit.member.role === "clients"
        ? drawPill(spot, state, layout.outside.includes(spot))
        : drawChip(spot, state),
    );
    return [
      drawRegions(layout, state),
      this.backdrop,
      drawWires(this.routes, state),
      [...drawPlaceNames(layout, state), ...drawLinks(layout, state), ...this.names, ...chips],
      drawNotes(layout, state),
    ];
  }
}

function still(playback, { width = 420, time } = {}) {
  const model = buildModel(playback);
  const stage = new Stage(model, width);
  const shapes = stage.draw(time ?? openingTime([model.run])).flat();
  const viewBox = `0 0 ${Math.ceil(stage.layout.width)} ${Math.ceil(stage.layout.height)}`;
  const label = `The placement of ${model.members.map(member => member.name).join(", ")}`;
  return tag(
    "svg",
    { class: "stage", viewBox, role: "img", "aria-label": label },
    ...shapes.map(one => one.svg),
  );
}
return { Stage, still };
})();
modules["player/stage-view.js"] = (() => {
// Shows a stage on a page, and lets the user pick its parts.

const { create, createSvg } = modules["player/dom.js"];
const { Stage } = modules["player/stage.js"];



const SCALE_MIN = 0.7;

class StageView {
  element = create("div", "player-stage");
  #svg = createSvg("");
  #stage;
  #isPickable;
  #drawn = new Map();
  #parts = [];
  #current = 0;

  constructor(model, width, onPick) {
    this.#stage = new Stage(model, width);
    this.#isPickable = onPick !== null;
    const { layout } = this.#stage;
    this.#svg.setAttribute("viewBox", `0 0 ${layout.width} ${layout.height}`);
    this.#svg.setAttribute("role", "group");
    this.#svg.setAttribute("aria-label", `The system at the cursor's time: ${model.run.design}`);
    this.#svg.style.minWidth = `${SCALE_MIN * layout.width}px`;
    if (model.units.length > 0) this.element.append(this.#svg);
    if (onPick) this.#listen(onPick);
  }

  update(time) {
    const hadFocus = this.#svg.contains(document.activeElement);
    const shapes = new Map(
      this.#stage
        .draw(time)
        .flat()
        .map(shape => [shape.svg, shape]),
    );
    for (const [markup, element] of this.#drawn) {
      if (shapes.has(markup)) continue;
      element.remove();
      this.#drawn.delete(markup);
    }
    this.#parts = [];
    let next = this.#svg.firstElementChild;
    for (const shape of shapes.values()) {
      const element = this.#drawn.get(shape.svg) ?? this.#create(shape);
      if (element === next) next = element.nextElementSibling;
      else this.#svg.insertBefore(element, next);
      if (shape.target && this.#isPickable) this.#parts.push({ element, target: shape.target });
    }
    this.#select(this.#current, hadFocus);
  }

  #create({ svg, target }) {
    const element = /** @type {SVGElement} */ (createSvg(svg).firstElementChild);
    this.#drawn.set(svg, element);
    if (target && this.#isPickable) {
      element.setAttribute("role", "button");
      element.dataset.kind = target.kind;
      element.dataset.label = target.label;
      element.tabIndex = -1;
    }
    return element;
  }

  #select(index, takesFocus) {
    if (this.#parts.length === 0) return;
    this.#svg.querySelector('[tabindex="0"]')?.setAttribute("tabindex", "-1");
    this.#current = (index + this.#parts.length) % this.#parts.length;
    const { element } = this.#parts[this.#current];
    element.tabIndex = 0;
    if (takesFocus) element.focus({ preventScroll: true });
  }

  #listen(onPick) {
    const indexOf = event => this.#parts.findIndex(part => event.composedPath().includes(part.element));
    const pick = event => {
      const part = this.#parts[indexOf(event)];
      if (part) onPick(part.target, part.element);
    };
    this.element.addEventListener("click", pick);
    this.element.addEventListener("focusin", event => this.#select(Math.max(0, indexOf(event)), false));
    this.element.addEventListener("keydown", event => {
      const direction = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
      if (event.altKey || event.metaKey) return;
      if (direction) this.#select(this.#current + direction, true);
      else if (event.key === "Enter" || event.key === " ") pick(event);
      else return;
      event.preventDefault();
    });
  }
}
return { StageView };
})();
modules["player/card.js"] = (() => {
// Builds the card of one run: its verdict, badges, stage, explanation, lanes, story and totals.

const { badgesAt, passOf, verdictOf } = modules["player/badges.js"];
const { create, createButton, createDrawing, setText } = modules["player/dom.js"];
const { formatCount, formatSome, formatTime } = modules["player/format.js"];
const { distinct, largest, range, sortBy, sum } = modules["player/lists.js"];
const { AXIS_HEIGHT, LANE_HEIGHT, plotAxis } = modules["player/plots.js"];
const { plotLane } = modules["player/shared-lanes.js"];
const { StageView } = modules["player/stage-view.js"];




const TOTALS_MAX = 5;

function badgesView(model, { models }) {
  const toElements = badges => badges.map(({ tone, text }) => create("span", `is-${tone}`, text));

  // Invisible copies of the longest sets reserve the height, so that the stage does not jump while time plays.
  const { duration, step } = model.run;
  const sets = range(Math.ceil(duration / step) + 1).map(index =>
    badgesAt(model, Math.min(duration, index * step), models),
  );
  const longest = sortBy(sets, badges => -sum(badges.map(badge => badge.text.length + 4))).slice(0, 3);
  const current = create("div", "current");
  return {
    element: create(
      "div",
      "player-badges",
      current,
      ...longest.map(badges => create("div", "reserve", ...toElements(badges))),
    ),
    update: time => current.replaceChildren(...toElements(badgesAt(model, time, models))),
  };
}

function lanesView(model, { models, lanes, laneWidth, open }) {
  const index = models.indexOf(model);
  const duration = largest(models.map(one => one.run.duration));
  const element = create("div", "player-lanes");
  const readouts = lanes.map(shared => {
    const { label, read } = shared.lanes[index];
    const value = create("b", "");
    element.append(create("div", "player-reading", create("span", "", label), value));
    if (shared.hasPlot) {
      const plot = createDrawing(plotLane(shared, models, index, laneWidth), laneWidth, LANE_HEIGHT);
      element.append(create("div", "player-plot", plot));
    }
    return { value, read };
  });
  const axis = createDrawing(plotAxis(duration, laneWidth), laneWidth, AXIS_HEIGHT);
  [...element.querySelectorAll(".player-plot")].at(-1)?.after(create("div", "player-ticks", axis));
  const scrub = event => {
    const box = element.getBoundingClientRect();
    if (event.type === "click" || event.buttons === 1)
      open({ time: Math.round((duration * (event.clientX - box.left)) / box.width), run: model.run.id });
  };
  element.addEventListener("click", scrub);
  element.addEventListener("mousemove", scrub);
  return {
    element,
    update: time => {
      element.style.setProperty("--now", `${(100 * time) / duration}%`);
      readouts.forEach(({ value, read }) => setText(value, read(Math.min(time, model.run.duration))));
    },
  };
}

function storyView({ run }, { open }) {
  const items = run.story.map(([time, tone, text, similar]) => {
    const sentence = create(
      "span",
      "",
      text,
      " ",
      create("small", "", similar ? `+${formatCount(similar)} similar` : ""),
    );
    return create(
      "li",
      `is-${tone}`,
      createButton("", () => open({ time, run: run.id }), create("time", "", formatTime(time)), sentence),
    );
  });
  const element = create("ol", "player-story", ...items);
  let pastCount = -1;
  return {
    element,
    update: time => {
      const count = run.story.filter(([at]) => at <= time).length;
      if (count === pastCount) return;
      pastCount = count;
      items.forEach((item, index) => item.classList.toggle("future", index >= count));
      if (element.matches(":hover")) return;

      // The list starts at a whole line, and shows the next event.
      const next = items[Math.min(count, items.length - 1)];
      element.scrollTop =
        items.find(item => next.offsetTop + next.offsetHeight - item.offsetTop <= element.clientHeight)
          ?.offsetTop ?? 0;
    },
  };
}

function createTotals({ run }, { models }) {
  const all = models.flatMap(model => model.run.totals);
  const ranked = sortBy(all, total =>
    total.isChosen || all.some(other => other.label === total.label && other.text !== total.text) ? 0 : 1,
  );
  const totals = distinct(ranked.map(total => total.label))
    .slice(0, TOTALS_MAX)
    .map(label =>
      create(
        "div",
        "player-reading",
        create("span", "", label),
        create("b", "", run.totals.find(total => total.label === label)?.text ?? "-"),
      ),
    );
  return create("div", "player-totals", create("h4", "", `Whole run, seed ${run.seed}`), ...totals);
}

function createReasons({ run }, { open }) {
  const [finding, ...findings] = run.findings.map(({ verdict, text, time }) => {
    const parts = [create("b", verdict === "Failed" ? "bad" : "doubtful", verdict), `: ${text}`];
    return time === null
      ? create("div", "player-finding", ...parts)
      : createButton("player-finding", () => open({ time, run: run.id }), ...parts);
  });
  const [main, ...details] = run.reasons ?? [run.why];
  const rest = [...(details.length > 0 ? [create("p", "", details.join(" "))] : []), ...findings];
  const summary = findings.length > 0 ? `More, and ${formatSome(findings.length, "other check")}` : "More";
  return create(
    "div",
    "player-reasons",
    finding ?? "",
    main ? create("p", "player-why", create("b", "", "Why: "), main) : "",
    rest.length > 0 ? create("details", "", create("summary", "", summary), ...rest) : "",
  );
}

function createCard(model, deck, { heading, isBranch, onPick }) {
  const views = [
    badgesView(model, deck),
    new StageView(model, deck.stageWidth, onPick),
    lanesView(model, deck),
    storyView(model, deck),
  ];
  const label = create("span", "player-verdict");
  const [badges, stage, lanes, story] = views.map(view => view.element);
  const head = create("div", "player-head", create("h3", "", heading), label);
  const details = create(
    "div",
    "player-details",
    lanes,
    story,
    deck.hasTable ? "" : createTotals(model, deck),
  );
  const parts = [head, badges, stage, createReasons(model, deck), details];
  const element = create("article", isBranch ? "player-card branch" : "player-card", ...parts);
  return {
    element,
    update: time => {
      const verdict = verdictOf(model.run) ?? (deck.expectsHarm ? undefined : passOf(model));
      setText(label, verdict?.text ?? "");
      for (const tone of ["good", "warn", "bad"])
        element.classList.toggle(`verdict-${tone}`, tone === verdict?.tone);
      views.forEach(view => view.update(time));
    },
  };
}
return { createCard };
})();
modules["player/chooser.js"] = (() => {
// Decides which runs have a card, with a checkbox for each design and a menu of seeds.

const { create } = modules["player/dom.js"];
const { distinct, sortBy } = modules["player/lists.js"];



const DESIGNS_AT_FIRST = 4;

class Chooser {
  element = create("div", "player-chooser");
  #entries;
  #onChange;
  #seed;
  #designs;

  constructor(entries, onChange) {
    this.#entries = entries;
    this.#onChange = onChange;
    const runs = entries.map(entry => entry.model.run);
    this.#seed = runs[0]?.seed;

    // The first design that failed is among those shown.
    const failed = runs.find(run => run.findings.some(finding => finding.verdict === "Failed"));
    const designs = distinct(sortBy(runs, run => (run === failed ? 0 : 1)).map(run => run.design));
    this.#designs = new Set(
      designs.slice(0, entries.some(entry => entry.isBranch) ? undefined : DESIGNS_AT_FIRST),
    );
    this.#draw();
  }

  get chosen() {
    return this.#entries.filter(
      ({ model: { run } }) => run.seed === this.#seed && this.#designs.has(run.design),
    );
  }

  reveal(id) {
    const entry = this.#entries.find(one => one.model.run.id === id);
    if (!entry || this.chosen.includes(entry)) return;
    this.#seed = entry.model.run.seed;
    this.#designs.add(entry.model.run.design);
    this.#draw();
    this.#onChange();
  }

  #draw() {
    const runs = this.#entries.map(entry => entry.model.run);
    const [designs, seeds] = [distinct(runs.map(run => run.design)), distinct(runs.map(run => run.seed))];
    const menu = create(
      "select",
      "",
      ...seeds.map(seed => new Option(`seed ${seed}`, seed, false, seed === this.#seed)),
    );
    menu.ariaLabel = "Seed";
    menu.addEventListener("change", () => {
      this.#seed = menu.value;
      this.#onChange();
    });
    this.element.replaceChildren(
      ...(seeds.length > 1 ? [menu] : []),
      ...(designs.length > 2 ? designs.map(design => this.#createCheckbox(design)) : []),
    );
  }

  #createCheckbox(design) {
    const box = Object.assign(create("input", ""), { type: "checkbox", checked: this.#designs.has(design) });
    box.addEventListener("change", () => {
      // The last card stays.
      box.checked ||= this.#designs.size === 1;
      if (box.checked) this.#designs.add(design);
      else this.#designs.delete(design);
      this.#onChange();
    });
    return create("label", "", box, design);
  }
}
return { Chooser };
})();
modules["player/legend.js"] = (() => {
// Explains the dots and colours of the cards. Its samples use the styles of the stage and the lanes.

const { create, createDrawing } = modules["player/dom.js"];
const { path, rect, shape } = modules["player/svg.js"];

const WIDTH = 20;
const HEIGHT = 10;
const LINE = ["M", 0, HEIGHT / 2, "H", WIDTH];

const wire = style => shape(`flow ${style}`, path(LINE, "line"), path(LINE, "dots")).svg;

const bar = style => rect({ x: 0, y: 0, width: WIDTH, height: HEIGHT }, 2, style);

function createLegend() {
  const messages = {
    served: wire("served"),
    failed: wire("failing"),
    "outcome unknown": wire(""),
    "between replicas": wire("internal"),
    "bad link": wire("degraded"),
    blocked: shape("flow broken", path(LINE, "line")).svg,
  };
  const colours = {
    served: bar("area good"),
    failed: bar("area bad"),
    "waiting or stale": bar("area warn"),
    lost: bar("area loss"),
    leader: bar("term"),
  };
  const groups = Object.entries({ Messages: messages, Colours: colours }).map(([heading, samples]) =>
    create(
      "div",
      "",
      create("b", "", heading),
      ...Object.entries(samples).map(([words, markup]) =>
        create("span", "", createDrawing(markup, WIDTH, HEIGHT), words),
      ),
    ),
  );
  return create("div", "player-legend", ...groups);
}
return { createLegend };
})();
modules["player/fault-marks.js"] = (() => {
// Draws the faults of some runs along a time axis.

const { formatTime } = modules["player/format.js"];
const { distinct, groupBy, largest, sortBy } = modules["player/lists.js"];
const { rect, tag, text, tooltip, widthOf } = modules["player/svg.js"];


const TRACK_HEIGHT = 14;
const TRACKS_MAX = 6;

function drawFaultMarks(runs, width) {
  const duration = largest(runs.map(run => run.duration));
  const faults = groupBy(
    runs.flatMap(run => run.faults),
    fault => `${fault.kind} ${fault.start} ${fault.end}`,
  ).map(same => {
    const count = distinct(same.map(fault => fault.id)).length;
    return count > 1 ? { ...same[0], id: `${count} × ${same[0].kind}` } : same[0];
  });
  const ends = [0];
  const marks = sortBy(faults, fault => fault.start).map(({ id, kind, start, end }) => {
    const [left, right] = [start, end ?? duration].map(time => (width * time) / duration);
    const name = id.includes(kind) ? id : `${id}: ${kind}`;
    const label = runs.some(run => run.faults.some(other => other.id === id && other.start < start))
      ? ""
      : name;

    // A label that would leave the axis ends with it.
    const labelLeft = Math.max(0, Math.min(left + 5, width - widthOf(label, 10)));
    const free = [...ends, 0].slice(0, TRACKS_MAX).findIndex(taken => taken <= Math.min(left, labelLeft));
    const track = free < 0 ? ends.indexOf(Math.min(...ends)) : free;
    const shown = free < 0 ? "" : label;
    ends[track] = Math.max(ends[track] ?? 0, right, shown ? labelLeft + widthOf(shown, 10) + 3 : 0);
    return { left, right, track, labelLeft, label: shown, title: `${name} at ${formatTime(start)}` };
  });
  const height = ends.length * TRACK_HEIGHT;
  const bars = marks.map(({ left, right, track, labelLeft, label, title }) => {
    const box = {
      x: left,
      y: height - (track + 1) * TRACK_HEIGHT,
      width: Math.max(2, right - left),
      height: TRACK_HEIGHT - 1,
    };
    return tag(
      "g",
      {},
      tooltip(title),
      rect(box, 2, "span"),
      rect({ ...box, width: 2 }, 0, "area bad"),
      text(labelLeft, box.y + 10, label, "remark bad"),
    );
  });
  return { svg: bars.join(""), height };
}
return { drawFaultMarks };
})();
modules["player/transport.js"] = (() => {
// Owns the player's time, with the buttons, the slider and the keys that move it.

const { create, createButton, createSvg, setText } = modules["player/dom.js"];
const { drawFaultMarks } = modules["player/fault-marks.js"];
const { formatTime } = modules["player/format.js"];
const { largest, sortBy } = modules["player/lists.js"];


const PLAY_TIME = 24_000;

class Transport {
  time = 0;
  #duration = Infinity;
  #step = 1;
  #events = [];
  #frame = 0;
  #onChange;
  #button = createButton("player-play", () => this.#toggle(), "Play");
  #clock = create("span", "player-clock");
  #marks = create("div", "player-marks");
  #slider = create("input", "");

  constructor(onChange) {
    this.#onChange = onChange;
    Object.assign(this.#slider, { type: "range", min: "0", ariaLabel: "Time" });
    this.#slider.addEventListener("input", () => this.seek(this.#slider.valueAsNumber));
    const [previous, next] = [
      createButton("", () => this.#skip(-1), "‹"),
      createButton("", () => this.#skip(1), "›"),
    ];
    previous.title = previous.ariaLabel = "Previous event";
    next.title = next.ariaLabel = "Next event";
    this.element = create(
      "div",
      "player-transport",
      this.#button,
      previous,
      next,
      this.#clock,
      create("div", "player-axis", this.#marks, this.#slider),
    );
  }

  setRuns(runs) {
    this.element.hidden = runs.length === 0;
    this.#duration = largest(runs.map(run => run.duration));
    this.#step = largest(runs.map(run => run.step));
    this.#events = sortBy(
      runs.flatMap(run => run.story.map(([time]) => time)),
      time => time,
    );
    this.#slider.max = String(this.#duration);
    const width = this.#marks.clientWidth || 600;
    const marks = drawFaultMarks(runs, width);
    const svg = createSvg(marks.svg);
    svg.setAttribute("viewBox", `0 0 ${width} ${marks.height}`);
    this.#marks.replaceChildren(svg);
    this.seek(this.time);
  }

  seek(time) {
    this.time = Math.max(0, Math.min(this.#duration, Math.round(time) || 0));
    this.#slider.valueAsNumber = this.time;
    this.#slider.ariaValueText = formatTime(this.time);
    setText(this.#clock, formatTime(this.time));
    this.#onChange(this.time);
  }

  play() {
    if (this.#frame) return;
    if (this.time >= this.#duration) this.seek(0);
    let last = performance.now();
    const advance = () => {
      // A hidden tab gets no frames, and should not skip ahead when it returns.
      const elapsed = Math.min(250, performance.now() - last);
      last = performance.now();
      this.#frame = requestAnimationFrame(advance);
      this.seek(this.time + Math.max(1, (elapsed * this.#duration) / PLAY_TIME));
      if (this.time >= this.#duration) this.pause();
    };
    this.#frame = requestAnimationFrame(advance);
    this.#showMode();
  }

  pause() {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    this.#showMode();
  }

  handleKey(event) {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    if (!(event.target instanceof Element) || event.target.closest("select")) return;
    const direction = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (direction && event.shiftKey) this.#skip(direction);
    else if (direction) this.seek((Math.round(this.time / this.#step) + direction) * this.#step);
    else if (event.key === " " && !event.target.closest("button, label")) this.#toggle();
    else return;
    event.preventDefault();
  }

  #showMode() {
    this.#button.textContent = this.#frame ? "Pause" : "Play";
    this.element.classList.toggle("playing", this.#frame !== 0);
  }

  #toggle() {
    if (this.#frame) this.pause();
    else this.play();
  }

  #skip(direction) {
    this.pause();
    if (direction > 0) this.seek(this.#events.find(time => time > this.time) ?? this.#duration);
    else this.seek(this.#events.findLast(time => time < this.time) ?? 0);
  }
}
return { Transport };
})();
modules["player/player.js"] = (() => {
// The player: one cursor in time, and a card for each run.

const { createCard } = modules["player/card.js"];
const { Chooser } = modules["player/chooser.js"];
const { create, createButton } = modules["player/dom.js"];
const { formatSome } = modules["player/format.js"];
const { columnsFor } = modules["player/grid.js"];
const { createLegend } = modules["player/legend.js"];
const { buildModel } = modules["player/model.js"];
const { openingTime } = modules["player/moment.js"];
const { shareLanes } = modules["player/shared-lanes.js"];
const { Transport } = modules["player/transport.js"];




// These match player.css.
const CARD_GAP = 10;
const CARD_PADDING = 22;

const WIDE_CARD = 860;

class Player {
  #transport = new Transport(time => this.#update(time));
  #chooser = new Chooser([], () => this.#draw());
  #problems = create("div", "player-problems");
  #grid = create("div", "player-cards");
  #more = createButton("player-more", () => this.#toggleLanes());
  #showsAllLanes = false;
  #width = 0;
  #legend = createLegend();
  #page;
  #opened = {};
  #cards = [];
  #timeListeners = [];
  #pickListeners = [];
  #cardListener = () => {};

  constructor(element, cards, { expectsHarm = false, hasTable = false } = {}) {
    this.#page = { expectsHarm, hasTable };
    element.classList.add("player");
    element.tabIndex = -1;
    element.replaceChildren(
      this.#problems,
      this.#chooser.element,
      this.#transport.element,
      this.#legend,
      this.#grid,
      this.#more,
    );
    element.onkeydown = event => this.#transport.handleKey(event);
    this.show(cards);
    if (this.shown.length > 0) this.seek(openingTime(this.shown));
    new ResizeObserver(() =>
      requestAnimationFrame(() => this.#grid.clientWidth !== this.#width && this.#draw()),
    ).observe(this.#grid);
  }

  get time() {
    return this.#transport.time;
  }

  get moment() {
    const runs = this.shown;
    const { time, run, about } = this.#opened;
    const isShown = runs.some(one => one.id === run);
    if (time !== undefined && Math.ceil(time) === this.time && isShown) return this.#opened;
    const failed = runs.find(one => one.findings.some(finding => finding.verdict === "Failed"));
    return { time: this.time, run: isShown ? run : (failed ?? runs[0])?.id, about };
  }

  get shown() {
    return this.#chooser.chosen.map(entry => entry.model.run);
  }

  show(cards) {
    this.#problems.replaceChildren();
    const entries = cards.flatMap(card => this.#load(card));

    // Unless a card names its seeds, they are the cards of the same design.
    for (const { model } of entries.filter(entry => entry.model.seeds.count === 1)) {
      const runs = entries.map(entry => entry.model.run).filter(run => run.design === model.run.design);
      model.seeds = { runs, count: runs.length };
    }
    const chooser = new Chooser(entries, () => this.#draw());
    this.#chooser.element.replaceWith(chooser.element);
    this.#chooser = chooser;
    this.#draw();
  }

  reveal(id) {
    this.#chooser.reveal(id);
  }

  open(moment) {
    if (moment.time === undefined && moment.run === undefined) return;
    this.pause();
    this.reveal(moment.run ?? "");
    this.#opened = { ...moment, run: moment.run ?? this.moment.run };
    this.seek(Math.ceil(moment.time ?? this.time));
  }

  seek(time) {
    this.#transport.seek(time);
  }

  refresh() {
    this.#cards.forEach(card => card.update(this.time));
  }

  play() {
    this.#transport.play();
  }

  pause() {
    this.#transport.pause();
  }

  onTime(listener) {
    this.#timeListeners.push(listener);
  }

  onPick(listener) {
    if (this.#pickListeners.push(listener) === 1) this.#draw();
  }

  onCard(listener) {
    this.#cardListener = listener;
  }

  #load(card) {
    const { playback = card, heading, isBranch, seeds } = Object(card);
    try {
      const model = buildModel(playback, seeds);
      return [{ model, heading: String(heading ?? model.run.design), isBranch: isBranch === true }];
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      this.#problems.append(
        create("p", "doubtful", `A run cannot be played, because ${reason}. Run its scenario again.`),
      );
      return [];
    }
  }

  #toggleLanes() {
    this.#showsAllLanes = !this.#showsAllLanes;
    this.#draw();
  }

  #draw() {
    const entries = this.#chooser.chosen;
    const models = entries.map(entry => entry.model);
    this.#width = this.#grid.clientWidth;
    const available = Math.max(240, this.#width) + CARD_GAP;
    const fitting = columnsFor(models, available, CARD_GAP + CARD_PADDING);
    const columns = entries.some(entry => entry.isBranch) ? Math.min(2, fitting) : fitting;
    const width = available / columns - CARD_GAP - CARD_PADDING;
    const isWide = width >= WIDE_CARD && models.some(model => model.units.length > 0);
    const lanes = shareLanes(models);
    const deck = {
      models,
      lanes: lanes.filter(lane => lane.isMain || this.#showsAllLanes),
      stageWidth: isWide ? 0.54 * width : width,
      laneWidth: isWide ? 0.38 * width : width,
      open: this.open.bind(this),
      ...this.#page,
    };
    this.#cards = entries.map(({ model, heading, isBranch }) =>
      createCard(model, deck, {
        heading,
        isBranch,
        onPick: this.#pickListeners.length > 0 ? this.#pick.bind(this, model.run) : null,
      }),
    );
    this.#cards.forEach((card, index) => this.#cardListener(card.element, models[index].run));
    this.#grid.style.setProperty("--columns", String(columns));
    this.#grid.classList.toggle("wide", isWide);
    this.#legend.hidden = entries.length === 0;
    this.#grid.replaceChildren(...this.#cards.map(card => card.element));
    const extra = lanes.filter(lane => !lane.isMain).length;
    this.#more.hidden = extra === 0;
    this.#more.textContent = this.#showsAllLanes
      ? "Show fewer metrics"
      : `Show ${formatSome(extra, "more metric")}`;
    this.#transport.setRuns(this.shown);
  }

  #pick(playback, target, element) {
    this.pause();
    this.#pickListeners.forEach(listener => listener({ target, playback, element, time: this.time }));
  }

  #update(time) {
    this.refresh();
    this.#timeListeners.forEach(listener => listener(time));
  }
}
return { Player };
})();
modules["player/view-links.js"] = (() => {
// The address of a moment, which all views of a run share: `#t=14193.176721&run=7f3c91&event=812&about=k3`.



const ADDRESS_DELAY_MS = 150;

function requestedMoment(hash = location.hash) {
  const parts = new URLSearchParams(hash.slice(1));
  const numberAt = key => (/^\d+(\.\d+)?$/.test(parts.get(key) ?? "") ? Number(parts.get(key)) : undefined);
  return {
    time: numberAt("t"),
    run: parts.get("run") ?? undefined,
    event: numberAt("event"),
    about: parts.get("about") ?? undefined,
  };
}

function hashOf({ time, run, event, about }) {
  const parts = Object.entries({ t: time?.toFixed(6).replace(/\.?0+$/, ""), run, event, about })
    .filter(([, value]) => value !== undefined && value !== "")
    .map(([key, value]) => [key, String(value)]);
  return parts.length > 0 ? `#${new URLSearchParams(parts)}` : "";
}

function shareMoment(current) {
  let timer = 0;
  const remember = () => {
    clearTimeout(timer);
    history.replaceState(history.state, "", location.href.split("#")[0] + hashOf(current()));
  };

  // A link can also be copied or opened in a new tab, which no click announces.
  for (const type of ["click", "pointerdown", "focusin"]) {
    document.addEventListener(type, ({ target }) => {
      if (!(target instanceof HTMLAnchorElement) || !target.dataset.view) return;
      const moment = current();
      const address = new URL(target.href);

      // The server never sees the hash, and a report has all runs.
      if (moment.run && target.dataset.view !== "Report") address.searchParams.set("run", moment.run);
      address.hash = hashOf(moment);
      target.href = address.href;
      if (type === "click") remember();
    });
  }
  return () => {
    clearTimeout(timer);
    timer = setTimeout(remember, ADDRESS_DELAY_MS);
  };
}

function followAddress(player) {
  player.open(requestedMoment());
  const onChange = shareMoment(() => player.moment);
  let shown = hashOf(player.moment);
  player.onTime(() => {
    // A card that is only redrawn must not replace a link to a section of the page.
    if (hashOf(player.moment) === shown) return;
    shown = hashOf(player.moment);
    onChange();
  });
  addEventListener("hashchange", () => player.open(requestedMoment()));
}
return { requestedMoment, hashOf, shareMoment, followAddress };
})();
modules["player/what-if-faults.js"] = (() => {
// The faults that the what-if menu offers for each thing on the stage. Resharding is left out, because it
// changes a run from its start.



function faultChoices(target, playback) {
  switch (target.kind) {
    case "node":
      return [
        ...nodeFaults(target.node, playback),
        ...standbyFaults(target, playback),
        ...cacheFaults(target, "and the rest of the cache lose"),
      ];
    case "shard":
      return shardFaults(target, playback);
    case "component":
      return target.nodes.length === 0
        ? []
        : [...cacheFaults(target, "loses"), ...componentFaults(yamlName(target.component))];
    case "zone":
      return placeFaults(
        `zone-outage, zone: ${yamlName(target.zone)}, regions: [${yamlName(target.region)}]`,
        `zones: [${yamlName(target.zone)}], regions: [${yamlName(target.region)}]`,
        target.nodes,
        playback,
      );
    case "region":
      return placeFaults(
        `region-outage, region: ${yamlName(target.region)}`,
        `regions: [${yamlName(target.region)}]`,
        target.nodes,
        playback,
      );
    case "cloud":
      return placeFaults(
        `cloud-outage, cloud: ${yamlName(target.cloud)}`,
        `clouds: [${yamlName(target.cloud)}]`,
        target.nodes,
        playback,
      );
    case "link":
      return linkFaults(target.from, target.to);
    case "workload":
      return workloadFaults(yamlName(target.workload));
  }
}

function faultYaml(id, choice, start, length) {
  const lasts = choice.isInstant || length === Infinity ? "" : `for: ${length / 1000}s, `;
  return `{id: ${id}, at: ${start / 1000}s, ${lasts}inject: ${choice.keys}}`;
}

function yamlName(name) {
  return /^[a-z][\w.-]*$/i.test(name) && name !== "null" ? name : JSON.stringify(name);
}

function nodeFaults(node, playback) {
  const selection = `nodes: [${yamlName(node)}]`;
  return [
    { words: "crashes", keys: `crash, ${selection}` },
    { words: "freezes", keys: `pause, ${selection}` },
    { words: "loses its network", keys: `blackhole, ${selection}` },
    ...cutFaults(selection, [node], playback),
    latencyFault(selection),
  ];
}

function standbyFaults({ node, component, shard, leads }, playback) {
  if (leads || playback.members.find(member => member.name === component)?.leader !== "primary") return [];
  const group = shard === null ? "" : `, shards: [${yamlName(`${component}.${shard}`)}]`;
  const keys = `promote, service: ${yamlName(component)}, nodes: [${yamlName(node)}]${group}`;
  return [{ words: "is promoted by an operator", keys, isInstant: true }];
}

function shardFaults({ component, shard, group, nodes }, playback) {
  const selection = `shards: [${yamlName(group)}]`;
  const hasLeader = playback.groups.some(one => one.component === component && one.shard === shard);
  const leader = playback.members.find(member => member.name === component)?.leader;
  return [
    hasLeader
      ? { words: `loses its ${leader}`, keys: `crash, ${selection}, roles: [leader]` }
      : { words: "loses one node", keys: `crash, ${selection}, mode: one` },
    { words: "loses all its nodes", keys: `crash, ${selection}` },
    ...cutFaults(selection, nodes, playback),
    latencyFault(selection),
  ];
}

function componentFaults(component) {
  return [
    { words: "loses one replica", keys: `crash, service: ${component}, replicas: 1` },
    { words: "goes down", keys: `crash, service: ${component}` },
    { words: "freezes", keys: `pause, service: ${component}` },
    { words: "takes 100 ms longer to answer", keys: `slow-service, service: ${component}, add: 100ms` },
  ];
}

function cacheFaults({ component, componentKind }, loses) {
  if (componentKind !== "cache") return [];
  const cache = `component: ${yamlName(component)}`;
  return [
    { words: `${loses} all entries`, keys: `cache-flush, ${cache}`, isInstant: true },
    { words: `${loses} the hottest key`, keys: `cache-expire, ${cache}`, isInstant: true },
  ];
}

function placeFaults(outage, selection, servers, playback) {
  return [
    ...(servers.length > 0 ? [{ words: "goes down", keys: `${outage}, clients: spared` }] : []),
    ...cutFaults(selection, servers, playback),
    latencyFault(selection),
  ];
}

function linkFaults(from, to) {
  const cut = `partition, groups: [[${yamlName(from)}], [${yamlName(to)}]]`;
  const link = `link: [${yamlName(from)}, ${yamlName(to)}]`;
  return [
    { words: "is cut", keys: cut },
    { words: `is cut only from ${from} to ${to}`, keys: `${cut}, direction: from` },
    { words: `is cut only from ${to} to ${from}`, keys: `${cut}, direction: to` },
    latencyFault(link),
    { words: "loses 30% of its packets", keys: `packet-loss, ${link}, loss: 30%` },
  ];
}

function workloadFaults(workload) {
  return [
    { words: "sends twice the load", keys: `load-spike, workload: ${workload}, factor: 2` },
    { words: "sends five times the load", keys: `load-spike, workload: ${workload}, factor: 5` },
    { words: "sends half its requests to one key", keys: `hot-key, workload: ${workload}` },
    { words: "retries without backoff", keys: `retry-storm, workload: ${workload}` },
  ];
}

function cutFaults(selection, servers, playback) {
  if (playback.nodes.every(node => node.name === "" || servers.includes(node.name))) return [];
  return [
    { words: "is cut off from other servers", keys: `partition, ${selection}` },
    { words: "cannot hear other servers", keys: `partition, ${selection}, direction: to` },
  ];
}

function latencyFault(selection) {
  return { words: "gets 200 ms of latency", keys: `latency, ${selection}, add: 200ms` };
}
return { faultChoices, faultYaml };
})();
modules["player/what-if-menu.js"] = (() => {
// The menu that opens on a part of the stage: "What if n3 ... crashes, at 25 s, for 10 s?"

const { create, createButton } = modules["player/dom.js"];
const { formatTime } = modules["player/format.js"];
const { faultChoices, faultYaml } = modules["player/what-if-faults.js"];




const LENGTHS = [0.1, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600, 21600].map(
  seconds => seconds * 1000,
);
const MARGIN = 8;

function offerFaults(player, runner) {
  const menu = Object.assign(create("div", "what-if-menu"), {
    popover: "auto",
    role: "dialog",
    ariaLabel: "What if",
    tabIndex: -1,
  });
  document.body.append(menu);
  new ResizeObserver(() => moveWithinWindow(menu, menu.offsetTop)).observe(menu);
  player.onPick(pick => {
    const { target, playback } = pick;
    const anchor = pick.element.getBoundingClientRect();
    const forms = runner ? [runner.createForm(pick, () => menu.hidePopover())] : [];
    if (runner?.add === null) {
      show(menu, anchor, forms);
      menu.focus();
      return;
    }

    const period = new PeriodFields(pick, time => player.seek(time));
    const subject = target.kind === "workload" ? `the workload ${target.label}` : target.label;

    function choose(choice) {
      const id = unusedId([...playback.faults.map(fault => fault.id), ...(runner?.takenIds() ?? [])]);
      const fault = period.createFault(id, subject, choice);
      if (runner?.add) {
        menu.hidePopover();
        runner.add({ ...fault, node: target.kind === "node" ? target.node : undefined }, playback);
      } else {
        show(menu, anchor, explainYaml(fault));
      }
    }

    const buttons = faultChoices(target, playback).map(choice =>
      createButton("", () => choose(choice), choice.words),
    );
    const question = create("p", "", "What if ", create("b", "", subject), "…");
    const refusal = create(
      "p",
      "",
      create("b", "", subject),
      " runs inside its callers. Choose a component that it calls.",
    );
    const faults = create(
      "div",
      "",
      ...(buttons.length > 0 ? [period.element, question, ...buttons] : [refusal]),
    );
    show(menu, anchor, [faults, ...forms]);
    buttons[0]?.focus();
  });
}

class PeriodFields {
  #slider = Object.assign(create("input", ""), { type: "range" });
  #clock = create("b", "");
  #lengths = create("select", "");
  #overlap = create("small", "doubtful");
  #playback;
  #duration;
  #preferredLength;
  element = create(
    "div",
    "what-if-period",
    create("label", "", create("span", "", "At ", this.#clock), this.#slider),
    create("label", "", create("span", "", "Lasting"), this.#lengths),
    this.#overlap,
  );

  constructor({ time, playback }, seek) {
    const { duration, step } = playback;
    this.#playback = playback;
    this.#duration = duration;
    this.#preferredLength = LENGTHS.findLast(length => length <= duration / 6) ?? Infinity;

    // Rounding up keeps the fault after the event that the cursor is on.
    const precision = duration < 1000 ? 1 : 100;
    const value = precision * Math.ceil(time / precision);
    Object.assign(this.#slider, { max: Math.max(0, duration - step), step: precision, value });
    this.#slider.addEventListener("input", () => {
      this.#update();
      seek(this.#slider.valueAsNumber);
    });
    this.#lengths.addEventListener("change", () => (this.#preferredLength = Number(this.#lengths.value)));
    this.#update();
  }

  createFault(id, subject, choice) {
    const start = this.#slider.valueAsNumber;
    const length = Number(this.#lengths.value);
    const lasting = choice.isInstant ? "" : `, for ${formatLength(length)}`;
    const delay = choice.isInstant ? this.#duration / 60 : 0.7 * Math.min(length, this.#duration - start);
    const words = `${subject} ${choice.words} at ${formatTime(start)}${lasting}`;
    return { id, yaml: faultYaml(id, choice, start, length), words, start, peak: start + delay };
  }

  #update() {
    const start = this.#slider.valueAsNumber;
    const lengths = [...LENGTHS.filter(length => start + length < this.#duration), Infinity];
    this.#clock.textContent = this.#slider.ariaValueText = formatTime(start);
    this.#lengths.replaceChildren(...lengths.map(length => new Option(formatLength(length), String(length))));
    this.#lengths.selectedIndex = lengths.findIndex(length => length >= this.#preferredLength);
    this.#overlap.replaceChildren(...this.#explainOverlap(start));
  }

  #explainOverlap(start) {
    const { faults, warmup, duration } = this.#playback;
    const activeIn = (time, length) =>
      faults.filter(fault => fault.start <= time + length && time < (fault.end ?? duration));
    const [active] = activeIn(start, 0);
    if (!active) return [];
    const until = active.end === null ? "the end" : formatTime(active.end);
    const repeats = faults.some(fault => fault.id === active.id && fault.start > active.start);
    const period = `active until ${until}${repeats ? " and then repeats" : ""}`;
    const note = `Your fault adds to “${active.id}: ${active.kind}”, which is ${period}.`;

    const candidates = [warmup, ...faults.map(fault => fault.end ?? duration)]
      .map(time => time + duration / 20)
      .filter(time => time < 0.9 * duration && activeIn(time, 0).length === 0);
    const quiet =
      candidates.find(time => activeIn(time, this.#preferredLength).length === 0) ?? candidates[0];
    if (quiet === undefined) return [note];
    const moveThere = () => {
      this.#slider.valueAsNumber = quiet;
      this.#slider.focus();
      this.#slider.dispatchEvent(new Event("input"));
    };
    return [note, createButton("", moveThere, "Go to a quiet moment")];
  }
}

function formatLength(length) {
  if (length === Infinity) return "the rest of the run";
  return length > 60_000 ? `${length / 60_000} min` : `${length / 1000} s`;
}

function unusedId(taken) {
  let number = 1;
  while (taken.includes(`what-if-${number}`)) number++;
  return `what-if-${number}`;
}

function explainYaml(fault) {
  // Under `simlab serve`, a report has a link to the player's page.
  const playerLink = document.querySelector("a[data-view=Player]")?.cloneNode(true);
  return [
    create("p", "", create("b", "", `What if ${fault.words}?`)),
    create("p", "", "Add this line to the scenario's ", create("code", "", "faults"), ", and run it again:"),
    create("pre", "", `- ${fault.yaml}`),
    playerLink
      ? create("p", "", "Or try it with a click in the ", playerLink, ".")
      : create("p", "", "Or try it with a click in your own ", create("code", "", "simlab serve"), "."),
  ];
}

function show(menu, anchor, content) {
  const close = createButton("what-if-close", () => menu.hidePopover(), "×");
  close.ariaLabel = "Close the menu";
  menu.replaceChildren(close, ...content);
  menu.togglePopover(true);
  const { clientWidth } = document.documentElement;
  const fitsRight = anchor.right + menu.offsetWidth + 2 * MARGIN <= clientWidth;
  const left = fitsRight ? anchor.right + MARGIN : anchor.left - MARGIN - menu.offsetWidth;
  menu.style.left = `${Math.max(MARGIN, left)}px`;
  moveWithinWindow(menu, anchor.top - menu.offsetHeight / 3);
}

function moveWithinWindow(menu, top) {
  const lowest = document.documentElement.clientHeight - MARGIN - menu.offsetHeight;
  menu.style.top = `${Math.max(MARGIN, Math.min(top, lowest))}px`;
}
return { offerFaults };
})();
modules["player/index.js"] = (() => {
// Defines the global object SimlabPlayer, through which pages use the player.

const { create, createButton, readPlayback, setText } = modules["player/dom.js"];
const { formatQuantity, formatTime } = modules["player/format.js"];
const { sum } = modules["player/lists.js"];
const { Player } = modules["player/player.js"];
const { still } = modules["player/stage.js"];
const { followAddress, hashOf, requestedMoment, shareMoment } = modules["player/view-links.js"];
const { offerFaults } = modules["player/what-if-menu.js"];


class StageElement extends HTMLElement {
  connectedCallback() {
    this.innerHTML = still(readPlayback(this), { width: this.clientWidth || undefined, time: Infinity });
  }
}

const SimlabPlayer = {
  mount: (element, cards, options) => new Player(element, cards, options),
  still,
  sum,
  formatTime,
  formatQuantity,
  create,
  createButton,
  readPlayback,
  setText,
  offerFaults,
  followAddress,
  hashOf,
  requestedMoment,
  shareMoment,
};

customElements.define("simlab-stage", StageElement);
Object.assign(globalThis, { SimlabPlayer });
return { SimlabPlayer };
})();
return modules["player/index.js"];
})()
