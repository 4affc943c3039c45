import { appendTo } from '../../../../common/util/collections.js'
import type { PathEnd } from '../goals/classes.js'
import { type Clause, type Lemma, neg, type Proof } from '../proof.js'
import { hasBit } from '../tables/pairs.js'
import { isMessage } from '../tables/tables.js'
import type { Resumable } from '../work.js'
import { draftOf, type FactDraft } from './draft.js'
import { draftExclusion } from './exclusions.js'
import { draftNeeds } from './needs.js'
import type { Vocabulary } from './vocabulary.js'

/** Drafts a fact for each premise of a proof: its lemmas, its mutual exclusions and its budgets. */
export function* draftPremises(words: Vocabulary, { clauses, endsIn, goal }: Proof): Resumable<FactDraft[]> {
  const drafts: FactDraft[] = []
  const lemmas = new Set<Lemma>()
  const endByVariable = new Map(
    endsIn.flatMap((own, node) => own.map((variable, end) => [variable, goal.ends[node][end]])),
  )
  /** For each node and message: the node's final states that never occur in a run that sends the message. */
  const excluded = goal.ends.map(() => new Map<number, PathEnd[]>())
  const sending = (signal: number) => words.situationOf(words.messages[signal].from, [signal])

  function addGiven({ literals }: Clause): void {
    const [first, second] = literals
      .map((literal) => literal >> 1)
      .filter((variable) => literals.includes(neg(variable)))
      .sort((one, other) => one - other)
    const signal = goal.tables.signals[first]
    const end = endByVariable.get(second)
    if (!signal) return
    if (!isMessage(signal)) drafts.push(draftBudget(words, signal.to, signal.budget))
    else if (end) appendTo(excluded[end.state.node], first, end)
    else if (words.messages[second]) drafts.push(draftExclusion(words, sending(first), sending(second)))
  }

  for (const clause of clauses) {
    if (clause.reason.kind === 'given') addGiven(clause)
    if (clause.reason.kind === 'lemma') lemmas.add(clause.reason.lemma.original ?? clause.reason.lemma)
  }
  for (const lemma of lemmas) {
    drafts.push(draftNeeds(words, lemma))
    yield
  }
  for (const [node, bySignal] of excluded.entries()) {
    for (const [signal, ends] of bySignal) {
      const possible = goal.ends[node].filter(({ compatible }) => hasBit(compatible, words.messages[signal].atom))
      const states = words.describeStates(ends, possible)
      drafts.push(draftExclusion(words, sending(signal), { ...words.situationOf(node), states }))
      yield
    }
  }
  return drafts
}

function draftBudget(words: Vocabulary, node: number, budget: number): FactDraft {
  const of = words.generalise(words.situationOf(node))
  const { max } = words.goal.tables.recording.budgets[budget]
  return draftOf({ kind: 'budget', of, name: words.describeBudgetUse(budget), max }, 'budget', `budget ${budget}`)
}

/** Counts the premises about the order of steps (circular waits, joint searches), which no short sentence expresses. */
export function countInexpressiblePremises({ clauses }: Proof): number {
  const reasons = clauses.map(({ reason }) => reason)
  const circles = new Set(reasons.flatMap((reason) => (reason.kind === 'circle' ? [reason.lemmas] : [])))
  return circles.size + reasons.filter(({ kind }) => kind === 'searched').length
}
