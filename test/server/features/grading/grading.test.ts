/** How `grade` takes answers, and writes its table. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { enterResults, withAnswer } from '../../../../server/features/grading/answers.js'
import type { Student } from '../../../../server/features/grading/students.js'
import { csvOf, gradedOf } from '../../../../server/features/grading/tables.js'
import { parseCommandLine } from '../../../../server/frontends/terminal/arguments/parse.js'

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

/** The CSV file of students who have all passed. */
function linesOf(students: readonly Omit<Student, 'entries'>[]): string[] {
  const submission = { work: { path: '' }, ignored: [] }
  const submissions = students.map((student) =>
    gradedOf({ ...student, entries: [] }, submission, [{ task: 'stage 1', status: 'passed' }], [{ points: 2.5 }]),
  )
  return csvOf({ tasks: ['stage 1'], submissions }).split('\r\n')
}

test('names stay text in a spreadsheet', () => {
  const names = ['김민준', 'Lee, "Al"', 'Mark', '=1+1', '@x', '-2', '007', '1e5', 'May 5', 'TRUE', 'a;=1', 'a\nb']
  const [head, ...rows] = linesOf(names.map((name) => ({ name })))
  assert.equal(head, '\uFEFFname,passed,stage 1,first failure,id,points,late,file,ignored')
  assert.equal(
    rows.map((row) => row.replace(/,1,passed,.*/, '')).join(' '),
    `"김민준" "Lee, ""Al""" "Mark" "'=1+1" "'@x" "'-2" "'007" "'1e5" "'May 5" "'TRUE" "a;'=1" "a␊b" `,
  )
})

test('an id is a number in a spreadsheet, unless it would lose digits', () => {
  const [, ...rows] = linesOf(['104', '007', '10000000000000104'].map((id) => ({ name: 'kim', id, isLate: true })))
  assert.deepEqual(
    rows.map((row) => row.split(',').slice(4, 7).join(' ')),
    ['104 2.5 late', `"'007" 2.5 late`, `"'10000000000000104" 2.5 late`, ''],
  )
})

test("the default limits fit Gradescope's container", (context) => {
  context.mock.method(process, 'constrainedMemory', () => 768 * 2 ** 20)
  const limitsOf = (...options: string[]) => {
    const command = parseCommandLine(['grade', 'lab.protocol.md', 'kim', ...options])
    assert.ok(command.type === 'grade')
    return [command.memoryLimitBytes / 2 ** 20, command.timeoutSeconds, command.totalSeconds]
  }
  assert.deepEqual(limitsOf('--gradescope'), [384, 120, 540])
  assert.deepEqual(limitsOf('--gradescope', '--timeout', '300'), [384, 300, undefined])
  assert.deepEqual(limitsOf('--jobs', '2'), [192, 120, undefined])
})
