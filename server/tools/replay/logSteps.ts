/**
 * Converts the entries of a system's log to protocol steps and client operations, and translates their names. An entry
 * that is not in the step format of `replay` goes through the option `entry`; without that option, its step is guessed
 * from its text.
 */
import type { AnyStateMachine, EventFromLogic, StateValue } from 'xstate'
import {
  type EventPattern,
  type Machines,
  ProtocolError,
  type RunStep,
  runStepKinds,
} from '../../../protocols/model/index.js'
import { kindsWithEvent } from '../../common/report/actionKinds.js'
import type { LogEntry, OperationEvent, SystemLog } from '../../common/report/log.js'
import { fromJson } from '../../common/util/json.js'
import { nodeKeys } from '../../engine/following/index.js'
import type { HistoryEvent } from '../../engine/history/index.js'
import type { Model } from '../../engine/semantics/index.js'
import type { LoggedEvent } from './loggedOperations.js'

/** An entry that means nothing in the protocol. The advice says how an option of `conforms` can translate it. */
export class UntranslatedEntry extends ProtocolError {
  constructor(
    readonly problem: string,
    advice: string,
  ) {
    super(`${problem} ${advice}`)
  }
}

/** A protocol step that a log records, with its location in the log. */
export interface LoggedStep {
  readonly step: RunStep
  /** Place in the log, such as `line 7`. */
  readonly place: string
  /** Its index, if it is from a list that an author has written. */
  readonly index?: number
  /** Indices of the steps that happened before this one, whatever their order in the log. */
  readonly causes?: readonly number[]
}

type TranslatedLog = Pick<SystemLog, 'file' | 'entries'>

/** The protocol steps and client operations that a log records. */
export interface LogContent {
  readonly steps: readonly LoggedStep[]
  /** Calls and answers of operations. */
  readonly events: readonly LoggedEvent[]
}

/** Content of a list of entries, which an author has written. */
export function contentOfList(facts: readonly LoggedFact[]): LogContent {
  const placed = facts.map((fact, index) => ({ fact, place: `step ${index + 1}` }))
  return {
    steps: placed.flatMap(({ fact, place }, index) => (isEvent(fact) ? [] : [{ step: fact, place, index }])),
    events: placed.flatMap(({ fact, place }) => (isEvent(fact) ? [{ event: fact, place }] : [])),
  }
}

/** Is this the call or the answer of an operation? If not, it is a step. */
const isEvent = (fact: LoggedFact): fact is HistoryEvent => 'process' in fact && 'type' in fact

/**
 * @param isKnown true for an already processed entry, included only because others refer to it. Default: never.
 * @throws ProtocolError if an entry means nothing to the protocol, or names a node that the protocol does not have
 */
export function contentOfLog(
  log: TranslatedLog,
  model: Model,
  { names = {}, entry: asked }: LogReading,
  isKnown: (entry: LogEntry) => boolean = () => false,
): LogContent {
  const translate = new Translation(log, model, names)
  const steps: LoggedStep[] = []
  const events: LoggedEvent[] = []
  /**
   * For each entry, the steps that must precede any entry that it causes: its own step or, if it has none, the steps of
   * its causes.
   */
  const after: (readonly number[])[] = []
  /** By host: the predecessors of log entries that map to no step. The host's next step inherits them. */
  const left = new Map<string, readonly number[]>()
  const lastOf = new Map<string, number>()
  for (const entry of log.entries) {
    const { place, host } = entry
    if (isKnown(entry)) {
      after.push([])
      continue
    }
    const facts = factsOf(entry, asked ?? ((unknown) => guessed(unknown, log, translate)))
    for (const fact of facts) if (isEvent(fact)) events.push({ event: fact, place })
    const own = facts.filter((fact) => !isEvent(fact)) as RunStep[]
    const causes = [...new Set([...(left.get(host) ?? []), ...entry.causes.flatMap((cause) => after[cause])])]
    if (own.length > 0) {
      left.delete(host)
      for (const step of own)
        steps.push({ step: translate.step(step, place), place, ...(causes.length > 0 && { causes }) })
      after.push([steps.length - 1])
      lastOf.set(host, steps.length - 1)
    } else {
      left.set(host, causes)
      const last = lastOf.get(host)
      after.push(last === undefined ? causes : [...causes, last])
    }
  }
  return { steps, events }
}

