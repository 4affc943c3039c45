/**
 * Finds the transitions that always lead outside a bound or are held back by one, and the timers whose budgets truncate a run. The WebAssembly
 * core does not report the steps that it dropped, so the stored states are scanned afterwards. For each transition, the
 * scan looks for one step that stays inside the bound, and expands only the nodes that might take such a step.
 */
import type { BoundReport } from '../../../common/report/bounds.js'
import { guaranteesOf } from '../../../common/report/guarantees.js'
import type { ReductionReport } from '../../../common/report/report.js'
import { getOrMake } from '../../../common/util/collections.js'
import { branchText } from '../../../common/wording/transitions.js'
import { unlessFailing } from '../../confinement/index.js'
import type { ReplayableStates } from '../../properties/index.js'
import {
  budgetedTimers,
  copyOf,
  type States,
  type Step,
  type Successors,
  transitionId,
  type VectorPair,
} from '../../semantics/index.js'
import { pairOf } from '../vectorPairs.js'
import { type CuttingBounds, prematureBound, timerBound } from './cuts.js'

/** The members of a search that `CutScan` reads. */
export interface ScannedSearch extends Pick<ReplayableStates, 'model' | 'load' | 'successors'> {
  readonly states: States
  readonly reductions: ReductionReport | undefined
}

/** The transitions that a bound does or does not truncate. Plain JSON, because cluster workers send it. */
export interface CutScanFacts {
  /** The transitions and message sends that occur in some step inside the bound. */
  readonly passed: string[]
  /** Transitions and sends of steps that leave the bound. A send is not reported if its transition always leaves it. */
  readonly cut: { readonly name: string; readonly bound: BoundReport; readonly transitions: readonly string[] }[]
  readonly timers: BoundReport[]
}

/** Display names for what a step does. */
interface StepNames {
  readonly transitions: readonly string[]
  /** The transitions plus the message sends, because a transition may send in only some of its steps. */
  readonly all: readonly string[]
}

/** In a larger search, a step is taken to leave the bound everywhere if its target local state alone violates it. */
const maxStatesForFullScan = 20_000
/** The scan visits the `first` states in order, and then every `stride`-th state, to sample all depths early. */
const scanOrder = { first: 1024, stride: 61 }
/** The envelope id used for steps that are not caused by a delivery. */
const noEnvelope = -1

export class CutScan {
  readonly facts: CutScanFacts = { passed: [], cut: [], timers: [] }
  readonly #namesSeenInside = new Set<string>()
  readonly #recordedCutKeys = new Set<string>()
  readonly #stepNamesByRole = new Map<string, Map<Step['effects'], StepNames>>()
  /** The steps whose transition or send has not been seen inside the bound, by local state id and envelope id. */
  readonly #unconfirmedSteps = new Map<number, Map<number, Step[]>>()
  #nextStateToScan = 0

  constructor(
    readonly search: ScannedSearch,
    readonly cuts: () => CuttingBounds,
  ) {}

