/** Writes the nearest equivalent of a regression test's steps as steps, so that the same replay judges both. */
import type { Protocol, RunStep } from '../../../protocols/model/index.js'
import { inTask, pure } from '../../engine/confinement/index.js'
import { asGivenRun, asRunStep, type NearestRun, nearestRun } from '../../engine/following/index.js'
import { withImpliedProperty } from '../../engine/properties/index.js'
import { type Fitted, Model, TickTooLong, vectorsOf } from '../../engine/semantics/index.js'
import { inSlices } from './slices.js'

/** In expansions of states: about a second. */
const maxWork = 10_000

interface Equivalent {
  /** Describing the steps costs as much as finding them, and most tests need only the verdict. */
  steps(): Promise<RunStep[]>
  readonly isViolation: boolean
}

/** Like a check, begins again with a finer tick if a delay needs one. */
export async function equivalentSteps(protocol: Fitted, steps: readonly RunStep[]): Promise<Equivalent> {
  try {
    return await inSlices(search(protocol, steps), undefined)
  } catch (error) {
    if (!(error instanceof TickTooLong)) throw error
    return equivalentSteps({ ...protocol, fittedTick: error.tick }, steps)
  }
}

function* search(protocol: Protocol, written: readonly RunStep[]): Generator<void, Equivalent> {
  const run = yield* nearestRun(new Model(withImpliedProperty(protocol)), written, maxWork)
  return { steps: () => inTask(() => pure(() => stepsOf(run))), isViolation: run.isViolation }
}

function stepsOf(run: NearestRun): RunStep[] {
  const { seen, isViolation } = run
  const moves = isViolation ? run.moves : movesInside(run)
  const trace = asGivenRun({ ...run, moves })
  // Without a violation, a search after the steps tries every choice that they leave open.
  const steps = moves.map(({ isExact, written }, at) =>
    isExact ? written! : asRunStep(trace.steps[at], trace, isViolation),
  )
  return [...seen, ...steps]
}

/** A check cannot go on from outside `within`. */
function movesInside({ space, moves }: NearestRun): NearestRun['moves'] {
  const outside = moves.findIndex(({ end }) => {
    const { configuration, locals, network } = vectorsOf(space, end)
    return !space.judge.inside(configuration, locals, network)
  })
  return outside < 0 ? moves : moves.slice(0, outside)
}
