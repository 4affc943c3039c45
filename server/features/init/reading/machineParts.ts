/** What a machine is made of: its configuration, its implementations, and its states with their transitions. */
import ts from 'typescript'
import { matchesType } from '../../../runtime/language/machines/messages.js'
import { argumentOf, type Value } from '../../../runtime/language/machines/reading/follow.js'
import { plainName } from '../../../runtime/language/syntax.js'
import type { Code } from './code.js'

/** The arguments of `createMachine`, and of the calls of `setup` and `provide` around it. */
export interface MachineCalls {
  /** The call of `createMachine`. `undefined` if only a call of `provide` can be seen. */
  readonly created?: Value
  readonly config?: Value
  /** Objects with the machine's implementations. Later objects override earlier ones. */
  readonly implementations: readonly Value[]
}

/** The calls that build a machine; `undefined` if the syntax does not show that the value is a machine. */
export function machineCalls(code: Code, value: Value, depth = 0): MachineCalls | undefined {
  if (depth > 10) return undefined
  for (const call of code.follower.alternatives(value)) {
    const name = code.callee(call)
    const receiver = code.follower.method(call)?.receiver
    const [first, second] = [argumentOf(call, 0), argumentOf(call, 1)]
    if (name === 'createMachine' && first)
      return { created: call, config: first, implementations: [...setups(code, receiver), ...(second ? [second] : [])] }
    if (name !== 'provide' || !receiver || !first) continue
    const inner = machineCalls(code, receiver, depth + 1)
    if (inner || implementationKinds.some((kind) => code.field(first, kind)))
      return { ...inner, implementations: [...(inner?.implementations ?? []), first] }
  }
  return undefined
}

const implementationKinds = ['actions', 'guards', 'actors', 'delays'] as const

/** The arguments of `setup(a).extend(b)`. */
function setups(code: Code, value: Value | undefined): Value[] {
  const call = value && code.follower.follow(value)
  const given = call && argumentOf(call, 0)
  if (!call || !given) return []
  const name = code.callee(call)
  if (name === 'extend') return [...setups(code, code.follower.method(call)?.receiver), given]
  return name === 'setup' ? [given] : []
}

export interface StateParts {
  readonly key: string
  /** Empty for the machine itself. */
  readonly path: string
  readonly fields: ReadonlyMap<string, Value>
  /** Transitions by the descriptors of their events, such as `save` or `mouse.*`. */
  readonly on: ReadonlyMap<string, Value>
  /** True if the machine starts in this state. */
  readonly isInitial: boolean
}

