/**
 * Replays a counterexample: follows the chain of predecessors and takes each step again, forward, in the
 * machines. Each step must arrive at the state that the search found. If it does not, a machine depends on more
 * than its state and the event. The functions here need `pure`, and yield often.
 */

import { omit } from 'es-toolkit'
import { type Action, ProtocolError } from '../../../protocols/model/index.js'
import { nodeAction } from '../../common/report/trace/actions.js'
import { changesBetween } from '../../common/report/trace/changes.js'
import type { Trace, TraceStep, WatcherState } from '../../common/report/trace/trace.js'
import { number, plural } from '../../common/util/amounts.js'
import { toJson } from '../../common/util/json.js'
import { sourceUnlessJson } from '../../common/wording/expressions.js'
import { chosenText, copyStays, stepText } from '../../common/wording/steps.js'
import { awaitsText, shownChoices } from '../../common/wording/trace/awaits.js'
import { eventText, valueText } from '../../common/wording/values.js'
import { type Hurriable, pure, unlessLate } from '../confinement/index.js'
import { areEqual } from '../interning/index.js'
import { prefixRunsByEnd, propertyOf, type ReplayableStates } from '../properties/index.js'
import { ContentOrder, type FairViolation, type Finding, pathTo, type Search, type ShownRun } from '../search/index.js'
import {
  ActionKind,
  actionOf,
  actorOf,
  type CodedAction,
  chosenAtStart,
  chosenIn,
  copyInto,
  type Failure,
  findStep,
  indexIn,
  isAboutMessage,
  isAboutNode,
  isDownForever,
  loadedVectors,
  localEventOf,
  type Model,
  prefixOf,
  type StateVectors,
  type Step,
  Successors,
  transitionId,
  transitionText,
  Views,
  vectorsOf,
} from '../semantics/index.js'
import { withBlame } from './blame/blame.js'
import { datedStep } from './datedStep.js'
import { coneOf } from './explain/cone.js'
import { explanationOf } from './explain/explanation.js'
import { isMinimal } from './explain/minimise.js'
import { naturalOrder } from './explain/naturalOrder.js'
import { maxReorderedSteps, tryOrders } from './explain/orderTrials.js'
import { type Replayed, stutter } from './explain/replayed.js'
import { failureIn, located } from './failure.js'
import { judgedHistory, type TraceObservation } from './judgedHistory.js'
import { MessagesInFlight, payloadOf } from './messagesInFlight.js'
import { type Annotations, type Annotator, type Narrator, narratorOf } from './narrator.js'
import { lanesOf } from './outline.js'
import { Pictures } from './pictures.js'
import { withReason } from './reason/reason.js'
import { lostText, type ShownAction, shownAction, shownInput, shownTimer, withCause } from './shownActions.js'
import { withSlice } from './slice/withSlice.js'
import { lassoStall, type Stall, untilFirstRound } from './stall/stall.js'
import { clockChange, clocksIn, clocksText, relatedChoices, startText } from './stateTexts.js'
import { withStuckMessages } from './stuckMessages.js'
import { isUnexplained } from './unexplained.js'

/** A trace that is late shows only this many of its last steps. */
const stepsWhenLate = 50
/** A longer trace is cut even if it is written by then, because printing it would take too long. */
const maxStepsWhenLate = 2000
/** Number of steps that the machines repeat at each end of a run. In between it is one in 16, as in a large search. */
const repeatedAtEnds = 1000

/** A step from a stored state. It needs an action, or the state to which it leads, or both. */
interface Move {
  readonly from: number
  readonly action?: CodedAction
  readonly to?: number
}

const movesAlong = (path: readonly number[]): Move[] => path.slice(1).map((to, index) => ({ from: path[index], to }))
const withoutTargets = (steps: readonly Move[]): Move[] => steps.map(({ from, action }) => ({ from, action }))

/**
 * Trace of a finding.
 *
 * @param text one sentence that says what the last state shows
 * @param shown run to take; `undefined` for the run by which the search reached the state
 */
export function traceOf(
  searched: Search,
  found: Finding,
  purpose: Trace['purpose'],
  text: string,
  shown: ShownRun | undefined,
): Hurriable<Trace> {
  // If the limit on messages in flight cut off some runs, one of them may be shorter than this trace.
  const mayBeShortest = searched.result.counts.cutByInFlight === 0
  return traceOfRun(shown ?? pure(() => searched.runTo(found)), purpose, text, mayBeShortest)
}

