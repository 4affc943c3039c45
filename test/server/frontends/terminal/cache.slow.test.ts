import assert from 'node:assert/strict'
import { mkdtempSync, readdirSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { sourcesOf } from '../../../../server/frontends/terminal/cache/sources.js'
import type { RunDocument } from '../../../../server/frontends/terminal/result.js'
import { plainCode } from '../../../../server/runtime/language/plainCode.js'
import { typeService } from '../../../bundles.js'
import { longTest, test } from '../../../effort.js'
import { pingPong } from '../../runtime/execution/protocols.js'
import { runWith } from './program.js'

function workspace(context: TestContext) {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  const cacheFolder = join(folder, 'cache')
  const file = join(folder, 'a.protocol.md')
  return {
    cacheFolder,
    file,
    write: (name: string, text: string) => writeFileSync(join(folder, name), text),
    /** The document without the figures that differ between two runs of the same code. */
    run: async (...args: string[]): Promise<{ cached: boolean; text: string }> => {
      const { out } = await runWith({ cacheFolder }, 'run', '--types', 'ignore', '--json', ...args, file)
      const document: RunDocument = JSON.parse(out)
      const varying = ['seconds', 'memoryBytes', 'cached']
      return {
        cached: document.notebooks[0]?.cached ?? false,
        text: JSON.stringify(document, (name, value) => (varying.includes(name) ? undefined : value), 2),
      }
    },
  }
}

const notebook = (...cells: string[]) => cells.map((text) => `\`\`\`ts protocol\n${text}\n\`\`\`\n`).join('\n')

test('an edit of comments and spaces checks nothing again, and the results are those of a new check', async (context) => {
  const { write, run, cacheFolder } = workspace(context)
  const check = `import { most } from './most.js'\nconsole.log('at most', most)\nawait check(pingPong, { expect: { 'never done': 'violated' } })`
  write('most.ts', 'export const most = 3')
  write('a.protocol.md', notebook(pingPong, check))
  const first = await run()
  assert.equal(first.cached, false)

  const commented = pingPong
    .replace(/^ {2}properties/m, '  // What has to be true.\n\n  properties')
    .replace("pinger[0].value !== 'done'", "pinger[0].value /* the state */   !== 'done'")
  write('most.ts', '/** The largest number. */\nexport const most = 3 // messages\n')
  write('a.protocol.md', `# With a title\n\n${notebook(`// Two nodes.\n${commented}`, check)}`)
  const again = await run()
  assert.equal(again.cached, true)
  const fresh = await run('--no-cache')
  assert.equal(fresh.cached, false)
  // The places of the property in the explanation of its trace have moved.
  assert.notEqual(again.text, first.text)
  assert.equal(again.text, fresh.text)

  for (const name of readdirSync(cacheFolder)) truncateSync(join(cacheFolder, name), 100)
  write('most.ts', 'export const most = 4')
  assert.equal((await run()).cached, false, 'an imported file has another value')
})

longTest('code that reads its own comments or positions runs again when they change', async (context) => {
  const { write, run } = workspace(context)
  for (const code of [
    (comment: string) =>
      `const own = () => { /* ${comment} */ }\nif (\`\${own}\`.includes('3')) throw new Error('read')`,
    (comment: string) =>
      `${'\n'.repeat(Number(comment))}if (/:4:/.test(new Error().stack ?? '')) throw new Error('read')`,
  ]) {
    write('a.protocol.md', notebook(code('1')))
    await run()
    assert.equal((await run()).cached, true)
    write('a.protocol.md', notebook(code('3')))
    assert.match((await run()).text, /"message": "read"/)
  }
})

test('plain code has no comments, but everything that looks like one in a string', () => {
  const { text, positions } = plainCode(
    "\n// a\nconst a = '// b' /* c */ + /[/]*/.source // d\n\n// e\n  return /* \n */ a",
  )
  assert.equal(text, "const a = '// b' + /[/]*/.source\nreturn\na")
  assert.deepEqual([positions[0], positions.length], [6, text.length])
  assert.equal(plainCode(`\`/* \${a /* b */} // c\``).text, `\`/* \${a } // c\``)
  assert.notEqual(plainCode('// @ts-ignore\na').text, plainCode('a').text)
})

test('only code that always does the same is remembered', (context) => {
  const { file, write } = workspace(context)
  write('pure.ts', 'export const half = (n: number) => Math.floor(n / 2)')
  write('clock.ts', 'export const now = () => Date.now()')
  write('indirect.ts', "export { now } from './clock.js'")
  const isKnown = (text: string) => sourcesOf(file, [{ id: 'file:///a#1', line: 0, text }]) !== undefined
  for (const text of [
    "import { check, seconds, simulate } from 'protocol-notebook'\nconst time = seconds(3)",
    "import { half } from './pure.js'\nconsole.log(Math.max(half(3), 2), [3, 1].toSorted())",
    "import { assign } from 'xstate'\nclass Counter { constructor(readonly n: number) {} }",
  ])
    assert.ok(isKnown(text), text)
  for (const text of [
    'process.env.HOME',
    'Math.random()',
    'const { random } = Math',
    'new Date()',
    'globalThis.process',
    'import.meta.url',
    'declare const process: any\nprocess.env.HOME',
    "import fs = require('node:fs')",
    "[].at['constructor']('return 1')",
    'setTimeout(() => {}, 1)',
    "await import('./pure.js')",
    "await import('./pu' + 're.js')",
    "import { openLog } from 'protocol-notebook'\nawait openLog('run.jsonl')",
    "import { openLog as read } from 'protocol-notebook'",
    "import { readFileSync } from 'node:fs'",
    "import { something } from 'some-package'",
    "import { drive } from 'protocol-notebook'",
    "import * as kit from 'protocol-notebook'\nawait kit.openLog('run.jsonl')",
    "import { now } from './indirect.js'",
    "await check(protocol, { checkpoint: 'search.bin' })",
    'const report = await check(protocol)\nreport.statistics.seconds < 1',
  ])
    assert.ok(!isKnown(text), text)
})

test('a notebook that has to run again keeps its type errors until a cell or an import changes', async (context) => {
  const { write, cacheFolder, file } = workspace(context)
  const errorsOf = async (types = typeService) => {
    const { out } = await runWith({ cacheFolder, types }, 'run', '--json', file)
    return (JSON.parse(out) as RunDocument).notebooks[0].typeErrors.map(({ line, name }) => `${line} ${name}`)
  }
  write('most.ts', 'export const most = 3')
  write('a.protocol.md', notebook("import { most } from './most.js'\nconst text: string = most + Date.now()"))
  assert.deepEqual(await errorsOf(), ['3 TS2322'])
  // Without its declarations, TypeScript would not know `Date`.
  assert.deepEqual(await errorsOf({ ...typeService, typesRoot: join(cacheFolder, 'nothing') }), ['3 TS2322'])
  write('most.ts', "export const most = '3'")
  assert.deepEqual(await errorsOf(), [])
})
