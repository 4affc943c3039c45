/** Chooses the components of a search, or explains why its options are incompatible. */

import { ProtocolError } from '../../../protocols/model/index.js'
import { refuseHandlers } from '../../../protocols/model/roles/asyncRoles.js'
import type { CheckProgress } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { sumOf } from '../../common/util/collections.js'
import { propertiesOf, propertyOf, seesLivingKeys } from '../properties/index.js'
import { type Model, mayJump, prefixOf } from '../semantics/index.js'
import { incidentsOf } from './incidents.js'
import type { SearchOrder } from './limits.js'
import type { CheckOptions, Reductions } from './options.js'
import { ReductionRefused, symmetricRoles } from './reductions/refusal.js'
import type { ProposedRun } from './runs/runs.js'

export interface SearchPlan {
  /** Whether states are stored and expanded by the WebAssembly core, or directly in TypeScript. */
  readonly engine: 'core' | 'direct'
  readonly order: SearchOrder
  /** When the visited states are moved from memory to disk. */
  readonly disk: 'never' | 'when full' | 'at once'
  readonly symmetry: true | readonly string[] | undefined
  readonly partialOrder: boolean
  /** True if states that differ only in absolute time, or in the size of growing numbers, are merged. */
  readonly relative: boolean
  /** True if initial states are sampled when there are too many to enumerate. */
  readonly drawsStarts: boolean
  /** True if the search skips idle time by jumping to the next timer. */
  readonly jumps: boolean
  /** True if the search could skip idle time, after a restart for the incident `longWait`. */
  readonly couldJump: boolean
}

/** Data that a strategy shares with its search, across restarts. A search with a task pauses by work done. */
export interface SearchTask {
  readonly mayUseDisk?: boolean
  /** True if the search may restart the check in order to reuse call ids. */
  readonly mayReuseCalls?: boolean
  /** True if the search may compute local states that no run reaches. */
  readonly overapproximates?: boolean
  /** The properties that the strategy has abandoned, for which the search's verdicts are unreliable. */
  readonly abandoned?: ReadonlySet<string>
  /** The activity that progress reports show in place of the search's counts. */
  readonly stage?: CheckProgress['stage']
}

/** Options of one search of a check. */
export interface SearchOptions extends CheckOptions {
  /** Forces the TypeScript engine instead of the WebAssembly core. */
  readonly isDirect?: boolean
  readonly task?: SearchTask
  /** True for a bug-finding search that is interleaved with another search. */
  readonly takesTurns?: true
  /** The kind of random search. Default: `novelty`. `deviations` enumerates its runs, so it cannot sample states. */
  readonly member?: 'randomRuns' | 'novelty' | 'persuasion' | 'deviations'
  /** Runs that a random search tries first: traces, or random runs from another model of the same protocol. */
  readonly firstRuns?: readonly (Trace | ProposedRun)[] | undefined
  /** The part of `seconds` that earlier searches of the check have used up. */
  readonly spentSeconds?: number
  /** True to stop soon after the first violation, without shrinking the counterexample or computing advice. */
  readonly untilViolation?: boolean
  /** The reductions that the user requested, even if this search runs without them. Size advice must respect them. */
  readonly askedFor?: Reductions
}

/** The search techniques that can conflict with a feature. `hunt` covers every random order, including walks. */
export const techniques = [
  'symmetry',
  'partialOrder',
  'checkpoint',
  'fingerprints',
  'depth-first',
  'hunt',
  'cluster',
] as const
/** Features of a protocol or of its check that limit the ways to search it. */
export const modelFeatures = [
  'liveness',
  'when',
  'capacity',
  'skew',
  'growing',
  'connections',
  'maxDown',
  'prematureTimeouts',
  'from',
] as const
type Technique = (typeof techniques)[number]
export type Feature = Technique | (typeof modelFeatures)[number]

const growingConflictText =
  'the protocol has numbers that only grow (`growing`), which are a reduction of their own. Use only one of the two.'
const needsBfsText = 'it needs a breadth-first search. Remove `order`.'
const clusterConflict = (what: string, option?: string) =>
  `${what}. Remove ${option ? `\`${option}\`, or ` : ''}\`cluster\`.`

