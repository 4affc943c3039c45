/** The verdict that each kind of search gives by itself, for a protocol with one property. */
import { nodesOf, type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { Verdict } from '../../../../server/common/report/report.js'
import { obstacleToProofs, obstacleToSets, scopeOfSets } from '../../../../server/engine/checker/anyMessages.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import { ForgottenOrders, inTask, pure, restartFor } from '../../../../server/engine/confinement/index.js'
import { propertiesOf } from '../../../../server/engine/properties/index.js'
import { planOf, prepared, type Reductions, type Search } from '../../../../server/engine/search/index.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { fitsMacroSteps, obstacleToMacroSteps } from '../../../../server/strategies/macroSteps/scope.js'
import { MacroStepsRefused } from '../../../../server/strategies/macroSteps/task.js'
import { proofSearch } from '../../../../server/strategies/messageSets/proofs/search.js'
import { ProofTask } from '../../../../server/strategies/messageSets/proofs/task.js'
import { searchedSets } from '../../strategies/messageSets/searchedSets.js'
import { searchedInMacroSteps } from '../../strategies/reductions/macroSearches.js'
import { inAnyOrder } from '../../strategies/reductions/reducedSearches.js'
import { directSearch, searchOf } from '../../strategies/searches.js'

type Decide = (protocol: Protocol) => Promise<Verdict>
export type Searches = Readonly<Record<string, Decide>>

/** A reduction may be endless where the search of all states finds a violation. */
const states = 200

function verdictOf({ model, findings, done }: Search): Verdict {
  const [[, { isGoal }]] = propertiesOf(model.protocol)
  if (findings.length > 0) return isGoal ? 'holds' : 'violated'
  if (!done) return 'unknown'
  return isGoal ? 'violated' : 'holds'
}

function finished(search: Search): Verdict {
  search.run(() => 0, 1)
  return verdictOf(search)
}

function unknownIfRefused(error: unknown): Verdict {
  if (error instanceof ProtocolError || error instanceof MacroStepsRefused || restartFor(error, 'savesTooLittle'))
    return 'unknown'
  throw error
}

const unlessRefused =
  (decide: (protocol: Protocol) => Verdict): Decide =>
  (protocol) =>
    inTask(() => pure(() => decide(protocol))).catch(unknownIfRefused)

/** Symmetry needs a model that forgets orders. */
const modelOf = (protocol: Protocol, { symmetry }: Reductions): Model =>
  new Model(protocol, undefined, symmetry ? new ForgottenOrders(nodesOf(protocol).map(({ id }) => id)) : undefined)

/** It merges nothing, not even dates or the orders of a Set. */
export const allStates: Decide = (protocol) =>
  inTask(() => pure(() => finished(directSearch(new Model(prepared(protocol, protocol, ['error'])), { states: 5000 }))))

export const reducedBy = (reductions: Reductions, engine: 'core' | 'direct'): Decide =>
  unlessRefused((protocol) => {
    const model = modelOf(protocol, reductions)
    const options = { states, reductions, isDirect: engine === 'direct' }
    return finished(searchOf(model, options, planOf(model, options)))
  })

/** Only one walk comes before the first round, so that round assumes much. */
export const inMacroSteps = (symmetry: readonly string[] = []): Decide =>
  unlessRefused((protocol) => {
    const [[, property]] = propertiesOf(protocol)
    if (obstacleToMacroSteps(protocol) || !fitsMacroSteps(property)) return 'unknown'
    const model = modelOf(protocol, { symmetry: symmetry.length > 0 })
    return verdictOf(searchedInMacroSteps(model, { symmetry, patience: 0 }, states))
  })

const fitsSets = (protocol: Protocol): boolean => !obstacleToSets(protocol, {}) && scopeOfSets(protocol).length > 0

/** @param counted types of the messages that a delivery uses up from the start */
export const bySets = (reductions: Reductions = {}, counted: readonly string[] = []): Decide =>
  unlessRefused((protocol) => {
    if (!fitsSets(protocol)) return 'unknown'
    const search = searchedSets(protocol, { states, reductions }, counted)
    const { abandoned, mayHaveMissedStates } = search.expander.task
    const isInDoubt = search.findings.length === 0 && (abandoned.size > 0 || mayHaveMissedStates)
    return isInDoubt ? 'unknown' : verdictOf(search)
  })

export const byProofs: Decide = unlessRefused((protocol) => {
  if (!fitsSets(protocol) || obstacleToProofs(protocol)) return 'unknown'
  return finished(proofSearch(new Model(protocol), {}, new ProofTask(protocol.within)))
})

/** A search that notices that an order matters has done its part: a check would begin again. */
export const forgettingOrders: Decide = async (protocol) =>
  (await inAnyOrder(protocol, (model) => pure(() => finished(directSearch(model, { states }))))) ?? 'unknown'

export const byCheck =
  (options: CheckOptions = {}): Decide =>
  (protocol) =>
    check(protocol, { threads: 1, ...options }).then(({ verdict }) => verdict, unknownIfRefused)

export const searchesOfAnyProtocol = {
  'partial order in the core': reducedBy({ partialOrder: true }, 'core'),
  'direct partial order': reducedBy({ partialOrder: true }, 'direct'),
  'macro steps': inMacroSteps(),
  'message sets': bySets(),
  proofs: byProofs,
} satisfies Searches
