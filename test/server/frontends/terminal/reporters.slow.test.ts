import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { Ajv } from 'ajv'
import markdownIt from 'markdown-it'
import { fileAddress } from '../../../../server/common/editor/fileAddress.js'
import { markup } from '../../../../server/common/util/markup.js'
import { githubText } from '../../../../server/features/reporters/github.js'
import { junitText } from '../../../../server/features/reporters/junit.js'
import { markdownText } from '../../../../server/features/reporters/markdown.js'
import { sarifText } from '../../../../server/features/reporters/sarif.js'
import { coreReporters } from '../../../../server/frontends/terminal/arguments/reporters.js'
import { interruption } from '../../../../server/frontends/terminal/ending/ending.js'
import { refusalOf } from '../../../../server/frontends/terminal/ending/reporting.js'
import { findingOfError } from '../../../../server/frontends/terminal/findings/claims.js'
import { closingLines } from '../../../../server/frontends/terminal/findings/closing.js'
import type { Examined, Finding } from '../../../../server/frontends/terminal/findings/finding.js'
import { ReportPlaces } from '../../../../server/frontends/terminal/findings/reportPlaces.js'
import { typesLayout } from '../../../../server/runtime/language/types/typesLayout.js'
import { cli } from '../../../bundles.js'
import { pingPong } from '../../runtime/execution/protocols.js'
import { run } from './program.js'

const root = fileURLToPath(new URL('../../../../..', import.meta.url))

function folderOf(context: TestContext): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'protocol-notebook-')))
  context.after(() => rmSync(folder, { recursive: true }))
  return folder
}

test('the page folds code and has the values of cells, also from the cache', (context) => {
  const folder = folderOf(context)
  const machine = `// A <lamp>
import { createMachine } from 'xstate'
const lamp = createMachine({ initial: 'off', states: { off: {} } })
lamp`
  const cells = [` folded\n${machine}`, '\n[{ watts: 40 }]', `\n['<b>']`, `\n${pingPong}`]
  writeFileSync(join(folder, 'lamp.protocol.md'), cells.map((cell) => `\`\`\`ts protocol${cell}\n\`\`\`\n`).join('\n'))
  const command = [cli, 'run', '--types', 'ignore', '--reporter', 'html=lamp.html', 'lamp.protocol.md']
  for (const _ of ['fresh', 'cached']) {
    const { status, stdout } = spawnSync(process.execPath, command, { cwd: folder, encoding: 'utf8' })
    assert.equal(status, 0)
    assert.match(stdout, /^lamp\n {2}off \(initial\)\n+watts\n─+\n +40\n/m)
    const page = readFileSync(join(folder, 'lamp.html'), 'utf8')
    const data = (id: string) => JSON.parse(new RegExp(`id="${id}">(.*?)</script>`).exec(page)?.[1] ?? '')
    assert.deepEqual(page.match(/(?<=<details><summary>).*?(?=<)/g), [markup('A <lamp>')])
    assert.deepEqual([data('report').display.form, data('report2').display.form], ['machine', 'table'])
    assert.equal(data('report3').type, 'protocol')
    assert.ok(data('charts').lamp.length > 0)
    assert.ok(page.includes(`<pre class="output">${markup("[ '<b>' ]")}</pre>`))
  }
})

