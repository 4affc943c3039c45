/** The data of an owned node, with a journal of its writes. So a step can be compared with its start, and undone. */
import { types } from 'node:util'
import type { AnyMachineSnapshot } from 'xstate'
import type { Protocol } from '../../../../protocols/model/index.js'
import { mayReach } from '../../code/graph/graph.js'
import { memoize } from '../../code/syntax.js'
import type { Canonical } from '../../confinement/values/canonical.js'
import { isActor } from '../../confinement/values/instances/opaque.js'
import { wasEqual, wasSame } from '../../confinement/values/journal/comparison.js'
import { Journal } from '../../confinement/values/journal/journal.js'
import { Past } from '../../confinement/values/journal/past.js'
import { proxyOf } from '../../confinement/values/journal/watched.js'
import { type OwnData, rootsOf, withRoots } from '../actors/changeable.js'
import { isStoredRef, treeOf } from '../actors/tree.js'
import { OwnedDisk } from '../environment/ownedDisk.js'
import type { Owner } from '../machine/localStepper.js'
import { chartText } from '../machine/snapshotKey.js'
import type { Node } from './nodes.js'

/** May a crash leave other durable keys than those of the context? */
export const keepsVersions = ({ storage, breaksOff, durable }: Node): boolean =>
  storage !== undefined || (breaksOff && durable.length > 0)

/** Code that has kept `structuredClone` has it without our patch, and then it throws on a Proxy. */
const proxyDetectors = new Set<unknown>([types.isProxy, structuredClone])

export const mayMindProxies = memoize((protocol: Protocol): boolean =>
  mayReach([protocol], ({ value }) => proxyDetectors.has(value)),
)

export class TrackedData implements Owner {
  readonly #journal: Journal
  disk: OwnedDisk | undefined
  /** The moment before the current step, or the latest one. */
  #start = 0
  #present = 0

  /** @param mayEvade see `Rules` */
  constructor(
    readonly node: Node,
    mayEvade: boolean,
  ) {
    this.#journal = new Journal({
      isActor: (object) => isActor(object) || isStoredRef(object),
      isConstant: (object) => node.stepper.inPlace!.isKnownConstant(object),
      mayEvade,
    })
  }

  /** See `Journal.isComplete`. */
  get isComplete(): boolean {
    return this.#journal.isComplete
  }

  /** Like {@link settled}, for the data with which the node begins. */
  first(data: OwnData, survivors: readonly Canonical[] | undefined): OwnData {
    const own = this.settled(data)
    if (keepsVersions(this.node)) this.disk = new OwnedDisk(this.node, this.#journal, own.snapshot.context, survivors)
    return own
  }

  /** Prepares for a step. */
  begin(): void {
    this.#start = this.#present
    this.#journal.forget(Math.min(this.#start, this.disk?.begin() ?? this.#start))
  }

  lasting(context: object): object {
    return this.disk?.standInFor(context) ?? context
  }

  mark(): void {
    this.#journal.mark()
  }

  /** Has the current step left the states and the data of all machines as they were? */
  isUnchanged(before: OwnData, after: OwnData): boolean {
    const [was, is] = [before.snapshot, after.snapshot]
    if (was.status !== is.status || chartText(was) !== chartText(is)) return false
    const roots = rootsOf(after)
    this.#journal.mark(roots)
    return wasSame(rootsOf(before), this.#start, roots) && wasEqual(treeOf(was), this.#start, treeOf(is))
  }

  /** Undoes the current step. */
  rewind(): void {
    this.#present = this.#journal.rewind(this.#start)
  }

  /** Ends the current step. @returns the data with which the next one has to begin */
  settled(data: OwnData): OwnData {
    this.#present = this.#journal.settle(rootsOf(data))
    const timers = data.timers.map((pending) => {
      const event = proxyOf(pending.timer.event)
      return event === pending.timer.event ? pending : { ...pending, timer: { ...pending.timer, event } }
    })
    return { snapshot: withRoots(data.snapshot, proxyOf), timers }
  }

  /** A snapshot from before the latest step, with the data that it had then. It is valid until the next step. */
  past(snapshot: AnyMachineSnapshot): AnyMachineSnapshot {
    return withRoots(snapshot, new Past(this.#start).of)
  }
}
