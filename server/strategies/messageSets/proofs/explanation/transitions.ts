/** Finds the XState transitions that a fact is about. The tables do not store those, so a few steps are rerun. */

import type { ProofFact, ProofReason } from '../../../../common/report/proof.js'
import { branchText } from '../../../../common/wording/transitions.js'
import type { AnyTransition } from '../../../../engine/confinement/index.js'
import { emptyMailbox, type SuccessorSink, Successors, transitionId } from '../../../../engine/semantics/index.js'
import { none } from '../tables/localSteps.js'
import { matchesPattern, type Vocabulary } from './vocabulary.js'

const limits = { stepsPerTrigger: 20, transitions: 3 }

export function transitionsOf(words: Vocabulary, fact: ProofFact): ProofReason['transitions'] {
  const found = new Set<AnyTransition>()
  const successors = new Successors(words.model)
  successors.initialise([...successors.starts][0])
  for (const node of fact.kind === 'budget' ? [] : words.nodesOf(fact.of)) {
    // The transitions of an async function are generated, so they mean nothing to the user.
    if (words.model.nodes[node].kind.hidden) break
    for (const edge of sampleEdges(words, node, edgesOfFact(words, fact, node)))
      for (const transition of transitionsOfEdge(words, successors, node, edge)) found.add(transition)
    if (found.size > 0) break
  }
  return [...found].slice(0, limits.transitions).map((transition) => {
    const id = transitionId(transition)
    return { ...id, words: branchText(id) }
  })
}

function sampleEdges({ goal, messages }: Vocabulary, node: number, edges: readonly number[]): number[] {
  const byTrigger = Map.groupBy(edges, (edge) => messages[goal.tables.nodes[node].causes[edge]]?.type)
  return [...byTrigger.values()].flatMap((all) =>
    all.filter((_, at) => at % Math.ceil(all.length / limits.stepsPerTrigger) === 0),
  )
}

/** The edges of a node's table that send the fact's messages, change its context key or enter its states. */
function edgesOfFact(words: Vocabulary, fact: ProofFact, node: number): number[] {
  const { tables, classOf, ends } = words.goal
  const { locals, sources, targets, sent, lists } = tables.nodes[node]
  const { states = [{}], next } = fact.of
  const messages = words.messagesOf(fact.of, node).flat()
  const isSending = lists.map((list) => messages.some(({ signal }) => list.includes(signal)))
  const values = ends[node].map(({ state }) => words.values.get(state)!)
  const isIn = values.map((each) => states.some((pattern) => matchesPattern(each, pattern)))
  function matches(edge: number): boolean {
    if (fact.of.sent.length > 0) return isSending[sent[edge]]
    const before = classOf[node][sources[edge]]
    const after = classOf[node][targets[edge]]
    if ('key' in fact && !isChangeListed(fact, values[before][fact.key], values[after][fact.key])) return false
    if (next) return isIn[before] && matchesPattern(values[after], next)
    return 'key' in fact || (!isIn[before] && isIn[after])
  }
  const edges: number[] = []
  for (let edge = 0; edge < sources.length; edge++)
    if (sources[edge] > 0 && locals[targets[edge]] !== none && matches(edge)) edges.push(edge)
  return edges
}

/** Whether the fact lists a change. The tables also contain changes that no run makes. */
function isChangeListed(fact: Extract<ProofFact, { key: string }>, before: string, after: string): boolean {
  if (fact.kind === 'changes') return fact.changes.some(([from, to]) => from === before && to === after)
  if (fact.kind === 'keeps') return before !== after && fact.values.includes(after)
  return before !== after && [before, after].every((value) => fact.values?.includes(value) ?? true)
}

function transitionsOfEdge(
  { model, goal, messages }: Vocabulary,
  successors: Successors,
  node: number,
  edge: number,
): AnyTransition[] {
  const { locals, sources, targets, causes, sent, lists } = goal.tables.nodes[node]
  const taken: AnyTransition[] = []
  const successor: SuccessorSink['successor'] = (_kind, _a, _b, step) => {
    const sendsAll = lists[sent[edge]].every((signal) => step?.sent.includes(messages[signal].envelope))
    if (step?.next === locals[targets[edge]] && sendsAll) taken.push(...step.transitions)
    return true
  }
  successors.configuration[node] = locals[sources[edge]]
  successors.network.fill(emptyMailbox)
  const cause = messages[causes[edge]]
  if (cause) {
    successors.network[node] = model.mailboxes.with(emptyMailbox, cause.envelope)
    successors.expandMessage(node, 0, { successor })
  } else {
    const conditional: number[] = []
    successors.expandOwn(node, { successor, conditional: (input) => conditional.push(input) })
    for (const input of conditional) successors.expandInput(node, input, { successor })
  }
  return taken
}