test('the page has all outputs of a cell below it, in their order, and marks a cell that fails', (context) => {
  const folder = folderOf(context)
  const cells = [
    `${pingPong}\nconsole.log('<one>')\nconsole.log('two')\nawait check(pingPong)\nconsole.log('three')`,
    "throw new RangeError('too far')",
    'pingPong',
  ]
  writeFileSync(join(folder, 'a.protocol.md'), cells.map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`).join('\n'))
  for (const more of [[], ['--update']]) {
    const command = [cli, 'run', '--types', 'ignore', '--reporter', 'html', ...more, 'a.protocol.md']
    const { stdout } = spawnSync(process.execPath, command, { cwd: folder, encoding: 'utf8' })
    const [main = ''] = /<main>.*?<\/main>/s.exec(stdout) ?? []
    assert.deepEqual(main.match(/(?<=class=")(?!token-)[^"]*/g), [
      ...['code', 'output', 'output', 'output'],
      ...['code failed', 'output error'],
      ...['code', 'output'],
    ])
    const [first, second, error] = main.match(/(?<=<pre class="output[^>]*>)[^<]*/g) ?? []
    assert.deepEqual([first, second], [markup('<one>\ntwo\n'), markup('three\n')])
    assert.match(error, /^RangeError: too far/)
    assert.doesNotMatch(main, /<summary>/)
  }
})

test('a vacuous property fails, with an error at its line', (context) => {
  const folder = folderOf(context)
  const cell = `${pingPong}
await check(pingPong.with({ properties: ({ always }) => ({ idle: always(({ pinger }) => !pinger[0].context.isLate) }) }))`
  writeFileSync(join(folder, 'ping.protocol.md'), `\`\`\`ts protocol\n${cell}\n\`\`\`\n`)
  const command = [cli, 'run', '--types', 'ignore', '--reporter', 'github', 'ping.protocol.md']
  const { status, stdout } = spawnSync(process.execPath, command, { cwd: folder, encoding: 'utf8' })
  assert.equal(status, 3)
  assert.match(
    stdout,
    new RegExp(`^::error .*line=${cell.split('\n').length + 1}.* is vacuous.*No context has “isLate”`, 'm'),
  )
})

test('one run writes all reports, and marks the lines that are wrong', async (context) => {
  const folder = folderOf(context)
  const file = 'ping.protocol.md'
  const notebook = `# Ping\n\n\`\`\`ts protocol\n${pingPong}\n\`\`\`\n\n\`\`\`ts protocol\nawait check(pingPong)\n\`\`\`\n`
  writeFileSync(join(folder, file), notebook)
  const wanted = ['github', 'json=all/run.json', 'junit=all/run.xml', 'markdown=all/run.md', 'sarif=all/run.sarif']
  const reporters = [...wanted, 'text=all/run.txt', 'html=all/run.html'].flatMap((reporter) => ['--reporter', reporter])
  const summary = join(folder, 'summary.md')
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [cli, 'run', '--types', 'ignore', '--no-cache', ...reporters, file],
    {
      cwd: folder,
      encoding: 'utf8',
      env: { ...process.env, GITHUB_WORKSPACE: join(folder, '..'), GITHUB_STEP_SUMMARY: summary },
    },
  )
  assert.deepEqual([status, stderr], [1, ''])
  const read = (name: string) => readFileSync(join(folder, 'all', name), 'utf8')
  const textAt = ({ startLine, startColumn, endColumn }: Region) =>
    notebook.split('\n')[startLine - 1]?.slice(startColumn - 1, endColumn - 1)

  const [result] = JSON.parse(read('run.sarif')).runs[0].results
  const { artifactLocation, region } = result.locations[0].physicalLocation
  assert.deepEqual([result.ruleId, textAt(region)], ['violated', 'never done'])
  assert.equal(artifactLocation.uri, `${folder.split('/').at(-1)}/${file}`)
  const steps: Step[] = result.codeFlows[0].threadFlows[0].locations
  assert.deepEqual(
    steps.map(({ location }) => textAt(location.physicalLocation.region)),
    [
      "{ target: 'waiting', actions: send('ponger1', { type: 'ping' }) }",
      "{ actions: reply({ type: 'pong' }) }",
      "'done'",
    ],
  )

  const lineOf = (text: string) => notebook.split('\n').findIndex((line) => line.includes(text)) + 1
  const [property, transition] = commandsIn(stdout)
  assert.deepEqual([property?.name, property?.properties.line], ['error', String(lineOf("'never done'"))])
  assert.deepEqual([transition?.name, transition?.properties.line], ['warning', String(lineOf("pong: 'done'"))])
  assert.equal(readFileSync(summary, 'utf8'), read('run.md'))

  const failed = elementsIn(read('run.xml')).filter(({ name }) => name === 'failure')
  assert.deepEqual(
    failed.map(({ attributes }) => attributes.message),
    ['“never done” is violated'],
  )
  assert.equal(JSON.parse(read('run.json')).exitCode, 1)
  assert.match(read('run.txt'), /✗ “never done” is violated/)
  const page = read('run.html')
  assert.match(page, /<h1>1 of 1 notebook failed: 1 property not as expected<\/h1>/)
  // The text of the notebook stands before the results of its cells.
  assert.match(page, /<pre><code>.*?await<\/span> check\(.*?<\/div>\n<div class="output"><div data-report="2">/s)
  const [, report = ''] = /id="report2">(.*?)<\/script>/s.exec(page) ?? []
  assert.equal(JSON.parse(report).properties['never done'].verdict, 'violated')

  // The reports of a merged result are those of the run.
  const formats = ['json', 'text', 'markdown', 'junit'].flatMap((name) => ['--reporter', `${name}=${name}`])
  const before = process.cwd()
  process.chdir(folder)
  const merged = await run('merge', 'all/run.json', ...formats)
  const refused = await run('merge', file)
  process.chdir(before)
  assert.equal(merged.code, 1)
  for (const [name, written] of Object.entries({
    json: 'run.json',
    text: 'run.txt',
    markdown: 'run.md',
    junit: 'run.xml',
  }))
    assert.equal(readFileSync(join(folder, name), 'utf8'), read(written))
  assert.match(refused.errors, /ping\.protocol\.md cannot be read/)
})

