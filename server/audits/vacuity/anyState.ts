/**
 * Could a predicate fail if the machines did anything at all? It is run on every state that their declarations allow,
 * as far as it reads that state: any state of each machine, and any listed value of each key. A predicate that reads
 * anything else counts as one that can fail.
 */
import type { AnyMachineSnapshot, AnyStateNode, StateValue } from 'xstate'
import { getOrMake } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { memoize } from '../../engine/code/syntax.js'
import { type Model, watchObject } from '../../engine/semantics/index.js'

/** With more cases than this, a predicate counts as one that can fail. */
const maxCases = 2000

/** What a node may be like. */
export interface Range {
  /** `undefined` stands for a node that is down. Default: all. */
  readonly charts?: readonly (AnyMachineSnapshot | undefined)[]
  readonly values: ReadonlyMap<string, readonly unknown[]>
}

/** One case. It makes each choice when the predicate asks for it. */
class Case {
  isOpen = false
  #asked = 0

  constructor(
    readonly model: Model,
    readonly answers: boolean[],
  ) {}

  answer(): boolean {
    return (this.answers[this.#asked++] ??= true)
  }

  /** Guards an object against the reading of other members. */
  only(known: object): object {
    const giveUp = (): never => {
      // The predicate may catch the error.
      this.isOpen = true
      throw new Error('These values cannot be listed.')
    }
    return watchObject(known, (key) => (key !== undefined && key in known) || giveUp(), giveUp)
  }

  /** @param rangeOf is called at most once for each node */
  state(rangeOf: (node: number) => Range): object {
    const state: Record<string, object[]> = {}
    for (const [index, { role }] of this.model.nodes.entries()) {
      let range: Range | undefined
      ;(state[role] ??= []).push(this.#node(index, () => (range ??= rangeOf(index))))
    }
    return this.only(state)
  }

  #node(index: number, range: () => Range): object {
    const { id, role, byzantine } = this.model.nodes[index]
    let possible: Range['charts']
    const ask = (test: (snapshot: AnyMachineSnapshot) => boolean): boolean => {
      possible ??= range().charts ?? [undefined, ...snapshotsOf(this.model.protocol.nodes[role].machine.root)]
      const passes = (snapshot: AnyMachineSnapshot | undefined) => snapshot !== undefined && test(snapshot)
      const result = possible.some(passes) && (possible.every(passes) || this.answer())
      possible = possible.filter((each) => passes(each) === result)
      return result
    }
    let context: object | undefined
    const contextOf = () => (context ??= this.#context(range()))
    return this.only({
      id,
      byzantine,
      matches: (value: StateValue) => ask((each) => each.matches(value as never)),
      hasTag: (tag: string) => ask((each) => each.hasTag(tag as never)),
      get up() {
        return ask(() => true)
      },
      get context() {
        return contextOf()
      },
    })
  }

  #context({ values }: Range): object {
    const [context, chosen] = [{}, new Map<string, number>()]
    for (const [key, all] of values) {
      const choose = () => all.findIndex((_, at) => at === all.length - 1 || this.answer())
      Object.defineProperty(context, key, { get: () => all[getOrMake(chosen, key, choose)] })
    }
    return this.only(context)
  }
}

/** Tries all answers to the questions that `fails` asks, depth-first. */
export function canFail(model: Model, fails: (given: Case) => boolean): boolean {
  let answers: boolean[] = []
  for (let cases = 0; cases < maxCases; cases++) {
    const given = new Case(model, answers)
    if (unlessThrown(() => fails(given)) !== false || given.isOpen) return true
    if (!answers.includes(true)) return false
    answers = [...answers.slice(0, answers.lastIndexOf(true)), false]
  }
  return true
}

/**
 * Any state of the machine, and any value of a key that has only held booleans.
 *
 * @param literals those of the predicate. With them, a few values stand for all numbers, and for all texts. That is only
 *   good evidence for a predicate that is known to fail on some of these values.
 */
export function anyRange(model: Model, literals?: ReadonlySet<unknown>): (node: number) => Range {
  const given = [...(literals ?? [])]
  const numbers = [
    Number.NaN,
    0,
    ...given.flatMap((each) => (typeof each === 'number' ? [each, each + 1] : [])),
    2 ** 40,
    -1,
  ]
  const texts = [...given.filter((each) => typeof each === 'string'), 'one text', 'another text', null, undefined]
  const byType = {
    boolean: [true, false, undefined],
    ...(literals && { number: [...new Set(numbers)], string: texts }),
  }
  const ranges: Range[] = []
  const rangeOf = (node: number): Range => {
    const listed = [...typesOfKeys(model)[node]].filter(([, type]) => type in byType)
    return { values: new Map(listed.map(([key, type]) => [key, Reflect.get(byType, type)])) }
  }
  return (node) => (ranges[node] ??= rangeOf(node))
}

/** For each node, the keys of its context that have only held values of one type. A text may also be `null`. */
const typesOfKeys = memoize(({ nodes, localStates }: Model): Map<string, string>[] =>
  nodes.map((_, index) => {
    const contexts = localStates.all
      .filter(({ node, up }) => node === index && up)
      .map(({ context }) => Object(context))
    const typeOf = (value: unknown) => (value === null ? 'string' : typeof value)
    const types = Object.entries(contexts[0] ?? {}).map(([key, value]) => [key, typeOf(value)] as const)
    return new Map(types.filter(([key, type]) => contexts.every((each) => typeOf(each[key]) === type)))
  }),
)

const snapshotsOf = memoize((root: AnyStateNode): AnyMachineSnapshot[] =>
  valuesOf(root).map((value) => root.machine.resolveState({ value, context: {} })),
)

function valuesOf({ type, states }: AnyStateNode): Record<string, StateValue>[] {
  const children = Object.values<AnyStateNode>(states).filter((child) => child.type !== 'history')
  const byChild = children.map((child) => valuesOf(child).map((value) => ({ [child.key]: value })))
  if (type === 'compound') return byChild.flat()
  if (byChild.reduce((count, { length }) => count * length, 1) > maxCases) throw new RangeError('Too many states.')
  return byChild.reduce((all, values) => all.flatMap((rest) => values.map((value) => ({ ...rest, ...value }))), [{}])
}
