/** Ways of writing a cell in which a violation could go unnoticed. */
import assert from 'node:assert/strict'
import { longTest, test } from '../../../../effort.js'
import { dice, endless } from '../protocols.js'
import { Recording } from '../recording.js'

test('a cell waits for calls and failures that follow from a call that it did not wait for', async (context) => {
  const notebook = new Recording(context)
  notebook.edit([dice, '[1].forEach(async () => { for (rules.limit of [9, 8, 6]) await check(dice) })'])
  await notebook.run()
  assert.deepEqual(
    notebook.reports.map(({ verdict }) => verdict),
    ['holds', 'holds', 'violated'],
  )
  assert.deepEqual(notebook.ended.at(-1), ['test:b', false])

  notebook.edit([dice, "void check(dice).then(() => { throw new Error('late') })"])
  await notebook.run()
  assert.match(notebook.errors[0].message, /late/)
})

longTest('a thread that lacks the change of another cell takes no part in a simulation', async (context) => {
  const notebook = new Recording(context)
  const simulation = (threads: number) => `await simulate(dice, { duration: 100, runs: 60, threads: ${threads} })`
  notebook.edit([dice, simulation(2), 'rules.limit = 6', simulation(1), simulation(2)])
  await notebook.run()
  const [before, one, two] = notebook.outputs.flatMap(([, each]) => (each.type === 'simulation' ? [each.report] : []))
  assert.deepEqual([before.statistics.threads, two.statistics.threads], [2, 1])
  assert.equal(one.properties.low.judgement, 'violated')
  assert.deepEqual(two.properties, one.properties)
  assert.match(notebook.printed, /runs in one thread/)
})

longTest('a simulation that reads a WeakMap runs in one thread', async (context) => {
  const notebook = new Recording(context)
  notebook.edit([
    `const limits = new WeakMap()\n${dice.replace('rules.limit', '(limits.get(rules) ?? 7)')}`,
    'limits.set(rules, 6)',
    'await simulate(dice, { duration: 100, runs: 60, threads: 2 })',
  ])
  await notebook.run()
  assert.match(notebook.printed, /runs in one thread.*cannot be compared/)
})

longTest('a simulation that reads earlier reports keeps its threads', async (context) => {
  const notebook = new Recording(context)
  notebook.edit([
    `${dice}\nconst reports = [await check(dice), await simulate(dice, { duration: 100 })]`,
    `const reading = dice.with({ properties: ({ always }) => ({ known: always(() => reports.length > 0) }) })
    const { statistics } = await simulate(reading, { duration: 100, runs: 60, threads: 2 })
    console.log(statistics.threads)`,
  ])
  await notebook.run()
  assert.equal(notebook.printed.trim(), '2')
})

longTest('an import warns of a cell that it skips although that changes a value', async (context) => {
  const notebook = new Recording(context)
  const cells = [dice, 'rules.limit = 1', 'const rows = []', 'rows.push(await check(dice))']
  notebook.write('dice.protocol.md', cells.map((cell) => `\`\`\`ts protocol\n${cell}\n\`\`\`\n`).join('\n'))
  notebook.edit(["import { dice } from './dice.protocol.md'\ndice.name"])
  await notebook.run()
  assert.deepEqual(notebook.printed.match(/(?<=skips the cell at )[^,]+/g), [
    `dice.protocol.md:${dice.split('\n').length + 5}`,
  ])
})

longTest('a thread that lacks the change of another cell takes no part in a hunt', async (context) => {
  const notebook = new Recording(context, { memoryLimitBytes: 2 ** 31 })
  notebook.edit([
    `${endless.replace('>= 0', '< rules.limit')}\nconst rules = { limit: 3 }`,
    'rules.limit = Infinity',
    // With many counters, the random search finds new states until it is interrupted.
    'const many = counting.with({ nodes: { counter: { machine: counter, count: 8 } } })',
    "await check(many, { order: 'hunt', threads: 2, seconds: 600 })",
  ])
  const running = notebook.run()
  await Promise.race([running, notebook.until(() => notebook.printed !== '')])
  notebook.session.interrupt()
  await running
  assert.match(notebook.printed, /The random search runs in one thread/)
})
