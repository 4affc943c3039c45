import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { runWith } from '../../frontends/terminal/program.js'
import { Recording } from './recording.js'

const definitions = `import { createMachine } from 'xstate'
import { check, protocol, simulate } from 'protocol-notebook'
const lamp = (isSafe: boolean) =>
  protocol({ name: 'Lamp', nodes: { lamp: { machine: createMachine({ initial: 'on', states: { on: { after: { 1: isSafe ? 'off' : 'broken' } }, off: {}, broken: {} } }) } }, properties: ({ always }) => ({ safe: always(({ lamp }) => !lamp[0].matches('broken')) }) })`

const exercise = (code: string): string => `// protocol-exercise\n${code}`

test('an exercise is neutral until it is solved, and only an error fails it', async (context) => {
  const recording = new Recording(context)
  const cells: [code: string, success: boolean | undefined][] = [
    [definitions, true],
    [exercise('await check(lamp(false))'), undefined],
    [exercise('await simulate(lamp(false))'), undefined],
    [exercise('await check(lamp(true))\n;({ right: false })'), undefined],
    [exercise("'No answer yet.'"), undefined],
    [exercise("await check(lamp(false), { expect: { safe: 'violated' } })\nawait check(lamp(true))"), true],
    [exercise(';({ right: true })'), true],
    [exercise("throw new Error('a slip')"), false],
    ['await check(lamp(false)) // ← not marked with protocol-exercise', false],
  ]
  recording.edit(cells.map(([code]) => code))
  await recording.run()
  assert.deepEqual(
    recording.ended.map(([, success]) => success),
    cells.map(([, success]) => success),
  )
  assert.deepEqual(
    recording.outputs.flatMap(([, output]) => (output.type === 'exercise' ? output.report.solved : [])),
    [false, false, false, false, true, true],
  )
})

test('an unsolved exercise gives one verdict', async (context) => {
  const codes = [
    'await check(lamp(false))\n;({ sent: 3, right: true })',
    "await simulate(lamp(true), { expect: { safe: 'violated' } })\n;({ right: true })",
  ]
  const text = [definitions, ...codes.map(exercise)].map((code) => `\`\`\`ts protocol\n${code}\n\`\`\`\n`).join('\n')
  const { out } = await runWith({}, 'run', '--types', 'ignore', new Recording(context).write('one.protocol.md', text))
  assert.match(out, /\{ sent: 3 \}/)
  assert.match(out, /^“safe” is not violated/m)
  assert.doesNotMatch(out, /right: true|Not as expected|\{ *\}/)
})

test('an unsolved exercise fails no run and no reporter, shows no cross, and is not updated', async (context) => {
  const codes = ['await check(lamp(false))', 'await simulate(lamp(false))', ';({ right: true })']
  const text = [definitions, ...codes.map(exercise)].map((code) => `\`\`\`ts protocol\n${code}\n\`\`\`\n`).join('\n')
  const file = new Recording(context).write('lesson.protocol.md', text)
  const reporters = ['text', `json=${file}.json`, `junit=${file}.xml`].flatMap((each) => ['--reporter', each])
  const { code, out } = await runWith({}, 'run', '--update', '--types', 'ignore', ...reporters, file)
  assert.equal(code, 0, out)
  assert.equal(out.match(/^Not solved yet/gm)?.length, 2, out)
  assert.doesNotMatch(out, /^ *✗/m)
  assert.match(out, /^✓ Solved$/m)
  assert.match(out, /: 1 exercise solved; 2 exercises not solved yet$/m)
  assert.equal(readFileSync(file, 'utf8'), text)
  assert.doesNotMatch(readFileSync(`${file}.xml`, 'utf8'), /<failure/)
  assert.deepEqual(JSON.parse(readFileSync(`${file}.json`, 'utf8')).notebooks[0].exercises, [
    { line: 9, solved: false },
    { line: 14, solved: false },
    { line: 19, solved: true },
  ])
})
