/** Faults in the figures and sentences of a simulation's report. */

const trap = 'test/oracles/laws/simulations/sample.test.ts'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const simulations = {
  noReceiverIsRefusal: {
    file: 'server/tools/simulator/metrics/ledger.ts',
    replace: "requestEnded('without a receiver',",
    by: "requestEnded('refused',",
    trap,
    test: 'nothing vanishes',
  },
  abandonedIsPending: {
    file: 'server/tools/simulator/metrics/ledger.ts',
    replace: "'pending' : 'abandoned'",
    by: "'pending' : 'pending'",
    trap,
    test: 'nothing vanishes',
  },
  failureIsAnswer: {
    file: 'server/tools/simulator/metrics/ledger.ts',
    replace: "'failed' : 'answered'",
    by: "'answered' : 'answered'",
    trap,
    test: 'only a success',
  },
  latencyOmitsQueue: {
    file: 'server/tools/simulator/metrics/ledger.ts',
    replace: 'this.#arrival ?? now',
    by: 'now',
    trap,
    test: 'only a success',
  },
  failureEndsOutage: {
    file: 'server/tools/simulator/metrics/operations.ts',
    replace: "if (outcome === 'answered') this.outages",
    by: "if (outcome !== 'pending') this.outages",
    trap,
    test: 'only a success',
  },
  clientStopsAfterGivingUp: {
    file: 'server/tools/simulator/run/client.ts',
    replace: "else if (wait.machine === 'busy') this.#giveUp(wait)",
    by: '',
    trap,
    test: "Little's law",
  },
  idleEntryIsTold: {
    file: 'server/tools/simulator/faults/timeline.ts',
    replace: 'const faults = this.#faults(command)',
    by: 'const faults = this.#faults(command); hit()',
    trap,
    test: 'what is declared',
  },
  ignoredInputIsTold: {
    file: 'server/tools/simulator/faults/timeline.ts',
    replace: "fault.fault !== 'input') hit()",
    by: 'true) hit()',
    trap: 'test/server/tools/simulator/effects.test.ts',
    test: 'a scripted input has an effect only',
  },
  firstRestartEndsBothCrashes: {
    file: 'server/tools/simulator/faults/overlaps.ts',
    replace: 'if (active.length === 0)',
    by: 'if (true)',
    trap,
    test: 'what is declared',
  },
  counterIncludesWarmUp: {
    file: 'server/tools/simulator/metrics/emitted.ts',
    replace: 'count.value = 0',
    by: 'void count',
    trap,
    test: 'one window',
  },
  percentilesAreAveraged: {
    file: 'server/tools/simulator/campaign/tally.ts',
    replace: 'latency && latenciesOf(latency).all',
    by: 'undefined',
    trap,
    test: 'one window',
  },
  earlyInputIsDropped: {
    file: 'server/tools/simulator/run/inputs.ts',
    replace: '    source.waiting.push(occurrence)',
    by: '',
    trap,
    test: 'an open obligation',
  },
  openDeadlineIsMet: {
    file: 'server/tools/simulator/judging/deadlines.ts',
    replace: 'each.since !== undefined',
    by: 'false',
    trap,
    test: 'a run goes on only',
  },
  overtimeIsMeasured: {
    file: 'server/tools/simulator/run/run.ts',
    replace: 'this.meter = this.film =',
    by: 'this.film =',
    trap,
    test: 'a run goes on only',
  },
  idleTimeDilutes: {
    file: 'server/tools/simulator/metrics/meter.ts',
    replace: 'if (this.windowEnd === 0)',
    by: '',
    trap,
    test: 'idle time',
  },
}
