/** The option `from`, which `check`, `simulate` and `explore` share. */
import { createHash } from 'node:crypto'
import { type Protocol, ProtocolError, type RunStep } from '../../../protocols/model/index.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { evaluate, pure } from '../confinement/index.js'
import { propertiesOf, type StateSpace } from '../properties/index.js'
import {
  type CodedAction,
  Model,
  otherNumberings,
  type Prefixed,
  Views,
  vectorsOf,
  withNumbersOf,
  withTick,
} from '../semantics/index.js'
import { Replay } from '../traces/writer.js'
import { type GivenRun, runsLike, stepsInCommon } from './alongTrace.js'
import { Followed, type FollowedRun } from './followed.js'
import { hiddenStepsOf } from './hiddenSteps.js'
import { keyOfStart, keyOfStep } from './likeTrace.js'
import { PendingGoals, remembers } from './pendingGoals.js'
import { type From, faultOf, writtenStepText } from './writtenSteps.js'

/** Limit on the states that written steps may lead through. */
const maxFollowedStates = 200_000
const maxListedSteps = 6

/** The runs that `from` may mean. Written steps may leave open an initial state, a choice, or what survives a crash. */
interface Given {
  readonly runs: readonly GivenRun[]
  /** The protocol with the tick and the random numbers of the runs. */
  readonly protocol: Protocol
  readonly hasOwnTick: boolean
  /** A model that takes them. */
  readonly model: Model
}

/**
 * @returns `undefined` if no steps are given
 * @throws ProtocolError if the protocol cannot take them
 */
function givenRuns(declared: Protocol, { from, tick }: From): Given | undefined {
  if (from === undefined || ('length' in from && from.length === 0)) return undefined
  const ticked = withTick(declared, 'steps' in from ? from.tick : tick)
  const protocol = withNumbersOf(ticked, from)
  const hasOwnTick = ticked !== declared
  const runsIn = (model: Model) => ('steps' in from ? asRun(model, from) : runsOfSteps(model, from, declared.within))
  return pure(() => {
    // Runs that these properties tell apart must not be taken for one. A trace is only one run.
    const kept = 'steps' in from ? [] : propertiesOf(protocol).filter(([, property]) => remembers(property))
    const properties = Object.fromEntries(kept.map(([name]) => [name, protocol.properties[name]]))
    const bare = { ...protocol, properties, within: undefined }
    const modelOf = (variant: Protocol) => new Model(variant, undefined, undefined, true)
    const first = modelOf(bare)
    const runs = runsIn(first)
    if (typeof runs !== 'string') return { runs, protocol, hasOwnTick, model: first }
    for (const variant of otherNumberings(bare, first, 'steps' in from ? undefined : from)) {
      const model = modelOf(variant)
      const found = runsIn(model)
      if (typeof found !== 'string') return { runs: found, protocol, hasOwnTick, model }
    }
    throw new ProtocolError(runs)
  })
}

/** The protocol whose runs all begin with `from`. @throws ProtocolError if that cannot be checked */
export function startingFrom(declared: Protocol, options: From): Prefixed<Model> {
  const given = givenRuns(declared, options)
  if (!given) return declared
  const { runs, protocol, hasOwnTick } = given
  const tickMs = given.model.clock?.tick
  const [ofAllRuns] = propertiesOf(declared).find(([, { kind }]) => kind === 'noUnreachableState') ?? []
  if (ofAllRuns !== undefined)
    throw new ProtocolError(
      `"${ofAllRuns}" is about all runs of "${declared.name}", so it cannot be checked with \`from\`. Name the other properties in \`only\`.`,
    )
  const follow = (model: Model) => runsLike(model, runs, tickMs)
  const keys = runs.map(({ initial, steps }) => [keyOfStart(initial), ...steps.map(keyOfStep)])
  const digest = createHash('sha256').update(JSON.stringify(keys)).digest('hex')
  return { ...protocol, prefix: { steps: runs[0].steps.length, digest, hasOwnTick, follow } }
}

/** A run that a simulation begins with. `inputs`: the index of each node's input. */
export interface FirstSteps extends GivenRun {
  readonly inputs: readonly number[]
}