  /** Scans the states added since the last call, which must all be expanded. The generator yields often. */
  *run(mayCut: boolean): Generator<void, void> {
    const { states, model, successors } = this.search
    const [from, to] = [this.#nextStateToScan, states.size]
    this.#nextStateToScan = to
    if (mayCut) yield* this.#findUnconfirmedSteps()
    if (model.premature) this.#recordHeldBackSteps(mayCut)
    let timers = this.#unreportedTimerBudgets()
    // If the search does not store all states, assume that every timer budget truncated a run.
    if (['none', 'sparse'].includes(guaranteesOf(this.search).states))
      this.facts.timers.push(...timers.splice(0).map(({ bound }) => bound))
    let count = 0
    for (const state of stateIdsInScanOrder(from, to)) {
      if (this.#unconfirmedSteps.size === 0 && timers.length === 0) return
      this.search.load(state)
      for (const { timer } of timers.length > 0 ? model.timerBudgets.overdrawn(successors.configuration) : []) {
        const key = model.timerBudgets.keyOf(timer.name)
        this.facts.timers.push(...timers.filter(({ name }) => name === key).map(({ bound }) => bound))
        timers = timers.filter(({ name }) => name !== key)
      }
      for (let node = 0; node < model.nodes.length; node++)
        if (this.#hasUnconfirmedStep(successors, node)) this.#expandNode(state, node)
      if (++count % 256 === 0) yield
    }
  }

  #unreportedTimerBudgets(): { name: string; bound: BoundReport }[] {
    const { protocol, localStates, timerBudgets } = this.search.model
    return budgetedTimers(protocol)
      .filter(({ name }) =>
        localStates.all.some(({ timers }) => timers.some((timer) => timerBudgets.keyOf(timer.name) === name)),
      )
      .map(({ name, max }) => ({ name, bound: timerBound(name, max) }))
      .filter(({ bound }) => !this.facts.timers.some(({ text }) => text === bound.text))
  }

  *#findUnconfirmedSteps(): Generator<void, void> {
    const { model, states } = this.search
    const stored = guaranteesOf(this.search).states
    const hasRealStates = stored === 'real'
    const cached = [...model.localStates.origins()]
    const expanded = new Set(cached.map(({ local }) => local))
    const { configuration: start } = pairOf(this.search, 0)
    const ownBounds = new Map<number, BoundReport | undefined>()
    const ownBoundOf = (local: number) => {
      const state = this.cuts().withoutMessages(start.with(model.localStates.all[local].node, local))
      const bound = this.cuts().excluding(state)
      if (bound && stored === 'none') this.cuts().note(state)
      // `growing.apart` compares numbers across nodes, so a single local state cannot violate it.
      return bound?.kind === 'apart' ? undefined : bound
    }
    const usesOwnBounds = !hasRealStates || states.size > maxStatesForFullScan
    this.#unconfirmedSteps.clear()
    for (const [count, { local, envelope = noEnvelope, step }] of cached.entries()) {
      if (count % 256 === 255) yield
      if (!step.taken) continue
      const mayBeOutside = usesOwnBounds && !expanded.has(step.next) && !model.localStates.timerStepsOf(step.next)
      const bound = mayBeOutside ? getOrMake(ownBounds, step.next, () => ownBoundOf(step.next)) : undefined
      if (bound || !hasRealStates) this.#recordStep(step, bound)
      else if (this.#isUnconfirmed(step)) {
        const byEnvelope = getOrMake(this.#unconfirmedSteps, local, () => new Map<number, Step[]>())
        // A Byzantine message is in no mailbox.
        getOrMake(byEnvelope, model.lies.length > 0 ? noEnvelope : envelope, () => []).push(step)
      }
    }
  }

  /** A timer that is pending in an expanded state and has never fired there was held back by `prematureTimeouts`. */
  #recordHeldBackSteps(mayCut: boolean): void {
    const { localStates, timerBudgets, protocol } = this.search.model
    const heldBack = localStates.all.flatMap(({ timers }, local) =>
      (localStates.timerStepsOf(local) ?? [])
        .flatMap((step, place) => (step && timerBudgets.slotOf(timers[place]) === undefined ? step : []))
        .flatMap((step) => step.outcomes?.steps ?? step)
        .filter(({ taken }) => !taken),
    )
    if (heldBack.length === 0) return
    if (!mayCut) for (const { step } of localStates.origins()) if (step.taken) this.#recordStep(step, undefined)
    for (const step of heldBack) this.#recordStep(step, prematureBound(protocol.prematureTimeouts!))
  }

  #hasUnconfirmedStep({ configuration, network }: Successors, node: number): boolean {
    const byEnvelope = this.#unconfirmedSteps.get(configuration[node])
    if (!byEnvelope) return false
    if (byEnvelope.has(noEnvelope)) return true
    const { mailboxes, envelopes } = this.search.model
    // Steps are cached by the content of a message, without the time that it has left.
    for (let position = mailboxes.count(network[node]) - 1; position >= 0; position--)
      if (byEnvelope.has(envelopes.all[mailboxes.at(network[node], position)].content)) return true
    return false
  }

