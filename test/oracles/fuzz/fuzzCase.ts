/** One case of the fuzz: a random protocol, and the way to check it. */
import * as fc from 'fast-check'
import { agree, type Expected } from '../reference/agreement.js'
import { TooManyOrders } from '../reference/judging/histories.js'
import { type ProtocolSpec, protocolOf, protocolSpec } from '../reference/random/randomProtocol.js'
import { withChoices } from '../reference/random/withChoices.js'
import { interchangeable, reorderable } from '../reference/reducible.js'
import type { Answer } from '../reference/search.js'
import { agreeOn, type Engine } from './engines.js'

export interface FuzzCase {
  readonly spec: ProtocolSpec
  /** Limit on the messages in flight. */
  readonly inFlight: number
  /** Limit on the states that the reference searches. */
  readonly states: number
  /** Kind of the second search. */
  readonly engine: Engine
  /** Do the machines call `choose()` and `toss()`? */
  readonly chooses?: boolean
}

export const fuzzCase: fc.Arbitrary<FuzzCase> = fc.record({
  spec: protocolSpec,
  inFlight: fc.constantFrom(2, 3, 4),
  states: fc.constantFrom(30, 100, 100, 250),
  engine: fc.oneof(
    { weight: 8, arbitrary: fc.constantFrom<Engine>('plain', 'depth-first', 'random', 'priority', 'hunt') },
    {
      weight: 6,
      arbitrary: fc.constantFrom<Engine>(
        'symmetry',
        'symmetry, 2 threads',
        'partial order',
        'partial order, 2 threads',
        'both reductions',
        'both reductions, 2 threads',
      ),
    },
    {
      weight: 4,
      arbitrary: fc.constantFrom<Engine>('2 threads', '3 threads', '5 threads', '1 compact', '2 compact', '3 compact'),
    },
  ),
  chooses: fc.constantFrom(false, false, false, true),
})

/** The protocol, changed so that the engine does not refuse it. */
function suited(engine: Engine, spec: ProtocolSpec): ProtocolSpec {
  if (engine.startsWith('symmetry')) return interchangeable(spec)
  if (engine.startsWith('partial order')) return reorderable(spec)
  if (engine.startsWith('both reductions')) return reorderable(interchangeable(spec))
  // The core leaves inputs with a condition and full queues to the plain search.
  return /threads|compact/.test(engine) ? { ...spec, condition: undefined, capacity: undefined } : spec
}

/**
 * Compares the checker with the reference on one case.
 *
 * @returns the answer of the reference; `undefined` if both refuse the protocol, or if its histories have too many
 * orders
 * @throws AssertionError if the two disagree
 */
export async function judge({ spec, inFlight, states, engine, chooses }: FuzzCase): Promise<Answer | undefined> {
  const protocol = protocolOf(chooses ? withChoices(suited(engine, spec)) : suited(engine, spec))
  let expected: Expected | undefined
  try {
    expected = await agree(protocol, inFlight, states)
    if (expected) await agreeOn(engine, protocol, expected)
  } catch (error) {
    // Random walks may reach longer histories than the reference did. That depends on time, so the case still counts.
    if (!(error instanceof TooManyOrders)) throw error
  }
  return expected?.answer
}
