/** What the reader sees of a check that holds. */
import assert from 'node:assert/strict'
import type { CheckReport } from '../../../server/common/report/report.js'
import { briefAssumptions, warningsOf } from '../../../server/common/wording/smallPrint.js'

/** The characters that fit between "Assumes" and "Details" in a window of 900 pixels. */
const maxLineLength = 105

/** A check that holds prints no warning, and its sizes, faults and bounds fit one line. */
export function assertRightDesigns(checks: readonly CheckReport[]): void {
  const faults = checks
    .filter((check) => check.verdict === 'holds')
    .flatMap((check) => {
      const line = briefAssumptions(check).join(' · ')
      const tooLong = line.length > maxLineLength ? [`too long: ${line}`] : []
      return [...warningsOf(check), ...tooLong].map((fault) => `${check.protocol}: ${fault}`)
    })
  assert.deepEqual(faults, [])
}
