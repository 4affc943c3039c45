/** Shared inputs and helpers for wording the reason of a trace. */

import { type ExplainedExpression, valueIn } from '../../../common/report/trace/explanation.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { capital } from '../../../common/util/amounts.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { Views } from '../../semantics/index.js'
import type { Replayed } from '../explain/replayed.js'
import type { TraceObservation } from '../judgedHistory.js'
import { clausesOf } from './clauses.js'
import { type Decision, decisionOf, type Predicate } from './deciding.js'
import { type Fact, isSameIn, type NodePlace, nodeIn, placesIn, type StateView } from './facts.js'

/** A reason, or a part of one, with the facts that it states. */
export interface Reason {
  readonly text: string
  readonly facts: readonly Fact[]
  /** Index of the trace state that the text describes. Default: the last state. */
  readonly state?: number
  /** The steps that the text names by their numbers. 0 is the start. */
  readonly steps?: readonly number[]
}

/** Largest number of constants that are tried as the right value of a fact. */
const maxConstants = 20

/** A trace with the states of its run, as properties see them. */
export class Story {
  readonly states: readonly StateView[]
  readonly last: number
  /** The part of the run that the trace shows. */
  readonly replayed: Replayed & { readonly observed: readonly TraceObservation[] }

  /** @param run the whole run, of which the trace may show only the end */
  constructor(
    readonly trace: Trace,
    run: Story['replayed'],
  ) {
    const hidden = run.coded.length - trace.steps.length
    this.replayed = {
      model: run.model,
      property: run.property,
      instance: run.instance,
      states: run.states.slice(hidden),
      actions: run.actions.slice(hidden),
      coded: run.coded.slice(hidden),
      observed: run.observed.flatMap((each) => (each.step > hidden ? { ...each, step: each.step - hidden } : [])),
    }
    const views = new Views(run.model)
    this.states = this.replayed.states.map(({ locals, network }) => views.of(locals, network) as StateView)
    this.last = this.states.length - 1
  }

  /** @param at indices in `states` of the predicate's arguments @param lasting see {@link decisionOf} */
  decision(predicate: Predicate, at: readonly number[], lasting?: readonly StateView[]): Decision | undefined {
    const given = at.map((state) => this.states[state])
    const decision = decisionOf(predicate, given, this.states, lasting)
    // The clocks of a simulation are not part of its states, so their past times are not known here.
    const readsClock = decision?.facts.some(({ kind, name }) => kind === 'field' && name === 'clock')
    return readsClock && this.replayed.model.localStates.isSampled ? undefined : decision
  }

  /** Why a predicate has its value in a state, as the body of a sentence; `undefined` if that is not known. */
  why(predicate: Predicate, state: number): Reason | undefined {
    const decision = this.decision(predicate, [state])
    if (!decision) return undefined
    const { facts } = decision
    const isWrong = this.trace.purpose === 'violation' && !predicate(this.states[state] as never)
    const wanted = isWrong ? this.#wanted(decision, state) : new Map()
    const text = clausesOf(facts, { tense: 'now', states: [this.states[state]], wanted })
    return text ? { text, facts, state } : undefined
  }

  /** Are there only handlers and their services, and is no run under way in the last state? */
  get haveRunsEnded(): boolean {
    const { model } = this.replayed
    const handlers = model.nodes.filter(({ kind }) => kind.isReplayed).map(({ id }) => id)
    const state = this.states[this.last]
    const isAtRest = (place: NodePlace) => {
      const { up, status, value } = nodeIn(state, place)
      return (
        up &&
        status !== 'error' &&
        (handlers.includes(place.id) ? value === 'idle' : this.trace.services?.includes(place.id))
      )
    }
    return this.last > 0 && handlers.length > 0 && placesIn(state).every(isAtRest)
  }

  /** Capitalises the text, unless it begins with a node id, and adds a full stop. */
  sentence(text: string): string {
    const beginsWithNode = this.trace.nodes.some(({ id }) => text.startsWith(id) && !/\w/.test(text[id.length]))
    return `${beginsWithNode ? text : capital(text)}.`
  }

  /**
   * Finds the value that a numeric fact should have had, for an equality such as `sum === sumOf(1, upTo)`. A value that
   * only evades the premise of an implication is none, as 0 is in `acked === 0 || log.includes(acked)`.
   */
  #wanted({ facts, flippingValues }: Decision, state: number): Map<Fact, number> {
    const [start, view] = [this.states[0], this.states[state]]
    const expressions = this.trace.explanation?.expressions ?? []
    const stated = facts.map((fact) => fact.valueIn(view))
    const constants = numbersIn(expressions, state)
      .filter((constant) => !stated.includes(constant))
      .slice(0, maxConstants)
    const hasChanged = (fact: Fact) => !isSameIn(fact, start, view)
    const numbers = facts.filter((fact, index) => fact.kind === 'context' && typeof stated[index] === 'number')
    const [fact, ...others] = numbers.length > 1 ? numbers.filter(hasChanged) : numbers
    if (!fact || others.length > 0) return new Map()
    const [right, ...more] = flippingValues(fact, constants)
    const isOnly = right !== undefined && more.length === 0 && flippingValues(fact, [right - 1, right + 1]).length === 0
    // A premise is tested before its demand. If it is written after it, it is known by saying that nothing has happened.
    const isDemand = numbersIn(lastTestIn(expressions, state), state).includes(right)
    const isIdle = facts.length > 1 && unlessThrown(() => fact.valueIn(start)) === right
    return new Map(isOnly && isDemand && !isIdle ? [[fact, right]] : [])
  }
}

/** The whole numbers in the texts and values of expressions. */
function numbersIn(expressions: readonly ExplainedExpression[], state: number): number[] {
  const texts = expressions.flatMap((each) => [each.text, valueIn(each, state)?.text])
  return [...new Set(texts.flatMap((text) => text?.match(/(?<![\w.])\d+(?![\w.])/g) ?? []).map(Number))]
}

/** The last of the tests that have decided a property, with its parts. */
function lastTestIn(expressions: readonly ExplainedExpression[], state: number): ExplainedExpression[] {
  const last = expressions.findLastIndex(
    (each) => each.decides && valueIn(each, state)?.truth !== undefined && !/^(true|false)$/.test(each.text),
  )
  const end = expressions.findIndex(({ depth }, index) => index > last && depth <= expressions[last]?.depth)
  return last < 0 ? [] : expressions.slice(last, end < 0 ? undefined : end)
}
