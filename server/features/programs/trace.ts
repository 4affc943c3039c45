/**
 * Converts a driven run to a trace. Machine states are recomputed; for a program, only messages and stderr are known.
 */

import type { EventObject } from 'xstate'
import type { NameAbout } from '../../common/report/actionKinds.js'
import type { Cause } from '../../common/report/simulation/campaign.js'
import { nodeAction } from '../../common/report/trace/actions.js'
import { nodeChanges } from '../../common/report/trace/changes.js'
import type { NodeState, Trace, TraceMessage, TraceStep } from '../../common/report/trace/trace.js'
import { shortened } from '../../common/util/amounts.js'
import { appendTo, bisect } from '../../common/util/collections.js'
import { toJson } from '../../common/util/json.js'
import { chosenText, stepText } from '../../common/wording/steps.js'
import { clockStart } from '../../common/wording/times.js'
import { eventText } from '../../common/wording/values.js'
import { pure } from '../../engine/confinement/index.js'
import {
  chosenAtStart,
  chosenIn,
  type Model,
  nodeStateOf,
  outcomeOf,
  pickerOf,
  picksOf,
  type Step,
  transitionId,
  transitionText,
} from '../../engine/semantics/index.js'
import { lanesOf } from '../../engine/traces/index.js'
import {
  judgedHistory,
  type ShownAction,
  shownAction,
  shownInput,
  shownPartition,
  shownTimer,
  withCause,
} from '../../engine/traces/writer.js'
import type { Happening, Run } from '../../tools/simulator/index.js'
import type { Difference } from './comparison.js'
import type { Visible } from './visible.js'

/** Maximum number of steps in a trace. For a longer run, the last ones are shown. */
const maxSteps = 1000

/** Maximum number of characters of a line that is drawn beside its node. */
const maxLabel = 40

/** Purpose, property and sentence of the trace. */
type Caption = Pick<Trace, 'purpose' | 'property' | 'text'>

/** @param events number of the recorded events that the trace has. Default: all */
export const traceOf = (run: Run, visible: Visible, caption: Caption, events?: number): Trace =>
  pure(() => drawn(run, visible, caption, events))

function drawn(run: Run, visible: Visible, caption: Caption, events: number | undefined): Trace {
  const drawing = new Drawing(run, visible)
  const initial = drawing.start()
  const all = (run.log.recorded ?? []).slice(0, events).flatMap((event) => drawing.step(event) ?? [])
  const { nodes, values } = run.memory.model
  const historyOf = (count: number) =>
    judgedHistory({ protocol: visible.protocol, nodes, values }, caption.property, drawing.observed.slice(0, count))
  const { length } = drawing.observed
  // A history is judged only now and then, so the violation may have happened long before.
  const broken =
    historyOf(length)?.text === undefined ? undefined : bisect(1, length, (count) => !!historyOf(count)?.text)
  const end = broken === undefined ? all.length : drawing.observed[broken - 1].step
  const history = historyOf(broken ?? length)
  const conflicting = (history?.operations ?? []).flatMap(({ invoked, conflicting }) => (conflicting ? [invoked] : []))
  // The excerpt starts before the first relevant operation.
  const before = Math.max(0, end - maxSteps, conflicting.length > 0 ? Math.min(...conflicting) - 1 : 0)
  const operations = history?.operations.flatMap(({ invoked, responded, ...operation }) =>
    (responded ?? end) <= before
      ? []
      : [{ ...operation, invoked: Math.max(0, invoked - before), ...(responded && { responded: responded - before }) }],
  )
  const steps = all.slice(before, end).map((step) => drawing.withChanges(step))
  return {
    ...caption,
    shortest: false,
    ...lanesOf(visible.protocol),
    programs: nodes.flatMap(({ id, role }) => (visible.isProgram(role) ? [id] : [])),
    initial: before === 0 ? initial : drawing.stateAfter(initial, all.slice(0, before)),
    steps,
    ...(end - before < all.length && { part: { before, of: all.length } }),
    ...(operations && { operations }),
    ...(history?.cycle && { cycle: history.cycle }),
  }
}

class Drawing {
  /** Events that the machines emitted. */
  readonly observed: { step: number; node: number; event: EventObject }[] = []
  readonly #model: Model
  /** Local states of the nodes. */
  readonly #locals: number[] = []
  /** Ids of the messages in flight, by their content. */
  readonly #inFlight = new Map<string, string[]>()
  /** By step: its node, and that node's local states before and after it. */
  readonly #moves = new Map<TraceStep, { readonly id: string; readonly was: number; readonly is: number }>()
  #messages = 0
  #steps = 0
  /**
   * The last step, if a program may respond to it: its time, its node, the node that a reply would go to (`from`), and
   * the messages attributed to it. After a timer, `from` is `undefined`, and any receiver counts.
   */
  #last:
    | { readonly at: number; readonly node: number; readonly from: number | undefined; readonly sent: TraceMessage[] }
    | undefined