export function* traceOfRun(
  shown: ShownRun,
  purpose: Trace['purpose'],
  text: string,
  mayBeShortest = true,
): Hurriable<Trace> {
  const { run: search, finding } = shown
  const minimal = isMinimal(shown) ? shown : undefined
  const replay = new Replay(search, finding.property)
  const path = minimal?.steps.map(({ from }) => from) ?? pathTo(search.states, finding.state)
  const initial = replay.initial(path[0])
  const last = finding.last ? [{ from: finding.state, action: finding.last }] : []
  const moves = minimal ? withoutTargets(minimal.steps) : [...movesAlong(path), ...last]
  const found = yield* purpose === 'violation' ? replay.inNaturalOrder(moves, path.length - 1) : replay.follow(moves)
  const replayed: Trace = {
    purpose,
    property: finding.property,
    text,
    shortest: search.shortest && mayBeShortest,
    ...(minimal && { least: { faults: minimal.faults, nodes: minimal.nodes } }),
    ...lanesOf(search.model.protocol),
    initial,
    steps: [...replay.given, ...found],
  }
  if (found.length < moves.length) return yield* endOf(replay, replayed, moves.slice(found.length))
  const plain = withHistory(replay, replayed)
  const trace = yield* explained(replay, { ...plain, text: plain.text + clocksText(search.model, replay.states) })
  if (moves.length > maxStepsWhenLate && (yield)) {
    replay.states.length -= stepsWhenLate
    const begun = { ...replayed, steps: replayed.steps.slice(0, -stepsWhenLate) }
    return yield* endOf(replay, begun, moves.slice(-stepsWhenLate))
  }
  const { explanation } = trace
  const { decidedBy, judges } = propertyOf(search.model.protocol, finding.property)!
  // Find the part of the text that merely says whether the property is true: all of it for a state or step, the last
  // clause for a deadlock.
  const clause = decidedBy === 'deadlock' && judges && `“${finding.property}” is false.`
  const details = decidedBy === 'state' || decidedBy === 'step' ? text : clause
  return explanation && details ? { ...trace, explanation: { ...explanation, details } } : trace
}

/**
 * Trace of a path that violates a liveness property.
 *
 * @param text one sentence that says how the path violates the property
 * @param shortest whether no other path has fewer steps before its loop
 * @throws ProtocolError if the loop does not return to its first state
 */
export function* lassoTraceOf(
  search: Search,
  { property, instance, stem, loop, least, run, recurrence }: FairViolation,
  text: string,
  shortest: boolean,
): Hurriable<Trace> {
  const replay = new Replay(run ?? search, property)
  replay.instance = instance
  const { trace: before, left } = yield* replayStem(replay, { stem, least }, text, shortest, true)
  const start = replay.messages.now()
  const round = left.length > 0 ? [] : yield* replay.follow(loop)
  const trace = { ...before, steps: [...before.steps, ...round] }
  const rest = [...left, ...loop.slice(round.length)]
  const changes = round.flatMap((step) => Object.values(step.changes).flat())
  const isRaised = (key: string) => rest.length > 0 || changes.some(({ path }) => path.split(/\W/).includes(key))
  const keys = recurrence?.rising?.keys ?? search.model.protocol.growing?.keys.filter(isRaised) ?? []
  const raised = keys.length > 0 && { raised: keys }
  if (rest.length > 0) return { ...(yield* endOf(replay, trace, rest)), ...raised }
  const repeated = closedLoop(replay, start, { stem, loop, recurrence })
  const lasso = withHistory(replay, { ...trace, ...raised, ...repeated })
  return yield* explained(replay, lasso, (reasoned) => lassoStall(reasoned, repeated.loop))
}

type Lasso = Pick<FairViolation, 'stem' | 'loop'> & { readonly recurrence?: FairViolation['recurrence'] }

/**
 * The fields of a trace that describe the loop which a replay has just taken.
 *
 * @param start the messages that were in flight before the loop
 * @throws ProtocolError if the loop does not return to its first state
 */
