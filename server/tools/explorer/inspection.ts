/** Inspects a run: the values of expressions and properties in its states, and the actions that were possible there. */

import type { EventObject } from 'xstate'
import { type Action, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import type {
  Budgeted,
  Evaluated,
  Inspected,
  InspectedMoment,
  Possibility,
  ShownMember,
  ShownValue,
} from '../../common/report/exploring/inspection.js'
import type { ExplainedExpression } from '../../common/report/trace/explanation.js'
import type { NodeId, Trace, TraceStep } from '../../common/report/trace/trace.js'
import { instanceOf, isOpaque } from '../../common/util/instances.js'
import { codeText, eventText, nodeChangesTexts, stateText } from '../../common/wording/values.js'
import { pure, TimedOut, withTimeout } from '../../engine/confinement/index.js'
import { faultBudgets, slot, Views, withoutAliasing } from '../../engine/semantics/index.js'
import type { Replayed } from '../../engine/traces/index.js'
import { partsAlong } from '../../engine/traces/writer.js'
import { Walk } from './walk.js'

/** Time limit for an expression at all moments together. */
const expressionTimeoutMs = 2000
const tooLong = `it took longer than ${expressionTimeoutMs / 1000} seconds.`

/** Names that an expression can use, with their values in one state. */
export type Scope = { readonly [name: string]: unknown }

export class Inspection {
  readonly #walk: Walk
  /** Ids of the walk's moments (the nodes of its history tree) along the run. */
  readonly #path: readonly number[]
  readonly #replayed: Replayed
  readonly #views: Views

  private constructor(walk: Walk, end: number) {
    this.#walk = walk
    this.#path = walk.pathTo(end)
    this.#replayed = walk.along(end).replayed
    this.#views = new Views(this.#replayed.model)
  }

  /** @throws ProtocolError if the protocol has changed so that it cannot take the steps of the trace */
  static of(protocol: Protocol, trace: Trace): Inspection {
    const { walk, taken } = Walk.following(protocol, trace)
    if (taken < trace.steps.length) {
      const { text } = trace.steps[taken]
      throw new ProtocolError(
        `step ${taken + 1} cannot happen in the protocol as it is now: ${text}. Run the cell again.`,
      )
    }
    return new Inspection(walk, walk.at)
  }

  /** The run as a trace. */
  get trace(): Trace {
    return this.#walk.trace(this.#path.at(-1))
  }

  /**
   * Values of all properties, budgets and durable keys along the run.
   * @param inspection id of this inspection, for later requests
   */
  inspected(inspection: number): Inspected {
    const { values } = this.#walk.along(this.#path.at(-1))
    const properties = this.#walk.properties.map(({ name, kind }, index) => ({
      name,
      kind,
      values: values.map((all) => all[index].value),
      why: values.map((all) => all[index].why),
    }))
    return { inspection, properties, budgets: this.#budgets(), durable: this.#durable() }
  }

  /** The value of an expression at each moment, or its error. */
  evaluate(expression: (scope: Scope) => unknown, moments: readonly InspectedMoment[]): Evaluated[] {
    const until = Date.now() + expressionTimeoutMs
    return moments.map(({ state, node }): Evaluated => {
      const leftMs = until - Date.now()
      if (leftMs <= 0) return { error: tooLong }
      try {
        return pure(() => {
          const scope = this.#scope(state, node)
          const value = withTimeout(leftMs, () => expression(scope))
          return { value: shownTree(value), truth: Boolean(value) }
        })
      } catch (error) {
        if (error instanceof TimedOut) return { error: tooLong }
        const { name, message } = error as Partial<Error>
        return { error: message === undefined ? String(error) : `${name}: ${message}` }
      }
    })
  }

  /** Names for expressions in one state: see `namesIn`. @param id id of the node that `context` belongs to */
  #scope(state: number, id: NodeId | undefined): Scope {
    const after = this.#view(state)
    const before = state > 0 ? this.#view(state - 1) : undefined
    const action = state > 0 ? this.#replayed.actions[state - 1] : undefined
    const roles = Object.entries(after).filter(([, nodes]) => Array.isArray(nodes)) as [string, { id: NodeId }[]][]
    const nodes = Object.fromEntries(roles.flatMap(([, all]) => all.map((node) => [node.id, node])))
    const own = id === undefined ? undefined : (nodes[id] as { readonly context?: unknown })
    return {
      before,
      after,
      action,
      context: own?.context,
      event: action && eventOf(action),
      get messages() {
        return after.messages
      },
      stabilised: after.stabilised,
      ...nodes,
      ...Object.fromEntries(roles),
    }
  }

  /** Values of a property's sub-expressions in all states. */
  explain(name: string): ExplainedExpression[] {
    return pure(() => partsAlong(name, this.#replayed))
  }

  /** Actions that are possible in a state. @throws ProtocolError if a machine or a property is at fault */
  possible(state: number): Possibility[] {
    this.#walk.goTo(this.#path[state])
    const { values } = this.#walk.along()
    const names = Object.keys(this.#replayed.model.protocol.properties)
    // A property that is already violated in this state is not listed again.
    const isNew = (name: string) => values.at(-1)?.[names.indexOf(name)].value !== 'violated'
    return this.#walk.enabled().map(({ step, node, fault, violates }, action) => ({
      action,
      text: step.text,
      detail: consequences(step),
      ...(node !== undefined && { node }),
      fault,
      violates: violates.filter(isNew),
    }))
  }

  /** The run up to a state, followed by another action. @throws RangeError if there is no action of that number */
  choose(state: number, action: number): Inspection {
    this.#walk.goTo(this.#path[state])
    return new Inspection(this.#walk, this.#walk.choose(action))
  }

  #view(state: number): Scope {
    const { locals, network } = this.#replayed.states[state]
    // The vectors of a replayed run never change, so the view stays valid.
    return this.#views.of(locals, network) as Scope
  }

  #budgets(): Budgeted[] {
    const { model, states } = this.#replayed
    const { environment, inputs, nodes } = model
    const named: readonly (readonly [string, number])[] = [
      ...faultBudgets.filter(({ option }) => option[0] !== 'membership').map((each) => [each.of, each.slot] as const),
      ...(environment.breakSlot === undefined ? [] : [['broken connections', environment.breakSlot] as const]),
      ...inputs.map(
        ({ role, declared }, index) => [`${eventText(declared.event)} to ${role}`, slot.inputs + index] as const,
      ),
      ...(model.premature ? [['premature timeouts', model.premature.slot] as const] : []),
      ...[...model.timerBudgets.slots].map(([name, budget]) => [`timer ${name}`, budget] as const),
    ]
    return named.flatMap(([name, component]) => {
      const left = states.map(({ locals }) => {
        const rest = environment.at(locals[nodes.length], component)
        return rest < 0 ? ('unbounded' as const) : rest
      })
      return left[0] === 0 ? [] : [{ name, left }]
    })
  }

  #durable(): Inspected['durable'] {
    const { model, states } = this.#replayed
    const entries = model.nodes.flatMap(({ id, durable }, node): [NodeId, ShownValue[][]][] =>
      durable.length === 0 ? [] : [[id, states.map(({ locals }) => this.#afterCrash(locals[node], durable))]],
    )
    return Object.fromEntries(entries)
  }

  /** Possible values of a node's durable keys after a crash. */
  #afterCrash(local: number, durable: readonly string[]): ShownValue[] {
    const { context, survivors } = this.#replayed.model.localStates.all[local]
    if (survivors) return survivors.map(({ value }) => shownTree(withoutAliasing(value as object)))
    const keys = durable.map((key) => [key, (context as Record<string, unknown>)[key]])
    return [shownTree(Object.fromEntries(keys))]
  }
}

