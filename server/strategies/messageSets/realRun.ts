/** Turns a path of the message-set search into a run of the declared network, where each delivery consumes a copy. */
import { areEqual, TupleTree } from '../../engine/interning/index.js'
import { codeOf, Judge } from '../../engine/properties/index.js'
import { RunEndings } from '../../engine/search/contentRuns/endings.js'
import { runOf } from '../../engine/search/contentRuns/runs.js'
import type { ShownRun } from '../../engine/search/parts.js'
import type { Search } from '../../engine/search/search.js'
import { envelopesIn, pathTo } from '../../engine/search/vectorPairs.js'
import { ActionKind, anyStep, type CodedAction, type Successor, type VectorPair } from '../../engine/semantics/index.js'
import type { SetEdges } from './edges.js'
import { emptyMessageSet } from './messageBits.js'
import { type NodeMove, type NodeMoves, withoutPartition } from './nodeMoves.js'
import type { SetStore } from './setStore.js'

interface MessageCopy {
  readonly envelope: number
  /** The first stage of the path in which this copy is in flight. */
  readonly since: number
  deliveries: number
}

interface PlannedMove {
  readonly move: CodedAction
  readonly delivered: MessageCopy | undefined
}

/** @returns the run, if it is a counterexample or witness, and the message types that the path must duplicate */
export function realRun(
  search: Search,
  moves: NodeMoves,
  property: string,
  path: StagedPath,
): { run?: ShownRun; overused: string[] } {
  const { model, limits } = search
  const { steps, copies } = new DeliveryPlanner(moves, path)
  const isSet = model.mailboxes.discipline === 'set'
  const overused = copies.flatMap(({ envelope, deliveries }) =>
    deliveries > 1 && !isSet ? model.envelopes.all[envelope].event.type : [],
  )
  const endings = new RunEndings(model, limits, property)
  const states = followPlan(search, path.start, steps, (before, next) =>
    endings.judge(endings.numbered(before), next.action, next),
  )
  const last = endings.from(states.at(-1)!)?.last
  if (!last) return { overused }
  const isOfStep = endings.test.property.decidedBy === 'step'
  const run = isOfStep
    ? runOf(search, states, { property, last: last.action })
    : runOf(search, [...states, last], { property })
  return { run, overused }
}

/** Follows a path as far as the declared model allows. @throws ProtocolError if `within` throws on the way */
export function statesAlong(search: Search, moves: NodeMoves, path: StagedPath): VectorPair[] {
  const bound = new Judge(search.model)
  const configurations = new TupleTree(search.model.width)
  return followPlan(search, path.start, new DeliveryPlanner(moves, path).steps, (_, { configuration, network }) =>
    bound.inside(configurations.intern(configuration), configuration, network) ? 'harmless' : undefined,
  )
}

/** Takes the planned steps. @returns the states before the first step that violates or witnesses the property */
function followPlan(
  { model, successors }: Search,
  start: VectorPair,
  steps: readonly PlannedMove[][],
  judge: (before: VectorPair, next: Successor) => ReturnType<RunEndings['judge']>,
): VectorPair[] {
  const isSet = model.mailboxes.discipline === 'set'
  const states = [start]
  const isPartitioned = !areEqual(withoutPartition(model, start.configuration), start.configuration)
  const heal: PlannedMove = { move: { kind: ActionKind.heal, a: 0, b: 0 }, delivered: undefined }
  for (const { move, delivered } of [...(isPartitioned ? [heal] : []), ...steps.flat()]) {
    const mustStay = delivered && --delivered.deliveries > 0 && !isSet
    const kinds = delivered ? [...(mustStay ? [ActionKind.duplicate] : []), ActionKind.deliver] : [move.kind]
    const before = states.at(-1)!
    const [next] = kinds.flatMap(
      (kind) => anyStep(successors, before, (each) => codeOf(model, each) === codeOf(model, { ...move, kind })) ?? [],
    )
    const judged = next && judge(before, next)
    if (judged === 'decides') break
    // Skip a step that is not enabled, because the violation or witness may not depend on that step.
    if (judged) states.push(next)
  }
  return states
}

/** Plans the steps of a path, inserting send-only steps where a later delivery needs their messages. */
class DeliveryPlanner {
  /** The planned steps of each stage. */
  readonly steps: PlannedMove[][] = []
  readonly copies: MessageCopy[] = []
  /** For each stage of the path: the moves that change no node, and so can only send messages. */
  readonly #sendOnlyMovesByStage: NodeMove[][] = []

