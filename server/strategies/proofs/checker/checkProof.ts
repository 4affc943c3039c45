/** Checks a proof. It shares no code with the solver, the search for paths, or the renamings of lemmas. */
import { type Clause, type Lemma, no, type Proof, yes } from '../proof.js'
import { none } from '../tables/localSteps.js'
import { areApart, isMessage } from '../tables/tables.js'
import type { Meter, Work } from '../work.js'
import { demand } from './demand.js'

/** @throws WrongProof */
export function* checkProof(proof: Proof, meter: Meter): Work {
  const accepted = new Set<Clause>()
  for (const clause of proof.clauses) {
    const { literals, reason } = clause
    demand(reason.kind !== 'excluded', 'a run is excluded without a reason')
    if (reason.kind === 'derived') {
      demand(
        reason.from.every((each) => accepted.has(each)),
        'a clause is used before it is shown',
      )
      demand(isImplied(literals, reason.from), 'a clause does not follow')
      meter.count('tuple', 4 * reason.from.length)
    } else if (reason.kind === 'lemma') yield* checkLemma(proof, literals, reason.lemma, [], meter)
    else if (reason.kind === 'circle') {
      const { message, circle, lemmas } = reason
      demand(circle.includes(message) && literals.includes(no(message)), 'a clause is not about its circle')
      for (const signal of circle.map((each) => proof.goal.tables.signals[each]))
        demand(
          isMessage(signal) && lemmas.some(({ node }) => node === signal.from),
          'a sender in a circle has no lemma',
        )
      for (const lemma of lemmas) yield* checkLemma(proof, literals, lemma, circle, meter)
    }
    accepted.add(clause)
    if (meter.isPauseDue()) yield
  }
  demand(proof.clauses.at(-1)?.literals.length === 0, 'it ends without a contradiction')
}

/** If all the literals are false, does unit propagation make one of the premises false? */
function isImplied(literals: readonly number[], premises: readonly Clause[]): boolean {
  const falsified = new Set(literals)
  for (let size = -1; size < falsified.size; ) {
    size = falsified.size
    for (const premise of premises) {
      const open = premise.literals.filter((literal) => !falsified.has(literal))
      if (open.length === 0) return true
      if (open.length === 1) falsified.add(open[0] ^ 1)
    }
  }
  return false
}

/** Follows all paths that receive none of the lemma's needs, and notes as bits which of its messages they have sent. */
function* checkLemma(
  proof: Proof,
  clause: readonly number[],
  lemma: Lemma,
  circle: readonly number[],
  meter: Meter,
): Work {
  const { node, sends, needs, ends } = lemma
  const { tables, classOf } = proof.goal
  const { locals, firstEdges, targets, causes, sent, lists } = tables.nodes[node]
  const stated = [...sends.map(no), ...needs.map(yes), ...ends.map((end) => yes(proof.endsIn[node][end]))]
  demand(
    stated.every((literal) => clause.includes(literal)),
    'a clause says more than its lemma',
  )
  demand(sends.length < 30, 'a lemma is too long')
  for (const signal of sends.map((each) => tables.signals[each]))
    demand(isMessage(signal) && signal.from === node, 'a lemma is about the message of another node')

  const opened = circle.length > 0 ? 1 << sends.length : 0
  const all = ((1 << sends.length) - 1) | opened
  const never = 1 << 30
  const bitsOf = (message: number) =>
    (sends.includes(message) ? 1 << sends.indexOf(message) : 0) | (circle.includes(message) ? opened : 0)
  const gained = Int32Array.from(lists, (list) => list.reduce((bits, message) => bits | bitsOf(message), 0))
  const required = Int32Array.from(tables.signals, (_, signal) => {
    if (needs.includes(signal) || sends.some((message) => areApart(tables, message, signal))) return never
    return circle.includes(signal) ? opened : 0
  })

  const visited = locals.map((): number[] => [])
  const queue = [{ vertex: 0, bits: 0 }]
  function expand(vertex: number, bits: number): void {
    demand(vertex === 0 || bits !== all || ends.includes(classOf[node][vertex]), 'a lemma is false')
    for (let edge = firstEdges[vertex]; edge < firstEdges[vertex + 1]; edge++) {
      if (causes[edge] !== none && required[causes[edge]] & ~bits) continue
      const after = bits | gained[sent[edge]]
      if ((targets[edge] === vertex && after === bits) || isCovered(after, visited[targets[edge]])) continue
      visited[targets[edge]].push(after)
      queue.push({ vertex: targets[edge], bits: after })
      // More bits allow all the same edges, so the new visit stands for this one.
      if (targets[edge] === vertex) break
    }
    meter.count('edge', firstEdges[vertex + 1] - firstEdges[vertex])
  }
  for (const { vertex, bits } of queue) {
    if (!visited[vertex].some((other) => other !== bits && (bits & ~other) === 0)) expand(vertex, bits)
    if (meter.isPauseDue()) yield
  }
}

function isCovered(bits: number, others: readonly number[]): boolean {
  for (let at = 0; at < others.length; at++) if ((bits & ~others[at]) === 0) return true
  return false
}
