/** Writes the nearest equivalent of a regression test's steps as steps, so that the same replay judges both. */
import type { Protocol, RunStep } from '../../../protocols/model/index.js'
import { fromJson } from '../../common/wire/text/json.js'
import { messagesOf, writtenStep } from '../../common/wire/trace/actions.js'
import { type NearestRun, nearestRun } from '../../engine/following/index.js'
import { withImpliedProperty } from '../../engine/properties/index.js'
import { type Fitted, Model, TickTooLong, vectorsOf } from '../../engine/semantics/index.js'
import { Replay } from '../../engine/traces/writer.js'
import { inSlices } from './slices.js'

interface Equivalent {
  readonly steps: readonly RunStep[]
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
  const run = yield* nearestRun(new Model(withImpliedProperty(protocol)), written)
  const { space, start, seen, isViolation } = run
  const moves = isViolation ? run.moves : movesInside(run)
  const replay = new Replay(space, '')
  const initial = replay.initial(start)
  const taken = moves.map(({ from, action, end }) => replay.step(from, action, end))
  const messages = messagesOf({ initial, steps: taken })
  const steps = taken.map((step, at) => {
    if (moves[at].isExact) return moves[at].written!
    // A search after the steps tries every choice that they leave open.
    const chosen = isViolation && step.chosen && { chosen: step.chosen }
    return fromJson({ ...writtenStep(step, messages), ...chosen }) as RunStep
  })
  return { steps: [...seen, ...steps], isViolation }
}

/** A check cannot go on from outside `within`. */
function movesInside({ space, moves }: NearestRun): NearestRun['moves'] {
  const outside = moves.findIndex(({ end }) => {
    const { configuration, locals, network } = vectorsOf(space, end)
    return !space.judge.inside(configuration, locals, network)
  })
  return outside < 0 ? moves : moves.slice(0, outside)
}