function closedLoop(
  replay: Replay,
  start: ReturnType<MessagesInFlight['now']>,
  { stem, loop, recurrence }: Lasso,
): Pick<Trace, 'deadLetters' | 'renewed'> & { readonly loop: number } {
  const { model, messages } = replay
  const states = replay.states.slice(-loop.length - 1)
  const staysDown = (node: number) => states.every(({ locals }) => isDownForever(model, locals[node]))
  const mayPileUp = (node: number) => recurrence?.backlogs.includes(node) ?? staysDown(node)
  const renewed = messages.renewed(start, mayPileUp, recurrence?.rising?.numbers)
  // With dead letters, the loop ends in another state, whose messages have just been compared.
  const returns = loop.at(-1)?.to === stem.at(-1) || areEqual(states[0].locals, states[loop.length].locals)
  if (!renewed || !(returns || recurrence?.rising))
    throw new ProtocolError(`"${model.protocol.name}": the loop of the counterexample does not close.`)
  return {
    ...(messages.now().flat().length > start.flat().length && { deadLetters: true }),
    loop: replay.given.length + stem.length - 1,
    ...(Object.keys(renewed).length > 0 && { renewed }),
  }
}

/**
 * Trace of a violation that has only its steps: it claims neither to be short, nor to know a cause.
 *
 * @param lasso the path of which the run is a copy, if it ends in a loop
 */
export function* bareTraceOf(
  search: ReplayableStates,
  property: string,
  { start, steps: moves }: { readonly start: number; readonly steps: readonly Move[] },
  text: string,
  lasso?: FairViolation,
): Generator<undefined, Trace> {
  const replay = new Replay(search, property)
  replay.instance = lasso?.instance
  const initial = replay.initial(start)
  const steps = [...replay.given]
  let beforeLoop = replay.messages.now()
  for (const [index, move] of moves.entries()) {
    steps.push(replay.move(move, false))
    if (index + 2 === lasso?.stem.length) beforeLoop = replay.messages.now()
    yield
  }
  const raised = lasso?.recurrence?.rising?.keys
  const run = { ...lanesOf(search.model.protocol), initial, steps, ...(raised?.length && { raised }) }
  const trace: Trace = { purpose: 'violation', property, text, shortest: false, ...run }
  return withGivenSteps(replay, withHistory(replay, { ...trace, ...(lasso && closedLoop(replay, beforeLoop, lasso)) }))
}

/** Trace of a run that violates `alwaysPossible`. For the parameters, see {@link lassoTraceOf}. */
export function* trapTraceOf(
  search: Search,
  property: string,
  run: Stem,
  text: string,
  shortest: boolean,
): Hurriable<Trace> {
  const replay = new Replay(run.run ?? search, property)
  replay.instance = run.instance
  const { trace, left } = yield* replayStem(replay, run, text, shortest)
  const trapped: Trace = { ...trace, trap: true }
  return yield* left.length > 0 ? endOf(replay, trapped, left) : explained(replay, trapped)
}

/**
 * Trace of a run that decides nothing.
 *
 * @param stuckAfter the step after which it may be stuck. It then ends with the first round of what it keeps doing.
 */
export function* plainTraceOf(
  search: ReplayableStates,
  property: string,
  stem: readonly number[],
  text: string,
  stuckAfter?: number,
): Hurriable<Trace> {
  const replay = new Replay(search, property)
  const { trace, left } = yield* replayStem(replay, { stem }, text, false)
  if (left.length > 0) return yield* endOf(replay, trace, left)
  if (stuckAfter === undefined) return withGivenSteps(replay, trace)
  const { trace: cut, stall } = untilFirstRound(trace, replay.given.length + stuckAfter)
  return withGivenSteps(replay, yield* withSlice(cut, replay, stall))
}

type Stem = Pick<FairViolation, 'stem' | 'least' | 'run'> & Pick<Replayed, 'instance'>

/** @returns `left`: the moves that it was too late for */
function* replayStem(
  replay: Replay,
  { stem, least }: Stem,
  text: string,
  shortest: boolean,
  isOfLasso = false,
): Hurriable<{ readonly trace: Trace; readonly left: readonly Move[] }> {
  const initial = replay.initial(least?.states[0] ?? stem[0])
  const moves = least ? withoutTargets(least.steps) : movesAlong(stem)
  const steps = yield* isOfLasso
    ? replay.inNaturalOrder(moves, (least?.states ?? stem).length - 1)
    : replay.follow(moves)
  const known = shortest && least && { least: { faults: least.faults, nodes: least.nodes } }
  const trace: Trace = {
    purpose: 'violation',
    property: replay.property,
    text,
    shortest,
    ...known,
    ...lanesOf(replay.model.protocol),
    initial,
    steps: [...replay.given, ...steps],
  }
  return { trace, left: moves.slice(steps.length) }
}

/**
 * Only the end of a trace that is late. All its moves are still taken, since only that shows that the run is real.
 *
 * @param begun has the steps before the moves
 */
