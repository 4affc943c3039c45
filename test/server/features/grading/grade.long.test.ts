/** `grade` and `handout` with real kernels. */
import assert from 'node:assert/strict'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { after, test } from 'node:test'
import { exercisesIn, parseNotebook } from '../../../../notebooks/format/index.js'
import { enterResults, withAnswer } from '../../../../server/features/grading/answers.js'
import { readAssignment } from '../../../../server/features/grading/assignment.js'
import { judge } from '../../../../server/features/grading/judge.js'
import type { GradesDocument } from '../../../../server/features/grading/tables.js'
import { cli, kernelPath } from '../../../bundles.js'
import { fileOf, originals } from '../../../notebooks/gallery/notebooks.js'
import { run, runWith } from '../../frontends/terminal/program.js'

const folder = mkdtempSync(join(tmpdir(), 'grade-'))
after(() => rmSync(folder, { recursive: true }))

function write(name: string, text: string | Uint8Array = ''): string {
  mkdirSync(dirname(join(folder, name)), { recursive: true })
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

async function graded(notebook: string, submissions: string, ...options: string[]) {
  const results = join(folder, 'results')
  const args = ['grade', notebook, join(folder, submissions), '--folder', results, ...options]
  const { code, out } = await runWith({ viewerPath: join(dirname(cli), 'whole-renderer.js') }, ...args)
  const document: GradesDocument = JSON.parse(readFileSync(join(results, 'grades.json'), 'utf8'))
  const statuses = document.submissions.map(({ name, grades }) => `${name}: ${grades.map(({ status }) => status)}`)
  return { code, out, statuses, document, read: (name: string) => readFileSync(join(results, name), 'utf8') }
}

const lab = `\`\`\`ts protocol
import { check, protocol } from 'protocol-notebook'
import { counter } from './counter.js' // ←
\`\`\`

**1. Count.** Stay below three.

\`\`\`ts protocol
await check(protocol({
  name: 'Counting',
  nodes: { counter: { machine: counter } },
  inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded' }] },
  properties: ({ always }) => ({ small: always(({ counter }) => counter[0].context.count < 3) }),
}), { states: 20 })
\`\`\`
`

const counter = (next: string) => `import { assign, createMachine } from 'xstate'
export const counter = createMachine({
  context: { count: 0 },
  on: { add: { actions: assign({ count: ({ context: { count } }) => ${next} }) } },
})
`

test("a lab's submission that is wrong, endless, throws, exits or is missing fails alone", async () => {
  const notebook = write('lab/lab.protocol.md', lab)
  write('lab/counter.ts', counter('count + 1'))
  write('class/exits/counter.ts', 'process.exit(0)')
  write('class/grows/counter.ts', counter('count - 1'))
  write('class/lacks/notes.txt', '')
  write('class/right/counter.ts', `console.log('{ right: false } \\x1b[2J')\n${counter('1 - count')}`)
  write('class/throws/counter.ts', "throw new Error('::error::oops')")
  write('class/wrong/counter.ts', `console.log('{ right: true }')\n${counter('count + 1')}`)
  write('class/wrong/lab.protocol.md', lab.replace('< 3', '< Infinity'))
  const { code, out, statuses, read } = await graded(notebook, 'class', '--jobs', '2')
  assert.equal(code, 1)
  assert.deepEqual(statuses, [
    'exits: error',
    'grows: undecided',
    'lacks: missing',
    'right: passed',
    'throws: error',
    'wrong: failed',
  ])
  assert.match(out, /1 of 6 submissions passed everything/)
  assert.match(read('throws.txt'), /counter\.ts:1: Error: .*oops/)
  assert.match(read('wrong.txt'), /“small” is violated.*count 2 → 3/s)
  assert.match(read('grades.csv'), /^"wrong",0,failed,"stage 1: “small” is violated/m)

  write('loops.ts', 'for (;;) {}')
  assert.deepEqual((await graded(notebook, 'loops.ts', '--timeout', '0.5')).statuses, ['loops: undecided'])
})

const staged = `\`\`\`ts protocol
import { check, protocol, simulate } from 'protocol-notebook'
import { counter } from './counter.js' // ←
const counting = (name: string, limit: number) => protocol({
  name,
  nodes: { counter: { machine: counter } },
  inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded' }] },
  properties: ({ always }) => ({ small: always(({ counter }) => counter[0].context.count < limit) }),
})
\`\`\`

**1. Hunt.** Stay below a million.

\`\`\`ts protocol
await check(counting('Stage 1', 1e6), { order: 'hunt', states: 50, threads: 1, expect: { small: 'unknown' } })
await simulate(counting('Stage 1', 1e6), { duration: 10, runs: 2, threads: 1 })
\`\`\`

**2. Search.** Stay below 120.

\`\`\`ts protocol
await check(counting('Stage 2', 120), { threads: 1 })
\`\`\`

**3. Give up.** Too few states.

\`\`\`ts protocol
await check(counting('Stage 3', 1e6), { states: 20, threads: 1, expect: { small: 'unknown' } })
\`\`\`
`

function stagedLab(): string {
  write('staged/counter.ts', counter('count + 1'))
  return write('staged/lab.protocol.md', staged)
}

test('a sample that finds nothing passes, says so, and earns its points on Gradescope', async () => {
  write('upload/mine.ts.txt', counter('count + 1'))
  write('upload/notes.pdf')
  const { code, statuses, document, read } = await graded(stagedLab(), 'upload', '--gradescope', '--points', '2.5,4,1')
  assert.deepEqual([code, statuses], [1, ['upload: passed,failed,undecided']])
  const [randomSearchSection] = document.submissions[0].grades
  assert.deepEqual(
    randomSearchSection.searches?.map(({ extent }) => extent),
    ['sampled', 'sampled'],
  )
  const { score, output, tests } = JSON.parse(read('results.json'))
  assert.deepEqual([score, output], [2.5, 'Judged: mine.ts.txt\nIgnored: notes.pdf (not used)'])
  assert.deepEqual(
    tests.map((each: Record<string, unknown>) => [each.name, each.status, each.score, each.max_score].join(' ')),
    ['stage 1 passed 2.5 2.5', 'stage 2 failed 0 4', 'stage 3 failed 0 1'],
  )
  assert.match(
    read('upload.txt'),
    /Open upload\.html.*Only sampled: Stage 1 · a random search of.*1–107 +107 steps: add/s,
  )
  assert.doesNotMatch(read('upload.txt'), /--traces|--verbose/)
  assert.match(read('upload.html'), /<details><summary>Only sampled: 2<\/summary>.*a random search of/s)
  const [, drawn] = /id="report">(.*?)<\/script>/.exec(read('upload.html')) ?? []
  assert.equal(JSON.parse(drawn).properties.small.trace.steps.length, 120)
})

test('Gradescope has the points of the earlier stages while a stage runs', async () => {
  const [results, copy] = ['results/results.json', 'so-far.json'].map((name) => JSON.stringify(join(folder, name)))
  const cell = `import { copyFileSync } from 'node:fs'\ncopyFileSync(${results}, ${copy})\n;({ right: true })`
  write('early/counter.ts', counter('1 - count'))
  const notebook = write('early/lab.protocol.md', `${lab}\n**2. Look.**\n\n\`\`\`ts protocol\n${cell}\n\`\`\`\n`)
  const { read } = await graded(notebook, 'early/counter.ts', '--gradescope', '--points', '3,4')
  const { score, tests } = JSON.parse(read('../so-far.json'))
  assert.deepEqual([score, tests[1].max_score, tests[1].output], [3, 4, 'Grading ended before this was judged.'])
  assert.equal(JSON.parse(read('results.json')).score, 7)
})

test('the deadline of a run ends its stage, and starts no other', async () => {
  const assignment = readAssignment(stagedLab())
  const work = { path: write('endless.ts', 'for (;;) {}') }
  const limits = { memoryLimitBytes: 2 ** 29, timeoutSeconds: 120, deadlineMs: performance.now() + 1999 }
  const options = { ...limits, kernelPath, parts: '', signal: new AbortController().signal }
  assert.deepEqual(
    (await judge(assignment, assignment.tasks, work, options)).map(({ grade }) => grade.reason),
    ['It did not end within 1 s.', ...Array(2).fill('Grading ended before this was judged.')],
  )
})

test('one stage runs alone, with its own exit code', async () => {
  const notebook = stagedLab()
  const ran = async (text: string) => {
    const { code, out } = await run('run', notebook, '--grep', text, '--types', 'ignore', '--json')
    return [code, JSON.parse(out).notebooks[0]?.checks.map(({ protocol }: { protocol: string }) => protocol)]
  }
  assert.deepEqual(await ran('Stage 1'), [0, ['Stage 1']])
  assert.deepEqual(await ran('stage 2'), [1, ['Stage 2']])
  assert.deepEqual(await ran('Stage 4'), [2, undefined])
  assert.match((await run('grade', notebook, folder, '--stage', '4')).errors, /has stage 1, stage 2 and stage 3/)
  assert.match((await run('grade', notebook, folder, '--points', '1,2')).errors, /--points needs 3 numbers/)
})

test('renamed files of a download run with their imports, however they are saved', async () => {
  const source = `import { next } from './step.js'\n${counter('next(count)')}`
  write('canvas/kim_1_11_counter-1.ts', Buffer.from(`\uFEFF${source.replaceAll('\n', '\r\n')}`, 'utf16le'))
  write('canvas/kim_1_12_step-1.ts', '\uFEFFexport const next = (count: number) => 1 - count')
  write('canvas/kim_2_13_counter.ts', "throw new Error('oops')")
  const { statuses, read } = await graded(stagedLab(), 'canvas', '--stage', '2')
  assert.deepEqual(statuses, ['kim: passed', 'kim: error'])
  assert.match(read('kim_1.txt'), /stage 2: passed\s+Searched completely: Stage 2 · \d+ states/)
  assert.match(read('kim_2.txt'), /^counter\.ts:1: Error: oops/m)
  assert.deepEqual(
    readdirSync(join(folder, 'results')).filter((name) => name.startsWith('.')),
    [],
  )
})

test('a violation is the reason, not what its run has left unjudged; a starter and a rival are named', async () => {
  const notebook = write(
    'early/lab.protocol.md',
    `\`\`\`ts protocol
import { protocol, seconds, simulate } from 'protocol-notebook'
import { counter } from './counter.js' // ←
\`\`\`

**1. Start.** Not at zero.

\`\`\`ts protocol
await simulate(protocol({
  name: 'Early',
  nodes: { counter: { machine: counter } },
  properties: ({ always, eventually }) => ({
    before: eventually(() => false),
    positive: always(({ counter }) => counter[0].context.count > 0),
    after: eventually(() => false),
  }),
}), { duration: seconds(9), liveness: seconds(5), runs: 3, stop: true, failFast: true, threads: 1 })
\`\`\`
`,
  )
  write('early/counter.ts', counter('count + 1'))
  write('versions/idle/counter.ts', `// By Kim\n${counter('count + 1').replaceAll("'", '"')}`)
  write('versions/two/counter.ts', counter('count + 2'))
  write('versions/two/counter-final.ts', counter('count + 3'))
  const { out, statuses, document, read } = await graded(notebook, 'versions')
  assert.deepEqual(statuses, ['idle: failed', 'two: failed'])
  const [idle, two] = document.submissions.map(({ grades }) => grades[0].reason ?? '')
  assert.match(idle, /^The starter's code is unchanged\. “positive” is violated/)
  assert.match(two, /^“positive” is violated/)
  assert.match(read('two.txt'), /stopped after 1 of 3 runs(.*\? not judged){2}/s)
  for (const text of [out, read('two.txt'), read('two.html')])
    assert.match(text, /Not judged: counter-final\.ts, a rival to the judged counter\.ts/)
  assert.match(read('grades.csv'), /counter-final\.ts \(a rival that was not judged\)/)
  assert.match(out, /may earn more for two\./)
})

test("an error says what the student's file lacks, and gives no advice about the teacher's cells", async () => {
  const importing = `import { next } from './step.js'\n${counter('next(count)')}`
  write('lacking/export.ts', counter('count').replace('counter', 'machine'))
  write('lacking/file.ts', importing)
  write('lacking/global.ts', `${counter('count')}\nundeclared()`)
  write('lacking/package.ts', importing.replace('./step.js', 'steps'))
  write('lacking/syntax.ts', `import type { Step } from './step.js'\nconst = (\n${counter('count')}`)
  const { document } = await graded(stagedLab(), 'lacking', '--stage', '2')
  const [name, file, global, uninstalled, syntax] = document.submissions.map(
    ({ grades }) => `${grades[0].status} ${grades[0].reason}`,
  )
  assert.equal(name, 'error export.ts does not export `counter`, which the lab needs.')
  assert.equal(file, 'error file.ts imports ./step.js, which was not handed in.')
  assert.match(global, /^error .*undeclared is not defined/)
  assert.match(uninstalled, /^error .*Cannot find "steps"/)
  assert.doesNotMatch(global + uninstalled, /replaceModule/)
  assert.match(syntax, /syntax\.ts:2: SyntaxError/)
})

test('a lab whose starter is solved is not handed out', async () => {
  write('solved/counter.ts', counter('1 - count'))
  const { code, errors } = await run('handout', write('solved/lab.protocol.md', lab), join(folder, 'copy'))
  assert.deepEqual([code, existsSync(join(folder, 'copy'))], [2, false])
  assert.match(errors, /counter\.ts passes stage 1/)
})

test("a lesson's exercise is judged by the teacher's cell", async () => {
  const lesson = `**1. A majority.** Of five?

\`\`\`ts protocol
// protocol-exercise
const answer: number = 2 // ←
;({ right: answer === 3 })
\`\`\`
`
  write('answers/cheats.protocol.md', lesson.replace('= 2', '= 4').replace('=== 3', '=== 4'))
  write('answers/right.protocol.md', lesson.replace('= 2', '= 3').replaceAll('\n', '\r\n'))
  write('answers/untouched.protocol.md', lesson)
  const notebook = write('lesson.protocol.md', lesson)
  const { code, statuses } = await graded(notebook, 'answers')
  assert.deepEqual([code, statuses], [1, ['cheats: failed', 'right: passed', 'untouched: missing']])
})

test('each exercise of the gallery takes an answer, and no answer can change its expectation', () => {
  for (const name of originals) {
    for (const [number, cell] of exercisesIn(parseNotebook(readFileSync(fileOf(name), 'utf8')).cells)) {
      const entered = enterResults(cell)
      const answered = entered.replace(/^.*\/\/ ←.*$/gm, 'answer')
      assert.equal(withAnswer(cell, answered), answered, `${name} ${number}`)
      assert.equal(withAnswer(cell, cell), undefined, `${name} ${number}`)
      assert.doesNotMatch(entered, /'(holds|violated)'.*←/, `${name} ${number}`)
    }
  }
})

test('the handout of a lesson has the files that it needs, and neither solutions nor dead links', async () => {
  const solution = '<details>\n<summary>풀이</summary>\n\n```ts\n3\n```\n\n![](answer.png)\n\n</details>\n\n'
  const cell = "```ts protocol\nimport { two } from './base.protocol.md'\n[two, 'programs/a.mjs'] // ←\n```\n\n"
  const rest = `**1. Sum.** See [the base](base.protocol.md). ![](a.png)\n\n${cell}`
  const base = '```ts protocol\nexport const two = 2\n```\n\n'
  const lesson = write(
    'own/lesson.protocol.md',
    `[English](en.protocol.md)\n\nAfter [Raft](raft.md).\n\n${rest}${solution}`,
  )
  write('own/base.protocol.md', base + solution)
  for (const name of ['a.png', 'answer.png', 'programs/a.mjs', 'raft.md']) write(join('own', name))
  const copy = join(folder, 'copy')
  assert.equal((await run('handout', lesson, copy)).code, 0)
  assert.deepEqual(readdirSync(copy).sort(), ['a.png', 'base.protocol.md', 'lesson.protocol.md', 'programs'])
  assert.equal(readFileSync(join(copy, 'lesson.protocol.md'), 'utf8'), `After Raft.\n\n${rest}`)
  assert.equal(readFileSync(join(copy, 'base.protocol.md'), 'utf8'), base)
  assert.match((await run('handout', lesson, copy)).errors, /already exists/)
})

test('results replace earlier results, and no file of the teacher', async () => {
  const notebook = write('kept/lab.protocol.md', lab)
  write('kept/counter.ts', counter('count + 1'))
  const submissions = dirname(write('kept/class/kim.ts', counter('count + 2')))
  const grade = () =>
    runWith({ viewerPath: notebook }, 'grade', notebook, submissions, '--folder', join(folder, 'kept/grades'))
  for (const name of ['grades.csv', 'grades.json', 'kim.txt', 'kim.html']) {
    const file = write(`kept/grades/${name}`, 'mine')
    assert.match((await grade()).errors, /would be lost/)
    assert.equal(readFileSync(file, 'utf8'), 'mine')
    rmSync(file)
  }
  for (const time of ['first', 'second']) assert.equal((await grade()).code, 1, time)
})

test('a notebook without tasks, or a folder without submissions, is refused', async () => {
  const plain = write('none/plain.protocol.md', '```ts protocol\n1\n```\n')
  assert.match((await run('grade', plain, folder)).errors, /has nothing to grade/)
  const { code, errors } = await run('grade', fileOf('two-generals'), dirname(write('empty/list.csv')))
  assert.deepEqual([code, /has no submission/.test(errors)], [2, true])
})
