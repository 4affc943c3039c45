import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, sep } from 'node:path'
import { type TestContext, test } from 'node:test'
import markdownIt from 'markdown-it'
import { createMachine } from 'xstate'
import { parseNotebook } from '../../../../notebooks/format/index.js'
import { check, plot, protocol, simulate } from '../../../../server/api.js'
import type { ExportedCell, NotebookExport } from '../../../../server/common/editor/notebookExport.js'
import { checkTableOf } from '../../../../server/common/report/checkTable.js'
import type { CellOutput, OutputKind, Reports } from '../../../../server/common/report/output.js'
import { writeExport } from '../../../../server/frontends/terminal/exporting/writeExport.js'
import { cli } from '../../../bundles.js'
import { pingPong } from '../../runtime/execution/protocols.js'
import { runWith } from './program.js'

const viewerPath = join(dirname(cli), 'whole-renderer.js')
const drawing = { viewerPath, layout: () => Promise.reject(new Error('Without a layout, a machine is text.')) }

function folderOf(context: TestContext) {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const read = (name: string) => readFileSync(join(folder, name), 'utf8')
  const write = async (name: string, cells: readonly ExportedCell[]) => {
    const format: NotebookExport['format'] = name.endsWith('.html') ? 'html' : 'markdown'
    await writeExport({ format, notebook: join(folder, 'a.protocol.md'), file: join(folder, name), cells }, drawing)
    return read(name)
  }
  return { folder, read, write }
}

const lamp = createMachine({ initial: 'off', states: { off: { after: { 100: 'on' } }, on: {} } })
const lamps = (name: string, count = 1) =>
  protocol({
    name,
    nodes: { lamp: { machine: lamp, count } },
    properties: ({ always }) => ({ [name]: always(({ lamp }) => !lamp[0].matches('on')) }),
  })

const shown = (report: Reports[OutputKind]) => ({ type: report.type, report, text: '' }) as CellOutput
const code = (text: string, ...outputs: CellOutput[]): ExportedCell => ({ kind: 'code', text, outputs })
const prose = (text: string): ExportedCell => ({ kind: 'text', text, outputs: [] })
const rendered = (markdown: string) => markdownIt('commonmark').render(markdown)
const bodyOf = (page: string) => /<main>.*<\/main>/s.exec(page)?.[0] ?? assert.fail(page)

