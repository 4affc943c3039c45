/** Summarises a proof in a few readable facts. The summary has no influence on the verdict. */

import type { ProofFact, ProofReason, ProofReport, ValuePattern } from '../../../../common/report/proof.js'
import { getOrMake } from '../../../../common/util/collections.js'
import { toJson } from '../../../../common/util/json.js'
import { valueText } from '../../../../common/wording/values.js'
import type { Search } from '../../../../engine/search/search.js'
import type { Model } from '../../../../engine/semantics/index.js'
import type { LocalClass, ProofGoal } from '../goals/classes.js'
import type { Proof } from '../proof.js'
import type { Resumable } from '../work.js'
import { type FactDraft, topicWeights } from './draft.js'
import { countInexpressiblePremises, draftPremises } from './premises.js'
import { draftValueRanges } from './ranges.js'
import { sentenceOf } from './sentences.js'
import { transitionsOf } from './transitions.js'
import { Vocabulary } from './vocabulary.js'

const maxReasons = 8
const maxGroupsTried = 12
const maxSentenceChars = 400

export function* explain(search: Search, proof: Proof): Resumable<ProofReport> {
  const words = new Vocabulary(search, proof.goal, yield* valuesOfClasses(search.model, proof.goal))
  const premises = distinctDrafts(yield* draftPremises(words, proof))
  const facts = premises.length + countInexpressiblePremises(proof)
  const groups = groupDraftsByForm(facts > 0 ? premises : distinctDrafts(yield* draftValueRanges(words)))
  const reasons = new Map<FactGroup, ProofReason>()
  for (const group of groups.toSorted((one, other) => one.rank - other.rank).slice(0, maxGroupsTried)) {
    if (reasons.size === maxReasons) break
    const fact = yield* group.first.finish()
    if (!fact) continue
    const text = sentenceOf(fact)
    const isRedundant = [...reasons.values()].some(
      (earlier) => earlier.text === text || isSameQuorum(earlier.fact, fact),
    )
    if (!isRedundant && text.length <= maxSentenceChars)
      reasons.set(group, { fact, text, similar: group.similar, transitions: transitionsOf(words, fact) })
  }
  return { facts, reasons: groups.flatMap((group) => reasons.get(group) ?? []) }
}

/** Whether two facts need the same quorum, like being leader and acting as leader. The second is then redundant. */
const isSameQuorum = (one: ProofFact, other: ProofFact): boolean =>
  one.kind === 'needs' &&
  other.kind === 'needs' &&
  one.senders > 1 &&
  one.senders === other.senders &&
  `${one.messages}` === `${other.messages}`

const distinctDrafts = (drafts: readonly FactDraft[]): FactDraft[] =>
  [...Map.groupBy(drafts, ({ key }) => key).values()].map(([first]) => first)

/** Facts that differ only in node names and values. */
interface FactGroup {
  /** The fact that is shown for the group: a short one about low values, such as the first term. */
  readonly first: FactDraft
  readonly similar: number
  /** Groups with lower ranks are chosen first. */
  readonly rank: number
}

/** Groups the drafts that differ only in node names and values, and sorts the groups in display order. */
function groupDraftsByForm(drafts: readonly FactDraft[]): FactGroup[] {
  const roughSize = ({ key }: FactDraft) => Math.floor(key.length / 200)
  const sorted = drafts.toSorted((one, other) => roughSize(one) - roughSize(other) || (one.key < other.key ? -1 : 1))
  const forms = [...Map.groupBy(sorted, ({ form }) => form).values()]
  return Object.entries(topicWeights).flatMap(([topic, share]) =>
    forms
      .filter(([first]) => first.topic === topic)
      .map(([first, ...others], index) => ({ first, similar: others.length, rank: (index + 1) / share })),
  )
}

type LocalState = Model['localStates']['all'][number]
type AttributeReader = (state: LocalState) => unknown

/**
 * Describes each class by the values on which its local states agree. A key counts only if they agree in every class of
 * the role, so a pattern matches a local state exactly if it matches its class.
 */
function* valuesOfClasses(model: Model, { ends }: ProofGoal): Resumable<Map<LocalClass, ValuePattern>> {
  const { all } = model.localStates
  const values = new Map(ends.flat().map(({ state }) => [state, {} as Record<string, string>]))
  const texts = new Map<unknown, string>()
  const textOf = (value: unknown) => getOrMake(texts, value, () => valueText(toJson(value)))
  for (const classes of Map.groupBy(values.keys(), ({ node }) => model.nodes[node].role).values()) {
    for (const [key, read] of attributesOf(classes.map(({ locals }) => all[locals[0]]))) {
      const firsts = classes.map(({ locals }) => read(all[locals[0]]))
      const agree = classes.every(({ locals }, at) => locals.every((local) => Object.is(read(all[local]), firsts[at])))
      // Skip an attribute if two different values print the same, as functions do.
      if (agree && new Set(firsts.map(textOf)).size === new Set(firsts).size)
        for (const [index, each] of classes.entries()) values.get(each)![key] = textOf(firsts[index])
      yield
    }
  }
  return values
}

/** The attributes that can describe these states, most informative first. */
function attributesOf(states: readonly LocalState[]): Map<string, AttributeReader> {
  const reads = new Map<string, AttributeReader>()
  const active = new Set(states.flatMap(({ chart }) => chart?._nodes ?? []))
  for (const { id, path, tags } of [...active].sort((one, other) => one.path.length - other.path.length)) {
    if (path.length > 0)
      reads.set(`matches.${path.join('.')}`, ({ chart }) => chart?._nodes.some((node) => node.id === id) ?? false)
    for (const tag of tags) reads.set(`hasTag.${tag}`, ({ chart }) => chart?.hasTag(tag) ?? false)
  }
  for (const key of new Set(states.flatMap(({ context }) => Object.keys(context ?? {}))))
    reads.set(`context.${key}`, ({ context }) => (context as Record<string, unknown> | undefined)?.[key])
  reads.set('is.up', ({ up }) => up)
  reads.set('is.present', ({ isAbsent }) => !isAbsent)
  reads.set('is.done', ({ chart }) => chart?.status === 'done')
  reads.set('is.stopped by an error', ({ chart }) => chart?.status === 'error')
  return reads
}
