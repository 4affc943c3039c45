/** An independent proof checker, which shares no code with the SAT solver, the path search or lemma renaming. */
import { type Clause, type Lemma, neg, type Proof, pos } from './proof.js'
import { none } from './tables/localSteps.js'
import type { RecordedState, RecordedStep, Recording } from './tables/recorder.js'
import { areMutuallyExclusive, isMessage } from './tables/tables.js'
import { ProofAbandoned, type Resumable, type WorkMeter } from './work.js'

/** Thrown if a proof fails its check, which is a bug in the prover. The other searches can still give a verdict. */
export class WrongProof extends ProofAbandoned {}

function assertValid(isTrue: boolean, fault: string): asserts isTrue {
  if (!isTrue) throw new WrongProof(`The proof is wrong: ${fault}.`)
}

/** Verifies each clause of a refutation. @throws WrongProof */
export function* checkProof(proof: Proof, meter: WorkMeter): Resumable {
  const accepted = new Set<Clause>()
  for (const clause of proof.clauses) {
    const { literals, reason } = clause
    assertValid(reason.kind !== 'excluded', 'a run is excluded without a reason')
    if (reason.kind === 'derived') {
      assertValid(
        reason.from.every((each) => accepted.has(each)),
        'a clause is used before it is shown',
      )
      assertValid(followsByUnitPropagation(literals, reason.from), 'a clause does not follow')
      meter.count('tuple', 4 * reason.from.length)
    } else if (reason.kind === 'lemma') yield* checkLemma(proof, literals, reason.lemma, [], meter)
    else if (reason.kind === 'circle') {
      const { message, circle, lemmas } = reason
      assertValid(circle.includes(message) && literals.includes(neg(message)), 'a clause is not about its circle')
      for (const signal of circle.map((each) => proof.goal.tables.signals[each]))
        assertValid(
          isMessage(signal) && lemmas.some(({ node }) => node === signal.from),
          'a sender in a circle has no lemma',
        )
      for (const lemma of lemmas) yield* checkLemma(proof, literals, lemma, circle, meter)
    }
    accepted.add(clause)
    if (meter.isPauseDue()) yield
  }
  assertValid(proof.clauses.at(-1)?.literals.length === 0, 'it ends without a contradiction')
}

/** Whether assuming all the literals false makes unit propagation falsify one of the premises. */
function followsByUnitPropagation(literals: readonly number[], premises: readonly Clause[]): boolean {
  const falsified = new Set(literals)
  for (let size = -1; size < falsified.size;) {
    size = falsified.size
    for (const premise of premises) {
      const open = premise.literals.filter((literal) => !falsified.has(literal))
      if (open.length === 0) return true
      if (open.length === 1) falsified.add(open[0] ^ 1)
    }
  }
  return false
}

/** Verifies a lemma by following all paths of its node that receive none of `needs`. A bit mask tracks `sends`. */
function* checkLemma(
  proof: Proof,
  clause: readonly number[],
  lemma: Lemma,
  circle: readonly number[],
  meter: WorkMeter,
): Resumable {
  const { node, sends, needs, ends } = lemma
  const { tables, classOf } = proof.goal
  const { locals, firstEdges, targets, causes, sent, lists } = tables.nodes[node]
  const stated = [...sends.map(neg), ...needs.map(pos), ...ends.map((end) => pos(proof.endsIn[node][end]))]
  assertValid(
    stated.every((literal) => clause.includes(literal)),
    'a clause says more than its lemma',
  )
  assertValid(sends.length < 30, 'a lemma is too long')
  for (const signal of sends.map((each) => tables.signals[each]))
    assertValid(isMessage(signal) && signal.from === node, 'a lemma is about the message of another node')

  const opened = circle.length > 0 ? 1 << sends.length : 0
  const all = ((1 << sends.length) - 1) | opened
  const never = 1 << 30
  const bitsOf = (message: number) =>
    (sends.includes(message) ? 1 << sends.indexOf(message) : 0) | (circle.includes(message) ? opened : 0)
  const gained = Int32Array.from(lists, (list) => list.reduce((bits, message) => bits | bitsOf(message), 0))
  const required = Int32Array.from(tables.signals, (_, signal) => {
    if (needs.includes(signal) || sends.some((message) => areMutuallyExclusive(tables, message, signal))) return never
    return circle.includes(signal) ? opened : 0
  })

  const visited = locals.map((): number[] => [])
  const queue = [{ vertex: 0, bits: 0 }]
  function expand(vertex: number, bits: number): void {
    assertValid(vertex === 0 || bits !== all || ends.includes(classOf[node][vertex]), 'a lemma is false')
    for (let edge = firstEdges[vertex]; edge < firstEdges[vertex + 1]; edge++) {
      if (causes[edge] !== none && required[causes[edge]] & ~bits) continue
      const after = bits | gained[sent[edge]]
      if ((targets[edge] === vertex && after === bits) || isSubsetOfAny(after, visited[targets[edge]])) continue
      visited[targets[edge]].push(after)
      queue.push({ vertex: targets[edge], bits: after })
      // A superset of the bits enables all the same edges, so the new visit subsumes this one.
      if (targets[edge] === vertex) break
    }
    meter.count('edge', firstEdges[vertex + 1] - firstEdges[vertex])
  }
  for (const { vertex, bits } of queue) {
    if (!visited[vertex].some((other) => other !== bits && (bits & ~other) === 0)) expand(vertex, bits)
    if (meter.isPauseDue()) yield
  }
}

