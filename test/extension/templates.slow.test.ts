import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before } from 'node:test'
import { promisify } from 'node:util'
import { parseNotebook } from '../../notebooks/format/index.js'
import { cli } from '../bundles.js'
import { effort, longTest, scaledTest, test } from '../effort.js'
import { withoutCommentTexts } from '../notebooks/gallery/comments.js'
import { clientsFolder, projectWith } from '../protocols/drivers/clients.js'
import { Editor } from '../server/frontends/lsp/editor.js'

const root = join(import.meta.dirname, '../../..')
const templates = join(root, 'extension/templates')
let folder: string
before(async () => {
  folder = await mkdtemp(join(tmpdir(), 'protocol-notebook-'))
})
after(() => rm(folder, { recursive: true }))

/** Exit code of a run, and the verdicts of all properties. */
async function run(file: string): Promise<{ code: number; verdicts: string[] }> {
  const arguments_ = [cli, 'run', '--no-cache', '--json', '--types', 'ignore', file]
  const { stdout, code = 0 } = (await promisify(execFile)(process.execPath, arguments_).catch(
    (error: { stdout: string; code: number }) => error,
  )) as { stdout: string; code?: number }
  return { code, verdicts: [...stdout.matchAll(/"verdict": ?"(\w+)"/g)].flatMap(([, verdict]) => verdict ?? []) }
}

/** Writes a template into a project that has the packages that it needs. */
async function copyOf(name: string, change = (text: string) => text): Promise<string> {
  const text = change(await readFile(join(templates, name), 'utf8'))
  const file = join(text.includes('npm install') ? projectWith({}) : folder, name)
  await writeFile(file, text)
  return file
}

const englishNames = async () => (await readdir(templates)).filter((name) => !name.endsWith('.ko.protocol.md'))

scaledTest('every template runs as it says', async () => {
  const names = await englishNames()
  assert.deepEqual(names.sort(), [
    'async-handler.protocol.md',
    'blank.protocol.md',
    'database-handler.protocol.md',
    'leader-election.protocol.md',
    'lease.protocol.md',
    'primary-backup.protocol.md',
    'queue.protocol.md',
    'request-reply.protocol.md',
  ])
  for (const name of effort(['queue.protocol.md'], names)) {
    const { code, verdicts } = await run(await copyOf(name))
    assert.equal(code, 0, name)
    assert.ok(verdicts.length > (name === 'blank.protocol.md' ? 1 : 2) && !verdicts.includes('unknown'), name)
  }
})

longTest('no template has a type error in the editor', async (context) => {
  const editor = await Editor.start({ trusted: false })
  context.after(() => editor.close())
  await symlink(join(clientsFolder(), 'node_modules'), join(editor.folder, 'node_modules'), 'junction')
  for (const name of await englishNames()) {
    const cells = parseNotebook(await readFile(join(templates, name), 'utf8')).cells.filter(
      ({ kind }) => kind === 'code',
    )
    const notebook = await editor.open(
      name,
      cells.map(({ text }) => text),
    )
    for (const index of cells.keys()) {
      const errors = (await notebook.diagnostics(index)).filter(({ source }) => source === 'ts')
      assert.deepEqual(errors, [], `${name}, cell ${index + 1}`)
    }
    await notebook.close()
  }
})

test('every template has a Korean translation with the same code', async () => {
  const codeOf = async (name: string) =>
    parseNotebook(await readFile(join(templates, name), 'utf8')).cells.flatMap(({ kind, text }) =>
      kind === 'code' ? [withoutCommentTexts(text)] : [],
    )
  for (const name of await readdir(templates)) {
    if (name.endsWith('.ko.protocol.md')) continue
    const translation = name.replace('.protocol.md', '.ko.protocol.md')
    assert.deepEqual(await codeOf(translation), await codeOf(name), name)
  }
})

longTest('what a template invites to change breaks it', async () => {
  for (const [name, before, after] of [
    ['async-handler', /if \(state.balance !== .*/, ''],
    ['database-handler', ".for('update')", ''],
    ['leader-election', "durable: ['term', 'votedFor']", "durable: ['term']"],
    ['lease', 'delta: 10 }', 'delta: 40 }'],
    ['queue', /isNew: .*/, 'isNew: () => true,'],
    ['primary-backup', 'copying: {', "copying: { entry: send('client1', { type: 'written' }),"],
  ] as const) {
    const { code, verdicts } = await run(await copyOf(`${name}.protocol.md`, (text) => text.replace(before, after)))
    assert.equal(code, 1, name)
    assert.ok(verdicts.includes('violated'), name)
  }
})
