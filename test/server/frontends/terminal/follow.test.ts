/** `validate --follow` with a real kernel. */
import assert from 'node:assert/strict'
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { runWith } from './program.js'

test('a log is followed until an interrupt, and the exit code is that of the verdict', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'follow-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const [notebook, log] = [join(folder, 'request.protocol.md'), join(folder, 'run.jsonl')]
  writeFileSync(
    notebook,
    `\`\`\`ts protocol
import { setup } from 'xstate'
import { protocol, send } from 'protocol-notebook'
const client = setup({}).createMachine({ entry: send('server1', { type: 'work' }) })
const server = setup({}).createMachine({ initial: 'idle', states: { idle: { on: { work: 'busy' } }, busy: {} } })
const request = protocol({ name: 'Request', nodes: { client: { machine: client }, server: { machine: server } } })
\`\`\`
`,
  )
  const follow = async (seen: (errors: string, stop: () => void) => void) => {
    const stop = new AbortController()
    const errors = { isTTY: true, write: (text: string) => seen(text, () => stop.abort()) }
    const { code, out: printed } = await runWith({ errors, signal: stop.signal }, 'validate', notebook, log, '-f')
    return { code, printed }
  }
  const written = await follow((errors, stop) => {
    if (errors.includes('waiting for run.jsonl')) writeFileSync(log, '{"deliver": "work", "to": "server1"}\n')
    if (errors.includes('up to line 1')) stop()
  })
  assert.equal(written.code, 0)
  assert.match(written.printed, /✓ .* hold.*\n.* so far: the only entry/)
  appendFileSync(log, '{"deliver": "work", "to": "server1"}\n')
  const wrong = await follow(() => {})
  assert.equal(wrong.code, 1)
  assert.match(wrong.printed, /✗ .* is violated.*\n +Line 2 of run\.jsonl/)
})