function* endOf(replay: Replay, begun: Trace, moves: readonly Move[]): Hurriable<Trace> {
  for (const move of moves.slice(0, -stepsWhenLate)) yield replay.pass(move)
  const end = new Replay(replay.search, replay.property)
  end.instance = replay.instance
  const initial = end.resume(replay.states.at(-1)!)
  const steps = moves.slice(-stepsWhenLate).map((move) => end.move(move, false))
  const of = begun.steps.length + moves.length
  const text = `${begun.text} Of ${plural(of, 'step')} the last ${number(steps.length)} are shown.`
  return { ...omit(begun, ['least']), text, shortest: false, initial, steps, part: { before: of - steps.length, of } }
}

/** The trace with its operations and their verdict, if its property is a consistency model. */
export function withHistory({ model, property, observed }: Replay, trace: Trace): Trace {
  const { text = trace.text, operations, cycle } = judgedHistory(model, property, observed, trace.loop) ?? {}
  return { ...trace, text, ...(operations && { operations }), ...(cycle && { cycle }) }
}

/**
 * The trace with its causal cone, explanation, reason, and the deviations and data that decide it, if time allows.
 * These name steps by their numbers, also within sentences, so no step may be added or removed afterwards.
 */
export function* explained(replay: Replay, trace: Trace, stallOf?: StallOf): Hurriable<Trace> {
  const result = (yield* unlessLate(withExplanations(replay, trace, stallOf))) ?? trace
  const start = replay.startText(relatedChoices(result))
  return withGivenSteps(replay, start ? { ...result, text: `${result.text} ${start}` } : result)
}

/** A stall depends on what the property reads, which only the reason finds. */
type StallOf = (reasoned: Trace) => Stall | undefined

function* withExplanations(replay: Replay, trace: Trace, stallOf?: StallOf): Generator<undefined, Trace> {
  const reasoned = replay.withReason(
    isUnexplained(replay.model.protocol) ? trace : yield* withExperiments(replay, trace),
  )
  yield
  return yield* withSlice(reasoned, replay, stallOf?.(reasoned))
}

function* withExperiments(replay: Replay, trace: Trace): Generator<undefined, Trace> {
  const { inside, ...cone } = yield* coneOf(trace, replay)
  const steps = trace.steps.map((step, index) => ({ ...step, inCone: inside.has(index) }))
  yield
  const explanation = explanationOf(trace, replay)
  yield
  return yield* withBlame({ ...trace, steps, cone, ...(explanation && { explanation }) }, replay)
}

/** A search has only chosen the steps after the prefix, so a run without the prefix may be smaller. */
function withGivenSteps({ model, given }: Replay, trace: Trace): Trace {
  const prefix = prefixOf(model.protocol)
  if (!prefix) return trace
  const { least: _, ...rest } = trace
  return { ...rest, shortest: false, given: given.length, ...(prefix.hasOwnTick && { tick: model.clock!.tick }) }
}

export class Replay implements Replayed {
  /** Events that the nodes emitted, in order. */
  readonly observed: TraceObservation[]
  readonly states: StateVectors[]
  readonly actions: (Action | undefined)[]
  readonly coded: CodedAction[]
  readonly model: Model
  readonly messages: MessagesInFlight
  readonly views: Views
  readonly pictures: Pictures
  instance: number | undefined
  /** The steps of the prefix, which {@link initial} has taken. */
  given: readonly TraceStep[] = []
  /** The index of each node's input; `undefined` if the trace need not say in which initial state it begins. */
  #inputs: readonly number[] | undefined
  readonly #narrator: Narrator
  readonly #annotator: Annotator | undefined
  /** The most recent failure of each node, by node index. Lazy, because finding its place may be slow. */
  readonly #failures: ((() => Failure) | undefined)[]

  /** @param earlier replay of the same search from whose last state this one continues; it is not changed */
  constructor(
    readonly search: ReplayableStates,
    readonly property: string,
    earlier?: Replay,
  ) {
    this.model = search.model
    this.observed = [...(earlier?.observed ?? [])]
    this.states = [...(earlier?.states ?? [])]
    this.actions = [...(earlier?.actions ?? [])]
    this.coded = [...(earlier?.coded ?? [])]
    this.messages = new MessagesInFlight(search.model, earlier?.messages)
    this.#narrator = narratorOf(search.model)
    this.#annotator = earlier ? earlier.#annotator?.fork(search.model) : this.#narrator.annotator?.(search.model)
    this.views = earlier?.views ?? new Views(search.model)
    this.pictures = new Pictures(search.model.protocol, earlier?.pictures)
    this.#failures = earlier ? [...earlier.#failures] : []
  }

