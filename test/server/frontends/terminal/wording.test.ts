/** Sentences of the terminal and of its reporters that once misled. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { nearest } from '../../../../protocols/model/validation/nearest.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { titleOf } from '../../../../server/common/wording/metrics.js'
import { noEvidenceText } from '../../../../server/common/wording/unknown/evidence.js'
import { situationOf } from '../../../../server/common/wording/unknown/situation.js'
import { runWith } from './program.js'

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
after(() => rmSync(folder, { recursive: true }))

const lamp = `import { check, protocol, replay } from 'protocol-notebook'
import { createMachine } from 'xstate'
const machine = createMachine({ initial: 'dark', states: { dark: { after: { 10: 'lit' } }, lit: {}, burnt: {}, gone: {} } })
const lamp = protocol({
  name: 'Lamp',
  nodes: { lamp: { machine } },
  properties: ({ always }) => ({
    whole: always(({ lamp }) => !lamp[0].matches('burnt')),
    there: always(({ lamp }) => !lamp[0].matches('gone')),
  }),
})`

async function outputOf(cell: string, ...args: string[]): Promise<string> {
  const file = join(folder, 'lamp.protocol.md')
  writeFileSync(file, `\`\`\`ts protocol\n${lamp}\n${cell}\n\`\`\`\n`)
  return (await runWith({}, 'run', '--no-cache', '--types', 'ignore', file, ...args)).out.replace(/\s+/g, ' ')
}

test('JUnit names the property of each regression test', async () => {
  const cell = `for (const regression of ['whole', 'there']) await replay(lamp, [{ timer: '10', at: 'lamp1' }], { regression })`
  const names = (await outputOf(cell, '--reporter', 'junit')).matchAll(/<testcase[^>]* name="(Lamp.*?)"/g)
  assert.deepEqual(
    [...names].map(([, name]) => name),
    ['whole', 'there'].map((name) => `Lamp › regression test of “${name}” › the counterexample is gone`),
  )
})

test('a heading states a bound once, whether or not the name has it', async () => {
  const out = await outputOf(`await check(lamp.with({ prematureTimeouts: 1 }))
await check(lamp.with({ prematureTimeouts: 2, name: 'Named' }))`)
  assert.equal(out.match(/at most 1 premature timeout/g)?.length, 1, out)
  assert.match(out, /Named · \d+ states · with at most 2 premature timeouts/)
})

test('the advice of a check that is still running does not say that it was stopped', () => {
  const running = {
    properties: { safe: { hints: [{ kind: 'noEvidence', isComparable: true }] } },
    limits: [{ limit: 'cancelled' }],
  }
  assert.match(noEvidenceText(situationOf(running as unknown as CheckReport, 'safe')), /^Let the check run longer, or/)
})

test('a suggestion keeps most letters of the name', () => {
  const suggestions = ['2', 'no', 'KO', 'ok', 'OKK', 'leadr'].map((name) => nearest(name, ['OK', 'leader']))
  assert.deepEqual(suggestions, [undefined, undefined, undefined, 'OK', 'OK', 'leader'])
})

test('the name of a role gets no plural in a metric', () => {
  assert.deepEqual(['share of etcds in up', 'share of nodes in up'].map(titleOf), [
    'share of etcd nodes in up',
    'share of nodes in up',
  ])
})
