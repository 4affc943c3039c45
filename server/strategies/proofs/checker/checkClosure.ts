import { none } from '../tables/localSteps.js'
import type { RecordedState, RecordedStep, Recording } from '../tables/recorder.js'
import type { Work } from '../work.js'
import { demand } from './demand.js'

/**
 * Checks that the pairs are an inductive invariant of the recorded steps, and that each local state was given every
 * message that fits it. It runs no machine again.
 *
 * @throws WrongProof
 */
export function* checkClosure(recording: Recording): Work {
  const { pairs, nodes, budgetAtoms, messages } = recording
  const initial = [...nodes.map(({ states }) => states.get(none)!.atom), ...budgetAtoms.map(([unused]) => unused)]
  demand(
    initial.every((one) => initial.every((other) => pairs.has(one, other))),
    'the start is missing',
  )
  for (const atom of pairs.rows.keys()) {
    demand(isSymmetricAt(recording, atom), 'a pair is known in only one order')
    yield
  }
  for (const message of messages.values()) demand(nodes[message.to].inbox.includes(message), 'a message is in no inbox')
  const after = pairs.rows[0].slice()
  for (const [node, { states, inbox }] of nodes.entries()) {
    for (const state of states.values()) {
      const isComplete = inbox.every(({ atom }, place) => state.isAsked[place] || !pairs.has(state.atom, atom))
      demand(state.visitedAt !== none && (isComplete || state.local === none), 'a step was not recorded')
      for (const step of state.steps) checkStep(recording, node, state, step, after)
      yield
    }
  }
}

function isSymmetricAt({ pairs }: Recording, atom: number): boolean {
  for (let other = 0; other < atom; other++) if (pairs.has(atom, other) !== pairs.has(other, atom)) return false
  return true
}

/** @param after room for one row */
function checkStep(
  recording: Recording,
  node: number,
  state: RecordedState,
  step: RecordedStep,
  after: Int32Array,
): void {
  const { pairs, nodes, budgetAtoms, messages } = recording
  if (nodes[node].outside.has(step.next)) return
  const uses = step.budget === none ? undefined : budgetAtoms[step.budget]
  const causes = uses?.slice(0, -1) ?? [step.cause === none ? state.atom : step.cause]
  for (const [used, cause] of causes.entries()) {
    if (uses && !pairs.has(state.atom, cause)) continue
    const reached = [nodes[node].states.get(step.next), ...step.sent.map((envelope) => messages.get(envelope))]
    demand(step.begun !== undefined && reached.every((each) => each !== undefined), 'a step was not taken')
    const begun = reached.map(({ atom }) => atom)
    if (uses) begun.push(uses[used + 1])
    const one = pairs.rows[state.atom]
    const other = pairs.rows[cause]
    for (let word = 0; word < after.length; word++) after[word] = one[word] & other[word]
    for (const atom of uses ? [state.atom, cause] : [state.atom]) after[atom >> 5] &= ~(1 << atom)
    for (const atom of begun) after[atom >> 5] |= 1 << atom
    for (const atom of begun) demand(isSubset(after, pairs.rows[atom]), 'a step leads to a pair that is missing')
  }
}

function isSubset(part: Int32Array, whole: Int32Array): boolean {
  for (let word = 0; word < part.length; word++) if (part[word] & ~whole[word]) return false
  return true
}
