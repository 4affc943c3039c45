/** Where a handler waits. Lines are in no state, because they depend on paths, so a trace replays the run to find them. */

import { type AsyncTraits, asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import type { Recording } from '../../../../protocols/model/roles/asyncRuntime.js'
import { nodeChanges } from '../../../common/report/trace/changes.js'
import type {
  Change,
  NodeState,
  TraceAction,
  TraceAwait,
  TraceMessage,
  TraceStep,
} from '../../../common/report/trace/trace.js'
import { getOrMake } from '../../../common/util/collections.js'
import { fromJson, toJson } from '../../../common/util/json.js'
import { eventText, valueText } from '../../../common/wording/values.js'
import { positionIn, stackAt } from '../../../engine/code/scripts.js'
import { type LocalEvent, type Model, nodeStateOf } from '../../../engine/semantics/index.js'
import type { Annotations, Annotator, NarratedStep, Narrator } from '../../../engine/traces/narrator.js'
import { placeOf } from '../../../engine/traces/sourcePlaces.js'
import { shownMemoryOf, stacksOf } from '../replay/inspection.js'
import { shownClients, waitSentences } from './clients.js'
import { Requests } from './failedCalls.js'

type Run = Recording & {
  readonly id: number
  readonly open: readonly { readonly at: number; readonly $call?: number }[]
}

const traitsAt = ({ nodes, protocol }: Model, node: number): AsyncTraits | undefined =>
  asyncTraitsOf(protocol.nodes[nodes[node].role].machine)

export const narrator: Narrator = {
  state: shownState,
  changes: shownChanges,
  // An exported trace has a store's locks and transactions in words, and the memory of a handler by its variables.
  reworded(model, local) {
    const { node, context } = model.localStates.all[local]
    const memory = memoryIn(model, local)
    return memory ? { memory: fromJson(memory.now) } : traitsAt(model, node)?.store?.show?.(context as never)
  },
  waits(model, local) {
    const { node, context } = model.localStates.all[local]
    return traitsAt(model, node)?.handler ? waitSentences(model.nodes[node].id, Object(context)) : []
  },
  annotator: (model) => new Awaits(model),
}

/** Follows each call of a handler through a trace, from its `await` to its request, its reply and its timer. */
class Awaits implements Annotator {
  /** By the id of a message, by the number of a call, and by the index in a run's history. */
  readonly #known: Map<string, TraceAwait>
  readonly #requests: Requests

  constructor(
    readonly model: Model,
    earlier?: Awaits,
  ) {
    this.#known = new Map(earlier ? earlier.#known : [])
    this.#requests = new Requests(model, earlier ? earlier.#requests : undefined)
  }

  start(configuration: Int32Array, sent: readonly TraceMessage[]): Pick<TraceStep, 'sent' | 'awaits'> {
    return this.#follow(undefined, configuration, sent)
  }

  step(step: NarratedStep): Annotations {
    const { action, given, was, became, changed, sent, lost } = step
    this.#requests.follow(action, given?.event, lost, step)
    return {
      ...this.#of(action, given?.event),
      ...this.#failed(given, was, became),
      ...this.#follow(was, became, sent),
      ...this.#overlapping(given, was, became),
      ...shownSessions(this.model, changed, became),
      ...waitingAfter(this.model, step),
    }
  }

  updated(step: TraceStep): TraceStep {
    return this.#requests.updated(step)
  }

  fork(model: Model): Awaits {
    return new Awaits(model, this)
  }

  /** The call or sleep that an action is about. @param event what the acting node gets */
  #of(action: TraceAction, event: unknown): Pick<TraceStep, 'awaited'> {
    const { $run, at } = Object(event)
    const timer = action.type === 'timer' ? `${action.node} run ${$run} at ${at}` : ''
    const awaited = this.#known.get('message' in action ? action.message : timer)
    return awaited ? { awaited } : {}
  }

  /** The calls that a timer or a broken connection ends. Call it before `#follow`. */
  #failed(taken: LocalEvent | undefined, was: Int32Array, became: Int32Array): Pick<TraceStep, 'failedCalls'> {
    if (!taken || '$answers' in taken.event || !traitsAt(this.model, taken.node)?.handler) return {}
    const { id: node } = this.model.nodes[taken.node]
    const after = this.#runsIn(became[taken.node])
    const failedCalls = this.#runsIn(was[taken.node]).flatMap(({ id, open, history }) =>
      open.flatMap(({ at }) => {
        const [entry, call] = [history[at], this.#known.get(`${node} run ${id} at ${at}`)]
        const isOpen = after.some((run) => run.id === id && run.open.some((each) => each.at === at))
        if (isOpen || !call || !('method' in entry)) return []
        return this.#requests.failure(call, entry.method, entry.args, taken.event.type === 'callTimeout')
      }),
    )
    return failedCalls.length > 0 ? { failedCalls } : {}
  }

  /**
   * Records the calls and sleeps that begin between two configurations, and links the messages to their calls.
   * @param was `undefined` at the start
   */
  #follow(
    was: Int32Array | undefined,
    became: Int32Array,
    messages: readonly TraceMessage[],
  ): Pick<TraceStep, 'sent' | 'awaits'> {
    const awaits = this.model.nodes.flatMap((_, node) => this.#begin(node, was?.[node], became[node]))
    const sent = messages.map((message) => {
      const { id, from, to, type, event } = message
      const { $call, $answers, args } = Object(event)
      const key = $answers === undefined ? `${from} call ${$call ?? unnumbered(type, args)}` : `${to} call ${$answers}`
      const awaited = this.#known.get(key)
      if (awaited) this.#known.set(id, awaited)
      if (awaited && $answers === undefined) this.#requests.add(message, awaited)
      if (!awaited) return message
      const statement = $answers === undefined && this.#storeAt(to)?.statement?.(type, args ?? [])
      return { ...message, awaited, ...(statement && { statement }) }
    })
    return { sent, ...(awaits.length > 0 && { awaits }) }
  }

  #begin(index: number, was: number | undefined, became: number): TraceAwait[] {
    const handler = was !== became && traitsAt(this.model, index)?.handler
    if (!handler) return []
    const node = this.model.nodes[index].id
    const before = was === undefined ? [] : this.#runsIn(was)
    return this.#runsIn(became).flatMap((run) => {
      const known = before.find(({ id }) => id === run.id)?.history.length ?? 0
      const begun = run.open.filter(({ at }) => at >= known)
      const stacks =
        begun.length > 0 ? stacksOf(handler, run, node, this.model.localStates.all[became].context as never) : undefined
      return begun.map(({ at, $call }) => {
        const entry = run.history[at]
        // A client may call when none of the author's functions is on the stack, as for the commit of a transaction.
        const place = placeOf(stacks?.get(at)) ?? placeOf(stackAt(positionIn(handler.run)))
        const call = 'method' in entry ? `${entry.service}.${entry.method}` : (Object(entry).waitsFor ?? 'sleep')
        const found: TraceAwait = {
          node,
          run: run.id,
          call,
          ...(place && { place }),
        }
        this.#known.set(`${node} run ${run.id} at ${at}`, found)
        if ('method' in entry)
          this.#known.set(`${node} call ${$call ?? unnumbered(entry.method, toJson(entry.args))}`, found)
        return found
      })
    })
  }

  /** A run that waits for a promise of another makes no call by which a trace could know of it. */
  #overlapping(taken: LocalEvent | undefined, was: Int32Array, became: Int32Array): Pick<TraceStep, 'runs'> {
    if (!taken || !traitsAt(this.model, taken.node)?.handler) return {}
    const [before, runs] = [was, became].map((locals) => this.#runsIn(locals[taken.node]).map(({ id }) => id))
    return Math.max(before.length, runs.length) > 1 ? { runs } : {}
  }

  #storeAt(node: string): AsyncTraits['store'] {
    const index = this.model.nodes.findIndex(({ id }) => id === node)
    return traitsAt(this.model, index)?.store
  }

  #runsIn(local: number): readonly Run[] {
    const { node, context } = this.model.localStates.all[local]
    return (traitsAt(this.model, node)?.handler && Object(context).runs) ?? []
  }
}

