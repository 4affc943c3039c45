/**
 * Finds the condition of `within` that excludes a state, by running an instrumented copy of the function and its
 * helpers, in which each condition reports its value. No verdict depends on the copy: if it cannot be built, or
 * disagrees with the original, the whole source of `within` is reported.
 */
import type { BoundReport } from '../../../common/report/bounds.js'
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { type AnyFunction, isFunction, syntaxOf } from '../../code/functions.js'
import { closureOf, urlOf } from '../../code/inspector.js'
import { parsedTextOf, recompile } from '../../code/recompile.js'
import { type AnyNode, rewritten } from '../../code/syntax.js'
import { isQuantifier, WithinConditions } from './conditions.js'
import { boundOf, type Condition, sourceBound } from './partTexts.js'

/** Limit on instrumented helper functions. `within` may create closures in every call, and each copy takes 1 ms. */
const maxCopies = 32

type Predicate = (state: object) => unknown

interface WithinPart extends Condition {
  readonly source: string
  /** The condition's formatted bounds, cached by the values of its constants. */
  readonly bounds: Map<string, BoundReport>
  /** True if the condition is always printed the same way, because it neither calls a helper nor is inside one. */
  readonly isFixed: boolean
}

export class WithinParts {
  readonly #conditions: WithinPart[] = []
  readonly #helperCopies = new Map<unknown, unknown>()
  readonly #instrumentedWithin: Predicate | undefined
  /** The innermost condition that failed most recently. */
  #lastFailedCondition: BoundReport | undefined

  constructor(
    readonly within: AnyFunction,
    readonly roles: readonly string[],
  ) {
    this.#instrumentedWithin = this.#compile(within, false)
  }

  /** True once every condition has excluded some state, so that further states can reveal no new bound. */
  get isExhausted(): boolean {
    return this.#conditions.every(({ isFixed, bounds }) => isFixed && bounds.size > 0)
  }

  /** A bound that shows the whole source of `within`. */
  get whole(): BoundReport {
    const root = syntaxOf(this.within)
    if (!root || !('params' in root)) return sourceBound('within')
    const { start, end } = root.body
    return sourceBound(
      parsedTextOf(this.within)
        .slice(start, end)
        .replace(/^\{\s*(return\s+)?|;?\s*\}$/g, ''),
    )
  }

  /** The condition that excludes a state. @param state a state that `within` excludes */
  excluding(state: object): BoundReport {
    this.#lastFailedCondition = undefined
    // The original `within` has not thrown, so if the copy throws, it lacks something such as its `this`.
    return unlessThrown(() => !this.#instrumentedWithin?.(state) && this.#lastFailedCondition) || this.whole
  }

  #evaluateCondition = (index: number, evaluate: () => unknown, constants: () => unknown[]): unknown => {
    const part = this.#conditions[index]
    this.#lastFailedCondition = undefined
    const value = evaluate()
    if (Boolean(value) === part.wanted) this.#lastFailedCondition = undefined
    else this.#lastFailedCondition ??= boundReportOf(part, constants())
    return value
  }

  /** Returns the instrumented copy of a helper predicate, or the helper itself if it is not user code. */
  #instrumentHelper = (value: unknown): unknown => {
    if (!isFunction(value) || (!this.#helperCopies.has(value) && this.#helperCopies.size >= maxCopies)) return value
    return getOrMake(this.#helperCopies, value, () => this.#compile(value, true) ?? value)
  }

  #compile(value: AnyFunction, isHelper: boolean): Predicate | undefined {
    const root = syntaxOf(value)
    if (!root || !('params' in root)) return undefined
    const closure = closureOf(value)
    if (isHelper && closure.script && urlOf(closure.script).includes('/node_modules/')) return undefined
    const source = parsedTextOf(value)
    const conditions = new WithinConditions(value, root, isHelper, this.roles)
    const indexes = new Map<AnyNode, number>()
    const helpers = new Set<AnyNode>()
    for (const condition of conditions.all) {
      const helper = helperOf(condition, conditions)
      if (helper) helpers.add(helper)
      const isFixed = !helper && !isHelper
      indexes.set(condition.node, this.#conditions.push({ ...condition, source, bounds: new Map(), isFixed }) - 1)
    }
    const plain = ({ start, end }: AnyNode) => source.slice(start, end)
    const print = (node: AnyNode): string => rewritten(source, node, replacement)
    const replacement = (node: AnyNode): string | undefined => {
      const inlined = conditions.inlined.get(node)
      if (inlined) return `(${print(inlined)})`
      const index = indexes.get(node)
      if (index === undefined) return undefined
      const own = rewritten(source, node, (each) => (helpers.has(each) ? `__helper((${plain(each)}))` : undefined))
      return `__evaluate(${index}, () => (${own}), () => [${this.#conditions[index].constants.map((each) => `(${plain(each)})`)}])`
    }
    return recompile(value, closure, print, {
      __evaluate: this.#evaluateCondition,
      __helper: this.#instrumentHelper,
    }) as Predicate | undefined
  }
}

/** The `helper` in a condition such as `helper(state)` or `server.every(helper)`, if there is one. */
function helperOf({ node, wanted }: Condition, conditions: WithinConditions): AnyNode | undefined {
  if (node.type !== 'CallExpression' || !wanted) return undefined
  const called = isQuantifier(node, wanted) ? node.arguments[0] : node.callee
  return called.type === 'Identifier' || conditions.isCaptured(called) ? called : undefined
}

function boundReportOf(part: WithinPart, values: readonly unknown[]): BoundReport {
  const key = values.filter((value) => typeof value === 'number').join()
  return getOrMake(part.bounds, key, () => boundOf(part.source, part, values))
}
