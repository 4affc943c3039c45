/** The tables have states and steps that no run reaches. A fact that lists them would read as if they happened. */
import type { Diagram, End, Goal } from '../goals/goal.js'
import { withLastSteps } from '../goals/lastSteps.js'
import { Guesses } from '../guesses.js'
import { renamingsOf } from '../renamings.js'
import { Meter, NoProof, type Work } from '../work.js'

/** Work for one question. An explanation must not delay its verdict much. */
const maxWork = 100_000

/** Can one of these nodes get to such an end? `undefined` if the solver does not find out soon. */
export function* isPossible(
  proved: Goal,
  nodes: readonly number[],
  isMeant: (end: End) => boolean,
): Work<boolean | undefined> {
  const diagram = nodes.reduceRight<Diagram>(
    (otherwise, node) => ({ id: node, node, children: proved.ends[node].map((end) => isMeant(end) || otherwise) }),
    false,
  )
  // A goal that no tuple reaches has not needed the vertices for last steps.
  const lacksSteps = proved.diagram === false && proved.ends.some((own) => own.some(({ next }) => next))
  const goal = { ...(lacksSteps ? withLastSteps(proved) : proved), pairs: [], diagram }
  const meter = new Meter()
  const guesses = new Guesses(goal, renamingsOf(goal, []), [], meter)
  try {
    yield* guesses.prepare()
    const search = guesses.findRun()
    for (; meter.work < maxWork; yield) {
      const step = search.next()
      if (step.done) return step.value !== undefined
    }
  } catch (error) {
    if (!(error instanceof NoProof)) throw error
  }
  return undefined
}
