/** Judges the diagrams of a notebook that has run. */
import assert from 'node:assert/strict'
import { measureAt } from '../../../notebooks/renderer/svg/widths.js'
import { panelWidth } from '../../../notebooks/renderer/trace/geometry/panel.js'
import { readingOf } from '../../../notebooks/renderer/trace/reading/reading.js'
import { type Reported, tracesOfReport } from '../../../server/common/editor/outputTraces.js'
import { assertDecisive, assertLegible, assertNamed, drawn, firstViewOf } from '../renderer/diagram/legibility.js'

/** Widths of an output in windows of 900 and 1440 pixels, the wider one with and without the side bar. */
const outputWidths = [760, 1000, 1300]
/** In a longer trace, a crowded row may leave a value to the hover. */
const mostFullRows = 16

/** Every counterexample is legible, narrow and wide, and each of its states has its own colour. */
export function assertDiagrams(reports: readonly Reported[]): void {
  for (const { report, trace } of reports.flatMap(tracesOfReport)) {
    if (trace.purpose !== 'violation') continue
    const about = `in “${trace.property}” of ${report.protocol}`
    for (const output of outputWidths) {
      const drawing = drawn(trace, output - panelWidth(trace, firstViewOf(trace), output), measureAt(11))
      assertLegible(drawing, about)
      assertNamed(drawing, about)
      if (drawing.slots.length <= mostFullRows) assertDecisive(drawing, about)
      for (const { name } of trace.cycle?.edges ?? []) {
        assert.ok(
          drawing.marks.some(({ state }) => state?.includes(name)),
          `${name} is not marked ${about}`,
        )
      }
    }
    const { palette } = readingOf(trace)
    assert.equal(new Set(palette.values()).size, palette.size, `states share a colour ${about}`)
    assert.doesNotMatch(trace.operations?.map(({ result }) => result).join() ?? '', /, undefined]/, about)
  }
}
