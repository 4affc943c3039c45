/** Random statecharts with random events, as terms. */

import { Random } from '../../../server/engine/search/random.js'
import { type Case, Dice, type Happening } from './case.js'
import { quietRegions } from './quietRegions.js'
import { type Call, call } from './term.js'
import { copiers, writers } from './writers.js'

type Kind = 'atomic' | 'compound' | 'parallel' | 'final' | 'history'

/** A state with its children. Its transitions are made when all states are known. */
interface Skeleton {
  readonly kind: Kind
  readonly path: string
  readonly children: readonly Skeleton[]
}

const outside = ['a', 'b', 'a.x', 'b.x.y']
const inside = ['r', 'a.r']
const delayed = ['t', 'b.t']
const later = [...delayed, ...delayed, ...outside]
const descriptors = [...outside, ...outside, ...inside, ...delayed, 'a.*', 'b.*', 'b.x.*', '*']
/** Numbers of levels below the top states. Many small machines find more differences than a few large ones. */
const depths = [0, 0, 1, 1, 2]
const ids = ['p', 'q']
const keys = ['k', 'j', '2', '1']
const simple: readonly unknown[] = [0, -0, 1, Number.NaN, 5n, undefined, null, 'w', true]
const values: readonly unknown[] = [
  ...simple,
  ...[[2, 1], { d: 1, c: 2 }, { c: 2, d: 1 }, new Set([2, 1]), new Set([1, 2]), new Map([['y', 0]])],
  new Map([
    ['z', 1],
    ['y', 0],
  ]),
]

export function randomCase(seed: number): Case {
  const chance = new Random(seed, 'twin')
  const kind = chance.below(100)
  return kind < 10 ? quietRegions(chance) : new Maker(new Dice(chance), kind >= 90).case()
}

/** A machine that also uses the library and changes its context in place, with a long script. */
export function randomBusyCase(seed: number): Case {
  const chance = new Random(seed, 'busy twin')
  const kind = chance.below(100)
  return kind < 5 ? quietRegions(chance) : new Maker(new Dice(chance), kind >= 95, true).case()
}

class Maker {
  #names = 0
  #states: readonly Skeleton[] = []

  /**
   * @param usesHelpers may its actions call libraries, and code that is not strict?
   * @param isBusy see {@link randomBusyCase}
   */
  constructor(
    readonly dice: Dice,
    readonly usesHelpers: boolean,
    readonly isBusy = false,
  ) {}

  case(): Case {
    const root = this.#skeleton('#m', this.dice.is(15) ? 'parallel' : 'compound', this.dice.one(depths))
    this.#states = all(root).slice(1)
    const { type, initial, states, ...rest } = this.#state(root) as Record<string, unknown>
    const output = this.dice.is(40) ? { output: call('result') } : {}
    const [least, most] = this.isBusy ? [8, 16] : [1, 4]
    return {
      machine: { ...(type ? { type } : { initial }), ...rest, ...output, states },
      input: this.dice.is(30) ? this.#value() : undefined,
      script: this.dice.some(least, most, () => ({
        after: this.dice.one([0, 0, 1, 1, 2, 4]),
        event: this.#event(outside),
      })),
    }
  }

  #skeleton(path: string, kind: Kind, depth: number): Skeleton {
    if (kind !== 'compound' && kind !== 'parallel') return { kind, path, children: [] }
    const deeper: readonly Kind[] = depth > 0 ? ['compound', 'parallel'] : []
    const kinds: readonly Kind[] = ['atomic', 'atomic', 'atomic', 'atomic', ...deeper]
    const count = 2 + this.dice.chance.below(path === '#m' ? 2 : 1)
    const children = Array.from({ length: count }, (_, index) => {
      const isLast = index === count - 1 && kind === 'compound'
      const own = isLast && this.dice.is(40) ? 'final' : this.dice.one(kinds)
      return this.#skeleton(`${path}.s${index}`, own, depth - 1)
    })
    const history = path !== '#m' && this.dice.is(40) ? [this.#skeleton(`${path}.h`, 'history', 0)] : []
    return { kind, path, children: [...children, ...history] }
  }

