/** Table of the local states of all nodes. Equal local states share one id. */

import type { AnyMachineSnapshot } from 'xstate'
import { getOrMake, numberIn } from '../../../common/util/collections.js'
import { clockStart } from '../../../common/wording/times.js'
import type { Canonical } from '../../confinement/values/canonical.js'
import { canonicalAliasing } from '../../confinement/values/inPlace/aliasing.js'
import { withoutClocks } from '../../confinement/values/nodeClock.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { aliasingIn } from '../actors/changeable.js'
import { treeOf } from '../actors/tree.js'
import type { Coverage } from '../coverage.js'
import { chartText, snapshotKey, withoutData } from '../machine/snapshotKey.js'
import { withContext } from '../machine/snapshots.js'
import type { Left } from '../timers/clock.js'
import { type ClockReading, noTimers, type TimerList, type TimerLists } from '../timers/timerLists.js'
import type { NamedTimer } from '../timers/timers.js'
import type { Node } from './nodes.js'

/**
 * State of a node: the snapshot of its machine, and its pending timers. While the node is down or absent, only a
 * context is left, with the durable keys with which it will start again.
 */
export class LocalState {
  constructor(
    /** Index of the node. */
    readonly node: number,
    readonly shape: LocalShape,
    readonly context: object,
    readonly timerList: TimerList,
    /**
     * Every version of the durable keys that a crash may leave; `undefined` if only that of the context.
     * While the node is down, only the version that survived.
     */
    readonly survivors: readonly Canonical[] | undefined,
    /** True if it shows the data of an `OwnedNode`, which the next step changes. No step can be tried from it. */
    readonly isLive = false,
  ) {}

  get timers(): readonly NamedTimer[] {
    return this.timerList.timers
  }

  /** True while messages or writes of the last step wait: see midStep.ts. */
  get isSending(): boolean {
    return this.timerList.nextHeld >= 0
  }

  get up(): boolean {
    return this.shape.snapshot !== undefined
  }

  /** Has the node left, or not joined yet? */
  get isAbsent(): boolean {
    return this.shape.isAbsent
  }

  /** Can messages be delivered? Those to a crashed node wait; those to an absent node are delivered and ignored. */
  get isReachable(): boolean {
    return this.up || this.isAbsent
  }

  /** The snapshot, possibly with the context of another local state. `undefined` while the node is down. */
  get chart(): AnyMachineSnapshot | undefined {
    return this.shape.snapshot
  }

  /** The snapshot, built on each access. `undefined` while the node is down. */
  get snapshot(): AnyMachineSnapshot | undefined {
    return this.chart && withContext(this.chart, this.context)
  }
}

/** Common part of local states of one role that differ only in the node and the context. */
interface LocalShape {
  readonly number: number
  /** Equal for shapes that differ only in their timers, their clock and what a crash may leave; -1 if down. */
  readonly timeless: number
  /** A representative snapshot, whose context may be that of any other local state; `undefined` if down. */
  readonly snapshot: AnyMachineSnapshot | undefined
  readonly isAbsent: boolean
  /** Ids of the local states, by node and context. If the nodes are down, by node and surviving durable keys. */
  readonly numbers: Map<Canonical, number>[]
  /** Index in `Node.inputs` of the machine's input, kept for restarts; 0 if the node never restarts. */
  readonly input: number
}

/** A quick key of the active states. */
function ordersOf({ _nodes }: AnyMachineSnapshot): string {
  let key = ''
  for (const { order } of _nodes) key += `${order} `
  return key
}

export class LocalStateTable {
  readonly all: LocalState[] = []
  /** The {@link LocalShape}s of nodes that are down, by input index, clock time, and whether the node is absent. */
  readonly #down = new Map<string, LocalShape>()
  /** The {@link LocalShape}s of nodes that are up. There are few, because most local states differ only in context. */
  readonly #shapes = new Map<string | number, LocalShape>()
  readonly #timeless = new Map<string, number>()
  /** By `LocalShape.timeless` and the number of the timer list. */
  readonly #families: Map<number, number>[] = []
  #familyCount = 0
  /** For {@link live}: the shapes without data and timers, and the first of each node's two ids. */
  readonly #charts = new Map<string, Map<string, LocalShape>[]>()
  readonly #liveIds: number[] = []
  /** The same shapes by the list of active states, which compiled steps share. */
  readonly #byStates = new WeakMap<object, { readonly history: object; readonly shape: LocalShape }>()
  /** Cache of the local state after a tick, by how far the clock advances and by local state. */
  readonly #afterTick = new Map<number, number[]>()
  readonly #released: (number | undefined)[] = []
  /** Cache for {@link at}: ids of local states, by original local state and new clock time. */
  readonly #atTime: Map<number, number>[] = []

