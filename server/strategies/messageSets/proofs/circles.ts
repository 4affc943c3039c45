/** Finds circular waits: each node has a path that fits the SAT solver's guess, but the paths wait for each other. */
import type { ProofGoal } from './goals/classes.js'
import { access, type NodePathSearch, type RunGuess } from './paths.js'
import type { Lemma } from './proof.js'
import { none } from './tables/localSteps.js'
import { isMessage, type NodeTables } from './tables/tables.js'
import type { Resumable } from './work.js'

/** An interleaving of edges of the nodes' transition tables, in a network that never removes a message. */
export type TableRun = readonly { readonly node: number; readonly edge: number }[]

/** The index of the equivalence class of local states in which a node ends a run. */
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
 * Finds a set of guessed messages that only justify each other: no node can send one before it has received one.
 * @returns that set, and for each sender a lemma on why it cannot send first. Both are empty if there is no such set.
 */
export function* findCircularWait(
  nodes: readonly NodePathSearch[],
  guess: RunGuess,
): Resumable<{ circle: number[]; lemmas: Lemma[] }> {
  const marks = guess.access.slice()
  const guessed = nodes.flatMap(({ outgoingMessages: outgoing }) => outgoing.filter((message) => marks[message]))
  for (const message of guessed) marks[message] = access.inCircle
  const isSuspect = (signal: number) => marks[signal] === access.inCircle
  const senders = () => nodes.filter(({ outgoingMessages: outgoing }) => outgoing.some(isSuspect))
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
