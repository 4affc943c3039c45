/** Runs the same machine in the product. Each step starts from a stored local state, and ends in one. */
import { type AnyStateMachine, createMachine, type EventObject } from 'xstate'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import type { OutcomeEvent } from '../../../../server/engine/semantics/actors/relays.js'
import { isRelay } from '../../../../server/engine/semantics/actors/relays.js'
import { isStoredRef, type StoredRef, treeOf } from '../../../../server/engine/semantics/actors/tree.js'
import { Model, type Step } from '../../../../server/engine/semantics/index.js'
import type { Timer } from '../../../../server/engine/semantics/timers/timers.js'
import { type Facts, type Portrait, type Possible, portraitOf } from './portrait.js'
import { eventTypes, type Family } from './randomFamily.js'

/** `step` delivers messages. `search` gives inputs, and runs steps twice as a check does. */
export type Way = 'step' | 'search'

export interface Moment {
  readonly local: number
  readonly portrait: Portrait
}

/** Parts that the protocols of all machines share. */
const shared = protocol({
  name: 'twin',
  nodes: { m: { machine: createMachine({}) }, p: { machine: createMachine({}) } },
  inputs: { m: eventTypes.map((type) => ({ event: { type }, max: 'unbounded' as const })) },
})

const root: StoredRef = { $actor: '', id: 'm1' }

export class Tables {
  readonly #model: Model

  /** @param levels number of nested machines */
  constructor(
    machine: AnyStateMachine,
    outcomes: Family['outcomes'],
    levels: number,
    readonly way: Way,
  ) {
    const actors = Array.from({ length: levels }, (_, level) =>
      Object.entries(outcomes).map(([name, options]) => ['kid.'.repeat(level) + name, options]),
    )
    const m = { machine, input: () => undefined, parent: 'p1', actors: Object.fromEntries(actors.flat()) }
    this.#model = new Model({ ...shared, nodes: { ...shared.nodes, m } } as unknown as Protocol)
    if (way === 'step') this.#model.localStates.runs.twice = 0
  }

  start(): Moment {
    return this.#momentOf(this.#model.localStates.initial(0))
  }

  give(local: number, event: EventObject): Moment {
    const { localStates, envelopes } = this.#model
    if (this.way === 'step') return this.#momentOf(localStates.onMessage(local, envelopes.intern(1, 0, event)))
    const given = localStates.onInputs(local).find(({ input }) => eventTypes[input] === event.type)
    // An input without a step must change nothing.
    return this.#momentOf(given?.step ?? { next: local, sent: [], observed: [] })
  }

  fire(local: number, timer: number): Moment {
    return this.#momentOf(this.#model.localStates.onTimer(local, timer))
  }

  #momentOf({ next, sent, observed }: Pick<Step, 'next' | 'sent' | 'observed'>): Moment {
    const { localStates, envelopes } = this.#model
    const { snapshot, timers } = localStates.all[next]
    const { actors = [], children = [] } = treeOf(snapshot) ?? {}
    const facts = new Map<string, Facts>([['', { ...snapshot!, id: 'm1', children: Object.fromEntries(children) }]])
    for (const { ref, parent, snapshot, chart } of actors) {
      const own = chart && { value: chart.value, children: Object.fromEntries(chart.children) }
      facts.set(ref.$actor, { ...snapshot, ...own, id: ref.id, parent: { $actor: parent } })
    }
    const portrait = portraitOf({
      root,
      sent: sent.map((envelope) => envelopes.all[envelope].sent),
      observed,
      possible: timers.map(possibleOf),
      // In a node without children, `self` is an opaque constant.
      actorOf: (value) => facts.get(isStoredRef(value) ? value.$actor : 'getSnapshot' in value ? '' : 'no actor'),
      factsOf: (actor) => actor as Facts,
    })
    return { local: next, portrait }
  }
}

const kinds = { completes: 'resolves', fails: 'rejects' } as const

function possibleOf({ event, to, owner: path = '', outcome }: Timer): Possible {
  const owner = { $actor: path }
  if (!isRelay(event)) return { owner, kind: 'timer', value: event, to: to ?? root }
  if (!outcome) return { owner, kind: 'timer', value: event.event, to: event.target }
  const kind = outcome === 'completes' || outcome === 'fails' ? kinds[outcome] : outcome
  return { owner, kind, value: (event.event as OutcomeEvent).value }
}
