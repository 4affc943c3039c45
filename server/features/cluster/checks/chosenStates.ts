import { pure } from '../../../engine/confinement/index.js'
import { type DirectSearch, type Finding, LowestRanked, pairIn } from '../../../engine/search/index.js'
import type { Dictionary } from '../search/dictionary.js'
import { ShardReader } from '../search/outbox.js'
import type { CheckFolder } from './checkFolder.js'
import { type Levels, type PlacedFinding, raiseOrders } from './levels.js'
import type { ChoiceResult, Question, SharedState } from './tasks.js'

/** States of a run by level, from the initial ones on. A level has several if they have the same rank. */
type Chain = (readonly SharedState[])[]

/**
 * Chooses the states of the runs to findings as one computer does (`RunChooser`). Level by level, each partition names
 * its best candidates, so that no computer needs the states of another one.
 *
 * @param ask lets all partitions answer questions about a level; `undefined` if the check is stopped
 * @returns the chains by property, for those that were completed
 * @throws Restart if the check has to begin again
 */
export async function chosenStates(
  findings: readonly PlacedFinding[],
  ask: (level: number, questions: readonly Question[]) => Promise<readonly ChoiceResult[] | undefined>,
): Promise<Map<string, Chain>> {
  const chains = new Map<string, Chain>()
  for (let level = Math.max(0, ...findings.map(({ foundIn }) => foundIn)); level > 0; level--) {
    for (const { property, foundIn } of findings) if (foundIn === level) chains.set(property, [])
    const questions = Array.from(chains, ([property, [targets]]) => ({ property, targets }))
    if (questions.length === 0) continue
    const results = await ask(level, questions)
    raiseOrders(results ?? [])
    if (!results?.every(({ answers }) => answers)) return new Map()
    for (const [at, { property }] of questions.entries()) {
      const least = new LowestRanked<SharedState>()
      for (const answer of results.map(({ answers }) => answers?.[at]))
        for (const state of answer?.states ?? []) least.offer(answer!.rank, state)
      if (least.choice) chains.get(property)!.unshift(least.choice.states)
      else chains.delete(property)
    }
  }
  return chains
}

/**
 * Rebuilds the run to a finding by following parent links through the shards, and adds its states to the search. Needs
 * no worker, but the resulting run depends on how the states are partitioned.
 */
export async function addRun(
  search: DirectSearch,
  found: PlacedFinding,
  levels: Levels,
  dictionary: Dictionary,
  folder: CheckFolder,
): Promise<Finding> {
  const contents: number[][] = []
  let { partition, position } = found
  for (let level = found.level - 1; level > 0; level--) {
    const shards = levels
      .parcels(level, partition)
      .flatMap(({ shards }, sender) => shards.map((each) => ({ ...each, sender })))
    let at = 0
    for (; position >= shards[at].states; at++) position -= shards[at].states
    partition = shards[at].sender
    const shard = new ShardReader(await folder.get(shards[at].name), dictionary.places[level - 1][partition])
    contents.unshift(contentAt(shard, position, dictionary))
    position = shard.parent
  }
  const { store, successors, model } = search
  const path = contents.map((content) => pairIn(model, Int32Array.from(content)))
  const state = store.addPath(path, position)
  const { property, last } = found
  if (!last) return { property, state }
  search.load(state)
  const outcomes = pure(() => dictionary.outcomesOf([...successors.configuration, ...successors.network]))
  return { property, state, last: dictionary.outcomeBy(last, outcomes).action }
}

/** Decodes the state with index `position` in a shard. @returns the model's numbers of its components */
function contentAt(shard: ShardReader, position: number, { components, meanings }: Dictionary): number[] {
  const content: number[] = []
  for (let at = 0; at <= position; at++) for (const entry of shard.next()) content[components[entry]] = meanings[entry]
  return content
}
