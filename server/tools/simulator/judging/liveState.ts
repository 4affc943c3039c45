/**
 * One view of a run for all its states. It notes what each function of the state reads, so that the function runs again
 * only after a step of a node whose context it has read, or a change of active states that it has read.
 *
 * This view shows contexts as the nodes have them. In a check they are read-only, and equal values are one object. So
 * a function also runs on interned values now and then, and always if that has ever made a difference.
 */
import type { Action } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { now } from '../../../engine/confinement/index.js'
import {
  noConfiguration,
  type StatePredicate,
  type StateValue,
  type StepRule,
} from '../../../engine/properties/index.js'
import { type InnerNodeView, Views } from '../../../engine/semantics/index.js'
import type { World } from '../run/world.js'

type Judged = StatePredicate | StateValue
type Outcome = boolean | number

/** Each comparison costs as much as reading all contexts. So their intervals grow, and only early changes get one. */
const comparisons = { factor: 4, last: 10_000, changes: 2 }

/** Reading the clock costs as much as a small property. No comparison is due at a multiple of this number. */
const timedEvery = 7

/** What is known of all functions of one property. It outlasts the renewal of the step cache. */
export interface Trust {
  runs: number
  changes: number
  nextComparison: number
  needsInterning: boolean
}

interface Reader {
  readonly trust: Trust
  value: Outcome | undefined
  isStale: boolean
  /** Values of the runs that have read nothing but the active states of one node, by `LocalShape.timeless`. */
  known: { readonly node: LiveNode; readonly values: (Outcome | undefined)[] } | undefined
}

const currentMessages = new Int32Array(0)

/** The local states that nodes have left since the latest judgement, by node. */
export type Left = ReadonlyMap<number, number>

/** The local states of the latest judgement. */
export function stateBefore(state: Int32Array, left: Left): Int32Array {
  const before = state.slice()
  for (const [node, local] of left) before[node] = local
  return before
}

export class LiveState {
  readonly #view: object
  /** The state before the step that is being judged. */
  readonly #viewBefore: object
  #left: Left = new Map()
  readonly #nodes: readonly LiveNode[]
  readonly #readers = new Map<Judged, Reader>()
  readonly #reading: Reading
  /** A function may sort these lists, so each call gets its own. */
  #roles: object[][] = []
  #rolesBefore: object[][] = []