test('if a file declares the protocol, the place is the call in the notebook', () => {
  const text =
    "import { check } from 'protocol-notebook'\nimport { request } from './request.js'\n\nawait check(request)"
  const id = `${fileAddress(join(root, 'docs/examples/a.md'))}#cell1`
  const places = new ReportPlaces('a.md', [{ id, text, line: 10 }], typesLayout(root).parts)
  const { property } = places.of({ line: 11, protocol: 'A request and its retry', property: 'executed at most once' })
  assert.deepEqual(property, { file: 'a.md', line: 14, column: 7, endLine: 14, endColumn: 21 })
})

test('a report never replaces a notebook, and is not written twice', async (context) => {
  const folder = folderOf(context)
  const [notebook = '', other = '', report = ''] = ['a.md', 'b.md', 'one'].map((name) => join(folder, name))
  const text = '```ts protocol\n1\n```\n'
  writeFileSync(notebook, text)
  assert.match(
    refusalOf([{ ...coreReporters.text, name: 'text', file: notebook }], [other]) ?? '',
    /a\.md is a notebook/,
  )
  assert.match(
    refusalOf([{ ...coreReporters.text, name: 'text', file: other }], [other]) ?? '',
    /This command reads .*b\.md/,
  )
  assert.equal(readFileSync(notebook, 'utf8'), text)
  const twice = await run('run', other, '--reporter', `junit=${report}`, '--reporter', `sarif=${report}`)
  assert.deepEqual([twice.code, twice.out], [2, ''])
  assert.match(twice.errors, /Two reports/)
  assert.equal(existsSync(report), false)
})

const nasty = 'a, b: 100% <c> & "d" | *e* _f_ `g`\n\u0007 h\t하나 ]]>'
const inOneLine = 'a, b: 100% <c> & "d" | *e* _f_ `g`␊␇ h␉하나 ]]>'
const finding: Finding = {
  ...{ file: 'x y,z.md', line: 3, rule: 'violated', severity: 'error', title: nasty, text: nasty, endsWrong: true },
  steps: [{ text: nasty, place: { file: 'x y,z.md', line: 9, column: 2, endLine: 10, endColumn: 4 }, matters: true }],
}
const examined: Examined = {
  ...{ exitCode: 1, version: '1.2.3', root: process.cwd() },
  notebooks: [{ file: 'x y,z.md', seconds: 1, claims: [{ name: nasty, finding }, { name: 'fine' }], errors: [] }],
}