  #state({ kind, children }: Skeleton, siblings: readonly Skeleton[] = []): object {
    if (kind === 'history') {
      const target = this.dice.is(30) && keyOf(this.dice.one(siblings.filter((other) => other.kind !== 'history')))
      return { type: 'history', ...(this.dice.is(50) && { history: 'deep' }), ...(target && { target }) }
    }
    const isParent = children.length > 0
    const optional = (percent: number, key: string, make: () => unknown) =>
      this.dice.is(percent) ? { [key]: make() } : {}
    const actions = () => this.#actions(0, 2)
    const around = { ...optional(30, 'entry', actions), ...optional(25, 'exit', actions) }
    if (kind === 'final') return { type: 'final', ...around, ...optional(40, 'output', () => call('result')) }
    return {
      ...(kind === 'parallel' && { type: 'parallel' }),
      ...(kind === 'compound' && { initial: this.#initial(children) }),
      ...around,
      ...optional(70, 'on', () =>
        Object.fromEntries(this.dice.some(1, this.isBusy ? 5 : 2, () => [this.#descriptor(), this.#transitions()])),
      ),
      ...optional(35, 'after', () =>
        Object.fromEntries(this.dice.some(1, 2, () => [this.#delay(), this.#transitions()])),
      ),
      ...optional(15, 'always', () => ({ guard: this.#guard(), ...this.#transition() })),
      ...(isParent && optional(50, 'onDone', () => this.#transitions())),
      ...(isParent && {
        states: Object.fromEntries(children.map((child) => [keyOf(child), this.#state(child, children)])),
      }),
    }
  }

  #initial(children: readonly Skeleton[]): unknown {
    const target = keyOf(this.dice.one(children.filter(({ kind }) => kind !== 'history' && kind !== 'final')))
    return this.dice.is(15) ? { target, actions: this.#actions(1, 2) } : target
  }

  #descriptor(): string {
    return this.dice.one(descriptors)
  }

  /**
   * One transition, or two of which the first possible one is taken, or sometimes an empty one that forbids the event.
   */
  #transitions(): unknown {
    if (this.dice.is(4)) return {}
    if (this.dice.is(70)) return this.#transition()
    return [
      { guard: this.#guard(), ...this.#transition() },
      this.dice.is(50) ? { target: this.#target() } : this.#transition(),
    ]
  }

  #transition(): object {
    return {
      ...(this.dice.is(25) && { guard: this.#guard() }),
      ...(this.dice.is(75) && { target: this.#target() }),
      ...(this.dice.is(20) && { reenter: true }),
      ...(this.dice.is(60) && { actions: this.#actions(1, 2) }),
    }
  }

  #target(): unknown {
    const { path, kind, children } = this.dice.one(this.#states)
    if (kind !== 'parallel' || this.dice.is(50)) return path
    // One state in each of two regions.
    return children.slice(0, 2).map((region) => this.dice.one(all(region)).path)
  }

  #actions(least: number, most: number): unknown[] {
    return this.dice.some(least, most, () => this.#action())
  }

  #action(): unknown {
    if (this.usesHelpers && this.dice.is(50)) {
      const [word, names] = this.dice.is(60) ? ['write', writers] : ['copy', copiers]
      return call(word, this.dice.one(Object.keys(names)))
    }
    if (this.isBusy && this.dice.is(45)) return this.#busyAction()
    return this.dice.one(Maker.#kindsOfActions)(this)
  }

  #busyAction(): unknown {
    const { dice } = this
    const message = () => (dice.is(40) ? call('counted', 'm') : this.#event(outside))
    // Under `inside`, an action is made while the step runs.
    const library = (word: string, ...args: unknown[]) =>
      dice.is(50) ? call('inside', word, ...args) : call(word, ...args)
    const receivers = () => dice.one<unknown>(['p', 'p2', ['p2', 'm', 'p1'], call('somePeer')])
    return dice.one<() => unknown>([
      () => library('post', dice.one<unknown>(['p1', 'p2', call('somePeer')]), message()),
      () => library('post', 'm1', this.#event(inside)),
      // Without a sender, the plain reply fails.
      () => (dice.is(25) ? library('reply', message()) : library('reply', message(), { when: call('hasSender') })),
      () =>
        library(
          'broadcast',
          dice.is(50) ? call('addressed') : message(),
          ...dice.some(0, 1, () => ({ to: receivers() })),
        ),
      () => library(dice.one(['invoke', 'respond']), message(), ...dice.some(0, 1, () => ({ process: 'x' }))),
      () => ({ type: dice.one(['posted', 'pushed', 'queued']), params: dice.is(50) ? call('byCount') : { least: 1 } }),
      () => call(dice.one(['bump', 'bumpPlainly'])),
      () => call('enqueued', 'raise', this.#event(inside)),
      () => call('enqueued', 'raise', this.#event(later), ...this.#options(100)),
      () => dice.one([call('enqueued', 'cancel', dice.one(ids)), call('enqueued', 'emit', message())]),
      () => call('enqueued', 'assign', { count: dice.one<unknown>([0, 1, call('nextCount')]) }),
    ])()
  }

  static readonly #kindsOfActions: readonly ((maker: Maker) => unknown)[] = [
    ...Array<(maker: Maker) => Call>(4).fill((maker) => call('note', `n${maker.#names++}`)),
    () => call('look'),
    () => call('negate'),
    () => call('serve'),
    (maker) => call('add', maker.dice.one([1, 1, 2, -1])),
    (maker) => call('join', maker.#value()),
    (maker) => call('enter', maker.dice.one(simple), maker.#value()),
    (maker) => call('strike', maker.dice.one(simple)),
    (maker) => call('put', maker.dice.one(keys), maker.#value()),
    (maker) => call('emit', maker.dice.is(30) ? call('counted', 'e') : maker.#event(['e', 'f'])),
    (maker) => call('raise', maker.dice.is(20) ? call('counted', 'r') : maker.#event(inside)),
    (maker) => call('send', maker.#event(inside)),
    ...Array<(maker: Maker) => Call>(3).fill((maker) =>
      call(maker.dice.one(['raise', 'send']), maker.#event(later), ...maker.#options(100)),
    ),
    (maker) => call('cancel', maker.dice.one(ids)),
    (maker) => call('tell', maker.#event(outside), ...maker.#options(40)),
    (maker) => (maker.dice.is(10) ? 'fail' : call('note', `n${maker.#names++}`)),
    (maker) => call('perhaps', maker.#guard(), ...maker.#actions(1, 2)),
    () => 'told',
    (maker) => ({ type: 'least', params: maker.dice.is(50) ? call('byCount') : { least: 1 } }),
  ]

  /** @param percent share of the events that get a delay */
  #options(percent: number): object[] {
    return this.dice.is(percent) ? [{ delay: this.#delay(), ...(this.dice.is(50) && { id: this.dice.one(ids) }) }] : []
  }

  #guard(depth = 1): unknown {
    const inner = () => this.#guard(depth - 1)
    return this.dice.one<() => unknown>([
      () => 'odd',
      () => ({ type: 'atLeast', params: this.dice.is(30) ? call('byCount') : { least: this.dice.one([0, 1, 2]) } }),
      () => call('stateIn', this.dice.one(this.#states.filter(({ kind }) => kind !== 'history')).path),
      ...(depth > 0 ? [() => call('not', inner()), () => call(this.dice.one(['and', 'or']), [inner(), inner()])] : []),
    ])()
  }

  /** As in a source text, each place has an object of its own. A machine that writes in place could tell. */
  #value(): unknown {
    const value = this.dice.one(values)
    return this.isBusy ? structuredClone(value) : value
  }

  #delay(): string | number {
    return this.dice.one([0, 100, 100, 200, 300, 'short', 'growing'])
  }

  #event(types: readonly string[]): Happening['event'] {
    return { type: this.dice.one(types), ...(this.dice.is(30) && { v: this.#value() }) }
  }
}

const keyOf = ({ path }: Skeleton) => path.slice(path.lastIndexOf('.') + 1)

const all = (state: Skeleton): Skeleton[] => [state, ...state.children.flatMap(all)]
