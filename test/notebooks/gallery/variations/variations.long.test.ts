/** A right design survives one lost message, one duplicate and two more nodes, and a wrong one stays wrong. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { subjects } from '../doubts/subjects.js'
import { lessonOf } from '../lessons/lesson.js'
import { originals } from '../notebooks.js'
import { checkerOf, type Outcome, variations } from './design.js'
import { designs } from './designs.js'

const nothingToCheck: readonly Outcome[] = ['declared', 'no duplicates', 'fixed size']

test('every lesson with a protocol to doubt has its designs listed', () =>
  assert.deepEqual(Object.keys(designs).sort(), originals.filter((name) => name in subjects).sort()))

for (const [name, rows] of Object.entries(designs))
  for (const row of rows)
    test(`${name}: ${row.protocol} stays ${row.isRight ? 'right' : 'wrong'}`, async (context) => {
      const outcomeOf = await checkerOf(lessonOf(name), row)
      for (const [index, variation] of variations.entries())
        await context.test(variation, async () => {
          const [outcome, pin] = [await outcomeOf(variation), row.pins[index]]
          if (typeof pin === 'object') assert.deepEqual(outcome, pin.outcome, pin.reason)
          else if (pin) assert.equal(outcome, pin)
          else if (!nothingToCheck.includes(outcome)) assert.deepEqual(outcome, row.only)
        })
    })
