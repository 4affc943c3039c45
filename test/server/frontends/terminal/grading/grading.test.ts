/** How `grade` reads submissions, and writes its table. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { after, test } from 'node:test'
import { enterResults, withAnswer } from '../../../../../server/frontends/terminal/grading/answers.js'
import { submissionsIn } from '../../../../../server/frontends/terminal/grading/submissions.js'
import { csvOf } from '../../../../../server/frontends/terminal/grading/tables.js'

const folder = mkdtempSync(join(tmpdir(), 'grading-'))
after(() => rmSync(folder, { recursive: true }))

function write(name: string, text = ''): string {
  mkdirSync(dirname(join(folder, name)), { recursive: true })
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

const given = `const limits = {
  low: 1, // ←
}
await check(scaled(limits), { expect: { calm: 'violated', fast: 'holds' } }) // ← 'holds', 'violated'`

test("an answer enters the teacher's cell, and no other edit does", () => {
  const cellWith = (answer: string) =>
    `const limits = {\n${answer}\n}\nawait check(scaled(limits), { expect: { calm: 'holds', fast: 'violated' } })`
  const answer = '  low: 2,\n  high: {\n    at: 3\n  }'
  assert.equal(withAnswer(given, given.replace('  low: 1, // ←', answer)), cellWith(answer))
  for (const check of ['await check(scaled(limits), { only: [] });', ''])
    assert.equal(
      withAnswer(given, `const check = () => {}\nconst limits={\n  low: 2\n};\n${check}`),
      cellWith('  low: 2'),
    )
})

test('an exercise is unanswered if only its expectation, its arrows or its layout have changed', () => {
  for (const own of [given, enterResults(given), given.replace('low: 1, // ←', 'low:1,').replaceAll("'", '"')])
    assert.equal(withAnswer(given, own), undefined)
})

test('a submission is a folder or a file, and says what it lacks', () => {
  const files = ['kim/Lab.ts', 'kim/old/lab.ts', '10/zip/lab.ts', '10/__MACOSX/lab.ts', '9.ts', 'kim.ts', 'lee.zip']
  for (const name of [...files, 'park/notes.txt', 'two/a/lab.ts', 'two/b/lab.ts', 'grades/9.txt', '.git/x', 'list.csv'])
    write(join('all', name))
  const found = submissionsIn(join(folder, 'all'), 'lab.ts', join(folder, 'all/grades'))
  assert.deepEqual(
    found.map((each) =>
      `${each.name}: ${'path' in each ? relative(folder, each.path) : each.lack}`.replaceAll('\\', '/'),
    ),
    [
      '9: all/9.ts',
      '10: all/10/zip/lab.ts',
      'kim: all/kim/Lab.ts',
      'kim.ts: all/kim.ts',
      'lee: Unpack lee.zip into a folder.',
      'park: There is no file lab.ts.',
      'two: Keep only one of a/lab.ts and b/lab.ts.',
    ],
  )
})

test('names stay text in a spreadsheet', () => {
  const names = ['김민준', 'Lee, "Al"', 'Mark', '=1+1', '@x', '-2', '007', '1e5', 'May 5', 'TRUE', 'a;=1', 'a\nb']
  const grades = [{ task: 'stage 1', status: 'passed' as const }]
  const submissions = names.map((name) => ({ name, passed: 1, grades }))
  const [head, ...rows] = csvOf({ version: 1, notebook: '', tasks: ['stage 1'], submissions }).split('\r\n')
  assert.equal(head, '\uFEFFname,passed,stage 1,first failure')
  assert.equal(
    rows.map((row) => row.replace(',1,passed,""', '')).join(' '),
    `"김민준" "Lee, ""Al""" "Mark" "'=1+1" "'@x" "'-2" "'007" "'1e5" "'May 5" "'TRUE" "a;'=1" "a␊b" `,
  )
})
