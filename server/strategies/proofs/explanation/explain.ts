/** Says why a proof holds, in a few facts. It has no influence on the verdict. */
import { groupBy } from '../../../common/wire/collections.js'
import type { ProofFact, ProofReason, ProofReport } from '../../../common/wire/proof.js'
import type { Search } from '../../../engine/search/search.js'
import type { Proof } from '../proof.js'
import type { Work } from '../work.js'
import { valuesOfClasses } from './classValues.js'
import { type Draft, topics } from './draft.js'
import { countUnworded, draftPremises } from './premises.js'
import { draftRanges } from './ranges.js'
import { sentenceOf } from './sentences.js'
import { transitionsOf } from './transitions.js'
import { Vocabulary } from './vocabulary.js'

const maxReasons = 8
const maxTried = 12
const maxSentenceChars = 400

export function* explain(search: Search, proof: Proof): Work<ProofReport> {
  const words = new Vocabulary(search, proof.goal, yield* valuesOfClasses(search.model, proof.goal))
  const premises = distinct(yield* draftPremises(words, proof))
  const facts = premises.length + countUnworded(proof)
  const groups = groupsOf(facts > 0 ? premises : distinct(yield* draftRanges(words)))
  const reasons = new Map<Group, ProofReason>()
  for (const group of groups.toSorted((one, other) => one.rank - other.rank).slice(0, maxTried)) {
    if (reasons.size === maxReasons) break
    const fact = yield* group.first.finish()
    if (!fact) continue
    const text = sentenceOf(fact)
    const isSaid = [...reasons.values()].some((earlier) => earlier.text === text || isSameQuorum(earlier.fact, fact))
    if (!isSaid && text.length <= maxSentenceChars)
      reasons.set(group, { fact, text, similar: group.similar, transitions: transitionsOf(words, fact) })
  }
  return { facts, reasons: groups.flatMap((group) => reasons.get(group) ?? []) }
}

/** What follows from being leader needs the same votes as being leader, which says nothing new. */
const isSameQuorum = (one: ProofFact, other: ProofFact): boolean =>
  one.kind === 'needs' &&
  other.kind === 'needs' &&
  one.senders > 1 &&
  one.senders === other.senders &&
  `${one.messages}` === `${other.messages}`

const distinct = (drafts: readonly Draft[]): Draft[] =>
  [...groupBy(drafts, ({ key }) => key).values()].map(([first]) => first)

/** Facts of one form. */
interface Group {
  /** A short fact about low values, such as the first term. */
  readonly first: Draft
  readonly similar: number
  /** Groups with low ranks are chosen. */
  readonly rank: number
}

/** In the order in which they are shown. */
function groupsOf(drafts: readonly Draft[]): Group[] {
  const roughSize = ({ key }: Draft) => Math.floor(key.length / 200)
  const sorted = drafts.toSorted((one, other) => roughSize(one) - roughSize(other) || (one.key < other.key ? -1 : 1))
  const forms = [...groupBy(sorted, ({ form }) => form).values()]
  return Object.entries(topics).flatMap(([topic, share]) =>
    forms
      .filter(([first]) => first.topic === topic)
      .map(([first, ...others], index) => ({ first, similar: others.length, rank: (index + 1) / share })),
  )
}
