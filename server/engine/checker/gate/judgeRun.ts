/** Takes a proposed run in the declared protocol, and judges it there. The gate loads this on demand. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { evaluate } from '../../confinement/index.js'
import { narrowStartsToTraces, runsShownBy, type TakenRun } from '../../following/index.js'
import { type Finding, StateSpace, withImpliedProperty } from '../../properties/index.js'
import { MessageBound } from '../../search/index.js'
import {
  callCarriersOf,
  type Fitted,
  idModeOf,
  Model,
  otherNumberings,
  Views,
  vectorsOf,
  withCallCarriers,
  withIds,
  withNumbersOf,
  withTick,
} from '../../semantics/index.js'
import { judgeLoop } from './judgeLoop.js'
import { judgeTrap } from './judgeTrap.js'
import type { Ruling } from './ruling.js'

export interface Proposal {
  readonly trace: Trace
  /** The protocol in which a search has found the run. It only says how to number ids, calls and ticks. */
  readonly origin: Fitted
  /** True if the run only seems stuck, and so has nothing to violate. */
  readonly isSuspicion: boolean
  /** How many states to visit behind a trap. */
  readonly maxTrappedStates: number
}

const impossible: Ruling = 'it has a step that the protocol cannot take'

/** Yields often. @throws ProtocolError if the user's code fails in the run */
export function* judgeRun(declared: Protocol, proposal: Proposal): Generator<undefined, Ruling> {
  const protocol = numberedAs(proposal, declared)
  const first = modelOf(protocol)
  let ruling = yield* judgeIn(first, declared, proposal)
  for (const other of ruling === impossible ? otherNumberings(protocol, first) : []) {
    ruling = yield* judgeIn(modelOf(other), declared, proposal)
    if (ruling !== impossible) break
  }
  if (ruling !== impossible || !proposal.trace.initial.clocks) return ruling
  // A tick that changes only the date is a step only where absolute time is part of the state.
  return yield* judgeIn(Object.assign(modelOf(protocol), { datesMatter: true }), declared, proposal)
}

/** The declared protocol with one property. `within` is tested apart, since a run's last state may lie beyond it. */
function numberedAs({ trace, origin }: Proposal, declared: Protocol): Protocol {
  const properties = { [trace.property]: withImpliedProperty(declared).properties[trace.property] }
  const fitted: Fitted = { ...declared, properties, within: undefined, fittedTick: origin.fittedTick }
  const ticked = withTick(fitted, trace.tick ?? ('tick' in origin.timing ? origin.timing.tick : undefined))
  return withNumbersOf(withIds(withCallCarriers(ticked, callCarriersOf(origin)), idModeOf(origin)), trace)
}

function modelOf(protocol: Protocol): Model {
  const model = new Model(protocol)
  // The search has looked for hidden state already, and here each step is compared with the trace.
  Object.assign(model.localStates.runs, { twice: 0, checksIdentities: false })
  return model
}

function* judgeIn(model: Model, { within }: Protocol, proposal: Proposal): Generator<undefined, Ruling> {
  narrowStartsToTraces(model, [proposal.trace])
  const space = new StateSpace(model)
  let ruling: Ruling = impossible
  for (const run of runsShownBy(space, proposal.trace)) {
    if (run && within && !(yield* staysInside(space, run, within, proposal.trace))) ruling = 'it leaves `within`'
    else if (run) ruling = yield* judgeTaken(space, run, proposal)
    if (ruling === 'confirmed' || ruling === 'possible') break
    yield
  }
  return ruling
}

/** A bound on the number of messages excuses no run, and a finite run may end in the first state beyond the bound. */
function* staysInside(
  space: StateSpace,
  { start, steps }: TakenRun,
  within: NonNullable<Protocol['within']>,
  { loop, trap }: Trace,
): Generator<undefined, boolean> {
  const [bound, views] = [new MessageBound(within), new Views(space.model)]
  const states = [start, ...steps.map(({ to }) => to)]
  for (const state of loop === undefined && !trap ? states.slice(0, -1) : states) {
    const { locals, network } = vectorsOf(space, state)
    const view = views.of(locals, network) as Parameters<typeof within>[0]
    if (!evaluate('within', () => bound.admitsAnyMessageCount(view, Number.POSITIVE_INFINITY))) return false
    yield
  }
  return true
}

function* judgeTaken(space: StateSpace, run: TakenRun, proposal: Proposal): Generator<undefined, Ruling> {
  const { trace, isSuspicion, maxTrappedStates } = proposal
  if (isSuspicion) return 'confirmed'
  if (trace.loop !== undefined) return yield* judgeLoop(space, run, trace)
  if (trace.trap) return yield* judgeTrap(space, run.steps.at(-1)?.to ?? run.start, trace.property, maxTrappedStates)
  const isDecided = findingsAtEndOf(space, run).length > 0
  return isDecided ? 'confirmed' : 'it does not end in a state or step that decides the property'
}

/** What the last state and the last step of a run decide. */
export function findingsAtEndOf(space: StateSpace, run: TakenRun): readonly Finding[] {
  const last = run.steps.at(-1)
  space.judge.restart()
  space.findings.length = 0
  if (last) space.judgeMove(last.from, last.action, last.to)
  else space.judgeStart(run.start)
  if (space.judge.judgesStuck) space.judgeEnd(last?.to ?? run.start)
  return space.findings
}