/** Why a technique does not work with a feature; unlisted pairs work. `NAME` stands for a liveness property. */
export const conflicts: { readonly [T in Technique]?: { readonly [F in Feature]?: string } } = {
  cluster: {
    'depth-first': clusterConflict('is breadth-first', 'order'),
    hunt: clusterConflict('is breadth-first', 'order'),
    fingerprints: clusterConflict('stores states exactly', 'storage'),
    symmetry: clusterConflict('has no reductions', 'reductions'),
    partialOrder: clusterConflict('has no reductions', 'reductions'),
    checkpoint: clusterConflict('keeps its checkpoints in the store', 'checkpoint'),
    liveness:
      'cannot judge "NAME", because a liveness property needs all states on one machine. Name the other properties in `only`, or remove `cluster`.',
    skew: clusterConflict('cannot hold clocks that machines read (`skew` in the timing)'),
    growing: clusterConflict('cannot hold numbers that only grow (`growing`)'),
    when: clusterConflict('cannot hold inputs with a condition (`when`)'),
    connections: clusterConflict('cannot hold connections'),
    capacity: clusterConflict('cannot hold full queues (`capacity`)'),
    prematureTimeouts: clusterConflict('cannot tell which timeouts are premature', 'prematureTimeouts'),
    from: clusterConflict('begins in the initial states', 'from'),
  },
  hunt: {
    checkpoint: 'Random searches have no checkpoints. Remove `checkpoint`, and run them again with another `seed`.',
    fingerprints:
      'Random searches return to stored states, which fingerprints cannot find. Remove `storage` or `order`.',
  },
  symmetry: {
    skew: 'the protocol has clocks (`skew`), and each node has its own.',
    capacity: 'it does not know the queues of `capacity`.',
    growing: growingConflictText,
    prematureTimeouts: 'whether a timeout is premature may depend on the order of the nodes.',
    from: 'the steps of `from` tell the nodes apart.',
    liveness:
      '"NAME" is a liveness property, and the fairness of a single node or link is lost when nodes are exchanged.',
  },
  partialOrder: {
    'depth-first': needsBfsText,
    hunt: needsBfsText,
    growing: growingConflictText,
    skew: 'in a protocol with timing, a tick of the clock depends on every node and every message.',
    capacity: 'a full queue depends on the messages of all senders, so no node is independent.',
    connections: 'whether a connection loses a message depends on both of its ends, so no node is independent.',
    maxDown: 'with `maxDown`, the restart of one node lets another crash, so no node is independent.',
    prematureTimeouts: 'whether a timeout is premature depends on every node, so no node is independent.',
    when: 'the condition of an input may look at every node, so no node is independent.',
    liveness:
      '"NAME" is a liveness property, which the reduction does not preserve. Check it separately without this reduction, with `only`.',
  },
}

/** Most integers in a state vector that the WebAssembly core supports. Must match core/assembly/thread.ts. */
const maxWasmStateComponents = 1024
/** Most symmetric nodes that the WebAssembly core supports, since it packs 4 bits per node into a 64-bit word. */
const maxWasmSymmetricNodes = 15