/** A call that is going to fail has no number, so it is known by what it asks. */
const unnumbered = (method: string, args: unknown = []): string => `${method} ${valueText(args)}`

/** A local state without the bookkeeping of handlers and services, which repeats the messages of the trace. */
function shownState(model: Model, local: number): NodeState {
  const state = nodeStateOf(model.localStates.all[local])
  const traits = traitsAt(model, model.localStates.all[local].node)
  if (!traits) return state
  const { waitingCalls: _, ...context } = Object(state.context)
  for (const key of [...(traits.internalKeys ?? []), '$lapses']) delete context[key]
  const show = traits.handler ? shownClients : traits.store?.show
  const shown = show?.(model.localStates.all[local].context as never) ?? {}
  const memory = memoryIn(model, local)
  return { ...state, context: { ...context, ...Object(toJson(shown)), ...(memory && { memory: memory.now }) } }
}

const memories = new WeakMap<object, ReturnType<typeof shownMemoryOf>>()

/** What a trace shows of the memory of a handler. */
function memoryIn(model: Model, local: number): ReturnType<typeof shownMemoryOf> {
  const { node, context } = model.localStates.all[local]
  const handler = traitsAt(model, node)?.handler
  if (!handler || !Object(context).memory) return undefined
  const show = () => shownMemoryOf(handler, model.nodes[node].id, context as never)
  return getOrMake(memories, model.localStates.all[local], show)
}

