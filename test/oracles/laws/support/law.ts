/** What the tests of all laws share: their form, a small check, and the comparison of verdicts. */

import assert from 'node:assert/strict'
import { isDeepStrictEqual } from 'node:util'
import type * as fc from 'fast-check'
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import type { CheckReport, PropertyReport } from '../../../../server/common/report/report.js'
import type { Untested } from '../../../../server/common/report/untested.js'
import { workDone } from '../../../../server/common/util/workDone.js'
import { untestedFields } from '../../../../server/common/wording/caveats.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import type { ProtocolSpec } from '../random/protocols.js'

export interface Trial {
  readonly spec: ProtocolSpec
  /** Chooses among the law's ways to try the protocol. */
  readonly choice: number
}

export interface Law {
  readonly protocols: fc.Arbitrary<ProtocolSpec>
  /**
   * @param count adds to the tally, if a trial compares many things
   * @returns what was compared, for the tally; `undefined` if the trial showed nothing, because of a refusal or a limit
   * @throws AssertionError if the law is broken
   */
  verify(trial: Trial, count?: (what: string) => void): Promise<string | undefined>
}

/** Larger spaces find no more faults in the same time. */
export const limits = { states: 150, threads: 1 } as const

let refusals = 0

/** @returns what a trial has compared; if nothing, `refused` after a refusal, and otherwise `skipped` */
export async function outcomeOf(trial: () => Promise<string | undefined>): Promise<string> {
  const [before, { rejectedRuns }] = [refusals, workDone]
  const compared = await trial()
  // The gate keeps a false run out of every report, so no verdict would show this fault of a search or of the gate.
  assert.equal(workDone.rejectedRuns, rejectedRuns, 'A search has proposed a run that the gate rejects.')
  return compared || (refusals > before ? 'refused' : 'skipped')
}

/** An engine lacks an `inTask`, or does not recognise steps that we have written. */
const ownFaults = /cannot take a step in|^Step \d+ of `from` cannot happen:/

/** @returns `undefined` if the protocol or an option is refused */
export const unlessRefused = <T>(work: () => Promise<T>): Promise<T | undefined> =>
  Promise.resolve()
    .then(work)
    .catch((error) => {
      if (!(error instanceof ProtocolError) || ownFaults.test(error.message)) throw error
      refusals++
      return undefined
    })

export const checked = (protocol: Protocol, options: CheckOptions = {}): Promise<CheckReport | undefined> =>
  unlessRefused(() => check(protocol, { ...limits, ...options }))

/** Does the verdict rest on runs: a counterexample, or the witnesses of a goal? */
export const isShownByRun = ({ kind, verdict }: PropertyReport): boolean =>
  verdict === (['reachable', 'noUnreachableState'].includes(kind) ? 'holds' : 'violated')

/** Does the verdict say that there is no such run? */
export const deniesRun = (report: PropertyReport): boolean => report.verdict !== 'unknown' && !isShownByRun(report)

/** Does the report say that a proof for any number of messages was not decided, or why it was not tried? */
export const isBoundedHolds = ({ assumed }: CheckReport, name: string): boolean =>
  assumed!.some((each) => each.kind === 'messageBound' && each.properties.includes(name))

/** The assumptions of a check that decide how it rounds times. */
const roundingOf = ({ assumed }: CheckReport) => assumed!.filter(({ kind }) => ['timing', 'finerTick'].includes(kind))

/** With drift, times are rounded outward to ticks. Such a run may not be real, so another rounding may refute it. */
const mayBeRoundedAway = (name: string, first: CheckReport, second: CheckReport): boolean =>
  first.properties[name]!.text.includes('Times are rounded') &&
  !isDeepStrictEqual(roundingOf(first), roundingOf(second))

/**
 * Asserts that the second check denies no run that the first one has shown.
 *
 * @returns the number of properties that both have decided
 */
export function assertNothingHidden(
  first: CheckReport,
  second: CheckReport,
  change: string,
  concerns: (name: string) => boolean = () => true,
): number {
  const names = Object.keys(first.properties).filter(
    (name) => name in second.properties && concerns(name) && !mayBeRoundedAway(name, first, second),
  )
  const pairs = names.map((name) => [name, first.properties[name]!, second.properties[name]!] as const)
  for (const [name, shown, later] of pairs) {
    // A run with more messages than `within` allows contradicts no verdict that says it is only about the bound.
    const isBounded =
      later.kind === 'reachable' ? !later.anyMessages && second.statistics.outside > 0 : isBoundedHolds(second, name)
    if (shown.anyMessages && isBounded) continue
    const steps = shown.trace?.steps.map(({ text }, index) => `${index === shown.trace?.loop ? 'loop: ' : ''}${text}`)
    const story = [shown.text, ...(steps ?? []), later.text].join('\n  ')
    assert.ok(
      !(isShownByRun(shown) && deniesRun(later)),
      `"${name}" is ${shown.verdict}, but ${later.verdict} ${change}:\n  ${story}`,
    )
  }
  return pairs.filter(([, ...both]) => both.every(({ verdict }) => verdict !== 'unknown')).length
}

/** Asserts that two checks agree wherever both decide. @returns the number of such properties */
export function assertSameVerdicts(first: CheckReport, second: CheckReport, change: string): number {
  assertNothingHidden(second, first, `without ${change}`)
  return assertNothingHidden(first, second, `with ${change}`)
}

/** Like `unknown`, these say that a limit has left a question open. A stronger search may answer it. */
export const isOpenQuestion = ({ kind }: Untested) => ['openPremise', 'openTrap', 'openLivingKeys'].includes(kind)

/**
 * Asserts that a search gives no tick that the plain search withholds. If it has answered an open question, a far larger
 * plain search must give the same answer.
 */
export async function assertNoNewTick(protocol: Protocol, plain: CheckReport, other: CheckReport, change: string) {
  for (const [name, { untested = [] }] of Object.entries(plain.properties)) {
    const found = other.properties[name]
    if (found?.verdict !== 'holds' || found.mayBeVacuous) continue
    const reasons = untested.filter((each) => !isOpenQuestion(each))
    if (reasons.length < untested.length) {
      const larger = await checked(protocol, { only: [name], reductions: 'none', states: 1000 * limits.states })
      reasons.push(...(larger?.properties[name]?.untested ?? []))
    }
    const { notes, mayBeVacuous } = untestedFields(reasons)
    assert.ok(!mayBeVacuous, `"${name}" gets a tick with ${change}, in spite of: ${notes.join('; ')}`)
  }
}

/** One of the entries of a table that apply. */
export function pick<T>(
  table: Record<string, T | false | undefined>,
  choice: number,
): readonly [string, T] | undefined {
  const entries = Object.entries(table).filter((entry): entry is [string, T] => Boolean(entry[1]))
  return entries[choice % entries.length]
}