function eventOf(action: Action): unknown {
  if (action.type === 'input') return action.event
  return 'message' in action ? action.message : undefined
}

/** The changes and sent messages of a step, in one line. */
function consequences({ changes, sent }: TraceStep): string {
  const sends = sent.map(({ event, to }) => `sends ${eventText(event)} to ${to}`)
  return [...nodeChangesTexts(changes), ...sends].join(' · ') || 'no node changes'
}

/** Maximum number of members of one value that are shown. */
const maxMembers = 500
const maxDepth = 12

/** Shows any value in the form that a debugger needs: a line of text, and a tree of members. */
function shownTree(value: unknown, depth = 0): ShownValue {
  const members = depth < maxDepth ? membersOf(value, depth + 1) : []
  return { text: textOf(value), type: typeOf(value), ...(members.length > 0 && { members }) }
}

const textOf = (value: unknown): string => codeText(value, nameOf)

/** Label of a value whose contents are not shown. */
function nameOf(value: object, depth: number): string | undefined {
  if (depth > maxDepth) return '…'
  if (isOpaque(value)) return undefined
  if (isNode(value)) return `${value.id}: ${value.up ? stateText(value.value) || 'up' : 'down'}`
  if (isEnvelope(value)) return `${eventText(value.message)} from ${value.from} to ${value.to}`
  return value instanceof Error && !instanceOf(value) ? String(value) : undefined
}

function typeOf(value: unknown): string {
  if (value === null) return 'null'
  if (isNode(value)) return 'node'
  if (Array.isArray(value)) return 'array'
  if (value instanceof Set) return 'set'
  if (value instanceof Map) return 'map'
  return typeof value
}

function membersOf(value: unknown, depth: number): ShownMember[] {
  if (typeof value !== 'object' || value === null || isOpaque(value)) return []
  const member = (name: string, item: unknown) => ({ name, ...shownTree(item, depth) })
  const few = <T>(items: Iterable<T>) => [...items].slice(0, maxMembers)
  if (Array.isArray(value) || value instanceof Set) return few(value).map((item, index) => member(String(index), item))
  if (value instanceof Map) return few(value).map(([key, item]) => member(textOf(key), item))
  return few(Object.entries(instanceOf(value)?.fields ?? value)).flatMap(([name, item]) =>
    typeof item === 'function' ? [] : [member(name, item)],
  )
}

interface ShownNode {
  readonly id: string
  readonly up: boolean
  readonly value: unknown
}

const isNode = (value: unknown): value is ShownNode =>
  typeof value === 'object' && value !== null && 'id' in value && 'up' in value && 'matches' in value

const isEnvelope = (value: unknown): value is { from: string; to: string; message: EventObject } =>
  typeof value === 'object' && value !== null && 'from' in value && 'to' in value && 'message' in value
