/** The wording and the effect of caveats about handlers, services and stores. */

import type { HandlerAssumption, HandlerUntested } from '../../report/caveats/handlers.js'
import { listed } from '../../util/amounts.js'
import { atMost, quoted, timesText, upTo } from './phrases.js'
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
      outcome: 'unknown',
    },
    lateChanges: {
      text: ({ role }) =>
        `what a method of ${role} changes after an \`await\`, in a \`then\` or in a tick is lost (change the state before it returns)`,
      implies: perRole,
      note: ({ role }) => l10n.t('what a method of {0} changes later is lost', role),
      warning: ({ role }) =>
        `A method of ${role} leaves work to a promise or a tick, but it is one atomic step, so later changes of the state are lost. Remove \`async\` from what it calls, or move that code into the option \`client\`.`,
      outcome: 'unknown',
    },
  }),
  ...found({
    reliableCalls: {
      text: ({ role }) =>
        `a call of ${role} rejects only if its method throws or a connection breaks (it has no \`failures\` or \`timeoutMs\`)`,
      note: ({ role }) => l10n.t('no call of {0} fails', role),
      warning: ({ role }, property) =>
        `A call of ${role} may fail, and ${property} was not shown to hold if one does. Give ${role} \`failures: { max: 1 }\`, or \`failures: { max: 0 }\` to assume that none does.`,
      outcome: 'unknown',
    },
    returnedState: {
      text: ({ role, names }) =>
        `what ${quoted(names)} of ${role} returns is only a result, and not its new state (change the state in place)`,
      implies: perName,
      note: ({ name }) => l10n.t('the state that “{0}” returns is not kept', name),
      warning: ({ name }) =>
        `The method “${name}” returns a changed copy of the state, which the service does not keep. Change the state in place. If it is only a result, wrap it, as in \`{ result }\`.`,
      outcome: 'unknown',
    },
    timedWaits: {
      text: ({ role, names }) =>
        `a call of ${quoted(names)} that waits at ${role} is tried again after other calls, and not when time passes (wake it with \`setTimer\`)`,
      implies: perName,
      note: ({ name }) => l10n.t('time does not wake “{0}”', name),
      warning: ({ name }) => `The method “${name}” reads the clock and waits. Wake it with \`this.setTimer\`.`,
      outcome: 'unknown',
    },
    missingGlobals: {
      text: ({ role, names }) => `${role} would do the same if ${quoted(names)} were defined (add what is missing)`,
      implies: perName,
      note: ({ name }) => l10n.t('“{0}” is not defined', name),
      warning: ({ name }) => `The code has read “${name}”, and has gone on without it. Define, import or add it.`,
      outcome: 'unknown',
    },
    overlappingRounds: {
      text: ({ role }) =>
        `while two rounds of ${role} have left calls or sleeps open, \`repeatMs\` waits for the later one`,
      implies: perRole,
      note: ({ role }) => l10n.t('at most two rounds of {0} overlap', role),
      warning: ({ role }) => `Let each round of ${role} await its calls, and clear its timers.`,
      outcome: 'unknown',
    },
    ignoredSettings: {
      text: ({ role, names }) => `the database connections of ${role} work as they would without ${quoted(names)}`,
      implies: perName,
      note: ({ name }) => l10n.t('“{0}” has no effect', name),
      warning: ({ name }) =>
        `postgres() does not model “${name}”. Leave it out of the schema or the client that the check gets.`,
      outcome: 'unknown',
    },
    leakedConnection: {
      text: ({ role }) => `no further run of ${role} needs the connections that ended runs have not released`,
      implies: perRole,
      note: ({ role }) => l10n.t('a run of {0} never releases its connection', role),
      warning: ({ role }) =>
        `A run of ${role} ends without releasing its connection, so more runs would exhaust the pool. Release it in a \`finally\`.`,
      outcome: 'unknown',
    },
    separatePools: {
      text: ({ role }) =>
        `no run of ${role} waits for another one's connection, or finds a client closed by it (make pools and clients before the check, or keep them in a watched variable)`,
      implies: perRole,
      note: ({ role }) => l10n.t('the runs of {0} do not share their pool', role),
      warning: () => 'Make pools and clients before the check, or keep them in a variable that is not in `ignore`.',
      outcome: 'unknown',
    },
    separateSubqueries: {
      text: ({ role }) => `in ${role}, a subquery that locks or writes runs once and in full, whatever the query plan`,
      brief: () => 'subqueries run once',
    },
    sortedRows: {
      text: ({ role, names }) =>
        `where no order is asked for, the rows of ${quoted(names)} of ${role} come in only some of their orders`,
      implies: perName,
      note: ({ name }) => l10n.t('only some orders of “{0}”', name),
      warning: ({ name }) => `A result depends on the order of “${name}”. Order by a unique key, or use fewer rows.`,
      outcome: 'unknown',
    },
    unwatchedState: {
      text: ({ role, names }) => `no state that is kept in ${quoted(names)} affects ${role}`,
      brief: ({ names }) => `no state in ${listed(names)} matters`,
    },
    ormTimeouts: {
      text: ({ role, names }) => `no timeout of ${quoted(names)} expires in ${role}`,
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
      brief: ({ role, max }) => max > 0 && `${upTo(max, 'duplicate')} in ${role}`,
    },
    emptyPolls: {
      text: ({ role, max }) =>
        `a poll of ${role} ${max ? `at most ${timesText(max)} in a row` : 'never'} misses a visible message (raise its option \`emptyPolls\`)`,
      brief: ({ max }) => max > 0 && `${upTo(max, 'empty poll')} in a row`,
    },
    orderedCalls: {
      text: ({ role, names }) =>
        `overlapping calls of ${role} reach ${listed(names)} in order (one connection, no pool)`,
    },
    restartedTimeouts: {
      text: ({ role }) => `after a restart of ${role}, a timeout ends at once or starts over`,
      implies: perRole,
      note: ({ role }) => l10n.t('after a restart of {0}, a timeout ends at once or starts over', role),
      warning: () => 'Check the crash of the store without a `timing`, so that a timeout may end at any moment.',
      outcome: 'unknown',
    },
    sampledLifetimes: {
      text: ({ role }) => `a key of ${role} whose TTL is read has all of its time left, or none`,
      implies: perRole,
      note: ({ role }) => l10n.t('a TTL of {0} is full or 0', role),
      warning: () => 'Add a `timing` with `skew`, or give the store `expires: false` to assume that no time passes.',
      outcome: 'unknown',
    },
    noExpiry: { text: ({ role }) => `no key of ${role} expires`, brief: () => 'no key expires' },
    replyOrder: {
      text: ({ role, names }) => `${role} answers ${quoted(names)} in only two orders of the items`,
      implies: perName,
      note: ({ name }) => l10n.t('only some orders of “{0}”', name),
      warning: ({ name }) => `A reply to ${name} has too many orders. Check with at most four items.`,
      outcome: 'unknown',
    },
    expiredReceipts: {
      text: ({ role }) => `if a node receives a message of ${role} again, its delayed \`ack\` has no effect`,
      brief: () => 'a stale ack deletes nothing',
    },
    extraAborts: { text: ({ role }) => `serializable transactions of ${role} may fail more often than in PostgreSQL` },
  }),
  durableStore: {
    text: ({ role }) => `a crash of ${role} loses no write that it has acknowledged`,
    brief: ({ role }) => `${role} loses no writes`,
  },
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
    outcome: 'unknown',
  },
  atomicEffects: {
    note: () => l10n.t('no crash between a write and a side effect'),
    warning: () =>
      'Move the side effect into a step of its own, and model it as a message. To assume that no crash splits a step, write `midStep: false`.',
    outcome: 'unknown',
  },
  excusedRun: {
    note({ threw, returned }) {
      if (threw) return l10n.t('when runs overlap, one throws “{0}”', threw)
      return returned ? l10n.t('when runs overlap, one returns “{0}”', returned) : l10n.t('a run may give up')
    },
  },
  unrunCode: {
    note: ({ place }) => l10n.t('{0} never ran', place),
    warning: ({ place, returned }, property) =>
      `${returned ? `Every run returned \`${returned}\`. ` : ''}${place} writes what ${property} reads, and did not run. Is a row, an input or a failure missing, or does the code throw before it?`,
    outcome: 'vacuous',
  },
  idleRetry: {
    note: ({ place }) => l10n.t('no retry after {0}', place),
    warning: ({ place }) =>
      `No failed call leads to the retry at ${place}. A failed call has the \`code\` \`'ETIMEDOUT'\`, and no \`status\`. Retry that too, or translate it in the service's \`client\`.`,
    outcome: 'unknown',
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
    outcome: 'unknown',
  },
  unconnectedService: {
    note: ({ role }) => l10n.t('{0} notices no crash without connections', role),
    warning: ({ role }) =>
      `The method \`disconnected\` of ${role} never runs. Add \`network: { order: 'fifo', connections: {} }\`.`,
    outcome: 'unknown',
  },
  ignoredInput: {
    note: ({ role }) => l10n.t('{0} ignores its input', role),
    warning: ({ role }) => `${role} cannot read \`input\`. Use \`choose\` in its code, or check each case by itself.`,
    outcome: 'unknown',
  },
  otherClient: {
    note: ({ name }) => l10n.t('a handler keeps the client of another “{0}”', name),
    warning: ({ name }) => `Pass the same service to fromAsync() that the role “${name}” has.`,
    outcome: 'unknown',
  },
}
