/** Faults in the messages that crashes and partitions lose, and in the conditions for leaving these losses out. */

const trap = 'test/server/engine/semantics/traps/lostMessages.test.ts'
const inLosses = (replace, by, test) => ({
  file: 'server/engine/semantics/environment/losses.ts',
  replace,
  by,
  trap,
  test,
})
const ofSimulations = 'test/server/tools/simulator/crashedSender.test.ts'
const ofMacroSteps = 'test/server/strategies/reductions/macroStepTraps.test.ts'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const lostMessages = {
  crashLosesOnlyOnRequest: inLosses(
    'crash?.losesMessages !== false',
    'crash?.losesMessages === true',
    'a crash of the receiver may lose a message, unordered',
  ),
  partitionFollowsCrash: inLosses(
    'partition?.losesMessages !== false',
    'crash?.losesMessages !== false',
    'the option of a crash says nothing about a partition',
  ),
  senderLosesNothing: inLosses(
    "? 'sender' : undefined",
    '? undefined : undefined',
    'a crash of the sender may lose a message, unordered',
  ),
  senderLosesAnyMessage: inLosses(' && !(isFollowed && this.needSuffix) ?', ' ?', 'loses a suffix of a FIFO link'),
  partitionLosesOtherDirection: inLosses('faults.isCut(from, to)', 'faults.isCut(to, from)', 'of a one-way link'),
  ordersAreLost: inLosses('isDown(to) && !order', 'isDown(to)', 'does not lose the order that starts it'),
  connectionsLose: inLosses(' || this.envelopes.peers[from].has(to)', '', 'loses nothing on a connection'),
  suffixOfMailbox: {
    file: 'server/engine/semantics/environment/network.ts',
    replace: 'this.at(mailbox, position + 1)].from ===',
    by: 'this.at(mailbox, position)].from ===',
    trap,
    test: 'the suffix is that of a link',
  },
  lossSpendsBudget: {
    file: 'server/engine/semantics/nodeActions.ts',
    replace: 'cause ? now : environment.spend(now, slot.loss)',
    by: 'mayLose ? environment.spend(now, slot.loss) : now',
    trap,
    test: 'leaves the budget of losses alone',
  },
  simulatedSenderLosesNothing: {
    file: 'server/tools/simulator/run/traffic.ts',
    replace: 'random.unit() < rate',
    by: 'false',
    trap: ofSimulations,
    test: 'loses any of its messages',
  },
  simulatedSenderLosesAnyMessage: {
    file: 'server/tools/simulator/run/traffic.ts',
    replace: '?.at(-1) !== slot',
    by: '?.length === 0',
    trap: ofSimulations,
    test: 'loses a suffix of a FIFO link',
  },

  omittedUnderFifo: inLosses(" && network.order !== 'fifo' && timing", ' && timing', 'a FIFO link tells'),
  omittedWithTiming: inLosses(" && timing.kind === 'asynchronous'", '', 'a deadline tells'),
  omittedForDeadlocks: inLosses('!awaitsDeliveries && ', '', 'a deadlock tells'),
  omittedForSteps: inLosses(' || seesSteps', '', 'a property of steps tells'),
  omittedWithApart: inLosses('growing?.apart !== undefined', 'false', '`growing.apart` tells'),
  omittedBeforeBoot: inLosses(' && !membership ?', ' ?', 'that `boot` starts again'),
  omittedBeforeRestart: inLosses(
    'faults.crash?.restart === false && ',
    '',
    'a crash of the receiver may lose a message, fifo',
  ),
  omittedAfterRead: {
    file: 'server/engine/search/incidents.ts',
    replace: 'coverage.hasReadMessages && losses.areOmitted',
    by: 'false',
    trap,
    test: 'a late read of `messages`',
  },

  // The checksums of the file then refuse it, although it has to resume.
  oldCheckpointResumes: {
    file: 'server/engine/search/checkpoint/checkpoint.ts',
    replace: '!losesMessages && (',
    by: 'false && (',
    trap: 'test/server/engine/search/checkpoint/lostMessages.test.ts',
    test: 'whose crashes lost no messages',
  },
  lossBySenderIsLazy: {
    file: 'server/strategies/macroSteps/lazySteps.ts',
    replace: 'this.moves.model.losses.arePossibleIn(from.environment)',
    by: 'false',
    trap: ofMacroSteps,
    test: 'the crash of a sender makes way',
  },
  eagerBeforeCrashOfSender: {
    file: 'server/strategies/macroSteps/eagerSteps.ts',
    replace: 'mayCrash && moves.model.losses.needSuffix',
    by: 'false',
    trap: ofMacroSteps,
    test: 'is not eager while its sender may crash',
  },
  macroStepsAcrossPartition: {
    file: 'server/strategies/macroSteps/scope.ts',
    replace: 'declaredLosses(protocol).byPartition',
    by: 'false',
    trap: ofMacroSteps,
    test: 'a partition makes way',
  },
}
