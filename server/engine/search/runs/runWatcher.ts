/** Evaluates the properties during a random run. A finding counts only once the reference semantics has replayed it. */
import { Judge, noConfiguration } from '../../properties/index.js'
import { ActionKind, actionOf, isAboutMessage, type Step } from '../../semantics/index.js'
import { goalsOf, isPendingAfter, type LivenessGoal, mustHoldForever, pendingAtStart } from '../liveness/goals.js'
import type { RunMove } from './world/moves.js'
import type { RunObserver, RunSetting, World } from './world/world.js'

export class RunWatcher implements RunObserver {
  readonly goals: readonly LivenessGoal[]
  /** For each goal, the move count at which it became pending; -1 if it is not pending. */
  readonly pendingSince: number[]
  /** Name of the property that the run has violated or witnessed. Setting this ends the run. */
  found: string | undefined
  /** If set, the run continues until every property has a verdict. Records the move count at each verdict. */
  movesAtVerdict: Map<string, number> | undefined
  /** Names of the properties that are not evaluated. */
  ignored: readonly string[] = []
  /** The number of milestones that the run has passed, and the run's length in moves at the latest milestone. */
  readonly passed = { count: 0, moves: 0 }
  readonly #judge: Judge
  readonly #milestoneTests: (() => boolean)[]
  /** For each goal that requires a value to converge, the id of the latest value. */
  readonly #lastValueIds: number[] = []

  constructor(
    readonly world: World,
    milestones: Readonly<Record<string, (state: never) => boolean>> = {},
  ) {
    const { model, views, configuration } = world
    const judge = new Judge(model, views)
    const holds = (name: string, predicate: (state: never) => boolean) => {
      const test = judge.predicate(name, predicate)
      return () => test.computedIn(world.view)
    }
    const numberOf = (name: string, read: (state: never) => unknown) => {
      const value = judge.value(name, read)
      return () => value.computedIn(world.view)
    }
    this.#judge = judge
    this.goals = goalsOf(model, holds, numberOf, () => configuration)
    this.pendingSince = this.goals.map(() => -1)
    this.#milestoneTests = Object.entries(milestones).map(([name, predicate]) => holds(name, predicate))
  }

  get hasDeadlockProperties(): boolean {
    return this.#judge.judgesStuck
  }

  begin({ start }: RunSetting): void {
    const pending = pendingAtStart(this.world.model, this.goals, start)
    this.found = undefined
    this.#judge.restart()
    if (this.ignored.length > 0) this.#judge.decide(this.ignored)
    for (let index = 0; index < this.goals.length; index++) this.pendingSince[index] = pending.includes(index) ? 0 : -1
    this.#lastValueIds.length = this.passed.count = this.passed.moves = 0
    this.#evaluateState()
  }

  after(move: RunMove, step: Step | undefined): void {
    const { model, views } = this.world
    if (this.#judge.judgesSteps) this.#evaluateStep(move)
    const keepsNodes = step ? step.silent : move.kind === ActionKind.tick && !model.times
    if (!keepsNodes || views.networkRead || step?.observations) this.#evaluateState()
  }

  /** Evaluates the deadlock properties in a state where nothing but a fault can happen. */
  judgeDeadlock(): void {
    const { model, nodes, configuration, messages } = this.world
    for (const node of model.nodes.keys()) nodes.interned(node)
    this.#recordHits(this.#judge.stuck(noConfiguration, configuration, messages.now))
  }

  /** Called when time advances. A goal that must hold forever stops being pending if it holds in the current state. */
  afterWaiting(): void {
    for (const [index, goal] of this.goals.entries())
      if (this.pendingSince[index] >= 0 && mustHoldForever(goal) && !goal.forbidden.visiting!(0))
        this.pendingSince[index] = -1
  }

  #evaluateState(): void {
    const { world, goals, pendingSince, passed } = this
    const { observers } = world.model
    if (this.#judge.judgesNodes) this.#recordHits(this.#judge.stateBy((predicate) => predicate.computedIn(world.view)))
    for (let index = 0; index < observers.all.length; index++) {
      const { property } = observers.all[index]
      if (observers.violated(index, world.configuration) && !this.ignored.includes(property))
        this.#recordHits([property])
    }
    for (let index = 0; index < goals.length; index++) {
      const { property, forbidden } = goals[index]
      if (this.ignored.includes(property)) {
        pendingSince[index] = -1
        continue
      }
      const value = forbidden.valueIn?.(0)
      const hasChanged = value !== undefined && value !== (this.#lastValueIds[index] ?? value)
      if (value !== undefined) this.#lastValueIds[index] = value
      if (!isPendingAfter(forbidden, pendingSince[index] >= 0, 0, hasChanged)) pendingSince[index] = -1
      else if (pendingSince[index] < 0) pendingSince[index] = world.moves.length
    }
    while (passed.count < this.#milestoneTests.length && this.#milestoneTests[passed.count]()) {
      passed.count++
      passed.moves = world.moves.length
    }
  }

  #evaluateStep({ kind, node, operand, flight }: RunMove): void {
    const { model, nodes, before, configuration, messages } = this.world
    const isPlain = kind !== ActionKind.tick && kind !== ActionKind.partition
    const a = isAboutMessage(kind)
      ? nodes.idOf(flight!.envelope)
      : isPlain
        ? node
        : kind === ActionKind.tick
          ? 0
          : operand
    const action = actionOf(model, { kind, a, b: operand }, before[node])
    const from = { configuration: noConfiguration, locals: before, network: messages.before }
    const to = { configuration: noConfiguration, locals: configuration, network: messages.now }
    this.#recordHits(this.#judge.stepBy((rule) => rule.allows(from, to, action)))
  }

  #recordHits(names: readonly string[]): void {
    if (names.length === 0) return
    const { world, movesAtVerdict, ignored } = this
    for (const name of names)
      if (movesAtVerdict && !movesAtVerdict.has(name)) movesAtVerdict.set(name, world.moves.length)
    const isOpen = (name: string) => !movesAtVerdict!.has(name) && !ignored.includes(name)
    if (movesAtVerdict && Object.keys(world.model.protocol.properties).some(isOpen)) return
    this.found ??= names[0]
    world.isEnded = true
  }
}