/** @returns no run if no steps are given @throws ProtocolError if the protocol cannot take them */
export function firstStepsOf(declared: Protocol, options: From): FirstSteps[] {
  const given = givenRuns(declared, options)
  if (!given) return []
  const { runs, model } = given
  return runs.map((run) => {
    const [{ start }] = pure(() => runsLike(model, [run], undefined))
    const inputs = model.starts.inputs(start).map((choice, node) => choice % model.nodes[node].inputs.length)
    return { initial: run.initial, steps: run.steps, inputs }
  })
}

/** @returns the reason if the model does not have this run */
function asRun(model: Model, trace: Trace): GivenRun[] | string {
  const taken = stepsInCommon(model, trace)
  const { name } = model.protocol
  if (taken < 0) return `The trace of \`from\` does not begin in an initial state of "${name}" as it is now.`
  if (taken === trace.steps.length) return [trace]
  return `Step ${taken + 1} of the trace cannot happen in "${name}" as it is now: ${trace.steps[taken].text}.`
}

/** @returns the reason if no run has these steps */
function runsOfSteps(model: Model, steps: readonly RunStep[], within: Protocol['within']): GivenRun[] | string {
  for (const [index, step] of steps.entries()) {
    const fault = faultOf(step, model)
    if (fault) return `Step ${index + 1} of \`from\`: ${fault}`
  }
  const entries = steps.map((step) => ({ step }))
  const how = { hidden: hiddenStepsOf(model, [], entries), ignoresCopies: false, states: maxFollowedStates }
  const followed = new Followed(model, entries, how)
  for (const _ of followed.follow(entries.length));
  if (followed.full) return 'The steps of `from` fit too many runs. Add `chosen`, `state` or `context` to them.'
  if (followed.count === steps.length) {
    // A start outside the bound is no initial state. If the steps fit no other one, the search says so.
    const inside = fittingRuns(followed, startsInside(followed.states, within))
    return (inside.length > 0 ? inside : fittingRuns(followed, followed.states.initial)).map(({ states, actions }) => {
      const steps = actions.map((action, index) => ({ from: states[index], action }))
      return replayed(followed.states, { start: states[0], steps }).run
    })
  }
  const possible = followed.possible(undefined).slice(0, maxListedSteps)
  const texts = possible.map(
    ({ at, from, action }) => replayed(followed.states, followed.run(at)).replay.step(from, action).text,
  )
  const instead = texts.length > 0 ? `Possible instead: ${texts.join('; ')}.` : 'Nothing can happen.'
  return `Step ${followed.count + 1} of \`from\` cannot happen: ${writtenStepText(steps[followed.count])}. ${instead}`
}

function startsInside(space: StateSpace, within: Protocol['within']): number[] {
  const views = new Views(space.model)
  return space.initial.filter((state) => {
    const { locals, network } = vectorsOf(space, state)
    return !within || evaluate('within', () => within(views.of(locals, network) as never))
  })
}

interface FittingRun {
  /** The state before each action, and the last state. */
  readonly states: readonly number[]
  readonly actions: readonly CodedAction[]
}

/** One run for each state and the goals with which the entries may end. `Followed` tells only the states apart. */
function fittingRuns({ states: space, paths, entries }: Followed, starts: readonly number[]): FittingRun[] {
  const goals = new PendingGoals(space)
  let runs: FittingRun[] = starts.map((start) => ({ states: [start], actions: [] }))
  for (const { step } of entries) {
    const longer = runs.flatMap(({ states, actions }) =>
      paths.of(states.at(-1)!, step).map((path) => ({
        states: [...states, ...path.map(({ end }) => end)],
        actions: [...actions, ...path.map(({ action }) => action)],
      })),
    )
    runs = goals.distinct(longer)
  }
  return runs
}

function replayed(states: StateSpace, { start, steps }: Pick<FollowedRun, 'start' | 'steps'>) {
  const replay = new Replay(states, '')
  const initial = replay.initial(start)
  return { replay, run: { initial, steps: steps.map(({ from, action }) => replay.step(from, action)) } }
}
