/** Finds circular waits: each node may have a path that fits a guess, and yet they may all wait for each other. */
import type { ProofGoal } from './goals/classes.js'
import { access, type NodePathSearch, type RunGuess } from './paths.js'
import type { Lemma } from './proof.js'
import { none } from './tables/localSteps.js'
import { isMessage, type NodeTables } from './tables/tables.js'
import type { Resumable } from './work.js'

/** A run through the tables, in a network that keeps every message. */
export type TableRun = readonly { readonly node: number; readonly edge: number }[]

/** The class in which a node ends. */
export const endClassOf = ({ tables, classOf }: ProofGoal, run: TableRun, node: number): number =>
  classOf[node][tables.nodes[node].targets[run.findLast((step) => step.node === node)!.edge]]

/** Interleaves one path per node. Messages only accumulate, so any order will do. @returns `undefined` if stuck */
export function interleave(
  { nodes, signals }: NodeTables,
  paths: readonly (readonly number[])[],
): TableRun | undefined {
  const isThere = signals.map((signal) => !isMessage(signal))
  const rests = paths.map((path) => path.toReversed())
  const run: TableRun[number][] = []
  for (let length = none; length < run.length;) {
    length = run.length
    for (const [node, { causes, lists, sent }] of nodes.entries()) {
      const edge = rests[node].at(-1)
      if (edge === undefined || (causes[edge] !== none && !isThere[causes[edge]])) continue
      rests[node].pop()
      for (const message of lists[sent[edge]]) isThere[message] = true
      run.push({ node, edge })
    }
  }
  return rests.every((rest) => rest.length === 0) ? run : undefined
}

/**
 * Finds the messages of a guess that only justify each other: nobody can send one before receiving one.
 *
 * @returns them, and for each of their senders why it cannot be the first. Both are empty if there is no circle.
 */
export function* findCircle(
  nodes: readonly NodePathSearch[],
  guess: RunGuess,
): Resumable<{ circle: number[]; lemmas: Lemma[] }> {
  const marks = guess.access.slice()
  const guessed = nodes.flatMap(({ outgoing }) => outgoing.filter((message) => marks[message]))
  for (const message of guessed) marks[message] = access.inCircle
  const isSuspect = (signal: number) => marks[signal] === access.inCircle
  const senders = () => nodes.filter(({ outgoing }) => outgoing.some(isSuspect))
  const queryTo = (node: NodePathSearch) => node.queryOf({ ...guess, access: marks })
  for (let hasShrunk = true; hasShrunk; yield) {
    hasShrunk = false
    for (const node of senders()) {
      const { causes, lists, sent } = node.table
      for (const edge of node.find(queryTo(node)) ?? []) {
        if (isSuspect(causes[edge])) break
        for (const message of lists[sent[edge]].filter(isSuspect)) marks[message] = access.free
        hasShrunk = true
      }
    }
  }
  const lemmas: Lemma[] = []
  for (const node of senders()) lemmas.push(yield* node.explain(queryTo(node)))
  return { circle: guessed.filter(isSuspect), lemmas }
}
