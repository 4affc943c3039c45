/** Finds which states and steps of the over-approximating tables occur in real runs, so that facts list only those. */

import type { Search } from '../../../../engine/search/search.js'
import type { VectorPair } from '../../../../engine/semantics/index.js'
import { endClassOf } from '../circles.js'
import { GoalSolver } from '../goalSolver.js'
import type { PathEnd, ProofGoal } from '../goals/classes.js'
import { withLastSteps } from '../goals/goalOf.js'
import { pos } from '../proof.js'
import { renamingsOf } from '../renamings.js'
import { replayedStates } from '../replay.js'
import { ProofAbandoned, type Resumable, WorkMeter } from '../work.js'

/** Work limit for one reachability query, so that an explanation does not delay its verdict much. */
const maxWorkPerQuery = 100_000

/**
 * For each predicate in `questions`: whether one of `nodes` reaches a matching `PathEnd` in a run of the declared
 * model. The answer is `undefined` if the solver takes too long, or finds a run that the model cannot replay. One
 * solver serves all predicates, because it only has to look for the ends that no run has reached yet.
 */
export function* findReachableEnds(
  search: Search,
  proved: ProofGoal,
  nodes: readonly number[],
  questions: readonly ((end: PathEnd) => boolean)[],
): Resumable<(boolean | undefined)[]> {
  // A goal with an empty diagram was built without the vertices for last steps.
  const lacksSteps = proved.diagram === false && proved.ends.some((own) => own.some(({ next }) => next))
  const goal = { ...(lacksSteps ? withLastSteps(proved) : proved), pairs: [], diagram: true }
  const meter = new WorkMeter()
  const goalSolver = new GoalSolver(goal, renamingsOf(goal, []), [], meter)
  let open = questions
  const confirmed = new Set<unknown>()
  const answers = (ofOpen: false | undefined) =>
    questions.map((question) => (open.includes(question) ? ofOpen : confirmed.has(question) || undefined))
  try {
    yield* goalSolver.prepare()
    while (open.length > 0) {
      const isOpen = (end: PathEnd) => open.some((matches) => matches(end))
      const sought = nodes.flatMap((node) =>
        goalSolver.formula.endsIn[node].filter((_, end) => isOpen(goal.ends[node][end])),
      )
      goalSolver.solver.add(sought.map(pos), { kind: 'given' })
      const run = yield* withWorkLimit(goalSolver.findRun(), meter)
      if (!run) break
      const states = replayedStates(search, goal.tables, run)
      const passed = nodes.flatMap((node) => goal.ends[node].filter((end) => isVisitedIn(end, states)))
      for (const matches of questions) if (passed.some(matches)) confirmed.add(matches)
      const reached = [...passed, ...nodes.map((node) => goal.ends[node][endClassOf(goal, run, node)])]
      open = open.filter((matches) => !reached.some(matches))
    }
    return answers(false)
  } catch (error) {
    if (!(error instanceof ProofAbandoned)) throw error
    return answers(undefined)
  }
}

function isVisitedIn({ state, next }: PathEnd, states: readonly VectorPair[]): boolean {
  const locals = states.map(({ configuration }) => configuration[state.node])
  const goesOn = (at: number) => !next || (locals[at + 1] !== locals[at] && next.locals.includes(locals[at + 1]))
  return locals.some((local, at) => state.locals.includes(local) && goesOn(at))
}

function* withWorkLimit<T>(work: Resumable<T>, meter: WorkMeter): Resumable<T> {
  for (const limit = meter.work + maxWorkPerQuery; meter.work < limit; yield) {
    const step = work.next()
    if (step.done) return step.value
  }
  throw new ProofAbandoned('The question takes too long.')
}