/** The sessions of the databases among some nodes. */
function shownSessions(model: Model, nodes: readonly number[], locals: Int32Array): Pick<TraceStep, 'sessions'> {
  const entries = nodes.flatMap((node) => {
    const { up, context } = model.localStates.all[locals[node]]
    const sessionsIn = traitsAt(model, node)?.store?.sessions
    if (!sessionsIn) return []
    // The order of a Set may depend on which thread has found the state.
    const sessions = up ? sessionsIn(context as never).sort((a, b) => (String(a.name) < String(b.name) ? -1 : 1)) : []
    // A name is a part of the state, which a report must not hold.
    return [[model.nodes[node].id, toJson(sessions) as never] as const]
  })
  return entries.length > 0 ? { sessions: Object.fromEntries(entries) } : {}
}

const waitingIn = (model: Model, local: number): readonly { readonly from?: string; readonly type: string }[] =>
  Object(model.localStates.all[local].context).waitingCalls ?? []

function waitingAfter(model: Model, { changed, was, became }: NarratedStep): Pick<TraceStep, 'waitingCalls'> {
  const entries = changed.flatMap((node) => {
    const [before, after] = [was, became].map((locals) => waitingIn(model, locals[node]))
    if (!traitsAt(model, node)?.service || before.length + after.length === 0) return []
    return [[model.nodes[node].id, after.flatMap(({ from, type }) => (from ? { from, type } : []))] as const]
  })
  return entries.length > 0 ? { waitingCalls: Object.fromEntries(entries) } : {}
}

/** The changes between two local states. Calls that begin or cease to wait at a service are written as calls. */
function shownChanges(model: Model, was: number, became: number): Change[] {
  // A variable that a state does not show has its first value.
  const first = { ...memoryIn(model, was)?.first, ...memoryIn(model, became)?.first }
  const [before, after] = [was, became].map((local): NodeState => {
    const { node } = model.localStates.all[local]
    const state = shownState(model, local)
    if (Object.keys(first).length > 0)
      return { ...state, context: { ...Object(state.context), memory: { ...first, ...memoryIn(model, local)?.now } } }
    if (!traitsAt(model, node)?.service) return state
    const waiting = waitingIn(model, local).map(({ from = 'outside', ...call }) => `${from}'s ${eventText(call)}`)
    return { ...state, context: { ...Object(state.context), 'waiting calls': waiting.join(', ') || 'none' } }
  })
  return nodeChanges(before, after)
}
