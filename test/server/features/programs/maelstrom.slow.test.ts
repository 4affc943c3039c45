/** Nodes that were written for Maelstrom run unchanged. The right ones pass their exercise, and the wrong ones do not. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { maelstrom } from '../../../../protocols/library/index.js'
import { constant, type Protocol } from '../../../../protocols/model/index.js'
import { drive } from '../../../../server/features/programs/drive.js'
import { longTest, test } from '../../../effort.js'

const examples = join(fileURLToPath(new URL('../../../../..', import.meta.url)), 'docs/examples/maelstrom')

/** The runs end by themselves, however slow the machine is. */
const duration = 600_000
const delays = { pause: constant(1), patience: constant(duration) }

/** Exercises whose promise is about the end. The others are violated while the clients work. */
const aboutTheEnd = ['broadcast', 'counter']

const exercises: readonly [name: keyof typeof maelstrom, file: string, promise: string, fault: RegExp][] = [
  ['echo', 'echo', 'the answer has what was asked', /^n\d answers "Please echo \d+" of c\d with "PLEASE ECHO \d+"/],
  ['uniqueIds', 'unique-ids', 'no id is given twice', /^n\d gives c\d the id \d+, which n\d gave c\d before/],
  ['broadcast', 'broadcast', 'every value arrives everywhere', /^n\d does not have the value \d+ in the end. n\d had/],
  ['counter', 'counter', 'every node has the sum in the end', /^n\d has \d+ in the end. The sum is \d+/],
  ['log', 'log', 'no entry is lost', /^n\d has \d+ at offset \d+ of key \d, where \d+ was before/],
  ['transactions', 'transactions', 'transactions read only what is committed', /fail|abort/i],
]

for (const [name, file, promise, fault] of exercises) {
  const exercise = (maelstrom[name] as unknown as Protocol).with({ nodes: { c: { count: 2 }, n: { count: 2 } } })
  const driven = (path: string, work: number, settling: number) =>
    drive(exercise, {
      program: { n: ['node', join(examples, path)] } as never,
      duration,
      network: { latency: constant(0) },
      delays: { ...delays, work: constant(work), settling: constant(settling) },
      stop: true,
    })

  const declare = name === 'echo' ? test : longTest

  declare(`${name}: a right node passes`, async () => {
    const { properties, asExpected, run } = await driven(`${file}.mjs`, 200, duration)
    assert.deepEqual([asExpected, run.ended], [true, 'nothing left'], JSON.stringify(properties))
    assert.ok(run.metrics['operations answered'] > 0)
  })

  declare(`${name}: a wrong node does not`, async () => {
    const work = aboutTheEnd.includes(name) ? 500 : duration
    const { properties } = await driven(`wrong/${file}.mjs`, work, 1)
    assert.equal(properties[promise].judgement, 'violated')
    assert.match(properties[promise].text, fault)
  })
}
