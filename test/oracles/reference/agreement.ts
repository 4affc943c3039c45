/** Compares the checker with the reference on one protocol: sizes, verdicts, lengths and traces. */
import assert from 'node:assert/strict'
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import type { CheckReport, PropertyReport } from '../../../server/common/report/report.js'
import type { Trace } from '../../../server/common/report/trace/trace.js'
import { check } from '../../../server/engine/checker/index.js'
import { runBeyondOf } from './beyondBound.js'
import { withoutUnseenLosses } from './losses.js'
import { replay } from './replay.js'
import { type Answer, type Limits, search, searchLevels } from './search.js'
import { hasIgnoredBound, isTooTight, uncounted } from './tightBound.js'
import { checkInOwnTicks, isDrawnFiner } from './time/ownTicks.js'
import { withoutOrders } from './values.js'

/** Answer of the reference, for the levels that it searched. */
export interface Expected {
  readonly answer: Answer
  /** Answer with all losses, in which states also differ by the order in which their collections were filled. */
  readonly ordered: Answer
  readonly limits: Limits
}

/**
 * Checks a protocol with the checker and with the reference. Both must count the same states and give the same
 * verdicts, and the reference must be able to replay each trace.
 *
 * @param states limit on states: the reference searches only whole levels that fit into it
 * @returns the answer of the reference; `undefined` if both refuse the protocol, or ignore its bound on messages
 * @throws AssertionError if the two disagree
 */
export async function agree(protocol: Protocol, inFlight: number, states: number): Promise<Expected | undefined> {
  let ordered: Answer
  let limits: Limits
  try {
    ;({ answer: ordered, limits } = searchLevels(protocol, { inFlight }, states))
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error
    await assert.rejects(checkInOwnTicks(protocol, { inFlight, complete: true }), ProtocolError)
    return undefined
  }
  const counted = countedByCheck(protocol, limits, ordered)
  if (isWhole(ordered) && ordered.outside > 0 && isTooTight(protocol))
    return agreeWithoutCount(protocol, limits, states)
  const report = await checkInOwnTicks(protocol, { ...limits, complete: true })
  assert.ok(!hasIgnoredBound(report), 'the bound on messages lets everything happen')
  const seen = report.assumptions.some((text) => text.includes('the order of Sets'))
    ? counted.answer
    : withoutOrders(() => search(counted.variant, limits))
  assert.deepEqual(seen.properties, counted.answer.properties, 'orders that are forgotten decide nothing')
  const answer = { ...seen, properties: beyondBound(protocol, seen, report, states) }
  const { distinct, generated, depth, outside, complete } = report.statistics
  assert.deepEqual(
    { distinct, generated, depth, outside, complete },
    {
      distinct: answer.distinct,
      generated: answer.generated,
      depth: answer.depth,
      outside: answer.outside,
      complete: isWhole(answer),
    },
    'the size of the space',
  )
  assert.deepEqual(
    Object.fromEntries(report.limits.map(({ limit, cut }) => [limit, cut])),
    Object.fromEntries(Object.entries(answer.cut).filter(([, cut]) => cut > 0)),
    'what each limit cut',
  )
  for (const [name, { verdict, length }] of Object.entries(answer.properties)) {
    const found = report.properties[name]!
    assert.deepEqual(
      { name, verdict: found.verdict, length: isDrawnFiner(found) ? length : lengthOf(found.trace) },
      { name, verdict, length },
    )
    if (found.trace) replay(protocol, found.trace)
    if (isWhole(answer) && verdict !== 'violated') assertSameBorder(name, found, answer)
  }
  await stopsEarly(protocol, limits, answer)
  return { answer, ordered, limits }
}

/** With any number of messages, a check also finds runs that go on beyond the bound. */
function assertSameBorder(name: string, found: PropertyReport, { atBorder }: Answer): void {
  const run = runBeyondOf(found)
  if (run && found.anyMessages) return
  assert.equal(lengthOf(run), atBorder.get(name), `the violation of "${name}" in the first state beyond the bound`)
}

