import type { Trials } from '../lab.js'

const twoLeaders = /server\d and server\d are both elected in term/
const twoLogs = /applies “[^”]*” at index \d+, (where “[^”]*” was applied|for the second time)/
const stuck = /the goal “[^”]*” is still not reached/

export const raft: Trials = {
  solutions: {
    figure2: [
      [
        'it votes twice in a term',
        { stage: 1, trial: 1 },
        twoLeaders,
        { '(context.votedFor ?? event.from) === event.from && ': '' },
      ],
      [
        'it counts a vote of an older term',
        { stage: 1, trial: 2 },
        twoLeaders,
        { "vote: { guard: 'isCurrent',": 'vote: {' },
      ],
      [
        'the leader sends no heartbeats',
        { stage: 1, trial: 3 },
        /A fourth leader is elected/,
        { ", after: { 50: { target: 'beating', reenter: true } }": '' },
      ],
      [
        'a follower takes entries that do not fit its log',
        { stage: 3, trial: 3 },
        twoLogs,
        { 'termAt(log, after) === event.afterTerm': 'after <= log.length' },
      ],
      [
        'a follower never drops an entry',
        { stage: 3, trial: 3 },
        twoLogs,
        { '[...log.slice(0, after), ...entries]': '[...log, ...entries.slice(log.length - after)]' },
      ],
      ['it votes for any log', { stage: 3, trial: 3 }, twoLogs, { ' && isUpToDate(context, event)': '' }],
      [
        'the leader never goes back for a follower',
        { stage: 3, trial: 3 },
        stuck,
        { 'Math.max(1, Math.min(index, next[from]))': 'next[from]' },
      ],
      ['the vote is not durable', { stage: 4, trial: 1 }, twoLeaders, { "'votedFor', ": '' }],
      ['the log is not durable', { stage: 4, trial: 2 }, twoLogs, { ", 'log']": ']' }],
      [
        'the leader commits an entry of an older term',
        { stage: 5, trial: 2 },
        twoLogs,
        { 'termAt(log, stored) === term ?': 'stored > 0 ?' },
      ],
      ['a follower cuts its log at every append', { stage: 5, trial: 3 }, twoLogs, { 'if (differs) ': '' }],
    ],
    wholeLog: [
      [
        'the followers never learn what is committed',
        { stage: 2, trial: 2 },
        stuck,
        { 'me.commit = Math.max(me.commit, event.commit)': '' },
      ],
      [
        'the leader commits at once',
        { stage: 3, trial: 2 },
        twoLogs,
        {
          'me.log = [...me.log, [me.term, event.command]]':
            'me.commit = (me.log = [...me.log, [me.term, event.command]]).length',
        },
      ],
      [
        'the longer log wins the vote',
        { stage: 3, trial: 3 },
        twoLogs,
        { '!isBehind(event.log, me.log)': 'event.log.length >= me.log.length' },
      ],
      [
        'the term of the last entry is kept apart from the log, and is not durable',
        { stage: 4, trial: 3 },
        twoLogs,
        {
          '!isBehind(event.log, me.log)':
            '(lastTerm(event.log) - (me.logTerm ?? 0) || event.log.length - me.log.length) >= 0',
          'enqueue.assign(me)': 'enqueue.assign(me.log === context.log ? me : { ...me, logTerm: lastTerm(me.log) })',
        },
      ],
      [
        'a follower takes a log that is older than its own',
        { stage: 5, trial: 3 },
        twoLogs,
        { 'if (isBehind(me.log, event.log) || lastTerm(me.log) !== me.term) ': '' },
      ],
    ],
  },
  idle: 'export const [server, durable] = [idle, []]',
  sharing: {
    'const termAt': 'const leaders = new Set<number>()\nconst termAt',
    "vote: { guard: 'isCurrent',":
      'vote: { guard: ({ context, event }) => event.term === context.term && leaders.add(event.term).size > 0,',
  },
}