  /**
   * Adds the reason to a trace. If a node has failed in the last state, adds its error too, because an error often
   * explains the violation of other properties.
   */
  withReason(replayed: Trace): Trace {
    const steps = replayed.steps.map((step) => this.#annotator?.updated(step) ?? step)
    const trace = withStuckMessages({ ...replayed, steps }, this)
    const { locals, network } = this.states[this.states.length - 1]
    const mayHaveFailed = trace.purpose === 'violation' && this.#failures.length > 0
    const failure =
      mayHaveFailed &&
      failureIn(this.model, this.property, this.views.of(locals, network), (node) => this.#failures[node]?.())
    if (!failure) return withReason(trace, this, undefined)
    const isAboutErrors = propertyOf(this.model.protocol, this.property)?.kind === 'noUnhandledError'
    const text = isAboutErrors ? failure.text : `${trace.text} ${failure.text}`
    return withReason({ ...trace, ...failure, text }, this, failure.text)
  }

  /** Sentence about the initial state; empty if the protocol has only one. */
  startText(chosen: Trace['initial']['chosen']): string {
    return this.#inputs ? startText(this.model, this.#inputs, chosen) : ''
  }

  /** @param state number of the initial state in which the trace begins, or in which its prefix ends */
  initial(state = 0): Trace['initial'] {
    const { localStates, prefixRuns } = this.model
    const successors = new Successors(this.model)
    const stored = vectorsOf(this.search, state)
    const prefix = prefixRunsByEnd(this.search, this.property, this.instance).get(state)
    const { start, steps } = prefix
      ? { start: prefix.start, steps: successors.initialise(prefixRuns!.indexOf(prefix)) }
      : successors.initialiseAt(
          () => areEqual(successors.configuration, stored.locals) && areEqual(successors.network, stored.network),
        )
    const load = (index: number) => prefix && copyInto(this.search.successors, prefix.states[index])
    load(0)
    const first = loadedVectors(this.search)
    const chosen = chosenAtStart(this.model, steps)
    // A simulation describes its own initial state.
    this.#inputs = localStates.isSampled ? undefined : this.model.starts.inputs(start)
    for (const [node, step] of steps.entries()) this.#record(step, node)
    const sent = steps.flatMap((step) => this.messages.send(step))
    const initial = this.#begin(first, { sent, ...(chosen && { chosen }) })
    this.given = prefix?.actions.map((action, index) => this.#take(() => load(index), action)) ?? []
    const { areSeveral, areTooMany } = this.model.starts
    return { ...initial, ...(areSeveral && { isOneOfSeveral: true }), ...(areTooMany && { isOneOfTooMany: true }) }
  }

  /** As {@link initial}, for a trace that begins in the middle of a run, with messages in flight. */
  resume(first: StateVectors): Trace['initial'] {
    return this.#begin(first, { sent: this.messages.resume(first.network) })
  }

  #begin(first: StateVectors, start: Pick<Trace['initial'], 'sent' | 'chosen'>): Trace['initial'] {
    const { nodes } = this.model
    this.states.push(first)
    const watcher = this.#watcher(first)
    return {
      nodes: Object.fromEntries(
        nodes.map(({ id }, node) => [id, this.#narrator.state(this.model, first.locals[node])]),
      ),
      ...start,
      ...this.#annotator?.start(first.locals, start.sent),
      ...clocksIn(this.model, first),
      ...(watcher && { watcher }),
      ...this.pictures.next(this.views, first),
    }
  }

  /** Like {@link follow}, but in the {@link naturalOrder} of the steps. @param atLeast their least number */
  *inNaturalOrder(moves: readonly Move[], atLeast: number): Hurriable<TraceStep[]> {
    if (atLeast > maxReorderedSteps || (yield)) return yield* this.follow(moves)
    const draft = new Replay(this.search, this.property, this)
    draft.instance = this.instance
    const steps = moves.map((move) => draft.move(move))
    const actions = tryOrders(draft, this.coded.length, draft.coded.length, (trials) => naturalOrder(trials, steps))
    const next = (action: CodedAction) => {
      const { locals, network } = this.states.at(-1)!
      return this.#take(() => copyInto(this.search.successors, { configuration: locals, network }), action)
    }
    return actions?.map(next) ?? (yield* this.follow(moves))
  }

  /** @returns fewer steps than moves if it is late, and many are left */
  *follow(moves: readonly Move[]): Hurriable<TraceStep[]> {
    const steps: TraceStep[] = []
    for (const [index, move] of moves.entries()) {
      const left = moves.length - index
      if ((yield) && left > stepsWhenLate) break
      steps.push(this.move(move, Math.min(index, left) <= repeatedAtEnds || index % 16 === 0))
    }
    return steps
  }

  /** @param to number of the state that the action must lead to; `undefined` if the state is not stored */
  step(from: number, action: CodedAction, to?: number): TraceStep {
    return this.move({ from, action, to })
  }

  /** @param isRepeated does the machine take the step again? */
  move({ from, to, action }: Move, isRepeated = true): TraceStep {
    const load = () => this.search.load(from)
    return this.#take(load, action ?? this.#actionBetween(from, to!), action && to, isRepeated)
  }

  /** A step that changes only a simulated world. It counts like any other, so all that follow get their final numbers. */
  stutter(shown: ShownAction): TraceStep {
    this.states.push(this.states.at(-1)!)
    this.coded.push(stutter)
    this.actions.push(undefined)
    return { ...shown, nodes: {}, changes: {}, sent: [], observed: [], transitions: [] }
  }

  /** Takes a step without describing it. After that, only {@link states} is of use. */
  pass({ from, to, action }: Move): undefined {
    const load = () => this.search.load(from)
    this.states.push(this.#apply(load, action ?? this.#actionBetween(from, to!), action && to).vectorsAfter)
  }

  /** The first action in {@link ContentOrder} that leads from one stored state to another. */
  #actionBetween(before: number, after: number): CodedAction {
    const { search, model } = this
    const { successors } = search
    const found: { action: CodedAction }[] = []
    let needsAll = false
    const successor = (kind: number, a: number, b: number) => {
      const isCut = model.relative?.gaps?.cuts(successors)
      const same = !isCut && search.numberOf(successors) === after
      if (same) found.push({ action: { kind, a, b } })
      return needsAll || !same
    }
    // In a long run, the steps that were not taken would cost the most. Mostly the node that has changed has acted.
    const [was, became] = [before, after].map((state) => vectorsOf(search, state).locals)
    const [changed, ...others] = [...model.nodes.keys()].filter((node) => was[node] !== became[node])
    const isOfChanged = (kind: number, a: number) => actorOf(model, kind, a) === changed
    for (const wants of changed === undefined || others.length > 0 ? [undefined] : [isOfChanged, undefined]) {
      search.load(before)
      if (found.length === 0) successors.expand({ successor, wants })
    }
    if (found.length === 0) throw this.#repeatError()
    const { kind, a } = found[0].action
    // Several deliveries may lead to the same state. Choose by content, because message numbers vary with thread
    // timing.
    needsAll = isAboutMessage(kind)
    if (needsAll) {
      const node = actorOf(model, kind, a)
      const mailbox = successors.network[node]
      for (let position = 0; position < model.mailboxes.count(mailbox); position++) {
        if (model.mailboxes.losable(mailbox, position)) successors.expandMessage(node, position, { successor })
      }
    }
    return new ContentOrder(model).sorted(found)[0].action
  }

  /**
   * @param loadBefore loads the state before the step
   * @param after number of the state that the action must lead to
   */
  #apply(loadBefore: () => void, stored: CodedAction, after: number | undefined) {
    const { search } = this
    loadBefore()
    const coded = datedStep(search, this.states[this.states.length - 1], stored)
    const vectorsBefore = loadedVectors(search)
    const taken = findStep(search.successors, coded, (step) => ({ step, vectorsAfter: loadedVectors(search) }))
    const { step, vectorsAfter = vectorsBefore } = taken ?? {}
    const { locals: configuration, network } = vectorsAfter
    if (after !== undefined && search.numberOf({ configuration, network }) !== after) throw this.#repeatError()
    return { coded, step, vectorsBefore, vectorsAfter }
  }

  #take(loadBefore: () => void, stored: CodedAction, after?: number, isRepeated = true): TraceStep {
    const { search, model } = this
    const { coded, step, vectorsBefore, vectorsAfter } = this.#apply(loadBefore, stored, after)
    const was = vectorsBefore.locals
    const became = vectorsAfter.locals
    if (step && isRepeated) repeat(model, was, coded, step)
    if (coded.kind === ActionKind.tick) {
      loadBefore()
      this.messages.tick(coded.a, (envelope) => search.successors.standsStill(envelope))
    }
    const { action, text } = this.#show(coded, step, vectorsBefore, became)
    const { sent, lost } = this.messages.finish(coded, step, became)
    this.states.push(vectorsAfter)
    this.coded.push(coded)
    this.actions.push(actionOf(model, coded, was[coded.a]))
    if (step) this.#record(step, actorOf(model, coded.kind, coded.a), () => repeat(model, was, coded, step))
    const changed = model.nodes.flatMap((_, node) =>
      was[node] === became[node] || model.callNumbers?.areAlike(was[node], became[node]) ? [] : [node],
    )
    const turnsClock = changed.some((node) => clockChange(model, was[node], became[node]).length > 0)
    const given = localEventOf(model, coded, was)
    const annotations = this.#annotator?.step({ action, given, step, was, became, changed, sent, lost })
    const { sent: linked, sessions, ...calls }: Annotations = annotations ?? { sent }
    const chosen = step?.choices && chosenIn(step)
    const done = this.actions.at(-1)!
    const eventSource = sourceUnlessJson('message' in done ? done.message : 'event' in done && done.event)
    const byId = <T>(of: (node: number) => T) =>
      Object.fromEntries(changed.map((node) => [model.nodes[node].id, of(node)]))
    const changesOf = (node: number) => [
      ...this.#narrator.changes(model, was[node], became[node]),
      ...(coded.kind === ActionKind.tick ? [] : clockChange(model, was[node], became[node])),
    ]
    return {
      action,
      text: `${text}${chosenText(shownChoices(chosen, calls))}${lostText(lost)}${awaitsText(calls)}`,
      ...calls,
      ...(eventSource && { eventSource }),
      ...(chosen && { chosen }),
      nodes: byId((node) => this.#narrator.state(model, became[node])),
      changes: byId(changesOf),
      ...(sessions && { sessions }),
      sent: linked,
      ...(lost.length > 0 && { lost: lost.map(({ id }) => id) }),
      observed: step?.observed.map(toJson) ?? [],
      transitions: step?.transitions.map(transitionText) ?? [],
      ...(step?.transitions.length && { taken: step.transitions.map(transitionId) }),
      ...this.#watching(vectorsBefore, vectorsAfter),
      ...((coded.kind === ActionKind.tick || turnsClock) && clocksIn(model, vectorsAfter)),
      ...this.pictures.next(this.views, vectorsAfter),
    }
  }

  #repeatError(): ProtocolError {
    return new ProtocolError(`"${this.model.protocol.name}": a step of the counterexample cannot be repeated.`)
  }

  #record(step: Step, node: number, repeatStep?: () => void): void {
    const { failure } = step
    if (failure) this.#failures[node] = () => (repeatStep ? located(failure, repeatStep) : failure)
    for (const event of step.observed) this.observed.push({ step: this.coded.length, node, event })
  }

  /** Changes of the machine that judges the trace's property. */
  #watching(before: StateVectors, after: StateVectors): Pick<TraceStep, 'watcher' | 'watcherChanges'> {
    const was = this.#watcher(before)
    const watcher = this.#watcher(after)
    if (!was || !watcher) return {}
    const changes = changesBetween({ ...was }, { ...watcher })
    return changes.length ? { watcher, watcherChanges: changes } : {}
  }

