/** Faults in the compiled chart, and in the short steps of nodes that own their contexts. */

const chart = 'server/engine/semantics/machine/chart/chart.ts'
const macrosteps = 'server/engine/semantics/machine/chart/macrosteps.ts'
const ownedTimers = 'server/engine/semantics/timers/ownedTimers.ts'

const twin = { trap: 'test/oracles/twin/compiled.test.ts', test: 'compiled statecharts' }
const example = (test) => ({ trap: 'test/server/engine/semantics/compiledChart.test.ts', test })
const simulated = (test) => ({ trap: 'test/server/tools/simulator/shortSteps.slow.test.ts', test })

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const compiledSteps = {
  branchesAreSwapped: {
    file: chart,
    replace: '? branch.yes : branch.no',
    by: '? branch.no : branch.yes',
    ...twin,
  },
  historyIsForgotten: {
    file: chart,
    replace: ', ...history.map(([id, nodes]) => [id, ordersOf(nodes)])]',
    by: ']',
    ...example('differ only in their history'),
  },
  doneIsNotRaised: {
    file: chart,
    replace: 'raised.splice(0).map(',
    by: 'raised.splice(0).slice(1).map(',
    ...example('a final state raises its event'),
  },
  alwaysRunsOnce: {
    file: macrosteps,
    replace: 'triesAlways = this.#snapshot !== before',
    by: 'triesAlways = false',
    ...example('an eventless transition repeats'),
  },
  raisedInReverse: {
    file: macrosteps,
    replace: 'extra.internalQueue.shift()',
    by: 'extra.internalQueue.pop()',
    ...example('a final state raises its event'),
  },
  collectorIsShared: {
    file: macrosteps,
    replace: 'this.#collectors[this.#depth++]',
    by: 'this.#collectors[this.#depth++ * 0]',
    ...example('an outer enqueue'),
  },
  lightActionIsLost: {
    file: 'protocols/model/actions/letters.ts',
    replace: '[light.make()]',
    by: '[]',
    ...example('still works after that step'),
  },
  cancelMissesTimer: {
    file: ownedTimers,
    replace: 'if (before[place]?.id === id && ',
    by: 'if (before[place] && ',
    ...simulated('with many timers'),
  },
  timerIsNotForgotten: {
    file: ownedTimers,
    replace: 'for (const { id } of timersSet) forgetTimer(pending, id)',
    by: '',
    ...simulated('with many timers'),
  },
  duplicateSharesItsEvent: {
    file: 'server/engine/semantics/environment/passing.ts',
    replace: 'plainCopyOf(sent) ?? strictCopyOf(sent)!',
    by: '{ ...sent }',
    ...simulated('with duplicates and losses'),
  },
  oneNodeStandsForTwo: {
    file: 'server/tools/simulator/judging/liveState.ts',
    replace: 'only === undefined || only === this ? this : null',
    by: 'only === null ? null : this',
    ...simulated('the states of two nodes'),
  },
  changeIsNoNews: {
    file: 'server/tools/simulator/judging/liveState.ts',
    replace: 'if (readers.invalidate()) this.#reading.hasNews = true',
    by: 'readers.invalidate()',
    ...simulated('the states of one node'),
  },
  releasedBeforeItsDuplicate: {
    file: 'server/tools/simulator/run/traffic.ts',
    replace: 'if (otherCopy === noCopy) memory.model.envelopes.release(envelope)',
    by: 'memory.model.envelopes.release(envelope)',
    ...simulated('with duplicates and losses'),
  },
  viewOfReusedId: {
    file: 'server/tools/simulator/run/memory.ts',
    replace: 'super.envelope(this.model.envelopes.lasting(envelope))',
    by: 'super.envelope(envelope)',
    ...simulated('with an invariant on messages'),
  },
}
