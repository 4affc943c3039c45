/** Explains a proof without premises by the values that the property reads: their ranges, changes and exclusions. */
import type { ProofFact, Situation } from '../../../../common/report/proof.js'
import type { PathEnd } from '../goals/classes.js'
import { hasBit } from '../tables/pairs.js'
import type { Resumable } from '../work.js'
import { draftOf, type FactDraft } from './draft.js'
import { draftExclusion } from './exclusions.js'
import { findReachableEnds } from './possible.js'
import type { Vocabulary } from './vocabulary.js'

const maxListedValues = 6
/** Facts about mutually exclusive states are only examples, so a node's first few classes of states are enough. */
const maxPairedClasses = 30

export function* draftValueRanges(words: Vocabulary): Resumable<FactDraft[]> {
  const { model, goal } = words
  const drafts: FactDraft[] = []
  const roles = Map.groupBy(model.nodes.keys(), (node) => model.nodes[node].role)
  const isStepProperty = goal.ends.some((own) => own.some(({ next }) => next))
  for (const [role, nodes] of roles) {
    drafts.push(...draftRole(words, role, nodes, isStepProperty))
    for (const others of isStepProperty ? [] : roles.values()) {
      const other = others.find((each) => each > nodes[0])
      if (other !== undefined) drafts.push(...(yield* draftExclusiveStates(words, nodes[0], other)))
    }
  }
  return drafts
}

function draftRole(words: Vocabulary, role: string, nodes: readonly number[], isStepProperty: boolean): FactDraft[] {
  const of = { role, sent: [] }
  const ends = nodes.flatMap((node) => words.goal.ends[node])
  const varies = (key: string) => nodes.some((node) => valuesOf(words, words.goal.ends[node], key).length > 1)
  const keys = Object.keys(words.values.get(ends[0].state)!).filter(varies)
  const ofContext = keys.filter((key) => key.startsWith('context.'))
  if (!isStepProperty) return ofContext.map((key) => draftValues(words, of, ends, key))
  const ofStates = keys.filter((key) => key.startsWith('matches.'))
  const isLeft = (key: string) =>
    ends.some(
      ({ state, next = state }) => words.values.get(state)![key] === 'true' && words.values.get(next)![key] === 'false',
    )
  const leaving = (key: string) => ({ ...of, states: [{ [key]: 'true' }], next: { [key]: 'false' } })
  return [
    ...ofStates.filter((key) => !isLeft(key)).map((key) => draftOf({ kind: 'never', of: leaving(key) }, 'values')),
    ...ofContext.map((key) => draftChanges(words, of, ends, key, ofStates.at(0))),
  ]
}

const valuesOf = (words: Vocabulary, ends: readonly PathEnd[], key: string): string[] => [
  ...new Set(ends.map(({ state }) => words.values.get(state)![key])),
]

function draftValues(words: Vocabulary, of: Situation, ends: readonly PathEnd[], key: string): FactDraft {
  const all = valuesOf(words, ends, key)
  const draft = draftOf({ kind: 'values', of, key, count: all.length }, 'values')
  function* finish(): Resumable<ProofFact> {
    const kept = yield* onlyReachable(words, of, all, (value, { state }) => words.values.get(state)![key] === value)
    return { kind: 'values', of, key, count: (kept ?? all).length, ...(kept && { values: kept }) }
  }
  return all.length > maxListedValues ? draft : { ...draft, finish }
}

/** @param stateKey a state that the property tests. If given, only the steps that stay in it count. */
function draftChanges(
  words: Vocabulary,
  role: Situation,
  ends: readonly PathEnd[],
  key: string,
  stateKey?: string,
): FactDraft {
  const changeAt = ({ state, next = state }: PathEnd): [string, string] | undefined => {
    const [before, after] = [words.values.get(state)!, words.values.get(next)!]
    const stays = !stateKey || (before[stateKey] === 'true' && after[stateKey] === 'true')
    return stays && before[key] !== after[key] ? [before[key], after[key]] : undefined
  }
  const byText = new Map(ends.map(changeAt).map((change) => [change?.join('\0'), change]))
  const all = [...byText.values()].filter((change) => change !== undefined)
  if (all.length > maxListedValues) return draftValues(words, role, ends, key)
  const of = { ...role, ...(stateKey && { states: [{ [stateKey]: 'true' }], next: { [stateKey]: 'true' } }) }
  function* finish(): Resumable<ProofFact | undefined> {
    const kept = yield* onlyReachable(words, of, all, (change, end) => changeAt(end)?.join('\0') === change.join('\0'))
    if (kept) return { kind: 'changes', of, key, changes: kept }
    // The tables over-approximate, so a value that never changes in the tables changes in no real run.
    const values = [...new Set(all.map(([, after]) => after))].filter((value) =>
      all.every(([before]) => before !== value),
    )
    return values.length > 0 ? { kind: 'keeps', of, key, values } : undefined
  }
  return { ...draftOf({ kind: 'changes', of, key, changes: all }, 'values'), finish }
}

/** The items that occur in some real run; `undefined` if that cannot be determined for all of them. */
function* onlyReachable<Item>(
  words: Vocabulary,
  of: Situation,
  items: readonly Item[],
  isAt: (item: Item, end: PathEnd) => boolean,
): Resumable<Item[] | undefined> {
  const questions = items.map((item) => (end: PathEnd) => isAt(item, end))
  const answers = yield* findReachableEnds(words.search, words.goal, words.nodesOf(of), questions)
  return answers.includes(undefined) ? undefined : items.filter((_, index) => answers[index])
}

function* draftExclusiveStates(words: Vocabulary, node: number, other: number): Resumable<FactDraft[]> {
  const { ends } = words.goal
  const drafts: FactDraft[] = []
  const atoms = ends[other].map((end) => words.atomsOf(end))
  const situationOf = (at: number, meant: readonly PathEnd[]): Situation => ({
    ...words.situationOf(at),
    states: words.describeStates(
      meant,
      ends[at].filter((end) => !meant.includes(end)),
    ),
  })
  for (const end of ends[node].slice(0, maxPairedClasses)) {
    const apart = ends[other].filter((_, index) => !atoms[index].some((atom) => hasBit(end.compatible, atom)))
    if (apart.length > 0) drafts.push(draftExclusion(words, situationOf(node, [end]), situationOf(other, apart)))
    yield
  }
  return drafts
}