  constructor(
    readonly moves: NodeMoves,
    { start, stages }: StagedPath,
  ) {
    for (const mailbox of start.network) this.#addCopies(envelopesIn(moves.model, mailbox), 0)
    const main = stages.map((stage, at) => this.#planStage(stage, at))
    for (const [at, planned] of main.entries()) this.steps[at].push(planned)
  }

  #planStage({ configuration, messages, cause, sent, after }: PathStage, at: number): PlannedMove {
    const own = this.moves.localMoves(configuration)
    const all = [...own, ...messages.flatMap((envelope) => this.moves.deliveries(configuration, envelope))]
    this.#sendOnlyMovesByStage.push(all.filter((move) => areEqual(move.after, configuration)))
    this.steps.push([])
    const move = (cause === undefined ? own : this.moves.deliveries(configuration, cause, true)).find(
      (each) => areEqual(each.after, after) && sent.every((envelope) => each.step?.sent.includes(envelope)),
    )!
    const delivered =
      cause === undefined
        ? undefined
        : (this.#claimCopy(cause, at, false, new Map()) ?? this.#claimCopy(cause, at, true, new Map()))
    this.#addCopies(sent, at + 1)
    return { move, delivered }
  }

  /**
   * Finds or makes a copy of a message for a delivery in a stage.
   *
   * @param mayReuse whether a copy may be delivered again, as a last resort
   * @param sought the latest stage for which each message was sought, to stop cyclic chains of replies
   */
  #claimCopy(envelope: number, stage: number, mayReuse: boolean, sought: Map<number, number>): MessageCopy | undefined {
    if ((sought.get(envelope) ?? -1) >= stage) return undefined
    sought.set(envelope, stage)
    const find = () =>
      this.copies.find((each) => each.envelope === envelope && each.since <= stage && (mayReuse || !each.deliveries))
    for (let at = stage; at >= 0 && !find(); at--) {
      for (const move of this.#sendOnlyMovesByStage[at]) {
        if (!move.step?.sent.includes(envelope)) continue
        const isReply = move.kind === ActionKind.deliver
        const delivered = isReply ? this.#claimCopy(move.a, at, mayReuse, sought) : undefined
        if (isReply && !delivered) continue
        this.steps[at].push({ move, delivered })
        this.#addCopies(move.step.sent, at)
        break
      }
    }
    const copy = find()
    if (copy) copy.deliveries++
    return copy
  }

  #addCopies(sent: readonly number[], since: number): void {
    for (const envelope of sent) this.copies.push({ envelope, since, deliveries: 0 })
  }
}

/** A state on a path through message sets, and the step out of it. Messages are envelopes. */
export interface PathStage {
  readonly configuration: Int32Array
  readonly messages: readonly number[]
  readonly cause: number | undefined
  readonly sent: readonly number[]
  readonly after: Int32Array
}

export interface StagedPath {
  readonly start: VectorPair
  readonly stages: readonly PathStage[]
}

/** The path to a state, extended by the edge `last` unless that is 0. Symmetry renamings of nodes are undone. */
export function stagesTo(store: SetStore, edges: SetEdges, state: number, last: number): StagedPath {
  const { bits, symmetry } = edges
  const path = pathTo(store, state)
  const start = store.starts[path[0]]
  const taken = [...path.slice(1).map((each) => store.incomingEdge(each)), ...(last ? [last] : [])]
  const set = emptyMessageSet()
  let names = bits.model.nodes.map((_, node) => node)
  const envelopeOf = (bit: number) =>
    symmetry?.nodeSymmetry.renaming.envelope(bits.envelopes[bit], names) ?? bits.envelopes[bit]
  const stages: PathStage[] = []
  for (const [at, edge] of taken.entries()) {
    const configuration = stages.at(-1)?.after ?? withoutPartition(bits.model, start.configuration)
    store.sets.read(path[at], set, bits.width)
    const messages = bits.bitsIn(set).map(envelopeOf)
    const cause = edges.deliveredBit(edge) < 0 ? undefined : envelopeOf(edges.deliveredBit(edge))
    const after = configuration.slice()
    store.configurations.read(edges.target(edge), after)
    if (symmetry) {
      const to = symmetry.permutations[edges.renamingId(edge)]
      names = names.map((_, node, before) => before[to.indexOf(node)])
      symmetry.nodeSymmetry.canonical.imageOfConfiguration(after.slice(), names, { ...start, configuration: after })
    }
    stages.push({ configuration, messages, cause, sent: bits.lists[edges.sentListId(edge)].map(envelopeOf), after })
  }
  return { start, stages }
}