function factsOf(entry: LogEntry, asked: NonNullable<LogReading['entry']>): readonly LoggedFact[] {
  if (entry.step) return [wordsOf(entry.step)]
  if (entry.operations) return entry.operations.map(eventOf)
  const found = asked(entry)
  return found === undefined ? [] : ([found].flat() as LoggedFact[])
}

const eventOf = (event: OperationEvent): HistoryEvent =>
  event.type === 'invoke'
    ? { ...event, operation: fromJson(event.operation) }
    : { ...event, ...(event.result !== undefined && { result: fromJson(event.result) }) }

const words: ReadonlySet<string> = new Set([...runStepKinds, 'seen', 'at', 'to', 'from', 'chosen', 'state', 'context'])

const wordsOf = (step: NonNullable<LogEntry['step']>): RunStep =>
  Object.fromEntries(
    Object.entries(step).flatMap(([word, value]) => (words.has(word) ? [[word, fromJson(value)]] : [])),
  ) as unknown as RunStep

/** Makes a step from the text of an entry: a message that the host received, a timer, or a state of the host. */
function guessed(entry: LogEntry, log: TranslatedLog, translate: Translation): RunStep {
  const { host, text, seen, causes, place } = entry
  const { state, context } = seen[host] ?? {}
  const after = {
    ...(state !== undefined && { state: fromJson(state) as StateValue }),
    ...(context !== undefined && { context: fromJson(context) as { [key: string]: unknown } }),
  }
  const [cause] = causes
  if (cause !== undefined && translate.knowsMessage(text))
    return { deliver: text, to: host, from: log.entries[cause].host, ...after }
  if (translate.knowsTimer(text)) return { timer: text, at: host, ...after }
  if (Object.keys(after).length > 0) return { at: host, ...after }
  throw new UntranslatedEntry(
    `${log.file}, ${place}: it is unclear what “${text}”${host && ` of ${host}`} means in the protocol.`,
    `Translate it into a step, or into undefined to skip it: conforms(protocol, log, { entry: (entry) => entry.text === ${JSON.stringify(text)} ? { at: entry.host } : undefined }).`,
  )
}

/** Translates the log's names into the protocol's. */
class Translation {
  readonly #log: TranslatedLog
  readonly #model: Model
  readonly #nodes: Names
  readonly #messages: Names
  readonly #timers: Names
  readonly #states: Names