export class MachineParts {
  readonly #code: Code
  readonly config: Value | undefined
  /** All states of the machine, the root first. */
  readonly states: StateParts[] = []
  readonly actors: ReadonlyMap<string, Value>
  /** The machine's own code, without that of its actors. */
  readonly syntax: readonly Value[]
  /** False if there may be states, transitions or implementations that only running the code would show. */
  isComplete: boolean
  readonly #unread = (): void => {
    this.isComplete = false
  }
  readonly #given: readonly Value[]
  readonly #named: readonly (readonly [string, Value])[]

  constructor(code: Code, { config, implementations }: MachineCalls) {
    this.#code = code
    this.config = config
    this.isComplete = this.config !== undefined
    if (this.config) this.#addState([], this.config, true)
    this.#given = implementations
    this.actors = this.#implementations('actors')
    this.#named = ['actions', 'guards', 'delays'].flatMap((kind) => [...this.#implementations(kind)])
    this.syntax = code.reached([this.config, ...this.#named.map(([, value]) => value)])
  }

  /** The transitions that an event may take. */
  transitionsOn(type: string): Value[] {
    return this.states.flatMap(({ on }) => [...on].flatMap(([key, value]) => (matchesType(key, type) ? [value] : [])))
  }

  /**
   * The guards and actions that the application has to provide: those that are named but have no implementation, and
   * those whose implementation only throws.
   */
  missing(kind: 'guards' | 'actions'): string[] {
    const code = this.#code
    const throws = ({ node }: Value) => {
      const body = ts.isFunctionLike(node) && 'body' in node ? node.body : undefined
      return !!body && ts.isBlock(body) && body.statements.length === 1 && ts.isThrowStatement(body.statements[0])
    }
    const given = this.#implementations(kind)
    const placeholders = [...given].flatMap(([name, value]) => (throws(code.follower.follow(value)) ? [name] : []))
    // XState skips an unimplemented action, but throws for an unimplemented guard.
    if (kind === 'actions' || !this.isComplete) return placeholders
    const named = this.syntax.flatMap(({ node, frame }) => {
      if (!ts.isPropertyAssignment(node) || plainName(node.name) !== 'guard') return []
      const guard = { node: node.initializer, frame }
      return code.text(guard) ?? code.text(code.field(guard, 'type')) ?? []
    })
    return [...new Set([...placeholders, ...named.filter((name) => !given.has(name))])]
  }

  /** True if the machine may name an action whose code is not in view, or is empty. */
  lacksActions(): boolean {
    const code = this.#code
    const given = this.#implementations('actions')
    const isEmpty = ({ node }: Value) => /=>\s*\{\s*\}$/.test(node.getText())
    const used = this.syntax.flatMap(({ node, frame }) =>
      ts.isPropertyAssignment(node) && /^(actions|entry|exit)$/.test(plainName(node.name) ?? '')
        ? code.items({ node: node.initializer, frame })
        : [],
    )
    const names = used.flatMap((action) => code.text(action) ?? code.text(code.field(action, 'type')) ?? [])
    return !this.isComplete || names.some((name) => !given.has(name) || isEmpty(given.get(name)!))
  }

  /** The guards of all transitions. A trigger is named as in a report, but without the delay of `after`. */
  guards(): { state: string; trigger: string; guard: Value }[] {
    const code = this.#code
    return this.states.flatMap(({ path: state, fields, on }) => {
      const triggers: (readonly [string, Value | undefined])[] = [
        ...[...on].map(([type, value]) => [`on ${type}`, value] as const),
        ...[...code.entries(fields.get('after')).values()].map((value) => ['after', value] as const),
        ['always', fields.get('always')],
        ['when done', fields.get('onDone')],
        ...code.items(fields.get('invoke')).flatMap((invoke) => [...code.entries(invoke)]),
      ]
      return triggers.flatMap(([trigger, transitions]) =>
        code.items(transitions).flatMap((transition) => {
          const guard = code.field(transition, 'guard')
          return guard ? { state, trigger, guard } : []
        }),
      )
    })
  }

  /** The implementations of the guards that a guard names. */
  namedGuardsIn(guard: Value): Map<string, Value> {
    const texts = this.#code.reached([guard]).map((value) => this.#code.text(value))
    return new Map([...this.#implementations('guards')].filter(([name]) => texts.includes(name)))
  }

  /** The code of a guard, and of those that it names. */
  withNamedGuards(guard: Value): Value[] {
    const named = [...this.namedGuardsIn(guard).values()]
    return this.#code.reached([guard, ...named, ...named.flatMap((each) => [...this.namedGuardsIn(each).values()])])
  }

  #implementations(kind: string): Map<string, Value> {
    const unread = this.#unread
    return new Map(
      this.#given.flatMap((each) => [...this.#code.entries(this.#code.entries(each, unread).get(kind), unread)]),
    )
  }

  /** The code that sees the event of these transitions: their own, and that of the states that they enter. */
  syntaxOf(transitions: readonly Value[]): Value[] {
    const code = this.#code
    const roots = new Set(transitions)
    const enter = ({ fields }: StateParts) => {
      const inputs = code.items(fields.get('invoke')).map((invoke) => code.field(invoke, 'input'))
      for (const value of [fields.get('entry'), fields.get('always'), fields.get('output'), ...inputs])
        if (value) roots.add(value)
      const timers = code.entries(fields.get('after'))
      for (const [name, delay] of this.#implementations('delays')) if (timers.has(name)) roots.add(delay)
    }
    // `roots` is a worklist that grows during the loop.
    for (const root of roots) {
      const names = new Set(code.reached([root]).map((value) => code.text(value)))
      const targets = new Set([...names].map((name) => name?.split(/[.#]/).at(-1)))
      for (const [name, value] of this.#named) if (names.has(name)) roots.add(value)
      for (const state of this.states.slice(1))
        if (targets.has(state.key) || targets.has(code.text(state.fields.get('id')) ?? state.key)) enter(state)
    }
    return code.reached([...roots])
  }

  #addState(keys: readonly string[], value: Value, isInitial: boolean): void {
    const code = this.#code
    const unread = this.#unread
    const fields = code.entries(value, unread)
    this.states.push({
      key: keys.at(-1) ?? '',
      path: keys.join('.'),
      fields,
      on: code.entries(fields.get('on'), unread),
      isInitial,
    })
    const initial = code.text(fields.get('initial'))
    for (const [name, child] of code.entries(fields.get('states'), unread))
      this.#addState([...keys, name], child, isInitial && (initial ?? name) === name)
  }
}
