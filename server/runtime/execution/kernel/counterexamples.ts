/** Remembers the last counterexamples of each call of `check`, by which the check after an edit measures the fix. */
import { mapValues } from 'es-toolkit'
import type { Protocol } from '../../../../protocols/model/index.js'
import { outcomeOf } from '../../../common/report/outcome.js'
import type { CheckReport } from '../../../common/report/report.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { ShownBug } from '../../../common/wording/fixes.js'
import type { EarlierBug } from '../../../engine/checker/index.js'

/** By property. */
export type LastBugs = Map<string, EarlierBug & Pick<ShownBug, 'wasGone'>>

export class Counterexamples {
  readonly #last = new Map<string, LastBugs>()

  /** @param call index among the calls of the cell @param row name of the row, in a table */
  of(cell: string, call: number, row = ''): LastBugs {
    return getOrMake(this.#last, `${cell} ${call} ${row}`, () => new Map())
  }

  /** Adds the bugs that an earlier kernel has found. The versions that had them are lost. */
  recall(cell: string, bugs: readonly ShownBug[]): void {
    for (const { call, row, property, ...bug } of bugs) getOrMake(this.of(cell, call, row), property, () => bug)
  }
}

/** Notes the counterexamples of a report. @returns the report, in which the properties that an edit has fixed are marked */
export function remember(last: LastBugs, protocol: Protocol, report: CheckReport): CheckReport {
  const hasBug = Object.values(report.properties).some(({ trace }) => trace?.purpose === 'violation')
  const properties = mapValues(report.properties, (property, name: string) => {
    const { expected, trace } = property
    const bug = last.get(name)
    if (trace?.purpose === 'violation') last.set(name, { protocol, trace })
    if (!bug || outcomeOf(property) !== 'holds') return property
    if (expected === 'violated') return { ...property, isFixed: true as const }
    // The author has seen that fix, and has gone on to another bug.
    if (bug.wasGone && hasBug) last.delete(name)
    else last.set(name, { ...bug, wasGone: true })
    return property
  })
  const fixes = report.fixes?.filter(({ property, of }) => of !== undefined || last.has(property))
  return { ...report, properties, ...(fixes && { fixes }) }
}
