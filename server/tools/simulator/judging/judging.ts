/** Judges a run: each state and step as in the checker, and the conditions of the options. */

import type { Action } from '../../../../protocols/model/index.js'
import { truthOf } from '../../../../protocols/model/results.js'
import type { Span } from '../../../common/report/simulation/spans.js'
import { getOrMake } from '../../../common/util/collections.js'
import { evaluate } from '../../../engine/confinement/index.js'
import {
  isImplied,
  type KnownProperty,
  propertiesOf,
  propertyOf,
  type StatePredicate,
} from '../../../engine/properties/index.js'
import {
  ActionKind,
  actionOf,
  type CodedAction,
  type Failure,
  isAboutMessage,
  kindsWith,
} from '../../../engine/semantics/index.js'
import { failureIn } from '../../../engine/traces/writer.js'
import type { Happening } from '../record/eventLog.js'
import { toMillis } from '../run/time.js'
import type { World } from '../run/world.js'
import type { Setting } from '../setting.js'
import { LiveState, stateBefore, type Trust } from './liveState.js'

/** Sentinel network vector that means "the messages currently in flight"; see `RunViews`. */
const currentMessages = new Int32Array(0)
const none: number[] = []

/** With more nodes, or in a run with more new configurations, a cache by configuration costs more than it saves. */
const maxCached = { nodes: 32, configurations: 1000 }

/** The part of `Run` that judging uses. */
interface JudgedWorld extends World {
  readonly time: number
  readonly violations: readonly { readonly property: string }[]
  violate(property: string, text: string): void
  /** Ends the run if all properties are decided. */
  settle(): void
}

export class Judging {
  /** Time at which each `reachable` property was first satisfied, in microseconds. */
  readonly reached = new Map<string, number>()
  /** The conditions of `Setting.eventually` that have been true. */
  readonly #cameTrue = new Set<number>()
  /** Names of the `eventually` properties without a deadline that have come true. */
  readonly fulfilled = new Set<string>()
  /** Names of the properties that an open obligation leaves undecided at the end. */
  inDoubt = new Set<string>()
  /** Periods in which the condition `available` did not hold. */
  readonly gaps: Span[] = []
  /** Each node's most recent failure, if any. */
  readonly failures: (Failure | undefined)[] = []
  /** True if a local state has changed since the last judgement. */
  #hasMoved = false
  /** `undefined` as long as the values of properties are cached by configuration. */
  #live: LiveState | undefined
  readonly #trust = new Map<string, Trust>()
  readonly #declared = new Map<object, StatePredicate>()
  /** Number of the configurations that this run was the first to reach. */
  #newConfigurations = 0
  readonly #judges: boolean
  readonly #hasConditions: boolean
  /** False if something goes by the time or the number of judgements. */
  readonly #mayRest: boolean
  /** See `Left`. Only if steps are judged. */
  readonly #left = new Map<number, number>()
  readonly #triggers: ((condition: number, holds: boolean) => void)[] = []
  #configuration = -1
  #unavailableSince: number | undefined

  constructor(readonly run: JudgedWorld) {
    const { memory, setting } = run
    this.#mayRest = setting.triggers.size === 0 && !setting.deadlines.mustAnyLast
    this.#judges = Object.keys(memory.protocol.properties).length > 0
    this.#hasConditions = memory.conditions.length > 0
  }

  /** The state, for one call of a function. */
  get view(): object {
    return this.#liveState?.view ?? this.run.memory.views.of(this.run.state, currentMessages)
  }

  /** See `Run.holds`. */
  holds(name: string, condition: (state: never) => unknown): boolean {
    const live = this.#liveState
    if (!live) return evaluate(name, () => truthOf(condition(this.view as never)))
    const predicate = getOrMake(this.#declared, condition, () =>
      this.run.memory.judge.predicate(name, condition as never),
    )
    return live.valueOf(predicate) === true
  }

