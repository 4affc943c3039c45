import { ofRunning, propose, type Rule } from '../../engine/checker/attempts/attempt.js'
import { noEvidence } from '../../engine/checker/attempts/evidence.js'
import { mergeVerdicts, shownByRun } from '../../engine/checker/attempts/merge.js'
import { dropPremise } from '../../engine/checker/attempts/rules/beginAgain.js'
import { lookBeyondBound } from '../../engine/checker/attempts/rules/beyondBound.js'
import type { Strategy } from '../../engine/checker/attempts/scheduler/strategy.js'
import { obstacleInOptions } from '../../engine/search/index.js'
import { dropsOnlyDeadLetters, obstacleToMacroSteps, wishedFrom } from './scope.js'
import { MacroTask } from './task.js'

/** Which run a search in macro steps finds depends on its threads. So it is repeated in one, as far as its last finding. */
const repeatInOneThread: Rule = ({ protocol, options: { threads, memory, reductions } }, secondsLeft) => ({
  *onReport(report) {
    const sought = Object.keys(shownByRun(report))
    if (sought.length === 0 || threads === 1 || secondsLeft() === 0) return report
    const options = { task: new MacroTask(false, sought), threads: 1, memory, reductions }
    const again = yield* propose({ purpose: 'macroSteps', options, evidence: noEvidence(protocol), turns: undefined })
    return mergeVerdicts(report, shownByRun(again))
  },
})

/** A function may read the messages at any time, also while paths are judged or the report is written. */
const heedRefusal: Rule = ({ options }) => ({
  onError(error) {
    throw (options.task as MacroTask).refusal ?? error
  },
  amend(report) {
    const { refusal } = options.task as MacroTask
    if (refusal) throw refusal
    return report
  },
})

/** Decides safety with far fewer states, but cannot show the shortest run, nor count the states. */
export const macroSteps: Strategy<'macroSteps'> = {
  isRuledOut({ protocol, options, evidence }) {
    const obstacle = obstacleInOptions(options) ?? obstacleToMacroSteps(protocol)
    if (obstacle) evidence.obstacles.note('macroSteps', obstacle)
    return obstacle !== undefined
  },
  from: (attempt) => wishedFrom(attempt) ?? attempt.thresholds.many,
  gives: 'all',
  begin: async (attempt) => new (await import('./contender.js')).MacroSteps(attempt, 'safety'),
  joins: 'reduced',
  purposes: {
    macroSteps: {
      rules: [dropPremise, heedRefusal, lookBeyondBound, repeatInOneThread],
      inherits: [...ofRunning, 'states', 'only', 'expect', 'untilViolation'],
      isSpeculative: true,
      shownAs: 'macroSteps',
    },
  },
  search: {
    isNeeded: (_, { task }) => task instanceof MacroTask,
    load: async () => (await import('./search.js')).macroSteps,
  },
}

/** Only drops dead messages: for liveness, and for all properties where macro steps are ruled out. */
export const deadMessages: Strategy = {
  isRuledOut: (attempt) =>
    dropsOnlyDeadLetters(attempt.protocol)
      ? obstacleInOptions(attempt.options) !== undefined
      : macroSteps.isRuledOut(attempt),
  from: (attempt) =>
    attempt.protocol.faults.crash?.restart === false ? attempt.thresholds.first : macroSteps.from(attempt),
  gives: 'all',
  async begin(attempt) {
    const { MacroSteps } = await import('./contender.js')
    return new MacroSteps(attempt, dropsOnlyDeadLetters(attempt.protocol) ? 'deadLetters' : 'liveness')
  },
  joins: 'reduced',
}
