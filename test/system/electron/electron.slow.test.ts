/** The real command line and kernel, without what Electron lacks. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import { fileURLToPath } from 'node:url'
import { unpacked } from '../../../server/features/cluster/workers/connector.js'
import { cli } from '../../bundles.js'
import { longTest, test } from '../../effort.js'
import { node } from '../../server/features/programs/programs.js'

const likeElectron = fileURLToPath(new URL('../../../../test/system/electron/likeElectron.cjs', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
after(() => rmSync(folder, { recursive: true }))

function electron(args: readonly string[], variables: NodeJS.ProcessEnv = {}) {
  const options = { cwd: folder, env: { ...process.env, ...variables }, encoding: 'utf8' } as const
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--require', likeElectron, ...args], options)
  return { status, text: stdout + stderr }
}

/** @returns the arguments that run a notebook with these cells */
function running(...cells: string[]): string[] {
  writeFileSync(
    join(folder, 'test.protocol.md'),
    cells.map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`).join('\n'),
  )
  return [cli, 'run', 'test.protocol.md', '--no-cache', '--verbose']
}

const shop = `import { randomBytes } from 'node:crypto'
import { assign, createMachine } from 'xstate'
import { check, protocol } from 'protocol-notebook'

const machine = createMachine({
  context: { ids: [] as string[] },
  on: {
    order: { actions: assign({ ids: ({ context }) => [...context.ids, crypto.randomUUID()] }) },
    refund: { actions: assign({ ids: ({ context }) => [...context.ids, randomBytes(8).toString('hex')] }) },
  },
})
const shop = protocol({
  name: 'Orders get ids',
  nodes: { shop: { machine } },
  inputs: { shop: [{ event: { type: 'order' }, max: 2 }, { event: { type: 'refund' }, max: 1 }] },
  properties: ({ always, reachable }) => ({
    'ids differ': always(({ shop: [node] }) => new Set(node.context.ids).size === node.context.ids.length),
    'the usual id': reachable(({ shop: [node] }) => node.context.ids[0] === 'ea4f4788-207b-41be-bdbd-1718f811777e'),
  }),
})`

test('machines get their usual ids in a kernel without SHAKE', () => {
  const lacksShake = `import { throws } from 'node:assert/strict'
import { createHash } from 'node:crypto'
throws(() => createHash('shake256'), /not supported/)`
  const { status, text } = electron([...running(lacksShake, shop, 'await check(shop)'), '--types', 'ignore'])
  assert.equal(status, 0, text)
  assert.match(text, /holds +ids differ/)
})

test('workers on Node.js can read what a later V8 sends them', async () => {
  const sentWork = new URL('../../../server/features/cluster/workers/connector.js', import.meta.url)
  const send = `import('${sentWork}')
    .then(({ packed }) => packed({ keys: new Int32Array([1, -2]), limits: new Map([['depth', Infinity]]) }))
    .then((bytes) => console.log(bytes.toString('base64')))`
  const received = await unpacked(Buffer.from(electron(['--eval', send]).text, 'base64'))
  assert.deepEqual(received, { keys: new Int32Array([1, -2]), limits: new Map([['depth', Infinity]]) })
})

longTest('types, checkpoints, threads, doubts and programs need nothing that Electron lacks', () => {
  const others = `import { doubt, drive, simulate } from 'protocol-notebook'
await check(shop, { checkpoint: 'shop.checkpoint' })
await check(shop, { checkpoint: 'shop.checkpoint' })
await check(shop, { threads: 2 })
await simulate(shop, { duration: 1000 })
await doubt(shop, { faults: false, wider: false })
const idle = protocol({ name: 'Idle', nodes: { server: { machine: createMachine({}) } } })
await drive(idle, { program: { server: ${JSON.stringify(node(''))} }, duration: 100 })`
  const { status, text } = electron(running(shop, others))
  assert.equal(status, 0, text)
})

longTest("a kernel that fills Electron's heap advises the command line, and not a higher limit", () => {
  const args = running('const all: unknown[] = []\nfor (;;) all.push(new Array(100).fill({}))')
  const { text } = electron([...args, '--types', 'ignore', '--memory', '8GB'], { ELECTRON_HEAP_MEGABYTES: '64' })
  assert.match(text, /that VS Code allows for JavaScript objects.*in a terminal/s)
})