  /** @param before the local state that the node has left */
  moved(node: number, before: number): void {
    this.#hasMoved = true
    this.#live?.moved(node, before)
    if (this.run.memory.judge.judgesSteps && !this.#left.has(node)) this.#left.set(node, before)
  }

  stabilised(): void {
    this.#hasMoved = true
    this.#live?.forget()
  }

  get #liveState(): LiveState | undefined {
    if (this.#live) return this.#live
    const { steps, state } = this.run
    if (steps.hasLiveStates || state.length > maxCached.nodes || this.#newConfigurations > maxCached.configurations)
      this.#live = new LiveState(this.run, this.#trust)
    return this.#live
  }

  #internState(): number {
    const { memory, state } = this.run
    const { size } = memory.configurations
    const configuration = memory.configurations.intern(state)
    if (memory.configurations.size > size) this.#newConfigurations++
    return configuration
  }

  /** Adds a function that is called with the value of each condition of the timeline, whenever a state is judged. */
  watch(trigger: (condition: number, holds: boolean) => void): void {
    this.#triggers.push(trigger)
  }

  /** Judges the initial state. @param isAfterPrefix then the abstract machine of a refinement may be in any state */
  begin(isAfterPrefix = false): void {
    const { state, memory } = this.run
    this.#left.clear()
    this.#live?.forget()
    this.#judgeImplied()
    if (!this.#judges) return
    this.#configuration = memory.configurations.intern(state)
    memory.views.taken = none
    memory.views.put = none
    const start = { configuration: this.#configuration, locals: state, network: currentMessages }
    if (this.run.isInPrefix) return
    if (!isAfterPrefix) for (const name of memory.judge.initial(start)) this.#decided(name)
    for (const name of memory.judge.state(this.#configuration, state, currentMessages)) this.#decided(name)
  }

  /**
   * Judges the state, and the step that led to it. `kind`, `a` and `b` are as in `SuccessorSink`, but inputs have their
   * ids in the step cache.
   *
   * @param chooses has the step made choices? Then the same action may lead to another state next time.
   */
  judge(kind: number, a: number, b: number, chooses = false): void {
    const { memory, state } = this.run
    if (this.#isSettled()) return
    if (this.#judges) {
      const { judge, views } = memory
      const live = this.#liveState
      const before = this.#configuration
      if (this.#hasMoved && !live) this.#configuration = this.#internState()
      if (judge.judgesSteps && isJudgedStep(kind) && this.#judgesStates) {
        const coded = { kind, a, b }
        const decided = live ? this.#liveStep(live, coded) : this.#cachedStep(before, coded, chooses)
        for (const name of decided) this.#decided(name)
      }
      views.taken = none
      views.put = none
      if (this.#judgesStates && (live || !judge.knowsState(this.#configuration))) {
        const decided = live
          ? judge.stateBy((predicate) => live.valueOf(predicate))
          : judge.state(this.#configuration, state, currentMessages)
        for (const name of decided) this.#decided(name)
      }
      if (this.#left.size > 0) this.#left.clear()
    }
    this.#judgeImplied()
    this.judgeConditions()
    this.#hasMoved = false
  }

  /** Would a judgement be the same as the last one, because no function has read anything that has changed since? */
  #isSettled(): boolean {
    if (!this.#live || !this.#mayRest || this.#live.takeNews()) return false
    const { memory, setting } = this.run
    const isDone = this.fulfilled.size === setting.eventually.size
    return isDone && !memory.judge.judgesSteps && this.failures.length === 0 && this.#judgesStates
  }

  /** Evaluates the conditions in the current state. */
  judgeConditions(): void {
    if (!this.#hasConditions) return
    const { run } = this
    const { memory, setting, state } = run
    const live = this.#liveState
    const configuration = this.#judges || live ? this.#configuration : this.#internState()
    // A deadline may ask later, when the tables have been renewed.
    const valueIn = (condition: number) =>
      this.#liveState?.valueOf(run.memory.conditions[condition]) ??
      memory.conditions[condition].at(configuration, state, currentMessages)
    const holds = (condition: number) => Boolean(valueIn(condition))
    setting.deadlines.judge(run, valueIn)
    if (this.fulfilled.size < setting.eventually.size && !run.isInOvertime) {
      for (const [name, conditions] of setting.eventually) {
        for (const condition of conditions) if (holds(condition)) this.#cameTrue.add(condition)
        if (conditions.every((condition) => this.#cameTrue.has(condition))) this.fulfilled.add(name)
      }
      run.settle()
    }
    for (const condition of setting.triggers.values()) {
      const is = holds(condition)
      for (const trigger of this.#triggers) trigger(condition, is)
    }
    if (setting.available === undefined || run.isInOvertime) return
    if (!holds(setting.available)) this.#unavailableSince ??= run.now
    else this.endGap()
  }

  /** Judges the final state of a run in which nothing can happen any more. */
  stuck(): void {
    if (!this.#judges) return
    const { memory, state, steps } = this.run
    if (!memory.judge.judgesStuck) return
    for (const node of memory.model.nodes.keys()) steps.interned(node)
    for (const name of memory.judge.stuck(this.#internState(), state, currentMessages)) {
      this.run.violate(name, 'The run ended in a deadlock.')
    }
  }

  noteOpenDeadlines(): void {
    const { setting, time } = this.run
    this.inDoubt = new Set([...setting.deadlines.openAt(time), ...setting.watchers.openAt(time)])
  }

  /** Could more time decide a deadline? */
  get isWaiting(): boolean {
    const { deadlines, watchers } = this.run.setting
    return deadlines.isWaiting || watchers.isWaiting
  }

  get #judgesStates(): boolean {
    return !this.run.isInPrefix && !this.run.isInOvertime
  }

  /** Ends a period of unavailability: the system is available again, or the run is over. */
  endGap(): void {
    const { now } = this.run
    if (this.#unavailableSince !== undefined && now > this.#unavailableSince) {
      this.gaps.push({ from: toMillis(this.#unavailableSince), to: toMillis(now) })
    }
    this.#unavailableSince = undefined
  }

  /** Switches to a renewed step cache, in which local states have new ids. */
  renew(): void {
    const { memory, state, violations } = this.run
    memory.judge.decide([...this.reached.keys(), ...violations.map(({ property }) => property)])
    this.#left.clear()
    this.#declared.clear()
    this.#live &&= new LiveState(this.run, this.#trust)
    if (this.#judges) this.#configuration = memory.configurations.intern(state)
  }

  #liveStep(live: LiveState, coded: CodedAction): readonly string[] {
    const action = this.#actionOf(coded)
    return this.run.memory.judge.stepBy((rule) => live.allows(rule, this.#left, action))
  }

  /** @param before id of the configuration before the step */
  #cachedStep(before: number, coded: CodedAction, chooses: boolean): readonly string[] {
    const { memory, state } = this.run
    const { kind, a, b } = coded
    // Distinct actions have distinct codes; the operands stay far below 2^40.
    const action = (isAboutMessage(kind) ? a : b * memory.model.nodes.length + a) * 32 + kind
    // A step with choices must not be cached, so add 2^32: `Judge` does not cache codes that large.
    const code = chooses ? action + 2 ** 32 : action
    if (memory.judge.knowsStep(before, code)) return []
    const was = { configuration: before, locals: stateBefore(state, this.#left), network: memory.views.before }
    const is = { configuration: this.#configuration, locals: state, network: currentMessages }
    return memory.judge.step(was, is, code, this.#actionOf(coded))
  }

  #actionOf(coded: CodedAction): Action {
    const { memory, state } = this.run
    const { kind, a, b } = coded
    if (kind === ActionKind.input) return { type: 'input', node: memory.model.nodes[a].id, event: memory.inputs[b] }
    const action = actionOf(memory.model, coded, this.#left.get(a) ?? state[a])
    return 'message' in action ? { ...action, message: memory.views.shown(action.message) } : action
  }

  /** Judges the implicit property "no unhandled error", if a step has failed. */
  #judgeImplied(): void {
    if (this.failures.length === 0 || !this.#judgesStates) return
    const { setting, violations } = this.run
    for (const [name, property] of propertiesOf(setting.protocol)) {
      if (property.kind !== 'noUnhandledError' || !isImplied(property)) continue
      if (violations.some((each) => each.property === name)) continue
      if (!property.predicate(this.view as never)) this.#decided(name)
    }
  }

  #decided(name: string): void {
    const property = propertyOf(this.run.setting.protocol, name)
    if (property?.isGoal) {
      this.reached.set(name, this.run.now)
      this.run.settle()
    } else this.run.violate(name, property?.kind === 'noUnhandledError' ? this.#failureText(name) : textOf(property!))
  }

  #failureText(name: string): string {
    const { setting, memory, state } = this.run
    const model = { protocol: setting.protocol, nodes: memory.model.nodes }
    return failureIn(model, name, memory.views.of(state, currentMessages), (node) => this.failures[node])!.text
  }
}

function textOf({ decidedBy, judges, decisive }: KnownProperty): string {
  if (decidedBy !== 'step') return `It became ${decisive}.`
  return judges ? 'A step violated it.' : 'The abstract machine does not allow one of the steps.'
}

/** Kinds of actions that `step` properties see in a simulation. */
const isJudgedStep = kindsWith(({ subject }) => ['message', 'timer', 'input', 'node'].includes(subject))

// Decisions of a run: its violations, and the properties that are still open.

/** A property that was violated. */
export interface Violation {
  readonly property: string
  /** Virtual time of the violation, in microseconds. */
  readonly at: number
  readonly text: string
  /** Everything that happened up to the violation; `undefined` if the run is not recorded. */
  readonly actions: readonly Happening[] | undefined
}

/** The part of `Run` needed to tell which properties are decided. */
interface JudgedRun {
  readonly now: number
  /** Did the run complete before its duration was up, because nothing more could happen? */
  readonly isFinished: boolean
  readonly setting: Setting
  readonly judging: Judging
  readonly violations: readonly Violation[]
  /** The simulation's option `stop`, which controls whether a violation ends the run. */
  readonly stop: boolean | undefined
}

/** Properties and deadlines that a run has not decided. */
export function undecidedIn({ now, isFinished, setting, judging, violations }: JudgedRun): string[] {
  const isWhole = isFinished || now >= setting.duration
  return setting.claims.filter((name) => {
    if (judging.reached.has(name) || judging.fulfilled.has(name)) return false
    if (violations.some(({ property }) => property === name)) return false
    return !isWhole || setting.unbounded.has(name) || setting.eventually.has(name) || judging.inDoubt.has(name)
  })
}

/** Are all properties decided, so that the run can stop? */
export function isDecided(run: JudgedRun): boolean {
  const { setting, violations, stop } = run
  if (violations.length === 0 || stop === false) return false
  const { expect = {} } = setting.options
  const isExpected = ({ property }: Violation) => (expect as Record<string, unknown>)[property] === 'violated'
  if (stop ? !violations.every(isExpected) : violations.some(isExpected)) return stop === true
  return undecidedIn(run).every((name) => setting.unbounded.has(name))
}