test('texts of a protocol stay texts in every format', () => {
  const [error, warning, ...others] = commandsIn(githubText(examined))
  assert.deepEqual(others, [])
  assert.deepEqual([error?.properties.title, error?.properties.file], [inOneLine, 'x y,z.md'])
  assert.ok(error?.message.startsWith(nasty.replace('\u0007', '␇')))
  // GitHub ignores an annotation whose range has columns and several lines.
  assert.deepEqual([warning?.properties.endLine, warning?.properties.col], ['10', undefined])

  const elements = elementsIn(junitText(examined))
  const cases = elements.filter(({ name }) => name === 'testcase').map(({ attributes }) => attributes.name)
  assert.deepEqual(cases, ['no errors', inOneLine, 'fine'])
  const [suite] = elements.filter(({ name }) => name === 'testsuite')
  assert.deepEqual([suite?.attributes.tests, suite?.attributes.failures, suite?.attributes.errors], ['3', '1', '0'])

  const html = markdownIt().render(markdownText(examined))
  assert.equal(html.match(/<tr>/g)?.length, 2)
  assert.doesNotMatch(html, /<(?:em|code|c)>/)
  assert.match(html, /<ol>\n<li>a, b: 100% &lt;c&gt; &amp; &quot;d&quot; \| \*e\* _f_ `g`␊/)

  const { uri } = JSON.parse(sarifText(examined)).runs[0].results[0].locations[0].physicalLocation.artifactLocation
  assert.equal(decodeURIComponent(uri), 'x y,z.md')
})

test("SARIF stays within GitHub's limits, and keeps the last steps and the most severe results", () => {
  const steps = Array.from({ length: 10_100 }, () => finding.steps[0])
  const notes = Array.from({ length: 5000 }, (): Finding => ({ ...finding, severity: 'note', steps: [] }))
  const notebooks = [notes, [{ ...finding, steps }]].map((errors) => ({ file: 'a.md', seconds: 1, claims: [], errors }))
  const [{ results, invocations }] = JSON.parse(sarifText({ ...examined, notebooks })).runs
  const { locations } = results[0].codeFlows[0].threadFlows[0]
  assert.deepEqual([results.length, locations.length, locations.at(-1).executionOrder], [5000, 1000, 10_100])
  assert.match(invocations[0].toolExecutionNotifications[0].message.text, /5,000 most severe of 5,001/)
})

test('JUnit XML and SARIF fit their schemas', () => {
  // The schema has a pattern that is no regular expression with Unicode.
  const ajv = new Ajv({ strict: false, unicodeRegExp: false, validateFormats: false })
  const schema = readFileSync(join(root, 'test/server/frontends/terminal/schemas/sarif.schema.json'), 'utf8')
  const validate = ajv.compile(JSON.parse(schema))
  assert.ok(validate(JSON.parse(sarifText(examined))), ajv.errorsText(validate.errors))

  for (const { name, parent, attributes } of elementsIn(junitText(examined))) {
    const { within, required, optional } = junitSchema[name] ?? assert.fail(name)
    assert.equal(parent, within)
    const names = Object.keys(attributes)
    for (const each of required) assert.ok(names.includes(each), `${name} needs ${each}`)
    for (const each of names) assert.ok([...required, ...optional].includes(each), `${name} has no ${each}`)
  }
})

/** Elements of JUnit XML and their attributes, as in the schema `junit-10.xsd` of Jenkins. */
const junitSchema: {
  readonly [element: string]: {
    readonly within: string | undefined
    readonly required: readonly string[]
    readonly optional: readonly string[]
  }
} = {
  testsuites: { within: undefined, required: [], optional: ['name', 'time', 'tests', 'failures', 'errors'] },
  testsuite: { within: 'testsuites', required: ['name', 'tests', 'failures', 'errors'], optional: ['time', 'skipped'] },
  testcase: { within: 'testsuite', required: ['name'], optional: ['time', 'classname'] },
  failure: { within: 'testcase', required: [], optional: ['type', 'message'] },
  error: { within: 'testcase', required: [], optional: ['type', 'message'] },
}