  constructor(
    readonly nodes: readonly Node[],
    readonly values: CanonicalValues,
    readonly coverage: Coverage,
    readonly timerLists: TimerLists,
  ) {}

  /** Id of the local state of a node that is up. @param input see {@link LocalShape.input} */
  up(
    node: number,
    snapshot: AnyMachineSnapshot,
    timers: TimerList,
    survivors: readonly Canonical[] | undefined,
    input: number,
  ): number {
    const { before, context, after } = snapshotKey(snapshot, this.values)
    const timeless = numberIn(this.#timeless, JSON.stringify([this.nodes[node].role, before, after, input]))
    const shape = this.#shapeOf(node, timeless, timers, survivors, snapshot, input)
    return this.#intern(node, shape, context, timers, survivors)
  }

  /**
   * Id of a local state that shows the data of an `OwnedNode`. Each node has two such ids, which take turns.
   *
   * @param before the id that must stay valid
   */
  live(node: number, snapshot: AnyMachineSnapshot, timers: TimerList, input: number, before: number): number {
    const { role } = this.nodes[node]
    const was = this.all[before]?.isLive ? this.all[before].chart : undefined
    const hasStayed = was?._nodes === snapshot._nodes && was.historyValue === snapshot.historyValue
    const { number, timeless, numbers } = hasStayed ? this.all[before].shape : this.#chartShape(node, snapshot, input)
    if (treeOf(snapshot)) this.coverage.reached(role, snapshot)
    const state = new LocalState(
      node,
      { number, timeless, snapshot, isAbsent: false, numbers, input },
      snapshot.context,
      timers,
      undefined,
      true,
    )
    const first = (this.#liveIds[node] ??= this.all.push(state, state) - 2)
    const id = first === before ? first + 1 : first
    this.all[id] = state
    return id
  }

  /** Lets a live local state that its node has just left show the data that it had. */
  showPast(local: number, snapshot: AnyMachineSnapshot): void {
    const { node, shape, timerList } = this.all[local]
    this.all[local] = new LocalState(node, { ...shape, snapshot }, snapshot.context, timerList, undefined, true)
  }

  #chartShape(node: number, snapshot: AnyMachineSnapshot, input: number): LocalShape {
    const known = this.#byStates.get(snapshot._nodes)
    if (known?.history === snapshot.historyValue && known.shape.input === input) return known.shape
    const shape = this.#sharedChartShape(node, snapshot, input)
    this.#byStates.set(snapshot._nodes, { history: snapshot.historyValue, shape })
    return shape
  }

  #sharedChartShape(node: number, snapshot: AnyMachineSnapshot, input: number): LocalShape {
    const ofRole = (getOrMake(this.#charts, this.nodes[node].role, () => [])[input] ??= new Map())
    const key = Object.keys(snapshot.historyValue).length > 0 ? chartText(snapshot) : ordersOf(snapshot)
    return getOrMake(ofRole, key, () => {
      const bare = { ...withoutData(snapshot), context: {} } as AnyMachineSnapshot
      return this.all[this.up(node, bare, noTimers, undefined, input)].shape
    })
  }

  /**
   * Id of a local state that has the same active states and timers, but another node or context.
   *
   * @param local local state of a node that is up, without output and without explicitly synced storage
   */
  withContext(local: number, node: number, context: Canonical): number {
    const { shape, timerList } = this.all[local]
    return this.#intern(node, shape, context, timerList, undefined)
  }

  /**
   * Id of the local state of a node that is down or absent.
   *
   * @param survivors durable keys with which the node will start again
   * @param context the whole context with which it will start again
   * @param input see {@link LocalShape.input}
   * @param timers list without timers, with the time on the node's clock
   */
  down(
    node: number,
    survivors: Canonical,
    context: Canonical,
    input: number,
    timers: TimerList,
    isAbsent: boolean,
  ): number {
    const key = `${input} ${timers.number} ${isAbsent}`
    const ofNode = this.#down.get(key) ?? {
      number: -1 - this.#down.size,
      timeless: -1,
      snapshot: undefined,
      isAbsent,
      numbers: [],
      input,
    }
    this.#down.set(key, ofNode)
    return this.#intern(node, ofNode, context, timers, [survivors], survivors)
  }

  /** Id of the same local state at another time of the node's clock. @param clock see `ClockReading.clock` */
  at(local: number, clock: number): number {
    const { node, up, context, survivors, timerList, shape, isAbsent } = this.all[local]
    if (timerList.clock === clock) return local
    this.#atTime[local] ??= new Map()
    let number = this.#atTime[local].get(clock)
    if (number === undefined) {
      const timers = this.timerLists.at(timerList, clock)
      number = up
        ? this.withTimers(local, timers)
        : this.down(node, survivors![0], this.values.of(context), shape.input, timers, isAbsent)
      this.#atTime[local].set(clock, number)
    }
    return number
  }

  /** The time on the node's clock, or a message that explains why the machine cannot read it. */
  timeOf(local: number): number | string {
    const time = this.timeAt(this.all[local].timerList)
    return typeof time === 'number' ? Math.floor(time) : time
  }

  /** Like {@link timeOf}, with fractions of milliseconds. */
  timeAt({ clock }: ClockReading): number | string {
    if (this.timerLists.clock?.timing.skew === undefined) return withoutClocks
    return clockStart + clock / 1000
  }

  #shapeOf(
    node: number,
    timeless: number,
    timers: TimerList,
    survivors: LocalState['survivors'],
    snapshot: AnyMachineSnapshot,
    input: number,
  ): LocalShape {
    const family = getOrMake((this.#families[timeless] ??= new Map()), timers.number, () => this.#familyCount++)
    const key = survivors ? `${family} ${survivors.map(({ name }) => name)}` : family
    return getOrMake(this.#shapes, key, () => {
      this.coverage.reached(this.nodes[node].role, snapshot)
      const tree = treeOf(snapshot)
      // `tree` has the snapshots of the node's child actors. Make it a canonical value, like the node's own context.
      let own = tree ? Object.assign({ ...snapshot }, { tree: this.values.of(tree).value }) : snapshot
      // Only a canonical error can be taken apart, renamed and compared.
      if (own.error !== undefined) own = Object.assign({ ...own }, { error: this.values.of(own.error).value })
      const aliasing = aliasingIn(own)
      if (aliasing) own = Object.assign({ ...own }, { aliasing: canonicalAliasing(aliasing, this.values).value })
      return { number: this.#shapes.size, timeless, snapshot: own, isAbsent: false, numbers: [], input }
    })
  }

  /** Id of the same local state with other timers. */
  withTimers(local: number, timers: TimerList): number {
    const { node, context, survivors, shape } = this.all[local]
    const other = this.#shapeOf(node, shape.timeless, timers, survivors, shape.snapshot!, shape.input)
    return this.#intern(node, other, this.values.of(context), timers, survivors)
  }

  /**
   * Id of the local state after a tick; -1 if a timer must fire before time passes.
   *
   * @param by how far the node's clock advances, in microseconds
   */
  tick(local: number, by: number): number {
    const known = getOrMake(this.#afterTick, by, () => [])
    if (known[local] === undefined) {
      const { ways } = this.timerLists.clock!
      known[local] = this.#timed(local, (left) => ({
        ...left,
        earliest: Math.max(0, ways.less(left.earliest, by)),
        latest: ways.less(left.latest, by),
      }))
    }
    return known[local]
  }

  /**
   * Id of the local state after the network becomes stable: every timer may fire at once, and must fire by its original
   * deadline.
   */
  released(local: number): number {
    this.#released[local] ??= this.#timed(local, ({ latest }) => ({ earliest: 0, latest }))
    return this.#released[local]
  }

  #timed(local: number, after: (left: Left) => Left): number {
    const { timerList } = this.all[local]
    if (timerList.timers.length === 0) return local
    const moved = this.timerLists.later(timerList, after)
    return moved ? this.withTimers(local, moved) : -1
  }

  /** @param named lookup key: the context or, if the node is down, its surviving durable keys */
  #intern(
    node: number,
    shape: LocalShape,
    context: Canonical,
    timers: TimerList,
    survivors: readonly Canonical[] | undefined,
    named = context,
  ): number {
    shape.numbers[node] ??= new Map()
    const make = () => new LocalState(node, shape, context.value as object, timers, survivors)
    return getOrMake(shape.numbers[node], named, () => this.all.push(make()) - 1)
  }
}