  constructor(
    readonly run: World,
    readonly trust: Map<string, Trust>,
  ) {
    const { model, views } = run.memory
    const reading: Reading = {
      run,
      views: new Views(model),
      charts: [],
      reader: undefined,
      only: undefined,
      hasNews: true,
    }
    this.#reading = reading
    this.#nodes = model.nodes.map(({ id, byzantine }, node) => new LiveNode(id, byzantine, node, reading))
    const byRole = new Map<string, LiveNode[]>()
    for (const [node, { role }] of model.nodes.entries()) getOrMake(byRole, role, () => []).push(this.#nodes[node])
    const mayHold = model.nodes.some(({ breaksOff }) => breaksOff)
    const viewOf = (locals: () => Int32Array, network: Int32Array, nodesOf: (role: string, at: number) => object[]) => {
      const view = {
        get stabilised() {
          return run.state[model.nodes.length] === 1
        },
        get messages() {
          noteVolatile(reading)
          return mayHold ? views.messagesAt(locals(), network) : views.messages(network)
        },
      }
      // As in a check, the only lists among the values of a state are its roles.
      Object.defineProperty(view, 'messages', { enumerable: false })
      for (const [at, role] of [...byRole.keys()].entries())
        Object.defineProperty(view, role, { get: () => nodesOf(role, at), enumerable: true })
      return view
    }
    const listBefore = (role: string) => {
      const list: object[] = byRole.get(role)!.slice()
      for (const [node, local] of this.#left)
        if (model.nodes[node].role === role) list[list.indexOf(this.#nodes[node])] = reading.views.node(local)
      return list
    }
    this.#view = viewOf(
      () => run.state,
      currentMessages,
      (role, at) => (this.#roles[at] ??= byRole.get(role)!.slice()),
    )
    this.#viewBefore = viewOf(
      () => stateBefore(run.state, this.#left),
      views.before,
      (role, at) => (this.#rolesBefore[at] ??= listBefore(role)),
    )
  }

  /** The state, valid for one call of a function. */
  get view(): object {
    this.#roles = []
    return this.#view
  }

  /** @param before the local state that the node has left */
  moved(node: number, before: number): void {
    const { all } = this.run.memory.model.localStates
    const [was, is] = [all[before], all[this.run.state[node]]]
    const isSameChart = was.shape.timeless === is.shape.timeless && was.isAbsent === is.isAbsent
    if (!isSameChart || is.isLive || was.context !== is.context) this.#nodes[node].changed(!isSameChart)
  }

  /** Lets all functions run again. */
  forget(): void {
    for (const reader of this.#readers.values()) {
      reader.isStale = true
      reader.known = undefined
    }
    this.#reading.hasNews = true
  }

  /** Could a function that has run have another value than at the last call? */
  takeNews(): boolean {
    const { hasNews } = this.#reading
    this.#reading.hasNews = false
    return hasNews
  }

  valueOf(judged: Judged): Outcome {
    const reader = this.#readers.get(judged) ?? this.#newReader(judged)
    if (reader.isStale && !reader.known?.node.recalls(reader)) {
      const start = this.#startOfRun(reader.trust)
      reader.value = this.#evaluate(judged, reader)
      this.#reading.hasNews ||= reader.isStale
      this.#addTime(judged, start)
    }
    return reader.value!
  }

  /** Judges the step that has just been taken. A violation always gets its comparison. */
  allows(rule: StepRule, left: Left, action: Action): boolean {
    const { state, memory } = this.run
    const trust = this.#trustIn(rule)
    const start = this.#startOfRun(trust)
    this.#left = left
    this.#rolesBefore = []
    const isAllowed = trust.needsInterning ? undefined : rule.allowsIn(this.#viewBefore, this.view, action)
    let exact = isAllowed
    if (isComparisonDue(trust) || !exact) {
      const before = { configuration: noConfiguration, locals: stateBefore(state, left), network: memory.views.before }
      exact = rule.allows(before, { configuration: noConfiguration, locals: state, network: currentMessages }, action)
      trust.needsInterning ||= exact !== isAllowed
    }
    this.#addTime(rule, start)
    return exact
  }

  #newReader(judged: Judged): Reader {
    const reader = { trust: this.#trustIn(judged), value: undefined, isStale: true, known: undefined }
    this.#readers.set(judged, reader)
    return reader
  }

  #trustIn({ name }: Judged | StepRule): Trust {
    return getOrMake(this.trust, name, () => ({ runs: 0, changes: 0, nextComparison: 1, needsInterning: false }))
  }

  /** Counts a run. @returns the time, if this run is among those that are timed */
  #startOfRun(trust: Trust): number | undefined {
    return ++trust.runs % timedEvery === 0 ? now() : undefined
  }

  #addTime({ name }: Judged | StepRule, start: number | undefined): void {
    const { millisecondsOf } = this.run.memory
    if (start !== undefined) millisecondsOf.set(name, (millisecondsOf.get(name) ?? 0) + timedEvery * (now() - start))
  }

  #evaluate(judged: Judged, reader: Reader): Outcome {
    const { trust } = reader
    if (trust.needsInterning) return judged.computedAt(this.run.state, currentMessages)
    reader.isStale = false
    const reading = this.#reading
    reading.reader = reader
    reading.only = undefined as Reading['only']
    const value = judged.computedIn(this.view)
    reading.reader = undefined
    const isEarlyChange = reader.value !== undefined && value !== reader.value && trust.changes++ < comparisons.changes
    const isDue = isComparisonDue(trust)
    if (!isDue && !isEarlyChange) {
      reading.only?.remember(reader, value)
      return value
    }
    const exact = judged.computedAt(this.run.state, currentMessages)
    if (exact !== value) reader.isStale = trust.needsInterning = true
    return exact
  }
}

function isComparisonDue(trust: Trust): boolean {
  const isDue = trust.runs === trust.nextComparison && trust.runs < comparisons.last
  if (isDue) trust.nextComparison *= comparisons.factor
  return isDue
}

interface Reading {
  readonly run: World
  /** These views intern nothing. */
  readonly views: Views
  /** By `LocalShape.timeless`: a view whose active states are right, but perhaps not its data. */
  readonly charts: InnerNodeView[]
  /** The function that is running. */
  reader: Reader | undefined
  /** The node of which it has read the active states; `null` if it has read more. */
  only: LiveNode | null | undefined
  /** See {@link LiveState.takeNews}. */
  hasNews: boolean
}

/** Messages and clocks change without a step of a node. */
function noteVolatile(reading: Reading): void {
  reading.only = null
  if (reading.reader) reading.reader.isStale = true
}

/** The facts of a node's view that its active states determine, and the others. */
const ofChart = ['up', 'present', 'value', 'status', 'matches', 'hasTag'] as const
const ofData = ['error', 'children', 'tree', 'hasExcess'] as const

/** The functions that have read one kind of facts of a node since they last changed. */
class Readers {
  readonly #all: Reader[] = []
  /** Only if a search of the list would take long. */
  #members: Set<Reader> | undefined

  add(reader: Reader): void {
    const all = this.#all
    if (all.length >= maxSearched) this.#members ??= new Set(all)
    if (this.#members ? this.#members.has(reader) : all.includes(reader)) return
    all.push(reader)
    this.#members?.add(reader)
  }

  /** @returns whether there was any */
  invalidate(): boolean {
    if (this.#all.length === 0) return false
    while (this.#all.length > 0) this.#all.pop()!.isStale = true
    this.#members = undefined
    return true
  }
}

const maxSearched = 16

class LiveNode {
  /** The facts are own properties, as those of a plain view, so that a spread has them. */
  static readonly #facts: PropertyDescriptorMap = Object.fromEntries([
    ...ofChart.map((key) => [key, fact((node) => node.#chart[key])]),
    ...ofData.map((key) => [key, fact((node) => node.#data[key])]),
    ['context', fact((node) => node.#context)],
    ['can', fact((node) => node.#timed.can)],
    ['clock', { ...fact((node) => node.#timed.clock), enumerable: false }],
  ])
  readonly #node: number
  readonly #reading: Reading
  readonly #ofChart = new Readers()
  readonly #ofData = new Readers()

  constructor(
    readonly id: string,
    readonly byzantine: boolean,
    node: number,
    reading: Reading,
  ) {
    this.#node = node
    this.#reading = reading
    Object.freeze(Object.defineProperties(this, LiveNode.#facts))
  }

  changed(hasNewChart: boolean): void {
    this.#invalidate(this.#ofData)
    if (hasNewChart) this.#invalidate(this.#ofChart)
  }

  #invalidate(readers: Readers): void {
    if (readers.invalidate()) this.#reading.hasNews = true
  }

  /** Notes the value of a function that has read nothing but this node's active states. */
  remember(reader: Reader, value: Outcome): void {
    if (reader.known?.node !== this) reader.known = { node: this, values: [] }
    if (this.#timeless >= 0) reader.known.values[this.#timeless] = value
  }

  /** Gives a function the value that it has had with the same active states. @returns false if there is none */
  recalls(reader: Reader): boolean {
    const value = this.#timeless < 0 || reader.trust.needsInterning ? undefined : reader.known!.values[this.#timeless]
    if (value === undefined) return false
    reader.value = value
    reader.isStale = false
    this.#ofChart.add(reader)
    return true
  }

  /** -1 if the node is down. */
  get #timeless(): number {
    const { memory, state } = this.#reading.run
    return memory.model.localStates.all[state[this.#node]].shape.timeless
  }

  get #current(): InnerNodeView {
    const { views, run } = this.#reading
    return views.node(run.state[this.#node])
  }

  get #chart(): InnerNodeView {
    const { reader, charts, only } = this.#reading
    if (reader) this.#ofChart.add(reader)
    this.#reading.only = only === undefined || only === this ? this : null
    const timeless = this.#timeless
    return timeless < 0 ? this.#current : (charts[timeless] ??= this.#current)
  }

  get #context(): object {
    const { reader, run } = this.#reading
    if (reader) this.#ofData.add(reader)
    this.#reading.only = null
    return run.memory.model.localStates.all[run.state[this.#node]].context
  }

  get #data(): InnerNodeView {
    const { reader } = this.#reading
    if (reader) this.#ofData.add(reader)
    this.#reading.only = null
    return this.#current
  }

  /** A guard may read the clock, too. */
  get #timed(): InnerNodeView {
    noteVolatile(this.#reading)
    return this.#current
  }
}

function fact(read: (node: LiveNode) => unknown): PropertyDescriptor {
  return {
    enumerable: true,
    get(this: LiveNode) {
      return read(this)
    },
  }
}