function isSubsetOfAny(bits: number, others: readonly number[]): boolean {
  for (let at = 0; at < others.length; at++) if ((bits & ~others[at]) === 0) return true
  return false
}

/**
 * Checks that the matrix of compatible atoms (see `AtomPairs`) is an inductive invariant of the recorded steps, and
 * that each local state was given every message compatible with it. No machine is run again.
 * @throws WrongProof
 */
export function* checkClosure(recording: Recording): Resumable {
  const { pairs, nodes, budgetAtoms, messages } = recording
  const initial = [...nodes.map(({ states }) => states.get(none)!.atom), ...budgetAtoms.map(([unused]) => unused)]
  assertValid(
    initial.every((one) => initial.every((other) => pairs.has(one, other))),
    'the start is missing',
  )
  for (const atom of pairs.rows.keys()) {
    assertValid(isSymmetricAt(recording, atom), 'a pair is known in only one order')
    yield
  }
  for (const message of messages.values())
    assertValid(nodes[message.to].inbox.includes(message), 'a message is in no inbox')
  const after = pairs.rows[0].slice()
  for (const [node, { states, inbox, outside }] of nodes.entries()) {
    for (const state of states.values()) {
      if (outside.has(state.local)) continue
      const isComplete = inbox.every(({ atom }, place) => state.isDelivered[place] || !pairs.has(state.atom, atom))
      assertValid(state.visitedAt !== none && (isComplete || state.local === none), 'a step was not recorded')
      for (const step of state.steps) checkStepPreservesPairs(recording, node, state, step, after)
      yield
    }
  }
}

function isSymmetricAt({ pairs }: Recording, atom: number): boolean {
  for (let other = 0; other < atom; other++) if (pairs.has(atom, other) !== pairs.has(other, atom)) return false
  return true
}

/** @param after scratch space for one row of the `AtomPairs` matrix */
function checkStepPreservesPairs(
  recording: Recording,
  node: number,
  state: RecordedState,
  step: RecordedStep,
  after: Int32Array,
): void {
  const { pairs, nodes, budgetAtoms, messages } = recording
  const uses = step.budget === none ? undefined : budgetAtoms[step.budget]
  const causes = uses?.slice(0, -1) ?? [step.cause === none ? state.atom : step.cause]
  for (const [used, cause] of causes.entries()) {
    if (uses && !pairs.has(state.atom, cause)) continue
    const reached = [nodes[node].states.get(step.next), ...step.sent.map((envelope) => messages.get(envelope))]
    assertValid(step.begun !== undefined && reached.every((each) => each !== undefined), 'a step was not taken')
    const begun = reached.map(({ atom }) => atom)
    if (uses) begun.push(uses[used + 1])
    const one = pairs.rows[state.atom]
    const other = pairs.rows[cause]
    for (let word = 0; word < after.length; word++) after[word] = one[word] & other[word]
    for (const atom of uses ? [state.atom, cause] : [state.atom]) after[atom >> 5] &= ~(1 << atom)
    for (const atom of begun) after[atom >> 5] |= 1 << atom
    for (const atom of begun) assertValid(isSubset(after, pairs.rows[atom]), 'a step leads to a pair that is missing')
  }
}

function isSubset(part: Int32Array, whole: Int32Array): boolean {
  for (let word = 0; word < part.length; word++) if (part[word] & ~whole[word]) return false
  return true
}
