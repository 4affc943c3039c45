/** The tables of the main lessons name the mistake of each wrong row, and no other rule. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { PropertyReport, RowReports } from '../../../../server/api.js'
import { lessonOf } from './lesson.js'

const mistakes = {
  raft: {
    'Forgets its vote': 'votedFor',
    'Forgets its term': 'currentTerm',
    'Changes its vote': 'canVote',
    'Counts a refusal': 'voteCounts',
    'Counts a late vote': 'voteCounts',
  },
  'primary-backup': { 'Ticket before copy': 'mayConfirm', 'No fencing': 'mayStore', 'Retry not recognised': 'isTaken' },
  'map-reduce': {
    'Results are added': 'save',
    'Retry on the same worker': 'reassign',
    'Finished maps are kept': 'forgetMissing',
  },
}

for (const [lesson, rows] of Object.entries(mistakes))
  test(lesson, async () => {
    const reports = (await lessonOf(lesson).runCell<RowReports>('await check([')).at(-1)!
    for (const [row, mistake] of Object.entries(rows))
      for (const { verdict, trace } of Object.values<PropertyReport>(reports[row].properties))
        if (verdict === 'violated')
          assert.ok(trace!.rules?.[0]?.text.includes(`\`${mistake}\``), `${row}: ${trace!.rules?.[0]?.text}`)
  })
