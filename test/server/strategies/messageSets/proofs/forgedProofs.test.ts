/** The checker must refuse each way to "prove" an invariant that is violated. */
import assert from 'node:assert/strict'
import { pure } from '../../../../../server/engine/confinement/index.js'
import { checkClosure, checkProof, WrongProof } from '../../../../../server/strategies/messageSets/proofs/checker.js'
import { Formula } from '../../../../../server/strategies/messageSets/proofs/formula.js'
import { goalOf } from '../../../../../server/strategies/messageSets/proofs/goals/goalOf.js'
import {
  type Clause,
  type ClauseReason,
  type Lemma,
  neg,
  pos,
} from '../../../../../server/strategies/messageSets/proofs/proof.js'
import { SatSolver } from '../../../../../server/strategies/messageSets/proofs/solver/solver.js'
import type { Recording } from '../../../../../server/strategies/messageSets/proofs/tables/recorder.js'
import { test } from '../../../../effort.js'
import { later, protocolOf, tell } from '../../../engine/search/traps.js'
import { finish, searchedProofs } from './searchedProofs.js'

const violated = protocolOf({ p: { s0: later('end', tell('q1', 'a')) }, q: { s0: { on: { a: 'bad' } } } })
const [sender, receiver] = [0, 1]
/** The only signal. Every run to the goal sends it. */
const message = 0

const isSent: Clause = { literals: [pos(message)], reason: { kind: 'given' } }
const isNotSent = (reason: ClauseReason): Clause => ({ literals: [neg(message)], reason })
const contradiction = (...from: Clause[]): Clause => ({ literals: [], reason: { kind: 'derived', from } })
const refuting = (clause: Clause): Clause[] => [isSent, clause, contradiction(isSent, clause)]
const lemmaOf = (node: number, parts: Partial<Lemma>): Lemma => ({
  node,
  sends: [message],
  needs: [],
  ends: [],
  ...parts,
})
const byLemma = (node: number, parts: Partial<Lemma> = {}) => isNotSent({ kind: 'lemma', lemma: lemmaOf(node, parts) })

const forgeries: Record<string, Clause[]> = {
  'a false lemma': refuting(byLemma(sender)),
  'a clause that says more than its lemma': refuting(byLemma(sender, { ends: [0] })),
  'a lemma about the message of another node': refuting(byLemma(receiver)),
  'a circle whose sender has no lemma': refuting(isNotSent({ kind: 'circle', message, circle: [message], lemmas: [] })),
  'a circle whose sender can begin it': refuting(
    isNotSent({ kind: 'circle', message, circle: [message], lemmas: [lemmaOf(sender, { sends: [] })] }),
  ),
  'a clause about a message outside its circle': refuting(
    isNotSent({ kind: 'circle', message, circle: [], lemmas: [] }),
  ),
  'a run that was only excluded': refuting(isNotSent({ kind: 'excluded' })),
  'a clause that does not follow': [isSent, contradiction(isSent)],
  'a premise that was not shown': [isSent, contradiction(isSent, byLemma(sender))],
  'a proof without a contradiction': [isSent],
}

for (const [title, clauses] of Object.entries(forgeries)) {
  test(`the checker refuses ${title}`, () => {
    pure(() => {
      const { search, tables, task } = searchedProofs(violated)
      const goal = finish(goalOf(search.model, tables!, 'safe', task.meter))
      const { endsIn } = new Formula(new SatSolver(task.meter), goal)
      assert.throws(() => finish(checkProof({ goal, endsIn, clauses }, task.meter)), WrongProof)
    })
  })
}

const firstState = ({ nodes }: Recording, node: number) => [...nodes[node].states.values()][1]

/** Each would hide the delivery that violates the invariant. */
const gaps: Record<string, (recording: Recording) => void> = {
  'a message that was not delivered'(recording) {
    Object.assign(firstState(recording, receiver), { steps: [], isDelivered: [] })
  },
  'a message that is in no inbox'({ nodes }) {
    nodes[receiver].inbox.length = 0
  },
  'a message that seems not to fit its receiver'(recording) {
    const { rows } = recording.pairs
    const [sent] = recording.messages.values()
    const { atom } = firstState(recording, receiver)
    rows[atom][0] &= ~(1 << sent.atom)
    rows[sent.atom][0] &= ~(1 << atom)
  },
}

for (const [title, damage] of Object.entries(gaps)) {
  test(`the checker refuses tables with ${title}`, () => {
    const { recording } = pure(() => searchedProofs(violated)).tables!
    damage(recording)
    assert.throws(() => finish(checkClosure(recording)), WrongProof)
  })
}
