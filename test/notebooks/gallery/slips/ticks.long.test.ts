/** The tick tells a check that has tested nothing from one of a right design. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { type CheckOptions, check, type PropertyReport, type Protocol } from '../../../../server/api.js'
import { outcomeOf } from '../../../../server/common/report/outcome.js'
import { scopeNotes } from '../../../../server/common/wording/scope.js'
import { type Lesson, lessonOf } from '../lessons/lesson.js'
import { designs } from '../variations/designs.js'
import { subjects } from './slips.js'

async function verdictsOf(lesson: Lesson, protocol: string, options: CheckOptions): Promise<PropertyReport[]> {
  const { properties } = await check(await lesson.run<Protocol>(protocol), { threads: 1, ...options })
  return Object.values(properties)
}

const notesOf = (verdicts: readonly PropertyReport[]): string =>
  scopeNotes({ notes: verdicts.flatMap(({ notes = [] }) => notes) }).join('; ')

test('nine in ten slips that hide a bug get no tick', async (context) => {
  const ticked: string[] = []
  let count = 0
  for (const { lesson, protocol, property, bug, slips } of subjects) {
    const wrong = bug ? lessonOf(lesson).edit(...bug) : lessonOf(lesson)
    const judge = async (each: Lesson) => (await verdictsOf(each, protocol, { only: [property] }))[0]
    for (const [slip, edit] of Object.entries(slips))
      await context.test(`${lesson}: ${slip}`, async (own) => {
        const outcome = await judge(wrong.edit(...edit)).then(outcomeOf, (error) => {
          if (error instanceof ProtocolError) return 'refused'
          throw error
        })
        assert.notEqual(outcome, 'violated')
        own.diagnostic(outcome)
        if (outcome === 'holds') ticked.push(own.name)
        count++
      })
    await context.test(`${lesson}: without a slip, “${property}” is violated`, async () =>
      assert.equal((await judge(wrong)).verdict, 'violated'),
    )
  }
  assert.ok(count >= 40 && ticked.length <= count / 10, `${ticked.length} of ${count}:\n${ticked.join('\n')}`)
})

/** The few larger designs are left to the runs of the gallery, which allow them no warning and pin their notes. */
const maxStates = 20_000

test('no right design loses its tick, and at most one in ten has a note', async (context) => {
  const noted: string[] = []
  let count = 0
  for (const [lesson, rows] of Object.entries(designs))
    for (const { protocol, only } of rows.filter(({ isRight }) => isRight))
      await context.test(`${lesson}: ${protocol}`, async (own) => {
        const verdicts = await verdictsOf(lessonOf(lesson), protocol, { states: maxStates, ...(only && { only }) })
        assert.deepEqual(
          verdicts.flatMap(({ hints = [] }) => hints.filter(({ kind }) => kind === 'untried')),
          [],
        )
        if (verdicts.some(({ verdict }) => verdict === 'unknown')) return own.diagnostic('too large')
        assert.equal(notesOf(verdicts.filter(({ mayBeVacuous }) => mayBeVacuous)), '')
        if (notesOf(verdicts)) noted.push(`${own.name}: ${notesOf(verdicts)}`)
        count++
      })
  context.diagnostic(`${noted.length} of ${count} have a note:\n${noted.join('\n')}`)
  assert.ok(count >= 35 && noted.length <= count / 10, `${noted.length} of ${count}`)
})
