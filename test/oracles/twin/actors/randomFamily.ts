/** Random machines that invoke and spawn actors, as terms. They are flat, because `../randomMachine.ts` has the deep statecharts. */
import { Random } from '../../../../server/engine/search/random.js'
import { Dice } from '../case.js'
import { call } from '../term.js'

/** What a promise, a callback or an observable may do. */
interface Outcomes {
  readonly resolves?: unknown
  readonly rejects?: unknown
  readonly sends?: unknown
  readonly hangs?: boolean
  readonly max?: number
}

export interface Family {
  /** The node's machine comes first. Each machine knows the next one as `kid`. */
  readonly machines: readonly object[]
  /** By the names of the actors. */
  readonly outcomes: Readonly<Record<string, Outcomes>>
  /** Runs from the start. Each number chooses an event from outside, a timer or an outcome. */
  readonly walks: readonly (readonly number[])[]
}

export const eventTypes = ['a', 'b', 'c']
const leaves = ['promise', 'promise', 'promise', 'callback', 'callback', 'observable', 'events', 'reducer']
const ids = ['k', 'k', 'j']
const systemIds = ['s', 't']
const pokes = ['pokeHeld', 'pokeSender', 'pokeRegistered', 'pokeItself']
const timerIds = ['p', 'q']
const fromActors = ['xstate.done.actor.*', 'xstate.done.actor.k', 'xstate.error.actor.k', 'xstate.snapshot.*', '*']

export function randomFamily(seed: number): Family {
  const dice = new Dice(new Random(seed, 'family'))
  const levels = dice.one([1, 2, 2, 2, 2, 3, 3, 4])
  const logLength = dice.one([0, 0, 1, 3, 6])
  const machines = Array.from({ length: levels }, (_, level) =>
    new Maker(dice, level === 0, level < levels - 1, logLength).machine(),
  )
  const walks = dice.some(2, 2, () => dice.some(3, 7, () => dice.chance.below(60)))
  return { machines, outcomes: randomOutcomes(dice), walks }
}

function randomOutcomes(dice: Dice): Family['outcomes'] {
  const rejects = () => dice.one([[], [], ['no'], call('errors')])
  const events = () => dice.one([[{ type: 'a' }], [{ type: 'b' }, { type: 'c', v: 1 }], call('eventsByInput')])
  const ending = () => ({ resolves: dice.one([[], [undefined]]), rejects: rejects() })
  return {
    promise: {
      resolves: dice.one([[1], [0, { v: 1 }], call('valuesByInput')]),
      rejects: rejects(),
      hangs: dice.is(15),
    },
    callback: { sends: events() },
    observable: { sends: dice.one([[1], [{ count: 1 }, { count: 2 }]]), max: dice.one([undefined, 1, 2]), ...ending() },
    events: { sends: events(), ...ending() },
  }
}

class Maker {
  #names = 0
  #states: readonly string[] = []
  /** Ids of the children that are likely to exist in the state that is being made. Most sends go to them. */
  #likely: readonly string[] = []

  constructor(
    readonly dice: Dice,
    readonly isRoot: boolean,
    readonly hasKid: boolean,
    readonly logLength: number,
  ) {}

