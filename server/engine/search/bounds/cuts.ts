/** Identifies which bound excludes a state, for the report. */
import type { EnvelopeView, Protocol } from '../../../../protocols/model/index.js'
import { truthOf } from '../../../../protocols/model/results.js'
import type { BoundReport } from '../../../common/report/bounds.js'
import { listed, plural } from '../../../common/util/amounts.js'
import { evaluate, unlessFailing } from '../../confinement/index.js'
import {
  actorsBeyondBound,
  emptyMailbox,
  type Model,
  messagesView,
  type VectorPair,
  Views,
  withMessages,
} from '../../semantics/index.js'
import { unprepared } from '../incidents.js'
import { declaredWithin, MessageBound } from './messageBound.js'
import { WithinParts } from './withinParts.js'

/** With more distinct failing conditions than this, the report shows the whole source of `within` instead. */
const maxListedConditions = 12

export class CuttingBounds {
  readonly #views: Views
  readonly #emptyNetwork: Int32Array
  readonly #within: Protocol['within']
  readonly #withinConditions: WithinParts | undefined
  readonly #excludingConditions = new Set<BoundReport>()
  #showsWholeSource = false

  constructor(readonly model: Model) {
    this.#views = new Views(model)
    this.#emptyNetwork = new Int32Array(model.nodes.length).fill(emptyMailbox)
    this.#within = unprepared(model.protocol).within
    const declared = declaredWithin(model.protocol)
    this.#withinConditions = declared && new WithinParts(declared, Object.keys(model.protocol.nodes))
  }

  /** The conditions of `within` that have excluded some state so far. */
  get parts(): BoundReport[] {
    return this.#showsWholeSource ? [this.#withinConditions!.whole] : [...this.#excludingConditions]
  }

  /** Records which condition of `within` excludes a state, if any. Costs nothing once all conditions are known. */
  note(state: VectorPair): void {
    const parts = this.#withinConditions
    if (!parts || this.#showsWholeSource || (this.#excludingConditions.size > 0 && parts.isExhausted)) return
    // If `within` admits the state, only the limit on child actors can have excluded it.
    if (this.#exceededChildBound(state) && this.#satisfiesWithin(state)) return
    this.#excludingConditions.add(this.#conditionExcluding(state))
    this.#showsWholeSource = this.#excludingConditions.size > maxListedConditions
  }

  /** The bound that excludes a state, if any. The bound has kind `messages` only if fewer messages would help. */
  excluding(state: VectorPair): BoundReport | undefined {
    const { relative, protocol } = this.model
    if (protocol.growing && relative && !relative.isInside(state)) return apartBound(protocol)
    const ofChildren = this.#exceededChildBound(state)
    if (ofChildren || this.#satisfiesWithin(state)) return ofChildren
    const part = this.#conditionExcluding(state)
    const bound = new MessageBound(this.#within!)
    if (isTrue(() => bound.admitsAnyMessageCount(this.#viewOf(state)))) return { ...part, kind: 'messages' }
    if (part.kind !== 'messages') return part
    // Fewer messages would not help if another condition also excludes the state.
    const uncounted = withZeroMessageCount(this.#viewOf(state))
    return isTrue(() => truthOf(this.#within!(uncounted))) ? part : this.#withinConditions!.excluding(uncounted)
  }

  withoutMessages(configuration: Int32Array): VectorPair {
    return { configuration, network: this.#emptyNetwork }
  }

  #conditionExcluding(state: VectorPair): BoundReport {
    const isLifted = this.#withinConditions!.within !== this.#within
    return this.#withinConditions!.excluding(this.#viewOf(isLifted ? this.withoutMessages(state.configuration) : state))
  }

  #satisfiesWithin(state: VectorPair): boolean {
    const within = this.#within
    return !within || isTrue(() => truthOf(within(this.#viewOf(state))))
  }

  #exceededChildBound({ configuration }: VectorPair): BoundReport | undefined {
    const { coverage, nodes, localStates } = this.model
    if (coverage.excesses.size === 0) return undefined
    for (const [node, { role }] of nodes.entries()) {
      const excess = actorsBeyondBound(localStates.all[configuration[node]].chart)
      if (excess) return childBound({ role, ...excess })
    }
    return undefined
  }

  #viewOf({ configuration, network }: VectorPair): never {
    return this.#views.of(configuration, network) as never
  }
}

/** A view of the state in which `messages.length` is 0 until a message itself is read. */
const withZeroMessageCount = (state: { messages: EnvelopeView[] }): never =>
  withMessages(state, () =>
    messagesView(
      () => 0,
      () => state.messages,
      () => {},
    ),
  ) as never

const isTrue = (test: () => boolean): boolean => unlessFailing(() => evaluate('within', test)) ?? false

export const childBound = ({ role, name, max }: { role: string; name: string; max: number }): BoundReport => ({
  kind: 'children',
  text: `≤ ${max} live “${name}” per ${role}`,
  value: max,
})

export const apartBound = ({ growing }: Protocol): BoundReport => ({
  kind: 'apart',
  text: `${listed(growing!.keys)} ≤ ${growing!.apart} apart`,
  value: growing!.apart,
})

export const timerBound = (name: string, max: number): BoundReport => ({
  kind: 'timer',
  text: `≤ ${plural(max, 'firing')} of ${name === '*' ? 'timers' : `timer ${name}`}`,
  value: max,
})

export const prematureBound = (max: number): BoundReport => ({
  kind: 'premature',
  text: `prematureTimeouts: ${max}`,
  value: max,
})
