/** Turns a lemma into a fact such as "a server is `leader` only after receiving `vote` from at least 2 nodes". */
import type { ProofFact, Situation } from '../../../../common/report/proof.js'
import type { PathEnd } from '../goals/classes.js'
import type { Lemma } from '../proof.js'
import { none } from '../tables/localSteps.js'
import { hasBit } from '../tables/pairs.js'
import { areMutuallyExclusive, isMessage } from '../tables/tables.js'
import type { Resumable } from '../work.js'
import { type FactDraft, keyOf, shapeKeyOf } from './draft.js'
import { type NamedMessage, type Vocabulary, withFewerFields } from './vocabulary.js'

/** After this many visits, `fewestSenders` stops and returns the lower bound that it has reached. */
const maxVisits = 100_000

/** A lemma's precondition: the node receives a message with one of `texts`, or uses one of the budget `tokens`. */
interface Needs {
  readonly texts: ReadonlySet<string>
  readonly tokens: readonly { readonly budget: number; readonly use: number }[]
}

export function draftNeeds(words: Vocabulary, lemma: Lemma): FactDraft {
  const messages = lemma.needs.flatMap((signal) => words.messages[signal] ?? [])
  const tokens = lemma.needs
    .map((signal) => words.goal.tables.signals[signal])
    .flatMap((each) => (isMessage(each) ? [] : each))
  const needs = { texts: new Set(messages.map(({ text }) => text)), tokens }
  const budgets = tokens.map(({ budget, use }) => ({ name: words.describeBudgetUse(budget), uses: use }))
  const named = situationOf(words, lemma)

  /** The fewest senders that any node of the situation needs. @param enough the result may be inexact below this */
  function* sendersFor(of: Situation, max: number, enough = 1): Resumable<number> {
    let senders = max
    for (const node of words.nodesOf(of))
      if (senders >= enough) senders = yield* fewestSenders(words, of, node, needs, senders)
    return senders
  }

  function* finish(): Resumable<ProofFact | undefined> {
    if (named.states?.length === 0) return undefined
    for (const exact of [words.generalise(named), named]) {
      const senders = yield* sendersFor(exact, Number.POSITIVE_INFINITY)
      if (senders === 0) continue
      const of = yield* withFewerFields(words, exact, function* (wider) {
        return (yield* sendersFor(wider, senders, senders)) === senders
      })
      if (Number.isFinite(senders)) {
        const majority = majorityOf(words, of, needs, senders)
        const names = words.describeMessages(needs.texts)
        return { kind: 'needs', of, messages: names, senders, ...(majority && { majority }), budgets }
      }
      return budgets.length > 0 ? { kind: 'needs', of, messages: [], senders: 1, budgets } : { kind: 'never', of }
    }
    return undefined
  }

  // If any k of n senders will do, a lemma names n - k + 1 of them.
  const countSenders = (some: readonly NamedMessage[]) => new Set(some.map(({ from }) => from)).size
  const possible = words.messages.filter(({ to, text }) => to === lemma.node && needs.texts.has(text))
  const isQuorum = countSenders(messages) > 1 && countSenders(messages) < countSenders(possible)
  const types = [...new Set(messages.map(({ type }) => type))].sort()
  return {
    key: JSON.stringify([keyOf(named), [...needs.texts].sort(), budgets]),
    form: JSON.stringify([shapeKeyOf(named), types, budgets.length, isQuorum]),
    topic: `${lemma.sends.length > 0 ? 'sending' : 'reaching'}${isQuorum ? 'ByQuorum' : ''}`,
    finish,
  }
}

function majorityOf(words: Vocabulary, { role }: Situation, { texts }: Needs, senders: number) {
  const sent = words.messages.filter(({ text }) => texts.has(text))
  const [voters, ...others] = new Set(sent.map(({ from }) => words.model.nodes[from].role))
  const of = words.nodesOf({ role: voters, sent: [] }).length
  const withItself = voters === role && sent.every(({ from, to }) => from !== to)
  const count = senders + Number(withItself)
  return others.length === 0 && senders > 1 && count < of && count === (of >> 1) + 1 ? { of, withItself } : undefined
}

