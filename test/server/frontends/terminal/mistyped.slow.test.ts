import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { RunDocument } from '../../../../server/frontends/terminal/result.js'
import { test } from '../../../effort.js'
import { runWith } from './program.js'

const cells = [
  `import { createMachine } from 'xstate'
import { check, protocol } from 'protocol-notebook'
const light = createMachine({ initial: 'red', states: { red: { after: { 10: 'green' } }, green: { after: { 10: 'red' } } } })`,
  `const lights = protocol({
  name: 'Lights',
  nodes: { light: { machine: light } },
  properties: ({ always, reachable }) => ({
    mistyped: always(({ light }) => light[0].status !== 1),
    green: reachable(({ light }) => light[0].matches('green')),
  }),
})`,
  `await check(lights)\nconsole.log('after the check')`,
]

test('a property with a type error is an error, whatever the cache has', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'a.protocol.md')
  writeFileSync(file, cells.map((text) => `\`\`\`ts protocol\n${text}\n\`\`\`\n`).join('\n'))
  const run = async (...args: string[]) => {
    const { code, out } = await runWith({ cacheFolder: join(folder, 'cache') }, 'run', ...args, file)
    assert.equal(code, args.includes('ignore') ? 0 : 2, out)
    return out
  }
  const withoutTick = async (...args: string[]) => {
    const { notebooks }: RunDocument = JSON.parse(await run('--json', ...args))
    const { properties } = notebooks[0].checks[0]
    return Object.keys(properties).filter((name) => properties[name].mayBeVacuous)
  }
  assert.deepEqual(await withoutTick('--types', 'ignore'), [])
  assert.match(await run(), /the property has a type error.*after the check/s)
  assert.deepEqual(await withoutTick(), ['mistyped'])
  assert.deepEqual(await withoutTick('--types', 'ignore'), [])
})