/** @throws ProtocolError with the reason if no search can do what the options ask for */
export function planOf(model: Model, options: SearchOptions): SearchPlan {
  const { order = 'breadth-first', storage, checkpoint, reductions, task } = options
  const { symmetry, partialOrder = false } = typeof reductions === 'object' ? reductions : {}
  const liveness = firstLivenessPropertyIn(model)
  const has: Record<Feature, unknown> = {
    symmetry,
    partialOrder,
    liveness: liveness !== undefined,
    checkpoint: checkpoint !== undefined,
    cluster: options.cluster,
    from: prefixOf(model.protocol),
    connections: model.connections,
    maxDown: model.protocol.faults.crash?.maxDown,
    prematureTimeouts: model.premature,
    fingerprints: storage === 'fingerprints',
    'depth-first': order === 'depth-first',
    hunt: order !== 'depth-first' && order !== 'breadth-first',
    when: model.hasConditions,
    capacity: model.queues,
    skew: model.times,
    growing: model.protocol.growing,
  }
  const refuse = (technique: string, reason: string): never => {
    if (technique === 'symmetry' || technique === 'partialOrder') throw new ReductionRefused(technique, reason)
    throw new ProtocolError(
      technique === 'cluster' ? `"${model.protocol.name}": a check on a cluster ${reason}` : reason,
    )
  }
  for (const [technique, reasons] of Object.entries(conflicts)) {
    const conflict = Object.entries(reasons).find(([other]) => has[other as Feature])
    if (conflict && has[technique as Technique])
      refuse(
        technique,
        conflict[1].replace('NAME', () => liveness!),
      )
  }
  // The WebAssembly core can neither normalise states nor branch on a tick, and a step reads only its own mailbox.
  const fitsCore =
    model.width + model.nodes.length <= maxWasmStateComponents &&
    !model.relative &&
    !model.connections &&
    !model.callNumbers &&
    !model.observesLosses
  if (has.cluster) {
    refuseHandlers(model.protocol, 'A check on a cluster')
    if (reductions === 'auto' || reductions === 'verify') refuse('cluster', conflicts.cluster!.symmetry!)
    if (options.states !== undefined)
      refuse('cluster', 'cannot stop at a number of states. Use `depth` or `seconds` in place of `states`.')
    if (!fitsCore) refuse('cluster', clusterConflict('cannot hold so many nodes'))
  }
  if (partialOrder && model.callNumbers)
    refuse('partialOrder', 'the numbers of calls are reused, and which are free depends on every node.')
  if (symmetry && !model.values.forgotten)
    refuse(
      'symmetry',
      'a machine or a property reads the order of a Set, a Map or the keys of an object, and renamed nodes change this order.',
    )
  // Checkpoints and clusters count every tick, and a `step` property can distinguish a jump from single ticks.
  const couldJump =
    mayJump(model) &&
    !has.checkpoint &&
    !has.cluster &&
    // An undeliverable message that can be lost prevents a jump, so states merged despite it would behave differently.
    !(model.relative?.parts.ignoresDeadLetters && (model.protocol.network.loss || model.losses.ofDeadLetters)) &&
    !propertiesOf(model.protocol).some(([, { judges }]) => judges === 'steps')
  // The WebAssembly core cannot jump, but is faster unless there are long waits. Random searches never use it.
  const jumps = couldJump && (Boolean(has.hunt) || incidentsOf(model.protocol).includes('longWait'))
  const countOf = (role: string) => model.nodes.filter((node) => node.role === role).length
  const isDirect =
    options.isDirect ||
    jumps ||
    seesLivingKeys(model.protocol) ||
    !fitsCore ||
    order !== 'breadth-first' ||
    // A checkpoint of the WebAssembly core is a memory image, which would lack the states on disk.
    (has.checkpoint && has.fingerprints) ||
    // Checkpoints of these protocols are logs of expansions, which also verify the conditions in each state.
    (has.checkpoint && (has.when || has.capacity || has.prematureTimeouts)) ||
    // Only the TypeScript expander verifies that the `when` conditions of inputs are symmetric.
    (symmetry && has.when) ||
    (symmetry && sumOf(symmetricRoles(model, symmetry), countOf) > maxWasmSymmetricNodes)
  // The fault-free scheduler identifies messages by content, so it needs concrete states.
  const isSystematic = options.member === 'deviations'
  const needsRealStates = isSystematic || (order === 'hunt' && model.protocol.growing?.apart === undefined)
  return {
    order,
    jumps,
    couldJump,
    partialOrder,
    symmetry: symmetry || undefined,
    // Systematic coverage, symmetry and `from` all need every initial state.
    drawsStarts: Boolean(has.hunt) && !isSystematic && !symmetry && !has.from,
    engine: isDirect ? 'direct' : 'core',
    // A check with a checkpoint ends when memory is full, so that it can continue with more memory and stay exact.
    disk: has.fingerprints
      ? 'at once'
      : storage === 'exact' || has.checkpoint || has.hunt || (task && !task.mayUseDisk)
        ? 'never'
        : 'when full',
    // Random searches need no finite state space, so they keep absolute times and assume nothing about them.
    relative: !needsRealStates && Boolean(has.skew ? !model.datesMatter && !has.hunt : has.growing),
  }
}

/** Name of the first liveness property; `undefined` if there is none. */
export const firstLivenessPropertyIn = (model: Model): string | undefined =>
  Object.keys(model.protocol.properties).find((name) => isLivenessIn(model, name))

/** True if the named property is a liveness property, whose verdict depends on infinite runs. */
export const isLivenessIn = (model: Model, name: string): boolean =>
  propertyOf(model.protocol, name)?.decidedBy === 'path' || mayPend(model, name)

/** True if the named property has a monitor with a state that is tagged `pending`. */
export const mayPend = ({ observers }: Model, name: string): boolean =>
  observers.all.some((observer) => observer.property === name && observer.mayPend)
