/** Faults in the rule by which a timeout is premature, and in liveness under that budget. */

const trap = 'test/server/engine/semantics/traps/prematureTimeouts.test.ts'
const inFile = (file) => (replace, by, test) => ({ file: `server/engine/${file}`, replace, by, trap, test })
const inRule = inFile('semantics/timers/prematureTimeouts.ts')

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const prematureTimeouts = {
  alwaysAtRest: inRule('this.#isAtRest(state) ?', 'state ?', 'while a message can be delivered'),
  duplicatesArePending: inRule('if (move.isOptional) return false', '', 'a duplicate in a set'),
  deadLettersAreNotLost: inRule(' || isKeptOut(', ' && !isKeptOut(', 'is lost before a timely timeout'),
  equalTimersProtect: inRule('shorter.max < min', 'shorter.max <= min', 'that is no shorter'),
  anyShorterTimerProtects: inRule(' && !shorter.kept[node].includes(place)', '', 'only those that it resets'),
  retriesPileUp: inRule('if (!pilesUp) rounds', 'if (pilesUp !== null) rounds', 'does not pile up'),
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
