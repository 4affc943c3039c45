/**
 * Random protocols as source text, with code that is worth quoting: callbacks, `?:`, helpers, local constants, changes
 * in place and payloads. The machines of `machines.ts` select among a few fixed functions. All numbers stay below 3.
 */
import { runInThisContext } from 'node:vm'
import { assign, createMachine, enqueueActions } from 'xstate'
import * as library from '../../../../protocols/model/index.js'
import { Random } from '../../../../server/engine/search/index.js'

/** The numbers that an expression may read, and how it reaches the context's list. */
interface Scope {
  readonly numbers: readonly string[]
  readonly list: string
  /** False if the context is destructured. */
  readonly hasContext: boolean
  readonly isMessage: boolean
}

const helpers = `const next = (value) => (value + 1) % 3
const isAhead = (context, value) => context.n > value || context.list.every((item) => item >= value)
function shift(context, value) {
  if (context.list[0] !== value) context.list[1] = context.list[0]
  context.list[0] = value
}`

class Writer {
  readonly #random: Random
  #names = 0

  constructor(seed: number) {
    this.#random = new Random(seed)
  }

  /** Each statement, guard and action has a line of its own. @param other the node to which it sends */
  machine(other: string): string {
    const list = (count: number, item: () => string) => `[\n${Array.from({ length: count }, item).join(',\n')},\n]`
    const transition = (isMessage: boolean, ...more: string[]) => {
      const guard = this.#one('', `guard: ${this.#function(isMessage, (scope) => this.#test(scope, 2))},\n`)
      const target = this.#one('', '', "target: '.s0', ", "target: '.s1', ")
      return `{ ${target}${guard}actions: [\n${[this.#action(isMessage), ...more].join(',\n')},\n] }`
    }
    const sending = (type: string, isMessage: boolean) =>
      `${isMessage ? 'reply(' : `send('${other}', `}${this.#function(isMessage, (scope) => `({ type: '${type}', v: ${this.#number(scope, 2)} })`)})`
    const beat = `assign({ beats: ({ context }) => Math.min(context.beats + 1, 12) })`
    return `createMachine({
context: () => ({ n: 0, m: 1, list: [0, 1], rec: { a: 0, b: 2 }, seen: new Set(), beats: 0 }),
initial: 's0',
states: {
s0: { after: { 20: { target: 's0', reenter: true, actions: [\n${beat},\n${sending('a', false)},\n] } } },
s1: {
always: { guard: ${this.#function(false, (scope) => this.#test(scope, 1))}, target: 's0' },
after: { 30: { target: 's0', actions: ${this.#action(false)} } },
},
},
on: {
i: ${transition(false, sending('a', false))},
a: ${list(2, () => transition(true, sending('b', true)))},
b: ${list(this.#one(1, 2), () => transition(true, this.#action(true)))},
},
})`
  }

  #one<T>(...choices: T[]): T {
    return choices[this.#random.below(choices.length)]
  }

  #function(isMessage: boolean, body: (scope: Scope) => string, hasContext = this.#one(true, true, false)): string {
    const own = ['n', 'm', 'rec.a', 'rec.b', 'list[0]'].map((path) => (hasContext ? `context.${path}` : path))
    const numbers = isMessage ? [...own, 'event.v', 'event.v', 'event.v'] : own
    const scope = { numbers, list: hasContext ? 'context.list' : 'list', hasContext, isMessage }
    return `({ ${hasContext ? 'context' : 'context: { n, m, rec, list }'}, event, enqueue }) => ${body(scope)}`
  }

  /** @param body gets a scope with the parameters, and these */
  #callback(scope: Scope, body: (inner: Scope, item: string, index: string) => string): string {
    const [item, index] = [`x${++this.#names}`, `i${this.#names}`]
    return `(${item}, ${index}) => ${body({ ...scope, numbers: [...scope.numbers, item, item, item] }, item, index)}`
  }

  #number(scope: Scope, depth: number): string {
    const part = () => this.#number(scope, depth - 1)
    const leaf = () => this.#one(...scope.numbers)
    if (depth <= 0) return leaf()
    return this.#one(
      leaf,
      () => `(${part()} + ${this.#one('1', '2', leaf())}) % 3`,
      () => `Math.${this.#one('max', 'min')}(${part()}, ${leaf()})`,
      () => `next(${part()})`,
      () => `(${this.#test(scope, depth - 1)} ? ${part()} : ${this.#one('0', '2', leaf())})`,
      () => `${scope.list}[${leaf()} % 2]`,
      () => `${scope.list}.filter(${this.#callback(scope, (inner) => this.#test(inner, depth - 1))}).length`,
    )()
  }