  machine(): object {
    const { dice } = this
    const isParallel = dice.is(8)
    const hasEnd = !isParallel && dice.is(this.isRoot ? 15 : 60)
    const keys = ['s0', 's1', ...(hasEnd ? ['end'] : [])]
    this.#states = ['s0', 's1', ...keys].map((key) => `#kid.${key}`)
    const context = dice.is(15) ? call('startSpawning', ...this.#spawning()) : call('start')
    const own = this.#state(this.isRoot ? 45 : 20, false)
    const everywhere = this.#likely
    const states = keys.map((key) => {
      this.#likely = everywhere
      return [key, key === 'end' ? this.#final() : this.#state(this.isRoot || this.hasKid ? 55 : 25, true)]
    })
    // Without it, most runs would end at their first error.
    const rescue = dice.is(this.isRoot ? 70 : 25) && { 'xstate.error.*': { actions: this.#record() } }
    return {
      context,
      ...(isParallel ? { type: 'parallel' } : { initial: hasEnd && !this.isRoot && dice.is(6) ? 'end' : 's0' }),
      ...own,
      on: { ...own.on, ...rescue },
      ...(hasEnd && dice.is(60) && { output: call('result') }),
      states: Object.fromEntries(states),
    }
  }

  #final(): object {
    return { type: 'final', ...(this.dice.is(30) && { entry: this.#actions() }) }
  }

  /** @param percent probability that the state invokes actors */
  #state(percent: number, mayPass: boolean): { readonly on?: object } {
    const { dice } = this
    const optional = (percent: number, key: string, make: () => unknown) => dice.is(percent) && { [key]: make() }
    const descriptor = () => dice.one(dice.is(80) ? eventTypes : fromActors)
    return {
      ...optional(percent, 'invoke', () => dice.some(1, dice.one([1, 1, 2]), () => this.#invoke())),
      ...optional(30, 'entry', () => this.#actions()),
      ...optional(25, 'exit', () => this.#actions()),
      ...optional(85, 'on', () => Object.fromEntries(dice.some(1, 3, () => [descriptor(), this.#transition()]))),
      ...optional(this.isRoot ? 15 : 30, 'after', () => ({ [this.#delay()]: this.#transition() })),
      ...(mayPass && optional(8, 'always', () => this.#always())),
    }
  }

  /** The guard is false afterwards, so that the machine comes to rest. */
  #always(): object {
    return { guard: call('odd'), target: this.dice.one(this.#states), actions: [call('count')] }
  }

  #invoke(): object {
    const { dice } = this
    const [src, { syncSnapshot, ...options }] = this.#spawning()
    return {
      src,
      ...options,
      ...(dice.is(65) && { onDone: this.#transition() }),
      ...(dice.is(55) && { onError: this.#transition() }),
      ...(syncSnapshot && { onSnapshot: dice.is(80) ? { actions: this.#record() } : this.#transition() }),
    }
  }

  /** The logic of an actor, by its name or inline, and its options. */
  #spawning(): [src: unknown, options: { readonly id?: string; readonly syncSnapshot?: true }] {
    const { dice } = this
    const name = this.hasKid && dice.is(65) ? 'kid' : dice.one(leaves)
    const isInline = dice.is(15)
    // The options of inline logic are found by its id.
    const id = isInline && name !== 'reducer' ? name : dice.is(70) ? dice.one(ids) : undefined
    if (id) this.#likely = [...this.#likely, id]
    const options = {
      ...(id && { id }),
      ...(dice.is(12) && { systemId: dice.one(systemIds) }),
      ...(dice.is(50) && { input: call(dice.one(['withCount', 'withSelf', 'withSelf', 'withHeld'])) }),
      ...(dice.is(name === 'observable' ? 70 : 15) && { syncSnapshot: true as const }),
    }
    return [isInline ? call(name) : name, options]
  }

  #transition(): object {
    const { dice } = this
    return {
      ...(dice.is(18) && { guard: this.#guard() }),
      ...(dice.is(50) && { target: dice.one(this.#states), ...(dice.is(30) && { reenter: true }) }),
      ...(dice.is(80) && { actions: this.#actions() }),
    }
  }

  #actions(): unknown[] {
    return this.dice.some(1, 3, () => this.#action())
  }

  #record(): unknown {
    const name = `n${this.#names++}`
    return this.logLength > 0 && this.dice.is(60) ? call('note', name, this.logLength) : call('report', name)
  }

  #action(): unknown {
    const { dice } = this
    const kind = dice.chance.below(100)
    if (kind < 21) return this.#record()
    if (kind < 22) return call('push')
    if (kind < 30) return call('count')
    if (kind < 44) return this.#toOther((to) => call('sendTo', to, this.#event(), ...this.#later(25)))
    if (kind < 47) return this.#toOther((to) => call('forwardTo', to))
    if (kind < 57) return call('sendParent', this.isRoot ? this.#plainEvent() : this.#event(), ...this.#later(25))
    if (kind < 62) return call('spawnChild', ...this.#spawning())
    if (kind < 68) return call(dice.is(80) ? 'spawn' : 'spawnAndForget', ...this.#spawning())
    if (kind < 74) return call('stopChild', dice.is(50) ? dice.one(ids) : call(dice.one(['held', 'held', 'eldest'])))
    if (kind < 79) return call(dice.one([...pokes, this.isRoot ? 'pokeHeld' : 'pokeBoss']))
    if (kind < 83) return call('peek', this.#ref(), this.logLength)
    if (kind < 86) return call('keep', this.#ref())
    if (kind < 90) return call('raise', this.#event(), ...this.#later(80))
    if (kind < 93) return call('cancel', dice.one(timerIds))
    if (kind < 95) return call('emit', this.#plainEvent())
    if (kind < 96) return call('tell', this.#plainEvent(), ...this.#later(70))
    if (kind < 98) return call('keepError')
    return call('perhaps', dice.is(70) ? call('odd') : this.#guard(), call(dice.one(['fail', 'failToAssign'])))
  }

  /** An action with a receiver. A few receivers do not exist, which is an error or means the sender itself. */
  #toOther(action: (to: unknown) => unknown): unknown {
    const { dice } = this
    if (dice.is(4)) return action(dice.is(50) ? dice.one(ids) : this.#ref())
    if (this.#likely.length > 0 && dice.is(60)) return action(dice.one(this.#likely))
    const ref = this.#ref()
    return call('ifThere', ref, action(ref))
  }

  #ref(): unknown {
    const { dice } = this
    if (dice.is(20)) return call('registered', dice.one(systemIds))
    if (dice.is(10)) return call(dice.one(['itself', 'eldest']))
    return this.#known()
  }

  /** An actor that a guard can name, which has neither `self` nor `system`. */
  #known(): unknown {
    return call(this.dice.one(['held', 'held', 'sender', this.isRoot ? 'held' : 'boss']))
  }

  #guard(): unknown {
    return this.dice.one<() => unknown>([
      () => call('odd'),
      () => call('not', call('odd')),
      () => call('isActive', this.#known()),
      () => call('not', call('isIn', this.#known(), 's1')),
      () => call('areOne', this.#known(), this.#known()),
      () => call(this.dice.is(30) ? 'failToGuard' : 'odd'),
    ])()
  }

  #event(): unknown {
    const { dice } = this
    return dice.is(25) ? call('naming', dice.one(eventTypes), call(dice.one(['itself', 'held']))) : this.#plainEvent()
  }

  #plainEvent(): object {
    return { type: this.dice.one(eventTypes) }
  }

  /** @param percent share of the events that get a delay */
  #later(percent: number): object[] {
    const { dice } = this
    return dice.is(percent) ? [{ delay: this.#delay(), ...(dice.is(50) && { id: dice.one(timerIds) }) }] : []
  }

  #delay(): number {
    return this.dice.one([0, 100, 200])
  }
}
