import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol, simulate } from '../../../../server/api.js'
import type { Judgement } from '../../../../server/common/report/simulation/simulation.js'
import { simulationText } from '../../../../server/common/text/simulation.js'
import { coloured, plainLayout } from '../../../../server/common/text/style.js'
import { simulationHeadline } from '../../../../server/common/wording/blocks/simulation.js'

function headlineOf(...judged: readonly (readonly [Judgement, asExpected: boolean])[]) {
  const rest = { kind: 'always', text: '', seeds: [], count: 0, causes: [], compared: 0 }
  const properties = judged.map(([judgement, asExpected], i) => [`p${i}`, { ...rest, judgement, asExpected }])
  const headline = simulationHeadline({ properties: Object.fromEntries(properties), count: 2 })
  return headline && [headline.tone, headline.text]
}

test('only a simulation without any violation or surprise looks good', () => {
  assert.deepEqual(headlineOf(['not violated', true], ['reached', true]), ['good', 'No violation found'])
  assert.deepEqual(headlineOf(['not violated', true], ['violated', true]), ['bad', '“p1” is violated'])
  assert.deepEqual(headlineOf(['violated', true], ['not violated', false]), ['bad', 'Not as expected: “p1”'])
  assert.deepEqual(headlineOf(['not violated', true], ['not judged', false]), ['open', 'Not judged: “p1”'])
  assert.equal(headlineOf(), undefined)
  assert.equal(headlineOf(['not judged', true]), undefined)
})

test('a single run gets neither a tick nor green, in the editor and in a terminal', async () => {
  const calm = protocol({
    name: 'Calm',
    nodes: { node: { machine: createMachine({}) } },
    properties: ({ always }) => ({ fine: always(() => true) }),
  })
  for (const runs of [1, 2]) {
    const report = await simulate(calm, { runs })
    const text = simulationText(report, { ...plainLayout, style: coloured })
    const signs = [simulationHeadline(report)?.tone === 'good', text.includes('✓'), text.includes('\x1b[32m')]
    assert.deepEqual(signs, [runs > 1, runs > 1, runs > 1])
    assert.ok(report.asExpected)
  }
})
