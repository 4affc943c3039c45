import type { ProofFact, Situation } from '../../../../common/report/proof.js'
import type { Resumable } from '../work.js'

/** A candidate fact. Finishing it takes a search, so that is done only for the few facts that are shown. */
export interface FactDraft {
  /** Equal for facts that differ only in the names of nodes. */
  readonly key: string
  /** Equal for facts that also differ in values. */
  readonly form: string
  readonly topic: keyof typeof topicWeights
  /** Finds the most general wording that the tables confirm, if there is one. */
  finish(): Resumable<ProofFact | undefined>
}

/** The topics of facts in display order, each with its weight in the selection. */
export const topicWeights = {
  reachingByQuorum: 12,
  sendingByQuorum: 12,
  values: 6,
  reaching: 4,
  sending: 6,
  ownMessages: 2,
  ownState: 4,
  budget: 1,
  twoNodes: 1,
}

export const keyOf = ({ role, sent, states, next }: Situation): string =>
  JSON.stringify([role, sent.map(({ message }) => message).sort(), states?.map(Object.entries).sort(), next])

export const formOf = ({ role, sent, states, next }: Situation): string =>
  JSON.stringify([role, sent.map(({ message }) => message.split('(')[0]).sort(), Boolean(states), Boolean(next)])

export function* immediate<Result>(result: Result): Resumable<Result> {
  yield
  return result
}

/** The draft of a fact that needs no search. */
export const draftOf = (fact: ProofFact, topic: FactDraft['topic'], key = JSON.stringify(fact)): FactDraft => ({
  key,
  form: key,
  topic,
  finish: () => immediate(fact),
})
