// The format of playback.json, which Playbacks/PlaybackJson.cs writes. Times are milliseconds from the start of the
// run. Nodes and members are referred to by their indexes. Older playbacks lack some of the optional fields.

/**
 * @typedef {object} Playback
 * @property {number} version
 * @property {string} id The run's id.
 * @property {string} scenario
 * @property {string} title
 * @property {string} [description]
 * @property {string} design
 * @property {string} seed
 * @property {string} fingerprint
 * @property {number} duration
 * @property {number} warmup
 * @property {number} step The length of a step. A run has at most 300.
 * @property {string[]} hashes The start of the trace's fingerprint at the end of each step.
 * @property {Clients[]} clients
 * @property {boolean} knowsLosses Whether writes were acknowledged, and every loss among them is known.
 * @property {PlaybackNode[]} nodes
 * @property {{ name: string, kind: string, role: string, leader: string, facts?: string }[]} members The workloads and
 *   components. The role is clients, stateless or stateful. `leader` is the member's word for its leading role, and
 *   `facts` says how it was built.
 * @property {[from: number, to: number, role: string][]} calls
 * @property {[member: number, shard: number | null, node: number, states: UnitChange[]][]} units
 * @property {Group[]} groups
 * @property {Fault[]} faults One entry for each activation.
 * @property {number | null} faultsOmittedFrom The start of the first activation that did not fit.
 * @property {[from: FlowEnd, to: FlowEnd, rates: Changes<number>][]} flows Approximate messages per second.
 * @property {{ member: number, shard: number, step: number, requests: number[], queue: number[] }[]} shards
 * @property {Resource[]} resources
 * @property {Resharding[]} reshardings
 * @property {Series[]} series
 * @property {[time: number, tone: string, text: string, similarCount: number][]} story
 * @property {Total[]} totals
 * @property {Expectation[]} [expectations] In the order of the scenario.
 * @property {{ verdict: string, text: string, time: number | null }[]} findings The checks that did not pass.
 * @property {string} [why] The main reason for the result, or empty if none is known.
 * @property {string[]} [reasons] The sentences of `why`.
 */

/**
 * @typedef {object} Expectation
 * @property {string} that
 * @property {string} during The part of the run that it covers, such as "during cut", or empty.
 * @property {string} judgement One of held, failed and unknown.
 * @property {string} was The measured value, or empty.
 * @property {string} rounded The same value with few digits.
 * @property {boolean} [needs_one_seed] Whether it only demands that something is seen.
 * @property {boolean} [lacks_evidence] Whether the run had nothing that could have violated it.
 */

/**
 * @typedef {object} Total A result of the whole run.
 * @property {string} label
 * @property {string} text
 * @property {number | null} [value] The number as `formatQuantity` takes it, or null if the text has none.
 * @property {string} [unit]
 * @property {boolean} isChosen Whether `report.table` lists it.
 */

/**
 * @template T
 * @typedef {[step: number, value: T][]} Changes The steps at which a value changes.
 */

/** @typedef {[start: number, end: number | null]} Period A null end outlasts the run. */
/** @typedef {[start: number, end: number | null, node: number]} Term */
/** @typedef {[member: number, node: number | null, isWholeRegion: number]} FlowEnd */
/** @typedef {[time: number, total: number, down?: number, paused?: number, isStarting?: number]} UnitChange */

/**
 * @typedef {object} PlaybackNode A server, or all clients of one workload in one region.
 * @property {string} name Empty for clients.
 * @property {string} [cloud]
 * @property {string} region Empty outside the scenario's regions.
 * @property {string} [zone]
 * @property {Period[]} [outages]
 */

/**
 * @typedef {object} Clients The requests of a workload in a region, by the step in which they ended.
 * @property {string} workload
 * @property {string} region
 * @property {string} label
 * @property {number[]} ok
 * @property {number[]} failed
 * @property {number[]} [waiting] The requests whose reply is overdue at the end of the step. Empty if there are none.
 * @property {number[]} lost The acknowledged writes that were lost later.
 * @property {number[]} overwritten Those of them that a concurrent write replaced. Empty if there are none.
 * @property {number[] | null} stale The stale reads. Empty if there are none, and null if that is unknown.
 * @property {number[]} latency The mean latency of the successful requests.
 * @property {Changes<number>} stalled 1 while no reply arrives and a request has waited for a second.
 */

/**
 * @typedef {object} Group The replicas that should have one leader: a store, a shard or a topic's partition.
 * @property {string} label
 * @property {string} component
 * @property {number | null} shard
 * @property {Term[]} terms
 */

/**
 * @typedef {object} Fault
 * @property {string} id
 * @property {string} kind
 * @property {number} start
 * @property {number | null} end Equal to the start for an instant action.
 * @property {number[]} nodes The nodes to mark. Empty if their states already show the fault.
 * @property {number[]} members The members to mark, likewise.
 * @property {[from: number[], to: number[], isCut: boolean, isOneWay: boolean][]} links
 */

/**
 * @typedef {object} Resource Something that work queues for, such as a pool of workers.
 * @property {string} kind
 * @property {string} owner The name of its component, node or link.
 * @property {number | null} member
 * @property {number | null} shard
 * @property {number | null} node
 * @property {Period[]} full
 */

/**
 * @typedef {object} Resharding
 * @property {string} component
 * @property {number} step
 * @property {Changes<number>} bytes The data copied so far.
 * @property {Changes<string>} phases Empty while no move is in progress.
 * @property {Changes<number>} blocked 1 if writes were blocked at any time in the step.
 * @property {Move[]} moves
 */

/**
 * @typedef {object} Move
 * @property {number} shard The shard that is filled, or emptied by a removal.
 * @property {boolean} isRemoval
 * @property {number} requested
 * @property {number | null} begun
 * @property {number | null} end
 * @property {boolean} isFinished
 */

/**
 * @typedef {object} Series A charted metric. Its last value and target hold until the end of the run.
 * @property {string} key
 * @property {string} label
 * @property {string} component The component that declares the metric, or empty.
 * @property {string} caption The label without the component.
 * @property {string} unit
 * @property {number} relevance
 * @property {boolean} [isFailedCheck] Whether it is the pass rate of a script's check that did not always hold.
 * @property {number} step
 * @property {(number | null)[]} values
 * @property {(number | null)[]} targets
 */

/**
 * @typedef {{ label: string } & (
 *   | { kind: "node", node: string, component: string, componentKind: string, shard: number | null, leads: boolean }
 *   | { kind: "shard", component: string, componentKind: string, shard: number, group: string, nodes: string[] }
 *   | { kind: "component", component: string, componentKind: string, nodes: string[] }
 *   | { kind: "zone", region: string, zone: string, nodes: string[] }
 *   | { kind: "region", region: string, nodes: string[] }
 *   | { kind: "cloud", cloud: string, nodes: string[] }
 *   | { kind: "link", from: string, to: string }
 *   | { kind: "workload", workload: string, region: string }
 * )} Target A part of the stage that the user can pick, with its names in the scenario.
 */

/** @typedef {{ tone: string, text: string }} Remark A few words, and the CSS class of their colour. */

export {};
