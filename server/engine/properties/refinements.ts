/** Judges refinements: each step of a protocol must be a step of an abstract machine, or leave its state unchanged. */
import type { StateValue } from 'xstate'
import type { AbstractState, Property } from '../../../protocols/model/index.js'
import { finished } from '../../../protocols/model/results.js'
import { eventText, stateText, valueText } from '../../common/wording/values.js'
import { evaluate } from '../confinement/index.js'
import { type Model, Refinement, StateFunction, type StateVectors, type Views } from '../semantics/index.js'
import { ConfigurationCache, type StepRule } from './predicates.js'

type RefinesProperty = Extract<Property<never>, { kind: 'refines' }>

type Mapped = AbstractState<StateValue, object>

/** Limit on the steps of the abstract machine that a message lists. */
const maxListed = 5

/** Judge of one `refines` property. It remembers the abstract state of each configuration. */
export class RefinementJudge implements StepRule {
  readonly #refinement: Refinement
  readonly #map: StateFunction<Mapped>
  /** Abstract states by configuration. */
  readonly #known = new ConfigurationCache()

  constructor(
    readonly name: string,
    readonly property: RefinesProperty,
    model: Model,
    readonly views: Views,
  ) {
    const ids = model.nodes.map(({ id }) => id)
    this.#refinement = new Refinement(name, property.spec, property.events, model.values, ids, model.coverage)
    const isSame = (one: Mapped, other: Mapped) => this.#refinement.place(one) === this.#refinement.place(other)
    this.#map = new StateFunction(views, property.map, (result) => finished(result as Mapped), isSame)
  }

  /** Does the initial state map to the machine's initial state? */
  startsRight(state: StateVectors): boolean {
    return this.#refinement.unordered(this.#mapped(state)) === this.#refinement.initial
  }

  /** Is the step between two states a step of the abstract machine, or does it leave the abstract state unchanged? */
  allows(before: StateVectors, after: StateVectors): boolean {
    return this.#leads(this.#mapped(before), this.#mapped(after))
  }

  allowsIn(before: object, after: object): boolean {
    const mapped = (view: object) => {
      const result = evaluate(this.name, () => finished(this.property.map(view as never) as Mapped), this.#map.isSame)
      const state = this.#refinement.place(result)
      this.#refinement.reached(state)
      return state
    }
    return this.views.model.values.unnoted(() => this.#leads(mapped(before), mapped(after)))
  }

  #leads(from: number, next: number): boolean {
    const to = this.#refinement.unordered(next)
    return this.#refinement.unordered(from) === to || this.#refinement.steps(from).has(to)
  }

  /** The abstract state as a trace shows it. */
  shown(state: StateVectors): { value: unknown; context: unknown } {
    return this.#refinement.shown(this.#mapped(state))
  }

  /** Reason why the initial state is not allowed, as a sentence. */
  whyNotStart(state: StateVectors): string {
    const { initial } = this.#refinement
    return `The protocol starts as ${this.#text(this.#mapped(state))}, but the abstract machine starts in ${this.#text(initial)}.`
  }

  /** Reason why a step is not allowed, as a sentence. */
  whyNot(before: StateVectors, after: StateVectors): string {
    const from = this.#mapped(before)
    const steps = [...this.#refinement.steps(from)].filter(([to]) => to !== this.#refinement.unordered(from))
    const listed = steps.slice(0, maxListed).map(([to, event]) => `to ${this.#text(to)} on ${eventText(event)}`)
    const more = steps.length > maxListed ? [`${steps.length - maxListed} more`] : []
    const may = steps.length ? `it can only go ${[...listed, ...more].join(', or ')}` : 'it cannot go anywhere'
    return `The last step takes the abstract machine from ${this.#text(from)} to ${this.#text(this.#mapped(after))}; from there ${may}.`
  }

  #text(state: number): string {
    const { value, context } = this.#refinement.shown(state)
    const place = stateText(value)
    const fields = Object.entries(context as object).map(([key, item]) => `${key} ${valueText(item)}`)
    return [place && `"${place}"`, fields.length && `(${fields.join(', ')})`].filter(Boolean).join(' ')
  }

  /** Id of the abstract state that a state maps to. Sets `views.networkRead` if the mapping reads the network. */
  #mapped({ configuration, locals, network }: StateVectors): number {
    const known = this.#known.get(configuration)
    if (known !== undefined) return known
    const readBefore = this.views.networkRead
    this.views.networkRead = false
    const mapped = evaluate(this.name, () => this.#map.at(locals, network), this.#map.isSame)
    const state = this.#refinement.place(mapped)
    this.#refinement.reached(state)
    if (!this.views.networkRead) this.#known.set(configuration, state)
    this.views.networkRead ||= readBefore
    return state
  }

  /** Clears the cached abstract states when configurations are renumbered. */
  forget(): void {
    this.#known.clear()
  }
}
