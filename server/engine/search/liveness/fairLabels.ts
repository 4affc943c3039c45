import type { EventObject } from 'xstate'
import { otherNames } from '../../../../protocols/model/fairness.js'
import type { Fairness, FairnessLevel } from '../../../../protocols/model/index.js'
import { actionNames, actionTraits } from '../../../common/report/actionKinds.js'
import { getOrMake } from '../../../common/util/collections.js'
import { ActionKind, isAboutMessage, isFair, type Model, timerIdentity } from '../../semantics/index.js'
import { type FairnessLabels, LabelLevel } from './fairGraph.js'

/** The kinds of actions whose fairness can be configured. */
export type FairKind = Exclude<keyof Fairness, 'rejections' | 'chance'>

/** Default fairness of each kind of action. */
export const defaultFairness = {
  deliveries: 'weak',
  timers: 'weak',
  inputs: 'none',
  restarts: 'none',
  heals: 'none',
} as const satisfies { [K in FairKind]: FairnessLevel }

/** An event whose growing counters are normalised, so that it looks the same in every state; see `CounterBases`. */
export interface NormalisedEvent {
  readonly event: EventObject
  /** Index of the newest block (cluster of nearby counter values) that occurs in the event; see `CounterBases`. */
  readonly block: number
}

/** Normalises an event of one state. @returns `undefined` if it has no growing counters or times */
export type EventNormaliser = (event: EventObject) => NormalisedEvent | undefined

/** Keeps one label cache per normaliser, because labels depend on the normaliser. Many states share a normaliser. */
export class CacheByNormaliser<Cache> {
  readonly #defaultCache: Cache
  readonly #caches = new WeakMap<EventNormaliser, Cache>()

  constructor(readonly make: () => Cache) {
    this.#defaultCache = make()
  }

  of(normalise: EventNormaliser | undefined): Cache {
    if (!normalise) return this.#defaultCache
    return this.#caches.get(normalise) ?? this.#caches.set(normalise, this.make()).get(normalise)!
  }
}

type NamedTimer = Model['localStates']['all'][number]['timers'][number]

/** Interns the fairness labels of actions. `Fairness` in the library defines which actions have one. */
export class FairLabels implements FairnessLabels {
  readonly #levels: number[] = []
  readonly #groups: number[] = []
  readonly #labelIdsByName = new Map<string, number>()
  readonly #envelopeLabels = new CacheByNormaliser<(readonly number[])[]>(() => [])
  /** Cached labels of timers, at index `timer.number * nodes.length + node`. */
  readonly #timerLabels = new CacheByNormaliser<(readonly number[])[]>(() => [])
  readonly #otherActionLabels: (readonly number[])[][] = []

  /**
   * @param fairness the fairness assumptions of the property being checked
   * @param inputLevels the fairness declared on each of `model.inputs`
   */
  constructor(
    readonly model: Model,
    readonly fairness: Fairness,
    readonly inputLevels: readonly FairnessLevel[] = model.inputs.map(({ declared }) => declared.fairness ?? 'none'),
  ) {}

  levelOf(label: number): number {
    return this.#levels[label]
  }

  groupOf(label: number): number {
    return this.#groups[label]
  }

  /** Group label for the messages and timers whose newest growing number is in `block`; see `CounterBases`. */
  ofBlock(block: number): number {
    return this.#intern(`block ${block}`, 'strong')[0]
  }

  /** Fairness that is declared for the deliveries of a message. */
  levelOfMessage(envelope: number): FairnessLevel {
    return this.declaredFor('deliveries', this.model.envelopes.all[envelope].event.type)
  }

  /**
   * Fairness labels of a message. Equal messages share labels, because a state does not record which is older. A copy
   * of a message that has already arrived has no labels.
   */
  ofMessage(envelope: number, normalise?: EventNormaliser): readonly number[] {
    const { envelopes, values } = this.model
    const { to, event, arrived } = envelopes.all[envelope]
    if (arrived) return noLabels
    const known = this.#envelopeLabels.of(normalise)
    if (known[envelope]) return known[envelope]
    const normalised = normalise?.(event)
    const name = `message ${to} ${values.of(normalised?.event ?? event).name}`
    const labels = this.#timed(name, this.levelOfMessage(envelope), envelopes.isDue(envelope), normalised)
    known[envelope] = labels
    return labels
  }