  #test(scope: Scope, depth: number): string {
    const part = () => this.#test(scope, depth - 1)
    const leaf = () => this.#one(...scope.numbers)
    const comparison = () =>
      `${this.#number(scope, depth)} ${this.#one('<', '<=', '>', '>=', '===', '!==', '!==')} ${this.#one('1', leaf())}`
    if (depth <= 0) return comparison()
    return this.#one(
      comparison,
      comparison,
      () => `(${part()} ${this.#one('&&', '||')} ${part()})`,
      () => `!(${part()})`,
      () => `(${part()} ? ${part()} : ${part()})`,
      () =>
        `${scope.list}.${this.#one('some', 'every')}(${this.#callback(scope, (inner) => this.#test(inner, depth - 1))})`,
      () => (scope.hasContext ? `isAhead(context, ${leaf()})` : `${scope.list}.includes(${leaf()})`),
      () => (scope.hasContext && scope.isMessage ? '!context.seen.has(event.from)' : comparison()),
    )()
  }

  #list(scope: Scope): string {
    const leaf = () => this.#one(...scope.numbers)
    const mapped = (body: (item: string, index: string) => string) =>
      `${scope.list}.map(${this.#callback(scope, (_, item, index) => body(item, index))})`
    return this.#one(
      () => mapped((item, index) => `(${index} === ${leaf()} % 2 ? next(${item}) : ${item})`),
      () => mapped((item) => `(${item} < ${leaf()} ? ${leaf()} : next(${item}))`),
      () => `[${this.#number(scope, 1)}, ${leaf()}]`,
    )()
  }

  #action(isMessage: boolean): string {
    const key = this.#one('n', 'm')
    const fn = (body: (scope: Scope) => string) => this.#function(isMessage, body)
    const inPlace = () => `enqueueActions(${this.#function(isMessage, (scope) => this.#block(scope), true)})`
    return this.#one(
      () => `assign({ ${key}: ${fn((scope) => this.#number(scope, 2))} })`,
      () => `assign({ list: ${fn((scope) => this.#list(scope))} })`,
      () => `assign(${fn((scope) => `({ list: ${this.#list(scope)}, ${key}: ${this.#number(scope, 1)} })`)})`,
      () => `assign(${fn((scope) => `(${this.#test(scope, 1)} ? { ${key}: ${this.#number(scope, 1)} } : {})`)})`,
      inPlace,
      inPlace,
      inPlace,
    )()
  }

  #block(outer: Scope): string {
    const name = `k${++this.#names}`
    const scope = { ...outer, numbers: [...outer.numbers, name, name] }
    const target = () => `context.${this.#one('n', 'm', 'rec.a', 'rec.b', `list[${name} % 2]`)}`
    const write = () => `${target()} = ${this.#number(scope, 1)}`
    const statement = () =>
      this.#one(
        write,
        () => `if (${this.#test(scope, 1)}) ${write()}`,
        () => `if (${this.#test(scope, 1)}) return`,
        () => `if (context.m < 2) context.m${this.#one('++', ' += 1')}`,
        () => `shift(context, ${this.#number(scope, 1)})`,
        () => `for (const item of context.list) if (item !== ${name}) context.rec.a = item`,
        () => `{ const { rec } = context; rec.b = ${this.#number(scope, 1)} }`,
        () => `enqueue.assign({ ${this.#one('n', 'm')}: ${this.#number(scope, 1)} })`,
        () => (scope.isMessage ? 'context.seen.add(event.from)' : write()),
      )()
    return `{\nconst ${name} = ${this.#number(outer, 1)}\n${statement()}\n${statement()}\n${write()}\n}`
  }
}

/** A function from the action creators to the machines of the roles p and q. */
export function programOf(seed: number): string {
  const writer = new Writer(seed)
  const creators = '{ assign, createMachine, enqueueActions, reply, send }'
  return `(${creators}) => {\n${helpers}\nreturn {\np: ${writer.machine('q1')},\nq: ${writer.machine('p1')},\n}\n}`
}

export const xstateCreators = { assign, createMachine, enqueueActions }

// biome-ignore lint/suspicious/noExplicitAny: the machines come from text
type Loose = any

/** Each is soon violated by most programs. `late` needs so many rounds that its run is folded. */
const propertiesOf = ({ always, eventually, leadsTo }: Loose) => ({
  number: always(({ p }: Loose) => p[0].context.n !== 2),
  list: always(({ q }: Loose) => q[0].context.list[0] + q[0].context.list[1] < 3),
  both: always(({ p, q }: Loose) => p[0].context.m === 1 || q[0].context.m === 1),
  late: always(({ p, q }: Loose) => p[0].context.beats < 12 || q[0].context.rec.a + q[0].context.n === 0),
  settled: eventually(({ p, q }: Loose) => p[0].context.n === 2 && q[0].context.rec.a === 2),
  answered: leadsTo(
    ({ p }: Loose) => p[0].context.m !== 1,
    ({ q }: Loose) => q[0].context.rec.b === 0,
  ),
})

/** @param choice selects the environment, and half of the properties */
export function protocolOfProgram(source: string, choice: number): library.Protocol {
  const { p, q } = runInThisContext(source, `program${choice}.js`)({ ...library, ...xstateCreators })
  const isDrawn = (_: unknown, index: number) => (index + (choice >> 1)) % 2 === 0
  return library.protocol({
    name: 'program',
    nodes: {
      p: { machine: p, count: 1 + (choice % 2), durable: ['n', 'beats'] },
      q: { machine: q, durable: ['list'] },
    },
    inputs: { p: [{ event: { type: 'i' }, max: 1 }] },
    ...(choice % 3 > 0 && { timing: library.synchronous({ delta: 10 }) }),
    faults: { crash: { max: 1 } },
    properties: (kinds: Loose) => Object.fromEntries(Object.entries(propertiesOf(kinds)).filter(isDrawn)),
  } as never)
}
