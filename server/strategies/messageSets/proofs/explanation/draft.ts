import type { ProofFact, Situation } from '../../../../common/report/proof.js'
import type { Resumable } from '../work.js'

/** A candidate fact for a proof's explanation. `finish` runs a search, so it is called only for facts to be shown. */
export interface FactDraft {
  /** A key that is equal for facts that differ only in node names. */
  readonly key: string
  /** A coarser key, equal for facts that differ only in node names and values. */
  readonly form: string
  readonly topic: keyof typeof topicWeights
  /** Finds the most general version of the fact that the nodes' transition tables confirm, if there is one. */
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

export const shapeKeyOf = ({ role, sent, states, next }: Situation): string =>
  JSON.stringify([role, sent.map(({ message }) => message.split('(')[0]).sort(), Boolean(states), Boolean(next)])

export function* immediate<Result>(result: Result): Resumable<Result> {
  yield
  return result
}

/** Wraps a finished fact as a `FactDraft` whose `finish` needs no search. */
export const draftOf = (fact: ProofFact, topic: FactDraft['topic'], key = JSON.stringify(fact)): FactDraft => ({
  key,
  form: key,
  topic,
  finish: () => immediate(fact),
})
