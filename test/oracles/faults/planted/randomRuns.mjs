/** Faults in the runs that store nothing. They cost bugs and time, but cannot give a verdict: see wrongRuns.slow.test.ts. */

const folder = 'server/engine/search/runs/world'
const law = { trap: 'test/oracles/laws/trials/runs.slow.test.ts', test: 'the law randomRuns holds' }

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const randomRuns = {
  messagesOvertake: {
    file: `${folder}/network.ts`,
    replace: 'before && !envelope.isNotice &&',
    by: 'false &&',
    ...law,
  },
  timerIsEarly: {
    file: `${folder}/alarms.ts`,
    replace: 'earliest <= this.times[node] && ',
    by: '',
    ...law,
  },
  messageStays: {
    file: `${folder}/world.ts`,
    replace: 'network.deliver(flight)',
    by: 'void flight',
    ...law,
  },
}