test('markup in names and values stays text', async (context) => {
  const { folder, read, write } = folderOf(context)
  const nasty = '</script></details><x-a> *b* `c` [d](e) ![f](g) | &lt; -->\n```\n\n# h\n<x-i>'
  const report = await check(lamps(nasty))
  const simulation = await simulate(lamps(nasty), { duration: 1000 })
  const outputs: CellOutput[] = [
    ...[report, checkTableOf([{ protocol: nasty, properties: [nasty], report }]), simulation].map(shown),
    shown({ type: 'plots', version: 1, plots: [{ ...plot.states(simulation), title: nasty }] }),
    { type: 'stream', stream: 'stdout', text: nasty },
    { type: 'value', text: nasty },
    { type: 'error', error: { name: nasty, message: nasty, frames: [] } },
  ]
  const cells = [{ ...code(nasty, ...outputs), folded: true }, prose('The end')]
  const html = rendered(await write('a.md', cells))
  assert.doesNotMatch(html, /<(x-|em>|a |h1|\/script)|src="g"/)
  assert.equal(html.split('<details>').length, html.split('</details>').length)
  assert.ok(html.includes('&lt;x-a&gt; *b* `c` [d](e) ![f](g) | &amp;lt; --&gt;␊```␊'))
  assert.match(html, /<\/blockquote>\n<p>The end<\/p>\n<!-- Generated .* -->\n$/)
  for (const name of readdirSync(join(folder, 'a_files'))) assert.doesNotMatch(read(`a_files/${name}`), /<x-|var\(/)
  assert.doesNotMatch(await write('a.html', cells), /<x-/)
})

test('every verdict has its assumptions in sight, and a stale or missing result is marked', async (context) => {
  const { write } = folderOf(context)
  const [one, two] = [await check(lamps('one')), await check(lamps('two', 2))]
  const table = checkTableOf([one, two].map((report) => ({ protocol: report.protocol, properties: [], report })))
  const cells: ExportedCell[] = [
    { ...code('a', shown({ ...one, repeated: true })), lack: 'stale' },
    code('b', shown(table)),
    code('c', shown(await simulate(lamps('three', 3), { duration: 1000 }))),
    { ...code('d'), lack: 'missing' },
  ]
  for (const html of [rendered(await write('a.md', cells)), bodyOf(await write('a.html', cells))]) {
    const inSight = html
      .replace(/<details>(?:(?!<details>).)*?<\/details>/gs, '')
      .replace(/<details>.*?<\/details>/gs, '')
    const order = ['Stale result', 'Assumes 1 lamp', 'Every design assumes .*no losses', '“one” also assumes 1 lamp']
    const rest = ['“two” also assumes 2 lamps', 'Assumes 3 lamps', 'No result']
    assert.match(inSight.replace(/<.*?>/g, ''), new RegExp([...order, ...rest].join('.*'), 's'))
  }
})

test('an export is no notebook, replaces none, and removes only its own pictures', async (context) => {
  const { folder, read, write } = folderOf(context)
  const fence = '```ts protocol\n1\n```'
  const cells = [prose(`${fence}\n<!-- open`), code(fence, shown(await check(lamps('one'))))]
  const text = await write('a.md', cells)
  assert.deepEqual(
    parseNotebook(text).cells.map(({ kind }) => kind),
    ['text'],
  )
  assert.match(rendered(text), /<img src="a_files\/one-\w{8}\.svg"/)
  writeFileSync(join(folder, 'a_files/mine-12345678.svg'), '<svg/>')
  await write('a.md', [])
  assert.deepEqual(readdirSync(join(folder, 'a_files')), ['mine-12345678.svg'])
  writeFileSync(join(folder, 'other.md'), fence)
  for (const name of ['a.protocol.md', 'other.md']) await assert.rejects(write(name, cells), /name of a notebook/)
  assert.equal(read('other.md'), fence)
})

test('links and images still lead to their files, and a solution stays folded', async (context) => {
  const { folder, write } = folderOf(context)
  mkdirSync(join(folder, 'out'))
  writeFileSync(join(folder, 'p.svg'), '<svg/>')
  const links = '[a](b.md#c) [d](#e) [f](https://g.example) `[h](i)` ![j](p.svg) [k]\n\n[k]: ../l.md'
  const cells = [prose(links), prose('<details>\n<summary>Solution</summary>\n\n<x-a>\n\n</details>')]
  const addresses = (html: string) => html.match(/(?<=(href|src)=")[^"]*|\[h\].*?\)/g)
  const expected = (image: string) => ['../b.md#c', '#e', 'https://g.example', '[h](i)', image, '../../l.md']
  assert.deepEqual(addresses(rendered(await write('out/a.md', cells))), expected('../p.svg'))
  const body = bodyOf(await write('out/a.html', cells))
  assert.deepEqual(addresses(body), expected(`data:image/svg+xml;base64,${btoa('<svg/>')}`))
  assert.match(body, /<details>\n<summary>Solution<\/summary>\s*&lt;x-a&gt;.*<\/details>/s)
})

test('a page has the prose as the notebook shows it, without comments and scripts', async (context) => {
  const { write } = folderOf(context)
  const text = [
    '# The result',
    'A quorum is $\\lfloor n/2 \\rfloor + 1$. <!-- secret --> Press <kbd>F1</kbd>,<br>see https://a.example and notes.md.',
    '![remote](https://b.example/c.png) [lesson](vscode://d/e) <img src="x" onerror="f()"> [g](javascript:h())',
    '<script>i()</script></main><div style="position: fixed" data-report="">',
  ].join('\n\n')
  const body = bodyOf(await write('a.html', [prose(text), code("const j = 'k'")]))
  for (const part of [
    '<h1 id="the-result">',
    '<mo stretchy="false">⌊</mo>',
    '<kbd>F1</kbd>,<br />',
    '<a href="https://a.example">',
    '<a href="https://b.example/c.png">remote</a>',
    '<span class="token-Keyword">const</span>',
  ])
    assert.ok(body.includes(part), `${part} in ${body}`)
  assert.doesNotMatch(
    body,
    /secret|vscode:|onerror|href="(javascript|http:..notes)|<script|position|data-report|<\/main>./s,
  )
  assert.doesNotMatch(await write('a.md', [prose(text)]), /vscode:/)
})