  constructor(
    readonly run: Run,
    readonly visible: Visible,
  ) {
    this.#model = run.memory.model
  }

  start(): Trace['initial'] {
    const { starts } = this.#model
    const { start } = this.run
    starts.pickerOf = (node) => pickerOf(picksOf(start.steps[node]))
    const steps = starts.steps(start.inputs)
    const chosen = chosenAtStart(this.#model, steps)
    const sent = steps.flatMap((step, node) => {
      this.#locals[node] = step.next
      return this.#effects(node, step)
    })
    const nodes = Object.fromEntries(this.#model.nodes.map(({ id }, node) => [id, this.#state(this.#locals[node])]))
    return { nodes, sent, ...(chosen && { chosen }) }
  }

  /** State and messages in flight after the first steps. */
  stateAfter(initial: Trace['initial'], steps: readonly TraceStep[]): Trace['initial'] {
    const locals = new Map<string, number>()
    const inFlight = new Map(initial.sent.map((message) => [message.id, message]))
    for (const step of steps) {
      const { action, sent } = step
      const move = this.#moves.get(step)
      if (move) locals.set(move.id, move.is)
      if (action.type === 'deliver' || action.type === 'lose') inFlight.delete(action.message)
      for (const message of sent) inFlight.set(message.id, message)
    }
    const moved = Object.fromEntries([...locals].map(([id, local]) => [id, this.#state(local)]))
    return { nodes: { ...initial.nodes, ...moved }, sent: [...inFlight.values()] }
  }

  /** Completes a step that is shown. Comparing the states of all steps would take longer than a long run itself. */
  withChanges(step: TraceStep): TraceStep {
    const move = this.#moves.get(step)
    if (!move) return step
    const is = this.#state(move.is)
    const changes = nodeChanges(this.#state(move.was), is)
    return changes.length > 0 ? { ...step, nodes: { [move.id]: is }, changes: { [move.id]: changes } } : step
  }

  /** Draws an event as a step without its changes; `undefined` if the event belongs to the step before it. */
  step(event: Happening): TraceStep | undefined {
    const { localStates, envelopes } = this.#model
    localStates.clocks = () => clockStart + event.at / 1000
    const id = (node: number) => this.#model.nodes[node].id
    const at = (node: number) => this.#locals[node]
    const taken = (step: Step) => outcomeOf(step, pickerOf(event.picks))
    const ofNode = ({ type, node }: Happening & { type: NameAbout<'node'> }, step: Pick<Step, 'next'>) =>
      this.#moved(event, shownAction(nodeAction(type, id(node))), node, step)
    switch (event.type) {
      case 'deliver':
      case 'duplicate': {
        const { type, from, to, message } = event
        const step = taken(localStates.onMessage(at(to), envelopes.intern(from, to, message)))
        const action = {
          type,
          message: this.#taken(event, type === 'duplicate'),
          node: id(to),
          handled: !step.isIgnored,
        }
        const text = stepText({ [type]: message, from: id(from), to: id(to) }, { isIgnored: step.isIgnored })
        return this.#moved(event, { action, text }, to, step)
      }
      case 'lose': {
        const [from, to] = [id(event.from), id(event.to)]
        const action = { type: 'lose', message: this.#taken(event, false) } as const
        const text = stepText({ lose: event.message, from, to })
        return this.#still(event, withCause({ action, text }, event.cause, from, to))
      }
      case 'lie': {
        const { node, to, message } = event
        const sent = this.#sent(node, to, message)
        // Attach the message to the step that caused it. In virtual time both have the same time; in real time the
        // reply comes later, so match it by its receiver.
        if (this.#last?.node === node && (this.#last.at === event.at || (this.#last.from ?? to) === to)) {
          this.#last.sent.push(sent)
          return undefined
        }
        const text = `${id(node)} sends ${eventText(message)} to ${id(to)}`
        return this.#still(event, { action: { type: 'event', node: id(node) }, text }, [sent])
      }
      case 'timer': {
        if (this.#isProgram(event.node)) return this.#programTimer(event)
        const local = at(event.node)
        const index = localStates.all[local].timers.findIndex(({ name }) => name === event.timer)
        const step = taken(localStates.onTimer(local, index))
        return this.#moved(event, shownTimer(this.#model, local, index), event.node, step)
      }
      case 'input': {
        const step = localStates.onEvent(at(event.node), event.event)
        return this.#moved(event, shownInput(id(event.node), event.event), event.node, step && taken(step))
      }
      case 'crash':
        return ofNode(event, { next: localStates.crashes(at(event.node))[event.survives] })
      case 'leave':
        return ofNode(event, { next: localStates.left(at(event.node)) })
      case 'restart':
      case 'join':
        return ofNode(event, taken(localStates.restart(at(event.node))))
      case 'partition':
        return this.#still(event, shownPartition(this.#model, event.blocked))
      case 'world': {
        const label = shortened(event.stderr ?? event.text, maxLabel)
        const last = this.#last
        const step = this.#still(event, { action: { type: 'event', node: id(event.node), label }, text: event.text })
        this.#last = last
        return step
      }
    }
  }

  /** A step of a node. */
  #moved(
    event: Happening,
    { action, text }: ShownAction,
    node: number,
    step: Step | { readonly next: number } | undefined,
  ): TraceStep {
    const was = this.#locals[node]
    this.#steps++
    if (step) this.#locals[node] = step.next
    const { id } = this.#model.nodes[node]
    const whole = step && 'effects' in step ? step : undefined
    const sent = whole ? this.#effects(node, whole) : []
    const isProgram = this.#isProgram(node)
    this.#last = event.type === 'deliver' && isProgram ? { at: event.at, node, from: event.from, sent } : undefined
    const transitions = isProgram ? [] : (whole?.transitions ?? [])
    const chosen = whole?.choices && chosenIn(whole)
    const drawn: TraceStep = {
      time: event.at / 1000,
      action,
      text: `${text}${chosenText(chosen)}`,
      ...(chosen && { chosen }),
      nodes: {},
      changes: {},
      sent,
      observed: whole?.observed.map(toJson) ?? [],
      transitions: transitions.map(transitionText),
      ...(transitions.length > 0 && { taken: transitions.map(transitionId) }),
    }
    this.#moves.set(drawn, { id, was, is: this.#locals[node] })
    return drawn
  }

  #programTimer(event: Happening & { type: 'timer' }): TraceStep {
    const { id } = this.#model.nodes[event.node]
    const sent: TraceMessage[] = []
    const step = this.#still(event, shownAction({ type: 'timer', node: id, timer: event.timer }), sent)
    this.#last = { at: event.at, node: event.node, from: undefined, sent }
    return step
  }

  /** A step that changes no node. */
  #still(event: Happening, { action, text }: ShownAction, sent: readonly TraceMessage[] = []): TraceStep {
    this.#steps++
    this.#last = undefined
    return { time: event.at / 1000, action, text, nodes: {}, changes: {}, sent, observed: [], transitions: [] }
  }

  #effects(node: number, { sent, observed }: Step): TraceMessage[] {
    for (const event of observed) this.observed.push({ step: this.#steps, node, event })
    return sent.flatMap((envelope) => {
      const { from, to, sent: message } = this.#model.envelopes.all[envelope]
      return this.#model.envelopes.arrives(from, to) ? [this.#sent(from, to, message)] : []
    })
  }

  #sent(from: number, to: number, message: EventObject): TraceMessage {
    const id = `m${++this.#messages}`
    const key = contentOf(from, to, message)
    appendTo(this.#inFlight, key, id)
    const { nodes } = this.#model
    return { id, from: nodes[from].id, to: nodes[to].id, type: message.type, event: toJson(message) }
  }

  /** Id of the message that an event takes out of the network. @param stays whether a copy is left there */
  #taken({ from, to, message }: Happening & { type: 'deliver' | 'duplicate' | 'lose' }, stays: boolean): string {
    const key = contentOf(from, to, message)
    const equal = this.#inFlight.get(key) ?? []
    return (stays ? equal[0] : equal.shift()) as string
  }

  #isProgram(node: number): boolean {
    return this.visible.isProgram(this.#model.nodes[node].role)
  }

  #state(local: number): NodeState {
    const state = this.#model.localStates.all[local]
    return { ...nodeStateOf(state), ...(this.#isProgram(state.node) && { context: {} }) }
  }
}

const contentOf = (from: number, to: number, message: EventObject): string =>
  `${from}>${to} ${JSON.stringify(toJson(message))}`

/** Adds a difference from the model as a violation of a property. */
export function addDifference(run: Run, property: string, { event, text }: Difference): void {
  const recorded = run.log.recorded ?? []
  run.violations.push({ property, at: recorded[event].at, text, actions: recorded.slice(0, event + 1) })
}

export function causeOf(run: Run, { property, at, text, actions }: Run['violations'][number], visible: Visible): Cause {
  const trace = traceOf(run, visible, { purpose: 'violation', property, text }, actions?.length)
  const { steps, part } = trace
  const moment = steps.at(-1)?.time ?? at / 1000
  return { count: 1, seeds: [run.seed], seed: run.seed, at: moment, steps: part?.of ?? steps.length, trace }
}