  /** Fairness labels of a pending timer. They are never strong, because a timer that is reset counts as a new timer. */
  ofTimer(node: number, timer: NamedTimer, normalise?: EventNormaliser): readonly number[] {
    if (timer.held !== undefined) return this.ofSending(node)
    // A timer that XState tracks by id is identified by that id alone, so its event needs no normalising.
    const own = timer.id === undefined || timer.forgotten ? normalise : undefined
    const key = timer.number * this.model.nodes.length + node
    const known = this.#timerLabels.of(own)
    if (known[key]) return known[key]
    const normalised = own?.(timer.event)
    const name = `timer ${node} ${timerIdentity({ ...timer, event: normalised?.event ?? timer.event }, this.model.values)}`
    // A promise settles regardless of the timers' fairness.
    const isWeak = timer.outcome ? isFair(timer.outcome) : this.declaredFor('timers', timer.name) !== 'none'
    const level = isWeak ? 'weak' : 'none'
    const labels = this.#timed(name, level, timer.left?.latest === 0, normalised)
    known[key] = labels
    return labels
  }

  /** Fairness labels of a node in the middle of a step. The node always finishes, whatever the timers' fairness. */
  ofSending(node: number): readonly number[] {
    return this.ofOther(ActionKind.timer, node, 0)
  }

  /** State-independent labels of an action. Empty for timers and losses, whose labels depend on the state. */
  ofAction(kind: number, a: number, b: number, normalise?: EventNormaliser): readonly number[] {
    if (kind === ActionKind.deliver) return this.ofMessage(a, normalise)
    return isAboutMessage(kind) || kind === ActionKind.timer ? noLabels : this.ofOther(kind, a, b)
  }

  /** Labels of an action that is not about one message or timer. */
  ofOther(kind: number, a: number, b: number): readonly number[] {
    const known = (this.#otherActionLabels[kind] ??= [])
    return (known[b * this.model.nodes.length + (kind === ActionKind.tick ? 0 : a)] ??= this.#other(kind, a, b))
  }

  #other(kind: number, a: number, b: number): readonly number[] {
    if (kind === ActionKind.timer) return this.#intern(`sending ${a}`, 'weak')
    if (kind === ActionKind.input) {
      const { type } = this.model.inputs[b].event
      const ofType = this.#intern(`input ${a} ${type}`, this.declaredFor('inputs', type))
      return [...ofType, ...this.#intern(`payload ${a} ${b}`, this.inputLevels[b])]
    }
    const name = actionNames[kind]
    const { subject, fairness } = actionTraits(name)
    if (!fairness) return noLabels
    const level = fairness === 'weak' || fairness === 'strong' ? fairness : this.declaredFor(fairness)
    return this.#intern(subject === 'node' ? `${name} ${a}` : name, level)
  }

  /**
   * Fairness labels of a message or timer. If it is due, it also gets a weak label, even without declared fairness,
   * because time cannot pass until it is handled. An equal action that is not due does not discharge this label.
   */
  #timed(
    name: string,
    level: FairnessLevel,
    isDue: boolean,
    normalised: NormalisedEvent | undefined,
  ): readonly number[] {
    const group = normalised && this.ofBlock(normalised.block)
    return [...this.#intern(name, level, group), ...this.#intern(`due ${name}`, isDue ? 'weak' : 'none', group)]
  }

  /** The fairness declared for a kind of action, or for one message type, timer or input type of that kind. */
  declaredFor(kind: FairKind, name?: string): FairnessLevel {
    const declared = this.fairness[kind]
    if (typeof declared !== 'object') return declared ?? defaultFairness[kind]
    return (
      (name !== undefined && Object.hasOwn(declared, name) ? declared[name] : undefined) ??
      declared[otherNames] ??
      defaultFairness[kind]
    )
  }

  /** A list with the label called `name`, which is created on first use; empty if `level` is `none`. */
  #intern(name: string, level: FairnessLevel, group?: number): readonly number[] {
    if (level === 'none') return noLabels
    const label = getOrMake(this.#labelIdsByName, name, () => {
      this.#groups.push(group ?? this.#levels.length)
      return this.#levels.push(LabelLevel[level]) - 1
    })
    return [label]
  }
}

const noLabels: readonly number[] = []
