/** The wording and the effect of caveats about what a property has tested. */

import type { PropertyAssumption, PropertyUntested } from '../../report/caveats/properties.js'
import { plural } from '../../util/amounts.js'
import { keyText } from '../source.js'
import { quoted } from './phrases.js'
import { found, l10n, type Rows } from './row.js'

const cited = (names: readonly string[]): string => names.map((name) => `“${name}”`).join(', ')

export const propertyCaveats: Rows<PropertyAssumption, PropertyUntested> = {
  ...found({
    replacedSender: {
      text: ({ role, names }) =>
        `${role} does not need the field \`from\` of ${quoted(names)}, where it gets the id of the emitting node (give the field another name)`,
    },
  }),
  partialErrorSearch: {
    text: ({ states }) =>
      `no machine throws in the states that were not visited (the search ended after ${plural(states, 'state')}; declare \`noUnhandledError()\` to search all)`,
    note: () => l10n.t('later states not searched for errors'),
  },
  constant: {
    note: () => l10n.t('reads nothing of the state'),
    warning: (_, property) =>
      `What ${property} demands reads nothing of the state, so it holds whatever the nodes do. Keep the data in a node's context, and read it from the property's argument.`,
    outcome: 'vacuous',
  },
  cannotFail: {
    note: () => l10n.t('true whatever the machines do'),
    warning: (_, property) =>
      `${property} is true whichever states the nodes go to. Check that it compares the nodes and states that you mean, and that each role has enough nodes.`,
    outcome: 'vacuous',
  },
  condition: { note: () => l10n.t('a condition was never true'), outcome: 'vacuous' },
  neverPending: { note: () => l10n.t('its goal is never pending'), outcome: 'vacuous' },
  noRiskyAction: {
    note: () => l10n.t('no step that it is about occurs'),
    warning: (_, property) =>
      `${property} is true of every action that a run takes, whatever the nodes do. Declare the fault or the input that it is about.`,
    outcome: 'vacuous',
  },
  idleInstances: { note: ({ names }) => l10n.t('a premise never occurs for {0}', names.join(', ')) },
  scarceInputs: {
    note: ({ role, max }) => l10n.t('inputs start at most {0} of the nodes of {1}', String(max), role),
    warning: ({ role, max }, property) =>
      `It takes more than ${plural(max, 'node')} of ${role} to violate ${property}, but the \`max\` of an input counts for the whole role. Raise it.`,
    outcome: 'vacuous',
  },
  selfComparison: { note: ({ name }) => l10n.t('compares “{0}” with itself', name), outcome: 'vacuous' },
  openPremise: {
    note: () => l10n.t('not decided whether its premise occurs'),
    warning: ({ text }, property) =>
      `${property} demands something only if “${text}”. No such run was found, and none was ruled out. Check a smaller model, or raise the limits.`,
    outcome: 'unknown',
  },
  openTrap: {
    note: ({ of }) =>
      of === 'timelock' ? l10n.t('not decided whether time stops') : l10n.t('not decided whether runs come to rest'),
    warning: ({ of }, property) =>
      `${property} says nothing of runs ${of === 'timelock' ? 'after time has stopped in them' : 'that never come to rest'}. To rule those out among so many states, set \`states\` above their number without reductions, or check a smaller model.`,
    outcome: 'unknown',
  },
  interrupted: {
    note: () => l10n.t('stopped before the test for vacuity'),
    warning: () => 'Run the check again, and let it finish.',
    outcome: 'unknown',
  },
  noStaleRead: {
    note: () => l10n.t('no stale read could violate it'),
    warning: (_, property) =>
      `With these clients, even a store that forgets every write satisfies ${property}. Let a client read after a write, and read again.`,
    outcome: 'vacuous',
  },
  noOperation: {
    note: () => l10n.t('no operation has a result'),
    warning: (_, property) =>
      `${property} judges the results of operations, and no run has one. Record each operation with \`invoke\` and \`respond\`, and check that a client gets its answer.`,
    outcome: 'vacuous',
  },
  unansweredOperation: { note: ({ name }) => l10n.t('“{0}” never has a result', name) },
  noQuiescence: {
    note: () => l10n.t('no state is quiescent'),
    warning: (_, property) =>
      `${property} is about states in which nothing can happen, and a timer or an input is always possible. To say what must come about, use \`stabilizes\`.`,
    outcome: 'vacuous',
  },
  restlessTimer: { note: ({ name }) => l10n.t('not judged while the timer “{0}” repeats', name) },
  timelock: {
    note: () => l10n.t('time stops in some runs'),
    warning: () =>
      'Steps that take no time repeat forever, so time stops for all nodes, and what is due later is not checked. Give one of these steps a delay, or make `delta` larger than 0.',
    outcome: 'vacuous',
  },
  restless: {
    note: () => l10n.t('some runs never come to rest'),
    warning: (_, property) =>
      `In some runs the protocol never comes to rest, and ${property} stays false forever. It judges only states in which nothing can happen. To see such a run, use \`alwaysPossible\`.`,
    outcome: 'vacuous',
  },
  ignoredResult: {
    note: ({ method }) => l10n.t('the callback of “{0}” has no effect', method),
    warning: ({ method }, property) =>
      `In ${property}, ${method === 'forEach' ? '`forEach` ignores what its callback returns' : `the callback of \`${method}\` returns a list, which counts as true even if it is empty`}. Use \`every\` or \`some\` there.`,
    outcome: 'vacuous',
  },
  unknownKey: { note: ({ name }) => l10n.t('no context has “{0}”', name), outcome: 'vacuous' },
  unknownField: {
    note: ({ name }) => l10n.t('there is no field “{0}”', name),
    warning: ({ name }) => `\`${name}\` is always \`undefined\`, because no message, input or child has it.`,
    outcome: 'vacuous',
  },
  unknownValue: { note: ({ name }) => l10n.t('nothing has the value “{0}”', name), outcome: 'vacuous' },
  transientState: {
    note: ({ name }) => l10n.t('“{0}” is always left at once', name),
    warning: transientWarning,
    outcome: 'vacuous',
  },
  trueInPrefix: {
    note: () => l10n.t('already true in the given steps'),
    warning: (_, property) =>
      `${property} has come true in the steps of \`from\`, so it demands nothing later. Use \`leadsTo\` or \`stabilizes\`.`,
    outcome: 'vacuous',
  },
  trueAtStart: {
    note: () => l10n.t('true from the start'),
    warning: (_, property) =>
      `${property} is true in the initial state, so it demands nothing later. Use \`leadsTo\` or \`stabilizes\`.`,
    outcome: 'vacuous',
  },
  unseenObservation: { note: ({ name }) => l10n.t('“{0}” is never observed', name), outcome: 'vacuous' },
  unenteredState: { note: ({ name }) => l10n.t('“{0}” is never entered', name), outcome: 'vacuous' },
  unchangedKey: { note: ({ name }) => l10n.t('“{0}” never changes', name), outcome: 'vacuous' },
  almostSure: { note: () => l10n.t('with probability 1') },
  orderedStarts: {
    note: () => l10n.t('the nodes start at once, in one order'),
    warning: () =>
      'The monitor can tell the orders in which nodes emit as they start. To try them all, let the nodes begin with a state that waits, as in `after: { 0: ... }`.',
    outcome: 'unknown',
  },
  idleObserver: { note: () => l10n.t('its machine never changes'), outcome: 'vacuous' },
  repeatedOperation: { note: () => l10n.t('a retry counts as a new operation') },
  unknownTimer: { note: ({ name }) => l10n.t('no timer has the name “{0}”', name), outcome: 'vacuous' },
  noDuplicateStep: {
    note: () => l10n.t('every copy is a “deliver”'),
    warning: (_, property) =>
      `${property} asks for the action \`duplicate\`. With \`duplication: 'unbounded'\`, every arrival is a \`deliver\`. Give \`duplication\` a \`max\`.`,
    outcome: 'vacuous',
  },
  acceptedEnds: { note: ({ states }) => l10n.t('may stay forever in {0}', cited(states)) },
  acceptedUnreachable: { note: ({ states }) => l10n.t('need not enter {0}', cited(states)) },
  childStates: { note: ({ names }) => l10n.t('states of the child {0} not checked', cited(names)) },
  bypassedInitial: { note: ({ states }) => l10n.t('never seen in the initial {0}', cited(states)) },
  acceptedErrors: { note: ({ messages }) => l10n.t('may fail with {0}', cited(messages)) },
  loneRole: { note: ({ role }) => l10n.t('no message to or from {0}', role), outcome: 'vacuous' },
  lostMessage: { note: ({ name }) => l10n.t('“{0}” never reaches a machine that takes it', name) },
  unmatchedMessage: {
    note: ({ name, awaited }) => l10n.t('“{0}” is never handled, and “{1}” is never sent', name, awaited),
    warning: ({ name, awaited }) =>
      `If \`${name}\` stands for \`${awaited}\`, correct the name. If its receiver is meant to ignore it, write \`on: { ${keyText(name)}: {} }\`.`,
    outcome: 'unknown',
  },
  idleNode: { note: ({ name }) => l10n.t('{0} never runs its machine', name) },
  typeError: { note: () => l10n.t('the property has a type error'), outcome: 'vacuous' },
  idleInput: { note: ({ name }) => l10n.t('the input “{0}” never happens', name), outcome: 'vacuous' },
  disabledInput: { note: ({ name }) => l10n.t('the input “{0}” never happens', name) },
  refusedInput: { note: ({ name }) => l10n.t('a guard always refuses the input “{0}”', name) },
  idleTimer: {
    note: ({ name, isRetry }) =>
      isRetry ? l10n.t('the timer “{0}” never retries', name) : l10n.t('the timer “{0}” has no effect', name),
    warning: ({ name, isRetry }) =>
      isRetry
        ? `The timer “${name}” targets its own state, which runs neither \`entry\` nor \`invoke\` again. To retry, add \`reenter: true\`. Otherwise, remove the target.`
        : `The timer “${name}” fires, but never changes or sends anything. To retry, send in \`entry\`, and target the state with \`reenter: true\`.`,
    outcome: 'vacuous',
  },
  hiddenError: { note: ({ role }) => l10n.t('{0} stops with an error in some runs', role) },
}

export function transientWarning({ name }: { readonly name: string }): string {
  return `A property sees a node only between steps, and \`${name}\` is always left in the step in which it is entered. Ask for the next state, or give this one a delay.`
}