/** A lemma lists the final states reachable without its `needs`. The explanation describes the other final states. */
function situationOf(words: Vocabulary, { node, sends, ends }: Lemma): Situation {
  const sender = words.situationOf(node, sends)
  if (ends.length === 0) return sender
  const all = words.goal.ends[node]
  const free = new Set(ends.map((end) => all[end]))
  const fitsSends = ({ compatible }: PathEnd) =>
    sends.every((signal) => hasBit(compatible, words.messages[signal].atom))
  const bound = all.filter((end) => !free.has(end) && fitsSends(end))
  const isState = ({ next }: PathEnd) => !next
  const step = bound.at(0)
  if (!step?.next) return { ...sender, states: words.describeStates(bound.filter(isState), [...free].filter(isState)) }
  const [before, [next]] = [step.state, step.next].map((state) =>
    words.describeStates(
      [{ ...step, state }],
      all.filter((end) => end.state !== state),
    ),
  )
  return next ? { ...sender, states: before, next } : { ...sender, states: [] }
}

/**
 * A lower bound on the number of senders from which `node` must receive needed messages to reach `of` without
 * the needed tokens. Returns `max` if `node` cannot reach that situation with fewer senders.
 */
function* fewestSenders(words: Vocabulary, of: Situation, node: number, needs: Needs, max: number): Resumable<number> {
  const { tables, classOf } = words.goal
  const { locals, firstEdges, targets, causes, sent, lists } = tables.nodes[node]
  const demands = words.messagesOf(of, node).map((options) => options.map(({ signal }) => signal))
  const matches = words.matchingEnds(of, node)
  const gained = lists.map((list) =>
    demands.reduce((bits, options, bit) => (options.some((each) => list.includes(each)) ? bits | (1 << bit) : bits), 0),
  )
  const isDenied = tables.signals.map((signal, index) =>
    isMessage(signal)
      ? demands.some((options) => options.every((each) => areMutuallyExclusive(tables, each, index)))
      : needs.tokens.some(({ budget, use }) => budget === signal.budget && use === signal.use),
  )
  // Beyond 32 nodes, several share a bit, which only lowers the count.
  const senderBits = new Int32Array(isDenied.length)
  for (const { signal, text, from } of words.messages) if (needs.texts.has(text)) senderBits[signal] = 1 << from

  const visited = locals.map((): PathVisit[] => [])
  let visits = 0
  const levels: PathVisit[][] = [[{ vertex: 0, sends: 0, senders: 0 }]]
  function expand({ vertex, sends, senders }: PathVisit, count: number): void {
    for (let edge = firstEdges[vertex]; edge < firstEdges[vertex + 1]; edge++) {
      const cause = causes[edge]
      if (cause !== none && isDenied[cause]) continue
      const heard = cause === none ? senders : senders | senderBits[cause]
      if (isSubsumedVisit(visited[targets[edge]], sends | gained[sent[edge]], heard)) continue
      const visit = { vertex: targets[edge], sends: sends | gained[sent[edge]], senders: heard }
      visited[visit.vertex].push(visit)
      levels[heard === senders ? count : count + 1].push(visit)
    }
  }
  const isThere = ({ vertex, sends }: PathVisit) =>
    vertex > 0 && sends === (1 << demands.length) - 1 && matches[classOf[node][vertex]]
  for (let count = 0; count < max && levels[count].length > 0; count++) {
    levels.push([])
    for (const visit of levels[count]) {
      if (isThere(visit) || ++visits > maxVisits) return count
      expand(visit, count)
    }
    yield
  }
  return max
}

/** A vertex, with bit masks of the messages sent and of the nodes heard from. */
interface PathVisit {
  readonly vertex: number
  readonly sends: number
  readonly senders: number
}

function isSubsumedVisit(earlier: readonly PathVisit[], sends: number, senders: number): boolean {
  for (const visit of earlier) if ((sends & ~visit.sends) === 0 && (visit.senders & ~senders) === 0) return true
  return false
}