  constructor(log: TranslatedLog, model: Model, { nodes, messages, timers, states }: LogNames) {
    this.#log = log
    this.#model = model
    const machines = Object.values(model.protocol.nodes).map(({ machine }) => machine)
    const inputs = model.inputs.map(({ event }) => event.type)
    this.#nodes = new Names(
      model.nodes.map(({ id }) => id),
      nodes,
    )
    this.#messages = new Names([...machines.flatMap(({ events }) => events as string[]), ...inputs], messages)
    this.#timers = new Names(
      machines.flatMap(({ implementations }) => Object.keys(implementations.delays ?? {})),
      timers,
    )
    this.#states = new Names(machines.flatMap(statesOf), states)
  }

  knowsMessage = (theirs: string): boolean => this.#messages.ours(theirs) !== undefined
  knowsTimer = (theirs: string): boolean => this.#timers.ours(theirs) !== undefined

  step(step: RunStep, place: string): RunStep {
    const node = (theirs: unknown) => this.#node(theirs, place)
    const translated = Object.entries(step).map(([word, value]) => {
      if (nodeKeys.includes(word)) return [word, value === undefined ? undefined : node(value)]
      if (kindsWithEvent.some((kind) => kind === word)) return [word, this.#event(value as EventPattern)]
      if (word === 'partition') return [word, (value as readonly (readonly string[])[]).map((link) => link.map(node))]
      if (word === 'disconnect') return [word, (value as readonly string[]).map(node)]
      if (word === 'timer') return [word, this.#timers.ours(value as string) ?? value]
      return [word, word === 'state' ? this.#state(value as StateValue) : value]
    })
    return Object.fromEntries(translated) as RunStep
  }

  #node(theirs: unknown, place: string): string {
    const found = typeof theirs === 'string' ? this.#nodes.ours(theirs) : undefined
    if (found !== undefined) return found
    const { nodes, protocol } = this.#model
    const ids = nodes.map(({ id }) => id)
    throw new UntranslatedEntry(
      `${this.#log.file}, ${place}: ${JSON.stringify(theirs)} is not a node of "${protocol.name}"; there are ${ids.join(', ')}.`,
      `Say which node it is: conforms(protocol, log, { names: { nodes: { ${JSON.stringify(theirs)}: '${ids[0]}' } } }).`,
    )
  }

  #event(pattern: EventPattern): EventPattern {
    if (typeof pattern === 'string') return this.#messages.ours(pattern) ?? pattern
    return { ...pattern, type: this.#messages.ours(pattern.type) ?? pattern.type }
  }

  #state(value: StateValue): StateValue {
    if (typeof value === 'string') return this.#states.ours(value) ?? value
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [this.#states.ours(key) ?? key, inner && this.#state(inner)]),
    )
  }
}

/** Names of one kind, such as nodes or messages. */
class Names {
  readonly #own: ReadonlySet<string>
  readonly #translations: ReadonlyMap<string, string>
  readonly #similar: ReadonlyMap<string, string>

  constructor(ours: readonly string[], translations: { readonly [theirs: string]: string } = {}) {
    this.#own = new Set(ours)
    this.#translations = new Map(Object.entries(translations))
    this.#similar = new Map([...ours].reverse().map((name) => [plain(name), name]))
  }

  ours = (theirs: string): string | undefined =>
    this.#translations.get(theirs) ?? (this.#own.has(theirs) ? theirs : this.#similar.get(plain(theirs)))
}

const plain = (name: string): string => name.toLowerCase().replace(/[-_.\s]/g, '')

function statesOf(machine: AnyStateMachine): string[] {
  const below = (node: { readonly states: object }): string[] =>
    Object.entries(node.states).flatMap(([key, inner]) => [key, ...below(inner)])
  return below(machine.root)
}

// Options that say how to understand the log of a system.

/**
 * Maps the log's names to the protocol's. Names that differ only in upper and lower case or in `-`, `_`, `.` and spaces
 * need no entry.
 */
export interface LogNames<R extends Machines = Machines> {
  /** Nodes. @example { '10.0.0.1:7000': 'server1' } */
  readonly nodes?: { readonly [theirs: string]: `${keyof R & string}${number}` }
  /** Types of messages and inputs. @example { RequestVoteRPC: 'requestVote' } */
  readonly messages?: { readonly [theirs: string]: EventFromLogic<R[keyof R]>['type'] }
  readonly timers?: { readonly [theirs: string]: string }
  /** States. @example { LEADING: 'leader' } */
  readonly states?: { readonly [theirs: string]: string }
}

/** What an entry of a log says: a step of the protocol, or the call or the answer of a client's operation. */
export type LoggedFact = RunStep | HistoryEvent

/** How to read the entries of a log. */
export interface LogReading<R extends Machines = Machines> {
  readonly names?: LogNames<R>
  /**
   * Translates an entry that is not in the step format of `replay` into a step, into the invocation or response of an
   * operation, or into a list of them. Return `undefined` if the protocol knows nothing of the entry. A step may use
   * the log's own names.
   *
   * @example (entry) => entry.text === 'became leader' ? { at: entry.host, state: 'leader' } : undefined
   */
  readonly entry?: (entry: LogEntry) => LoggedFact | readonly LoggedFact[] | undefined
}
