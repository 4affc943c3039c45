/** What the properties have met in a partition. The machine with the notebook judges few states, and needs it for its notes. */
import type { Search } from '../../search/index.js'
import type { AskedName } from '../../semantics/index.js'

export interface Judging {
  readonly asked: readonly AskedName[]
  readonly operations: readonly (readonly [type: string, hasResult: boolean])[]
  readonly testedObservers: readonly string[]
  readonly hasRepeatedOperation: boolean
  readonly hasLaterOperation: boolean
  readonly hasJudgedStuck: boolean
}

export const judgingOf = ({ model: { askedNames, coverage }, hasJudgedStuck }: Search): Judging => ({
  asked: askedNames.all,
  operations: [...coverage.operations],
  testedObservers: [...coverage.testedObservers],
  hasRepeatedOperation: coverage.hasRepeatedOperation,
  hasLaterOperation: coverage.hasLaterOperation,
  hasJudgedStuck,
})

export function learnJudging(search: Search, judging: Judging): void {
  const { askedNames, coverage } = search.model
  askedNames.learn(judging.asked)
  for (const [type, hasResult] of judging.operations) coverage.operation({ type }, hasResult)
  for (const property of judging.testedObservers) coverage.testedObservers.add(property)
  coverage.hasRepeatedOperation ||= judging.hasRepeatedOperation
  coverage.hasLaterOperation ||= judging.hasLaterOperation
  search.hasJudgedStuck ||= judging.hasJudgedStuck
}
