import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from '../../../effort.js'
import { runWith } from './program.js'

const endless = `import { assign, createMachine } from 'xstate'
import { check, protocol } from 'protocol-notebook'
const machine = createMachine({
  context: { epoch: 0 },
  initial: 'trying',
  states: {
    trying: { after: { 10: { target: 'trying', reenter: true, actions: assign({ epoch: ({ context }) => context.epoch + 1 }) } } },
  },
})
const rising = protocol({
  name: 'Rising',
  nodes: { node: { machine, count: 3 } },
  properties: ({ always }) => ({ small: always(({ node }) => node[0].context.epoch < 1e9) }),
})
await check(rising, { seconds: 4, expect: { small: 'unknown' } })`

test('with --json, a check that ends with a report is not said to have ended without one', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'a.protocol.md')
  writeFileSync(file, `\`\`\`ts protocol\n${endless}\n\`\`\`\n`)
  const { out, errors } = await runWith({}, 'run', '--no-cache', '--types', 'ignore', '--json', file)
  assert.equal(JSON.parse(out).notebooks[0].checks[0].properties.small.verdict, 'unknown')
  assert.doesNotMatch(errors, /without a report/)
})