const isWhole = ({ cut }: Answer): boolean => Object.values(cut).every((count) => count === 0)

/**
 * The variant whose states a check counts, and its answer. The losses that it leaves out must decide nothing. Only the
 * limits can tell them: a lost message does not count for `inFlight`, and losing it takes another level.
 *
 * @param full the answer with all losses
 */
export function countedByCheck(
  protocol: Protocol,
  limits: Limits,
  full: Answer,
): { variant: Protocol; answer: Answer } {
  const variant = withoutUnseenLosses(protocol)
  const answer = variant === protocol ? full : search(variant, limits)
  if (variant === protocol || answer.readsMessages) return { variant: protocol, answer: full }
  if (full.cut.states > 0 || answer.cut.states > 0) return { variant, answer }
  for (const [name, found] of Object.entries(answer.properties)) {
    const known = full.properties[name]!
    const what = `"${name}" without the losses that nothing can tell from delays`
    const isOpen = (found.verdict === 'unknown' && !isWhole(answer)) || (known.verdict === 'unknown' && !isWhole(full))
    const mustFind = known.length !== undefined && answer.cut.inFlight === 0
    if (!isOpen || mustFind) assert.equal(found.verdict, known.verdict, what)
    if (mustFind) assert.equal(found.length, known.length, what)
  }
  return { variant, answer }
}

/** The check must ignore the bound on messages, and deny no run that the reference finds without it. */
async function agreeWithoutCount(protocol: Protocol, limits: Limits, states: number): Promise<undefined> {
  const wider = uncounted(protocol)
  let answer: Answer
  try {
    answer = searchLevels(wider, limits, states).answer
  } catch (error) {
    // The check may meet the same error, or decide all before it.
    if (error instanceof ProtocolError) return undefined
    throw error
  }
  const report = await check(protocol, { ...limits, states: 10 * states, complete: true })
  assert.ok(
    hasIgnoredBound(report) || Object.values(report.properties).every(({ trace, anyMessages }) => trace || anyMessages),
    'the bound on messages is too tight',
  )
  for (const [name, { verdict, length }] of Object.entries(answer.properties)) {
    const found = report.properties[name]!
    if (length !== undefined) assert.ok([verdict, 'unknown'].includes(found.verdict), `${name} without the bound`)
    if (found.trace && !found.trace.tick) replay(wider, found.trace)
  }
  return undefined
}

/**
 * Verdicts of the reference, completed like those of the checker. If `within` cuts the state space, the checker may
 * still find that a property about paths holds, by a second check in which the network is a set. So the reference must
 * find the same there. If that state space exceeds the limit on states, the verdict of the checker is accepted.
 */
function beyondBound(
  protocol: Protocol,
  answer: Answer,
  { properties }: CheckReport,
  states: number,
): Answer['properties'] {
  const open = Object.entries(answer.properties).filter(
    ([name, { verdict }]) => answer.outside > 0 && verdict === 'unknown' && properties[name]!.verdict === 'holds',
  )
  if (open.length === 0) return answer.properties
  const copies = search(protocol.with({ network: { duplication: 'unbounded' } }), { states })
  for (const [name] of open) assert.ok(copies.cut.states > 0 || copies.properties[name]!.verdict === 'holds', name)
  return { ...answer.properties, ...Object.fromEntries(open.map(([name]) => [name, { verdict: 'holds' as const }])) }
}

/** Number of steps of a trace, without its loop. */
const lengthOf = (trace: Trace | undefined) => trace?.loop ?? trace?.steps.length

/** A check that stops as soon as every property is decided gives the same verdicts and lengths. */
async function stopsEarly(protocol: Protocol, limits: Limits, answer: Answer) {
  const { properties } = await checkInOwnTicks(protocol, limits)
  for (const [name, { verdict, length }] of Object.entries(answer.properties)) {
    const found = properties[name]!
    assert.deepEqual(
      { name, verdict: found.verdict, length: isDrawnFiner(found) ? length : lengthOf(found.trace) },
      { name, verdict, length },
    )
  }
}