  #expandNode(state: number, node: number): void {
    const { successors } = this.search
    const found: { step: Step; after: VectorPair }[] = []
    const successor = (_kind: number, _a: number, _b: number, step: Step | undefined) => {
      if (step && this.#isUnconfirmed(step)) found.push({ step, after: copyOf(successors) })
      return true
    }
    // Ignore errors: partial-order reduction may have skipped this step, so the search never saw it fail.
    if (!unlessFailing(() => successors.expandNode(node, { successor }))) this.search.load(state)
    const known = this.#namesSeenInside.size
    for (const { step, after } of found)
      if (this.#isUnconfirmed(step)) this.#recordStep(step, this.cuts().excluding(after))
    if (this.#namesSeenInside.size > known) this.#dropConfirmedSteps()
  }

  #dropConfirmedSteps(): void {
    for (const [local, byEnvelope] of this.#unconfirmedSteps) {
      for (const [envelope, steps] of byEnvelope)
        if (!steps.some((step) => this.#isUnconfirmed(step))) byEnvelope.delete(envelope)
      if (byEnvelope.size === 0) this.#unconfirmedSteps.delete(local)
    }
  }

  #isUnconfirmed(step: Step): boolean {
    return this.#namesOf(step).all.some((name) => !this.#namesSeenInside.has(name))
  }

  /** Records a step's transitions and sends. @param bound the bound that the step leaves, if any */
  #recordStep(step: Step, bound: BoundReport | undefined): void {
    const { all, transitions } = this.#namesOf(step)
    for (const name of all) {
      if (this.#namesSeenInside.has(name)) continue
      const key = bound && `${name}\n${bound.kind} ${bound.text}\n${transitions}`
      if (!key) {
        this.#namesSeenInside.add(name)
        this.facts.passed.push(name)
      } else if (!this.#recordedCutKeys.has(key)) {
        this.#recordedCutKeys.add(key)
        this.facts.cut.push({ name, bound, transitions: transitions.includes(name) ? [] : transitions })
      }
    }
  }

  #namesOf(step: Step): StepNames {
    const { nodes, localStates, envelopes } = this.search.model
    const { role, kind } = nodes[localStates.all[step.next].node]
    const known = getOrMake(this.#stepNamesByRole, role, () => new Map<Step['effects'], StepNames>())
    return getOrMake(known, step.effects, () => {
      // An async function's transitions are generated, so name its steps by the calls that they make instead.
      const transitions = (kind.hidden ? [] : step.transitions).map(
        (each) => `${role}: ${branchText(transitionId(each))}`,
      )
      const sent = [...Map.groupBy(step.sent, (envelope) => envelopes.all[envelope].sent.type)].map(
        ([type, { length }]) => `${role}: sending ${kind.hidden && length > 1 ? `${length} × ` : ''}${type}`,
      )
      return { transitions, all: [...transitions, ...sent] }
    })
  }
}

function* stateIdsInScanOrder(from: number, to: number): Iterable<number> {
  const first = Math.min(to, from + scanOrder.first)
  for (let state = from; state < first; state++) yield state
  for (let offset = 0; offset < scanOrder.stride; offset++)
    for (let state = first + offset; state < to; state += scanOrder.stride) yield state
}

/** The bounds that some transition always leaves. @param scans one per partition of a complete search */
export function boundsAlwaysExceeded(scans: readonly CutScanFacts[]): BoundReport[] {
  const passed = new Set(scans.flatMap((each) => each.passed))
  return scans
    .flatMap((each) => each.cut)
    .filter(({ name, transitions }) => !passed.has(name) && transitions.every((each) => passed.has(each)))
    .map(({ name, bound }) => ({ ...bound, alwaysCuts: [name] }))
}
