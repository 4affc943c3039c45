/** Faults in the rule by which a timeout is premature, and in liveness under that budget. */

const trap = 'test/server/engine/semantics/traps/prematureTimeouts.test.ts'
const inFile = (file) => (replace, by, test) => ({ file: `server/engine/${file}`, replace, by, trap, test })
const inRule = inFile('semantics/timers/prematureTimeouts.ts')

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const prematureTimeouts = {
  alwaysAtRest: inRule('this.#isAtRest(state) ?', 'state ?', 'while a message can be delivered'),
  duplicatesArePending: inRule('if (move.isOptional) return false', '', 'a duplicate in a set'),
  deadLettersAreNotLost: inRule(' || isKeptOut(', ' && !isKeptOut(', 'is lost before a timely timeout'),
  equalTimersProtect: inRule('timeout.max < min', 'timeout.max <= min', 'that is no shorter'),
  anyShorterTimerProtects: inRule(
    '(!pilesUp && surviving.size === longer.length) return harmless',
    '(!pilesUp) return { prevented: new Map(longer.map((each) => [each, 1])), pilesUp }',
    'only those that it resets',
  ),
  retriesPileUp: inRule('if (round.pilesUp) return []', '', 'does not pile up'),
  onlyTheFirstOutcomeCounts: inRule('.all() ??', '.all().slice(0, 1) ??', 'that may be skipped'),
  lossesExcuseNothing: inRule('losses !== undefined &&', 'losses === null &&', 'after a lost heartbeat'),
  oneLossExcusesADeadline: inRule('excuses(now, node, losses)', 'excuses(now, node, 1)', 'too few losses'),
  delaysAreForgotten: inFile('semantics/timers/timerLists.ts')(
    'this.comparesDelays && timer.delay',
    'false',
    'a computed delay',
  ),
  prematureTimersAreNotOwed: inFile('search/liveness/obligations.ts')(
    '!premature && (!clock',
    '(!clock',
    'never rests',
  ),
  noFairRunIsNeeded: inFile('search/liveness/liveness.ts')(
    'if (!found.goesOn) this',
    'if (!found) this',
    'never rests',
  ),
  anyStepContinues: inFile('search/liveness/fairContinuation.ts')(
    'return graph.isForcedByFairness(edge)',
    'return true',
    'needs a restart',
  ),
  heldBackTimerLeadsOut: inFile('search/liveness/liveness.ts')(
    'undefined, size, false)',
    'undefined, size)',
    'never rests',
  ),
}
