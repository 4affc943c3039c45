/** Eventual consistency of recorded answers, compared with all orders of the writes. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { kvMap } from '../../../../protocols/library/index.js'
import { CanonicalValues } from '../../../../server/engine/confinement/index.js'
import { disagreementOf, type HistoryEvent, operationsOf } from '../../../../server/engine/history/index.js'
import { Agreements, Sequential } from '../../../../server/engine/semantics/index.js'
import { effort, scaledTest } from '../../../effort.js'
import { agreeInTheEnd } from '../../../oracles/reference/judging/promises.js'
import { Counts, seedOr } from '../../../seeded.js'

const process = fc.constantFrom('a', 'b', 'c')
const key = fc.constantFrom('x', 'y')
const value = fc.nat(2).map((number) => (number === 0 ? undefined : number))

/** Writes at first, of which some get no response, and then reads that are repeated forever. */
const run = fc.record({
  writes: fc.array(fc.record({ process, key, value, isAnswered: fc.nat(3).map((number) => number > 0) }), {
    maxLength: 5,
  }),
  reads: fc.array(fc.record({ process, key, result: value }), { minLength: 1, maxLength: 5 }),
})

/** States after each event. */
function after(histories: Agreements, start: number, events: readonly HistoryEvent[]): number[] {
  let state = start
  return events.map((event) => {
    state =
      event.type === 'invoke'
        ? histories.invoke(state, event.process, event.operation)
        : histories.respond(state, event.process, event.result)
    return state
  })
}

scaledTest(
  'random runs: mistakes stop if and only if one order of the writes explains the answers that are repeated',
  async () => {
    const counts = new Counts({ agree: effort(26, 133), disagree: effort(174, 867) })
    await counts.draw(
      fc.property(run, ({ writes, reads }) => {
        const first = writes.flatMap(({ process, key, value, isAnswered }): HistoryEvent[] => [
          { process, type: 'invoke', operation: { type: 'put', key, value } },
          ...(isAnswered ? [{ process, type: 'respond' } as const] : []),
        ])
        const repeated = reads.flatMap(({ process, key, result }): HistoryEvent[] => [
          { process, type: 'invoke', operation: { type: 'get', key } },
          { process, type: 'respond', result },
        ])
        const operations = operationsOf([...first, ...repeated])
        const isLate = ({ invoked }: { readonly invoked: number }) => invoked >= first.length
        const expected = agreeInTheEnd(
          kvMap(),
          operations.filter((one) => !isLate(one)),
          operations.filter(isLate),
        )
        counts.add(expected ? 'agree' : 'disagree')

        const histories = new Agreements(new Sequential(kvMap(), new CanonicalValues()))
        const rounds = [after(histories, histories.initial, first)]
        // A round begins in one of few states, so it soon begins in the same one as an earlier round.
        while (rounds.length < 12) rounds.push(after(histories, rounds.at(-1)?.at(-1) ?? histories.initial, repeated))
        const mistakes = rounds
          .slice(-4)
          .flat()
          .filter((state) => histories.mistake(state) > 0)
        assert.equal(mistakes.length === 0, expected, 'while the history grows')

        const found = disagreementOf(new Sequential(kvMap(), new CanonicalValues()), operations, isLate)
        assert.equal(found === undefined, expected, 'when it is over')
        for (const { process } of found?.conflict ?? []) assert.ok(found?.text.includes(process))
      }),
      { seed: seedOr(1) },
    )
  },
)
