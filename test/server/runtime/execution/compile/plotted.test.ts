import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isPlotted } from '../../../../../server/runtime/execution/compile/plotted.js'
import { analyseCells } from '../../../../../server/runtime/language/cells.js'

function isFirstPlotted(...texts: string[]): boolean {
  const cells = analyseCells(texts.map((text, index) => ({ id: String(index), text })))
  return isPlotted(cells[0], cells)
}

test('a result is plotted by its own cell, or by one that uses it', () => {
  assert.ok(isFirstPlotted('plot.states(await simulate(p))'))
  assert.ok(isFirstPlotted('const run = await simulate(p)', '1', 'plot.states(run)'))
  assert.ok(isFirstPlotted('const [a, b] = [await simulate(p), await simulate(q)]', 'plot.cdf({ b })'))
  assert.ok(isFirstPlotted('const all = {}\nfor (const n of [1, 2]) all[n] = await simulate(p)', 'plot.cdf(all)'))
  assert.ok(isFirstPlotted('const all = []\nall.push(await simulate(p))', 'all.map((each) => plot.cdf(each))'))
})

test('other uses of a cell, and plots of other results, do not count', () => {
  assert.ok(!isFirstPlotted('await simulate(p) // plot.states(run)'))
  assert.ok(!isFirstPlotted('const run = await simulate(p)', 'run.metrics'))
  assert.ok(
    !isFirstPlotted(
      "import { plot } from 'protocol-notebook'\nconst p = protocol({})\nawait simulate(p)",
      'plot.states(await simulate(p))',
    ),
  )
})
