/** What the properties have met in a partition. The computer with the notebook judges few states, and needs it for its notes. */
import { hasInstantSteps, type Search } from '../../../engine/search/index.js'

export interface Judging {
  readonly operations: readonly (readonly [type: string, hasResult: boolean])[]
  readonly questions: readonly (readonly [json: string, askers: readonly string[]])[]
  readonly testedObservers: readonly string[]
  readonly hasRepeatedOperation: boolean
  readonly hasJudgedStuck: boolean
  readonly hasInstantSteps?: boolean
}

export const judgingOf = (search: Search): Judging => ({
  operations: [...search.model.coverage.operations],
  questions: [...search.model.coverage.questions.askers].map(([json, askers]) => [json, [...askers]]),
  testedObservers: [...search.model.coverage.testedObservers],
  hasRepeatedOperation: search.model.coverage.hasRepeatedOperation,
  hasJudgedStuck: search.hasJudgedStuck,
  hasInstantSteps: hasInstantSteps(search),
})

export function learnJudging(search: Search, judging: Judging): void {
  const { coverage } = search.model
  for (const [type, hasResult] of judging.operations) coverage.operation({ type }, hasResult)
  for (const [json, askers] of judging.questions) for (const name of askers) coverage.questions.askersOf(json).add(name)
  for (const property of judging.testedObservers) coverage.testedObservers.add(property)
  coverage.hasRepeatedOperation ||= judging.hasRepeatedOperation
  search.hasJudgedStuck ||= judging.hasJudgedStuck
  search.hasInstantStepsElsewhere ||= judging.hasInstantSteps ?? true
}
