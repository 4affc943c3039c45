/** The wording and the effect of caveats about handlers, services and stores. */

import { atMost, quoted, timesText, upTo } from '../assumptions/phrases.js'
import { listed } from '../text/amounts.js'
import type { HandlerAssumption, HandlerUntested } from './kinds/handlers.js'
import { found, l10n, perName, perRole, type Rows, standIns } from './row.js'

export const handlerCaveats: Rows<HandlerAssumption, HandlerUntested> = {
  ...standIns({
    plainCollections: {
      text: ({ role }) =>
        `in a call of ${role}, an array, a Set or a Map loses its class and its properties (pass an object for both)`,
      implies: perRole,
      note: () => l10n.t('a collection keeps only its items'),
      warning: ({ role }) =>
        `In a call of ${role}, an array, a Set or a Map loses its class and its own properties. Use an object for both, or pass only the items.`,
      outcome: 'vacuous',
    },
    lateChanges: {
      text: ({ role }) =>
        `what a method of ${role} changes after an \`await\`, in a \`then\` or in a tick is lost (change the state before it returns)`,
      implies: perRole,
      note: ({ role }) => l10n.t('what a method of {0} changes later is lost', role),
      warning: ({ role }) =>
        `A method of ${role} leaves work to a promise or a tick, but it is one atomic step, so later changes of the state are lost. Remove \`async\` from what it calls, or move that code into the option \`client\`.`,
      outcome: 'vacuous',
    },
  }),
  ...found({
    reliableCalls: {
      text: ({ role }) =>
        `a call of ${role} rejects only if its method throws or a connection breaks (it has no \`failures\` or \`timeoutMs\`)`,
      implies: ({ role }, { all }) =>
        all.some((each) => each.kind === 'messageFault' && each.fault === 'loss')
          ? [{ kind: 'endlessCall', role }]
          : [],
    },
    separatedObjects: {
      text: ({ role, names }) =>
        `an object that ${role} stores twice in ${quoted(names)} is two objects in the next call (store it once, and refer to it by an id)`,
      implies: perRole,
      note: ({ role }) => l10n.t('an object that {0} stores twice becomes two', role),
    },
    returnedState: {
      text: ({ role, names }) =>
        `what ${quoted(names)} of ${role} returns is only a result, and not its new state (change the state in place)`,
      implies: perName,
      note: ({ name }) => l10n.t('the state that “{0}” returns is not kept', name),
    },
    sharedInstances: {
      text: ({ role, names }) =>
        `${role} does not compare by identity the instances of ${quoted(names)} that a service gives it (a network would copy them)`,
      implies: perName,
      note: ({ name }) => l10n.t('a call does not copy “{0}”', name),
    },
    timedWaits: {
      text: ({ role, names }) =>
        `a call of ${quoted(names)} that waits at ${role} is tried again after other calls, and not when time passes (wake it with \`setTimer\`)`,
      implies: perName,
      note: ({ name }) => l10n.t('time does not wake “{0}”', name),
    },
    missingGlobals: {
      text: ({ role, names }) => `${role} would do the same if ${quoted(names)} were defined (add what is missing)`,
      implies: perName,
      note: ({ name }) => l10n.t('“{0}” is not defined', name),
    },
    overlappingRounds: {
      text: ({ role }) =>
        `while two rounds of ${role} have left calls or sleeps open, \`repeatMs\` waits for the later one`,
      implies: perRole,
      note: ({ role }) => l10n.t('at most two rounds of {0} overlap', role),
    },
    ignoredSettings: {
      text: ({ role, names }) => `the database connections of ${role} work as they would without ${quoted(names)}`,
    },
    leakedConnection: {
      text: ({ role }) => `no further run of ${role} needs the connections that ended runs have not released`,
      implies: perRole,
      note: ({ role }) => l10n.t('a run of {0} never releases its connection', role),
      warning: ({ role }) =>
        `A run of ${role} ends without releasing its connection, so more runs would exhaust the pool. Release it in a \`finally\`.`,
      outcome: 'vacuous',
    },
    separatePools: {
      text: ({ role }) =>
        `no run of ${role} waits for another one's connection, or finds a client closed by it (make pools and clients before the check, or keep them in a watched variable)`,
    },
    separateSubqueries: {
      text: ({ role }) => `in ${role}, a subquery that locks or writes runs once and in full, whatever the query plan`,
    },
    sortedRows: {
      text: ({ role, names }) =>
        `where no order is asked for, the rows of ${quoted(names)} of ${role} come in the order of their ids`,
    },
    unwatchedState: { text: ({ role, names }) => `no state that is kept in ${quoted(names)} affects ${role}` },
    ormTimeouts: {
      text: ({ role, names }) => `no timeout of ${quoted(names)} expires in ${role} (it has no \`timeoutMs\`)`,
    },
    summarizedResults: {
      text: ({ role, names }) =>
        `nothing depends on the inside of ${quoted(names)} in a result or an error of ${role}, which a state cannot hold`,
    },
    optionalColumns: {
      text: ({ role, names }) =>
        `${role} has ${quoted(names)}, which a statement names before any row has it (declare the option \`columns\`)`,
    },
    mixedColumns: {
      text: ({ role, names }) =>
        `${role} keeps values of several types in ${quoted(names)}, as in a JSON column (declare the option \`columns\`)`,
    },
    richColumns: {
      text: ({ role, names }) =>
        `${role} returns the dates and sets inside ${quoted(names)} as they were written, unlike a JSON column (declare the option \`columns\`)`,
    },
    queueDuplicates: {
      text: ({ role, max }) =>
        `${role} ${max ? `at most ${timesText(max)}` : 'never'} delivers a message that is hidden or deleted (raise its option \`duplicates\`)`,
    },
    emptyPolls: {
      text: ({ role, max }) =>
        `a poll of ${role} ${max ? `at most ${timesText(max)} in a row` : 'never'} misses a visible message (raise its option \`emptyPolls\`)`,
    },
    orderedCalls: {
      text: ({ role, names }) =>
        `overlapping calls of ${role} reach ${listed(names)} in order (one connection, no pool)`,
    },
    restartedTimeouts: { text: ({ role }) => `after a restart of ${role}, a timeout ends at once or starts over` },
    sampledLifetimes: { text: ({ role }) => `a key of ${role} whose TTL is read has all of its time left, or none` },
    noExpiry: { text: ({ role }) => `no key of ${role} expires`, brief: () => 'no key expires' },
    replyOrder: {
      text: ({ role, names }) =>
        `${role} answers ${quoted(names)} in one page, and the order of the items does not matter`,
    },
    expiredReceipts: {
      text: ({ role }) => `if a node receives a message of ${role} again, its delayed \`ack\` has no effect`,
    },
    extraAborts: { text: ({ role }) => `serializable transactions of ${role} may fail more often than in PostgreSQL` },
  }),
  durableStore: { text: ({ role }) => `a crash of ${role} loses no write that it has acknowledged` },
  failedCalls: {
    text: ({ role, max, isSlow }) =>
      `${atMost(max, 'failed call')} per ${role}${isSlow ? ', each only after its timeout' : ''}`,
    brief: ({ role, max }) => `${upTo(max, 'failed call')} per ${role}`,
  },
  reusedCalls: {
    isFound: true,
    text: () =>
      'code reads `$call` only by name, so a number that nothing carries is used again, and strong fairness takes such calls as equal',
  },
  openLivingKeys: {
    note: () => l10n.t('judged only after the keys have expired'),
    warning: (_, property) =>
      `${property} may hold only because keys expire, whatever they hold when the runs end. To judge their values, give the store \`expires: false\`. To say that a key is gone, write \`!('key' in values)\`.`,
    outcome: 'vacuous',
  },
  atomicEffects: { note: () => l10n.t('no crash between a write and a side effect') },
  excusedRun: {
    note({ threw, returned }) {
      if (threw) return l10n.t('when runs overlap, one throws “{0}”', threw)
      return returned ? l10n.t('when runs overlap, one returns “{0}”', returned) : l10n.t('a run may give up')
    },
  },
  unrunCode: {
    note: ({ place, isOpen }) => (isOpen ? l10n.t('{0} was not seen to run', place) : l10n.t('{0} never ran', place)),
    warning: ({ place, returned }, property) =>
      `${returned ? `Every run returned \`${returned}\`. ` : ''}${place} may write what ${property} reads, and did not run. Is a row, an input or a failure missing, or does the code throw before it?`,
    outcome: 'vacuous',
  },
  idleRetry: {
    note: ({ place }) => l10n.t('no retry after {0}', place),
    warning: ({ place }) =>
      `The \`catch\` at ${place} gets errors, but none leads to a retry. A failed call has the \`code\` \`'ETIMEDOUT'\`, and no \`status\`. Retry that too, or translate it in the service's \`client\`.`,
    outcome: 'vacuous',
  },
  idleHandler: {
    note: ({ roles }) => l10n.t('{0} never made a call', roles.join(', ')),
    warning: ({ roles, text }) =>
      `The handler of ${listed(roles)} never waited for a call. ${text ? `Every run ${text} before that.` : 'If nothing starts it, give it `{ atStart: true }`, or declare `inputs`.'}`,
    outcome: 'vacuous',
  },
  unorderedNodes: { note: () => l10n.t('real time counts only within a process') },
  throwingHandler: { note: ({ role }) => l10n.t('{0} throws in every run', role) },
  unknownColumn: {
    note: ({ name, isMisused }) =>
      isMisused ? l10n.t('a statement may misuse the column “{0}”', name) : l10n.t('no row has the column “{0}”', name),
    outcome: 'vacuous',
  },
  endlessCall: { note: ({ role }) => l10n.t('after a loss, a call of {0} waits for ever', role) },
  unconnectedService: { note: ({ role }) => l10n.t('{0} notices no crash without connections', role) },
  ignoredInput: { note: ({ role }) => l10n.t('{0} ignores its input', role) },
  otherClient: { note: ({ name }) => l10n.t('a handler keeps the client of another “{0}”', name) },
  slowFailures: { note: ({ role }) => l10n.t('no call of {0} fails at once', role) },
  earlyStart: { note: ({ role, name }) => l10n.t('{0} never starts after a restart of {1}', role, name) },
  undeclaredColumn: { note: ({ name }) => l10n.t('the column “{0}” is not declared', name) },
  throwingInput: { note: ({ name }) => l10n.t('an input “{0}” always throws before its first call', name) },
}