test("an export has the project's files that the notebook imports, and no others", async (context) => {
  const { folder } = folderOf(context)
  mkdirSync(join(folder, 'project'))
  writeFileSync(join(folder, 'outside.ts'), "export const secret = 'hidden'")
  writeFileSync(join(folder, 'project/model.ts'), "export * from '../outside.js'\nexport const seats = 17")
  const cells = [code("import { seats } from './model.js'")]
  for (const format of ['html', 'markdown'] as const) {
    const [notebook, file] = ['a.protocol.md', 'a.out'].map((name) => join(folder, 'project', name))
    await writeExport({ format, notebook, file, cells }, drawing)
    const text = readFileSync(file, 'utf8')
    assert.match(text, /Imported files.*<summary>model\.ts<\/summary>.*seats = .*17/s)
    assert.doesNotMatch(format === 'html' ? bodyOf(text) : text, /secret/)
    assert.equal(text.match(/<span class="line">/g)?.length, format === 'html' ? 2 : undefined)
  }
})

test('a table of designs is a table in Markdown, and no name in it links an issue or a person', async (context) => {
  const report = await check(lamps('run #2 | @ann'))
  const table = checkTableOf([{ protocol: report.protocol, properties: [], report }])
  const html = markdownIt().render(await folderOf(context).write('a.md', [code('a', shown(table))]))
  assert.match(html, /<td>run #\u200b2 \| @\u200bann<\/td>\n<td>✗ violated/)
})

test('the editor embeds images of the workspace, names the others, and replaces no imported file', async (context) => {
  const { folder, read } = folderOf(context)
  const workspace = join(folder, 'workspace')
  const notebook = join(workspace, 'docs/a.protocol.md')
  mkdirSync(dirname(notebook), { recursive: true })
  writeFileSync(join(folder, 'far.png'), 'far')
  writeFileSync(join(workspace, 'near.png'), 'near')
  writeFileSync(join(workspace, 'lamp.ts'), 'export {}')
  writeFileSync(notebook, "```ts protocol\nimport '../lamp.ts'\n```")
  const printed: CellOutput = { type: 'stream', stream: 'stdout', text: `read ${dirname(notebook)}${sep}a.log` }
  const cells = [prose('![](../near.png) ![](../../far.png)'), code('a', printed)]
  const write = (name: string) =>
    writeExport({ format: 'html', notebook, workspace, file: join(workspace, name), cells }, drawing)
  assert.deepEqual(await write('a.html'), ['../../far.png'])
  const body = bodyOf(read('workspace/a.html'))
  assert.deepEqual(body.match(/(?<=base64,)[^"]*/g), [btoa('near')])
  assert.match(body, /read a\.log/)
  await assert.rejects(write('lamp.ts'), /The notebook reads lamp\.ts/)
})

test('the CLI writes the document with its pictures, and a finding names its row of a table', async (context) => {
  const { folder, read } = folderOf(context)
  const cells = [pingPong, "await check([pingPong, pingPong.with({ name: 'again' })])"]
  const file = join(folder, 'a.protocol.md')
  writeFileSync(file, cells.map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`).join('\n'))
  const reporters = ['document', `document=${folder}/a.md`, `markdown=${folder}/b.md`]
  const options = { viewerPath, chartWorkerPath: join(dirname(cli), 'chart-worker.cjs') }
  const chosen = reporters.flatMap((each) => ['--reporter', each])
  const { code, out } = await runWith(options, 'run', file, '--types', 'ignore', ...chosen)
  assert.equal(code, 1)
  assert.match(read('a.md'), /^\*\*1 of 1 notebook failed.*!\[Statechart of pinger\].*!\[Counterexample/s)
  assert.match(out, /2 of 2 designs not as expected/)
  assert.doesNotMatch(out, /!\[/)
  assert.match(read('b.md'), /^### “never done” of “again” is violated$/m)
})
