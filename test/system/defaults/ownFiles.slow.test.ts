/** No command loses a file of the user, and no export gives away a file or a path from outside the project. */
import assert from 'node:assert/strict'
import {
  appendFileSync,
  cpSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { writtenPatterns } from '../../../server/common/exchange/formats.js'
import { handoutOf } from '../../../server/features/grading/handoutCommand.js'
import { cli } from '../../bundles.js'
import { runWith } from '../../server/frontends/terminal/program.js'
import { editedCopy } from './cases.js'

const drawing = {
  viewerPath: join(dirname(cli), 'whole-renderer.js'),
  chartWorkerPath: join(dirname(cli), 'chart-worker.cjs'),
}
const run = (notebook: string, ...args: string[]) => runWith(drawing, 'run', '--types=ignore', notebook, ...args)

function copyOf(context: TestContext, name: string, edits?: Parameters<typeof editedCopy>[2]) {
  const folder = editedCopy(context, name, edits)
  const at = (file: string) => join(folder, file)
  return { folder, at, notebook: at(`${name}.protocol.md`), read: (file: string) => readFileSync(at(file), 'utf8') }
}

const violated = [
  ["eventually(({ lamp }) => lamp[0].matches('on'))", "always(({ lamp }) => lamp[0].matches('off'))"],
  ['({ eventually })', '({ always })'],
] as const

test('tla replaces only what it has written, and what nobody has edited', async (context) => {
  const { folder, at, notebook, read } = copyOf(context, 'tla-overwrites')
  const tla = () => runWith({}, 'tla', notebook, '--folder', folder)
  writeFileSync(at('Raft.cfg'), 'mine')
  const refused = await tla()
  assert.deepEqual([refused.code, read('Raft.cfg'), readdirSync(folder).length], [2, 'mine', 2])
  assert.match(refused.errors, /Raft\.cfg would be lost/)
  writeFileSync(at('Raft.cfg'), '')
  assert.equal((await tla()).code, 0)
  const module = read('Raft.tla')
  const withoutChecksum = (text: string) => text.replace(/.*\n$/, '')
  for (const change of [String, withoutChecksum, (text: string) => text.replaceAll('\n', '\r\n')]) {
    for (const file of ['Raft.tla', 'Raft.cfg']) writeFileSync(at(file), change(read(file)))
    assert.deepEqual([(await tla()).code, read('Raft.tla')], [0, module])
  }
  for (const text of ['---- MODULE Raft ----\n====\n', module.replace('====', 'Mine == TRUE\n===='), `${module}mine`]) {
    writeFileSync(at('Raft.tla'), text)
    assert.deepEqual([(await tla()).code, read('Raft.tla')], [2, text])
  }
})

test('no report replaces a file that the notebook imports, under any of its names', async (context) => {
  const { at, notebook, read } = copyOf(context, 'report-overwrites')
  appendFileSync(at('report-overwrites-lamp.ts'), "import './deep.ts'\n")
  writeFileSync(at('deep.ts'), 'export {}')
  linkSync(at('deep.ts'), at('link.txt'))
  for (const file of ['report-overwrites-lamp.ts', 'deep.ts', 'link.txt']) {
    const before = read(file)
    const { code, errors } = await run(notebook, `--reporter=text=${at(file)}`)
    assert.deepEqual([code, read(file)], [2, before])
    assert.match(errors, /This command reads/)
  }
})

test('no report replaces a file that the notebook reads, even by a computed path', async (context) => {
  const { at, notebook, read } = copyOf(context, 'report-overwrites')
  const report = (file: string) => run(notebook, `--reporter=text=${at(file)}`)
  writeFileSync(at('notes.txt'), 'mine')
  assert.equal((await report('notes.txt')).code, 0)
  const reading = "readFileSync('named.sql'); readFileSync(['computed', 'sql'].join('.'))"
  appendFileSync(notebook, `\n\`\`\`ts protocol\nimport { readFileSync } from 'node:fs'\n${reading}\n\`\`\`\n`)
  const schemas = { 'named.sql': '', 'computed.sql': '-- See README.md: 1 table\ncreate table a ()' }
  for (const [file, text] of Object.entries(schemas)) writeFileSync(at(file), text)
  for (const [file, text] of Object.entries(schemas))
    assert.deepEqual([(await report(file)).code, read(file)], [2, text])
  assert.equal((await report('notes.txt')).code, 0, 'an earlier report')
})

test('a reporter replaces its earlier report, and no handwritten file', async (context) => {
  const { at, notebook, read } = copyOf(context, 'report-overwrites', violated)
  const names = ['json', 'document', 'junit', 'github', 'markdown', 'sarif', 'html']
  const all = names.map((name) => `--reporter=${name}=${at(`${name}.out`)}`)
  for (const time of ['first', 'second']) assert.equal((await run(notebook, ...all)).code, 1, time)
  writeFileSync(at('notes.md'), '## Notes\n')
  for (const name of names) {
    const { code, errors } = await run(at('missing.protocol.md'), `--reporter=${name}=${at('notes.md')}`)
    assert.deepEqual([code, read('notes.md')], [2, '## Notes\n'])
    assert.match(errors, /notes\.md would be lost/)
  }
  const document = read('document.out')
  const again = (file: string, text: string) => {
    writeFileSync(at(file), text)
    return run(notebook, `--reporter=document=${at(file)}`)
  }
  const withoutChecksum = document.replace(/\n.*\n$/, '')
  assert.equal((await again('document.out', `My remark\n${document}`)).code, 2)
  assert.equal((await again('quoting.md', withoutChecksum)).code, 2)
  assert.equal((await again('document.out', withoutChecksum)).code, 1)
})

test('traces replace earlier traces, and make way for other files', async (context) => {
  const { at, notebook, read } = copyOf(context, 'report-overwrites', violated)
  const traces = async () => {
    await run(notebook, '--traces', at('traces'), '--format', Object.keys(writtenPatterns).join())
    return readdirSync(at('traces'))
  }
  const names = await traces()
  assert.equal(names.length, Object.keys(writtenPatterns).length)
  assert.deepEqual(await traces(), names)
  for (const name of names) writeFileSync(at(`traces/${name}`), 'mine')
  assert.equal((await traces()).length, 2 * names.length)
  for (const name of names) assert.equal(read(`traces/${name}`), 'mine')
})

test('the traces of earlier releases are recognised', () => {
  const releases = fileURLToPath(new URL('../../../../test/system/promises/fixtures', import.meta.url))
  const files = readdirSync(releases, { recursive: true, encoding: 'utf8' })
  const traces = files.filter((file) => basename(dirname(file)) === 'traces')
  assert.ok(traces.length > 20)
  for (const file of traces) {
    const text = readFileSync(join(releases, file), 'utf8')
    assert.ok(
      Object.values(writtenPatterns).some((pattern) => pattern.test(text)),
      file,
    )
  }
})

test('a page embeds only images of the project, and its links lead to their files', async (context) => {
  if (process.platform === 'win32') return context.skip('A symbolic link needs special rights on Windows')
  const more = '![](../inside.png) ![](../../outside.png) [guide](guide.md)'
  const { folder, at, read } = copyOf(context, 'image-from-outside', [['![A scan](../outside.png)', more]])
  const sources = readdirSync(folder)
  for (const name of ['project/.git', 'project/docs']) mkdirSync(at(name), { recursive: true })
  for (const name of sources) cpSync(at(name), at(`project/docs/${name}`))
  writeFileSync(at('outside.png'), 'outside')
  writeFileSync(at('project/inside.png'), 'inside')
  symlinkSync(at('outside.png'), at('project/docs/logo.png'))
  const notebook = at('project/docs/image-from-outside.protocol.md')
  const { code, errors } = await run(notebook, `--reporter=html=${at('project/out/page.html')}`)
  const [body] = /<main>.*<\/main>/s.exec(read('project/out/page.html'))!
  assert.deepEqual([code, body.match(/(?<=base64,)[^"]*/g)], [0, [btoa('inside')]])
  assert.match(errors, /warning: .* \.\.\/\.\.\/outside\.png, .*\n.*warning: .* logo\.png, /)
  assert.match(body, /href="\.\.\/docs\/guide\.md"/)
  assert.throws(() => handoutOf(notebook), /logo\.png, which is a link that leads out of the project/)
})

test('no export names the folder of the project', async (context) => {
  const failing = "```ts protocol\nimport './missing.ts'\n```\n\n[guide](guide.md)\n\n```ts protocol\n"
  const { folder, notebook } = copyOf(context, 'report-overwrites', [...violated, ['```ts protocol\n', failing]])
  const out = join(editedCopy(context, 'tla-overwrites'), 'out')
  mkdirSync(join(folder, 'deep'))
  for (const name of readdirSync(folder)) if (name !== 'deep') cpSync(join(folder, name), join(folder, 'deep', name))
  const reporters = ['html', 'document', 'markdown'].map((name) => `--reporter=${name}=${join(out, `${name}.out`)}`)
  const formats = Object.keys(writtenPatterns).join()
  await run(join(folder, 'deep', basename(notebook)), ...reporters, '--traces', out, '--format', formats)
  const files = readdirSync(out, { withFileTypes: true }).filter((entry) => entry.isFile())
  assert.equal(files.length, reporters.length + Object.keys(writtenPatterns).length)
  for (const { name } of files) assert.ok(!readFileSync(join(out, name), 'utf8').includes(basename(folder)), name)
  assert.match(readFileSync(join(out, 'document.out'), 'utf8'), /There is no file "\.\/missing\.ts"/)
})