  /** State of the machine that judges the trace's property; `undefined` if there is none. */
  #watcher(state: StateVectors): WatcherState | undefined {
    const refinement = this.search.judge.refinement(this.property)
    const found = this.model.observers.of(this.property, state.locals)
    const shown = refinement?.shown(state) ?? found?.observer.shown?.(found.state)
    if (!shown) return undefined
    const role = refinement ? 'abstract machine' : 'monitor'
    return { role, value: toJson(shown.value), context: toJson(shown.context) }
  }

  /** Describes an action, and takes its message out of those in flight. */
  #show(coded: CodedAction, step: Step | undefined, before: StateVectors, became: Int32Array): ShownAction {
    const { model } = this
    const was = before.locals
    const { a, b } = coded
    const action = actionOf(model, coded, was[a])
    switch (action.type) {
      case 'deliver':
      case 'duplicate': {
        // In a network that is a set, a delivered message stays in the network, as it does with a duplicate.
        const type = model.mailboxes.discipline === 'set' ? 'duplicate' : action.type
        const connection = this.messages.connectionOf(a, indexIn(b))
        const remark = type === 'duplicate' ? copyStays() : connection ? connectionTexts[connection] : ''
        const message = this.messages.take(a, indexIn(b), type === 'duplicate')
        const handled = step !== undefined && !step.isIgnored
        const text = this.#arrivalText(a, handled, was, became) + remark
        return { action: { type, message, node: action.node, handled, ...(connection && { connection }) }, text }
      }
      case 'lose': {
        const { type, from, to, turnedAway } = action
        const message = this.messages.take(a, indexIn(b), false)
        if (!turnedAway) {
          const text = stepText({ lose: payloadOf(action.message), from, to })
          const envelope = model.envelopes.all[a]
          const isFollowed = model.mailboxes.isFollowed(before.network[envelope.to], b)
          const cause = model.losses.causeOf(envelope, was[model.nodes.length], isFollowed)
          return withCause({ action: { type, message }, text }, cause, from, to)
        }
        const text = `${to} turns ${eventText(payloadOf(action.message))} from ${from} away, because its queue is full`
        return { action: { type, message, node: to }, text }
      }
      case 'timer': {
        const timer = model.localStates.all[was[a]].timers[indexIn(b)]
        const cost = model.premature?.costsIn({ configuration: was, network: before.network })(a, indexIn(b), timer)
        return shownTimer(model, was[a], indexIn(b), cost !== undefined && cost === model.premature?.slot)
      }
      case 'input':
        return shownInput(action.node, action.event)
      case 'byzantine': {
        const { type, node, to, message } = action
        return { action: { type, node, to }, text: stepText({ byzantine: payloadOf(message), at: node, to }) }
      }
      case 'tick':
        return shownAction(action, action)
      case 'stabilise':
        return {
          action,
          text: `${shownAction(action).text}: from now on messages and timers respect their time bounds`,
        }
      case 'crash': {
        const { type, node } = action
        const whileSyncing = model.nodes[a].onlyAtSyncs && model.localStates.all[was[a]].isSending
        const shown = shownAction({ type, node, ...(whileSyncing && { whileSyncing }) })
        const moment = whileSyncing ? ' before its step has completed its syncs' : ''
        return { ...shown, text: shown.text + moment + this.#lost(was[a], became[a]) }
      }
      default:
        return shownAction('node' in action ? nodeAction(action.type, action.node) : action)
    }
  }

  #arrivalText(envelope: number, handled: boolean, was: Int32Array, became: Int32Array): string {
    const { envelopes, nodes, localStates } = this.model
    const { from: sender, to: receiver } = envelopes.all[envelope]
    const sent = payloadOf(envelopes.all[envelope].sent)
    const [from, to] = [nodes[sender].id, nodes[receiver].id]
    const [before, after] = [was, became].map((locals) => localStates.all[locals[receiver]])
    if (before.isAbsent && !after.up) return `${eventText(sent)} from ${from} arrives, but ${to} is absent`
    if (!before.up && after.up) return `${to} ${before.isAbsent ? 'joins' : 'starts again'}: ${from} boots it`
    if (!before.isAbsent && after.isAbsent) return `${to} leaves: ${from} retires it`
    return stepText({ deliver: sent, from, to }, { isIgnored: !handled })
  }

  /** Text about durable keys that a crash rolled back, because they were not synced. */
  #lost(was: number, became: number): string {
    const { all, nodes } = this.model.localStates
    const [before, after] = [all[was], all[became]].map(({ context }) => context as Record<string, unknown>)
    const lost = nodes[all[was].node].durable.filter((key) => valueText(before[key]) !== valueText(after[key]))
    const fallback = lost.map((key) => `${key} ${valueText(before[key])} → ${valueText(after[key])}`)
    return lost.length ? `; unsynced writes are lost: ${fallback.join(', ')}` : ''
  }
}

const connectionTexts = { new: ' on a new connection, before it learns of the break', old: ' on the old connection' }

/** Takes the step of an action again in the machine, and checks that the result is the same. */
function repeat(model: Model, was: Int32Array, { kind, a, b }: CodedAction, step: Step): void {
  const { localStates, envelopes } = model
  if (kind === ActionKind.byzantine) return
  if (kind === ActionKind.lose) {
    const refusal = model.queues?.refusedBy(a)
    if (refusal !== undefined) localStates.repeat(was[envelopes.all[a].to], { envelope: refusal }, step)
  } else if (kind === ActionKind.timer) localStates.repeat(was[a], { timer: indexIn(b) }, step)
  else if (kind === ActionKind.input) localStates.repeat(was[a], { input: indexIn(b) }, step)
  else if (isAboutNode(kind)) localStates.repeat(was[a], 'restart', step)
  else localStates.repeat(was[envelopes.all[a].to], { envelope: a }, step)
}