test('the last lines name first what is wrong, and then how to see it', () => {
  const { notebooks } = examined
  const [fine] = notebooks.map((notebook) => ({ ...notebook, file: 'b.md', claims: [] }))
  assert.deepEqual(closingLines({ notebooks: [fine] }), [])
  assert.deepEqual(closingLines({ notebooks: [fine, fine] }), ['2 notebooks, as expected'])
  assert.deepEqual(closingLines({ notebooks: [fine, ...notebooks] }), [
    `1 of 2 notebooks not as expected: ${nasty} (x y,z.md:3)`,
    'To go through it step by step: npx protocol-notebook run "x y,z.md" --verbose --traces traces',
  ])
  const left = ['c.md', 'd.md'].map((file) => ({ ...fine, file, cut: 'notRun' as const }))
  assert.deepEqual(closingLines({ notebooks: [fine, ...left], errors: [interruption] }), [
    '2 notebooks did not run: c.md and d.md',
    'The run was interrupted.',
  ])
  const error = findingOfError({ file: 'c.md', line: 7, name: 'TypeError', message: 'x is not a function.' })
  assert.deepEqual(closingLines({ notebooks: [{ ...fine, errors: [error, error] }] }), [
    'TypeError: x is not a function (c.md:7), and 1 more',
  ])
  const twoLines = findingOfError({ file: 'c.md', line: 7, name: 'Error', message: 'Invalid transition:\n  No state.' })
  assert.deepEqual(closingLines({ notebooks: [{ ...fine, errors: [twoLines] }] }), [
    'Error: Invalid transition: No state (c.md:7)',
  ])
})

test('a violation leads the last lines, before what the stopped run has left open or unreached', () => {
  const claims = ['unknown', 'unexpected', 'violated'].map((rule) => ({
    name: rule,
    finding: { ...finding, rule, title: `It is ${rule}` },
  }))
  const notebooks = [claims.slice(0, 1), claims].map((each) => ({ ...examined.notebooks[0], claims: each }))
  assert.match(closingLines({ notebooks: notebooks.slice(1) })[0], /^It is violated .*, and 2 more$/)
  assert.match(closingLines({ notebooks })[0], /not as expected: It is violated /)
})

test('a summary keeps to its size, and says what is missing', () => {
  const many = { ...examined, notebooks: Array.from({ length: 50 }, () => examined.notebooks).flat() }
  const text = markdownText(many, 8000)
  assert.ok(Buffer.byteLength(text) <= 8000)
  const shown = text.match(/^### /gm)?.length ?? 0
  assert.ok(shown > 0)
  assert.ok(text.endsWith(`\n${50 - shown} more findings not shown.\n`))
})

interface Region {
  readonly startLine: number
  readonly startColumn: number
  readonly endColumn: number
}

interface Step {
  readonly location: { readonly physicalLocation: { readonly region: Region } }
}

/** Reads commands of GitHub Actions as its runner does. */
function commandsIn(text: string) {
  const decoded = (value: string) =>
    value.replace(/%(0D|0A|3A|2C|25)/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
  return text
    .trimEnd()
    .split('\n')
    .map((line) => {
      const [, name, list = '', message = ''] = /^::(\w+) (.*?)::(.*)$/.exec(line) ?? assert.fail(line)
      const properties = list.split(',').map((each) => each.split('=') as [string, string])
      return {
        name,
        properties: Object.fromEntries(properties.map(([key, value]) => [key, decoded(value)])),
        message: decoded(message),
      }
    })
}

/** Elements of an XML document in their order. Fails if the document is not well-formed. */
function elementsIn(xml: string) {
  const entities = { amp: '&', lt: '<', gt: '>', '#34': '"', '#9': '\t', '#10': '\n', '#13': '\r' }
  const decoded = (value: string) =>
    value.replace(/&([^;]*);/g, (_, name: string) => entities[name as keyof typeof entities] ?? assert.fail(name))
  const found: { name: string; parent: string | undefined; attributes: { [name: string]: string } }[] = []
  const open: string[] = []
  const rest = xml
    .replace(/^<\?xml version="1\.0" encoding="UTF-8"\?>\n/, '')
    .replace(/<(\/?)(\w+)((?: \w+="[^"<]*")*)(\/?)>/g, (_, end: string, name: string, list: string, empty: string) => {
      if (end) assert.equal(open.pop(), name)
      else {
        const attributes = [...list.matchAll(/ (\w+)="([^"]*)"/g)].map(([, key, value]) => [key, decoded(value ?? '')])
        found.push({ name, parent: open.at(-1), attributes: Object.fromEntries(attributes) })
        if (!empty) open.push(name)
      }
      return ''
    })
  assert.deepEqual([open, rest.includes('<')], [[], false])
  decoded(rest)
  return found
}
