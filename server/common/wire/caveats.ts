/** The one table of caveats: what a verdict assumes, and what it has not tested. A kind may be both, and has one row. */

import { type Assumption, type AssumptionOf, isFault } from './assumptions/kinds.js'
import {
  atMost,
  attemptText,
  behaviourText,
  boundedInputsText,
  briefTargets,
  clockBoundsText,
  clocksText,
  crashesText,
  faultNames,
  inputsText,
  linksText,
  paceText,
  partitionsText,
  quoted,
  rolesText,
  targets,
  timesText,
  unboundedCrashesText,
  upTo,
} from './assumptions/phrases.js'
import { listed, number, plural, pluralOf } from './text/amounts.js'
import type { Note, Untested } from './untested.js'

/** What else a verdict assumes, and which roles are made of `async` code. */
interface Setting {
  readonly all: readonly Assumption[]
  readonly roles: Readonly<Record<string, 'handler' | 'service' | undefined>>
}

/** The part of a row for an {@link Assumption}. */
interface Assumed<Of> {
  text(assumption: Of): string
  /** The phrase on the line of a verdict. Only sizes, faults and bounds have one: the rest is under *Details*. */
  brief?(assumption: Of, all: readonly Assumption[]): string | false
  /** What every `holds` has then not tested, if the assumption may remove the very behaviour that it is about. */
  implies?(assumption: Of, setting: Setting): Untested[]
  /** True if only a search finds out that it applies. A report that rests on several searches needs those of all. */
  readonly isFound?: true
  /** True if it replaces the application around a machine, which it does in a simulation, too. */
  readonly isStandIn?: true
}

/** The part of a row for an {@link Untested}. */
interface Noted<Of> {
  /** The phrase in the line of the verdict. */
  note(untested: Of): Note
  /** What to do. Absent if the note says it all, or if another part of the report has the warning. */
  warning?(untested: Of, property: string): string
  /** True if the verdict may have tested nothing. Otherwise it is only narrower than it seems. */
  readonly takesTick?: true
}

type Table = { readonly [Kind in Assumption['kind']]: Assumed<AssumptionOf<Kind>> } & {
  readonly [Kind in Untested['kind']]: Noted<Untested & { kind: Kind }>
}

/** Returns a function that gives these traits to some rows. */
const having =
  (traits: Pick<Assumed<never>, 'isFound' | 'isStandIn'>) =>
  <Kinds extends keyof Table>(rows: Pick<Table, Kinds>) =>
    Object.fromEntries(Object.entries<object>(rows).map(([kind, row]) => [kind, { ...traits, ...row }])) as typeof rows

const found = having({ isFound: true })
const standIns = having({ isFound: true, isStandIn: true })

const perRole = <Kind>({ kind, role }: { kind: Kind; role: string }) => [{ kind, role }]
const perName = <Kind>({ kind, names }: { kind: Kind; names: string[] }) => names.map((name) => ({ kind, name }))

/** A view translates the phrase when it shows it. */
const l10n = { t: (...note: Note): Note => note }

const cited = (names: readonly string[]): string => names.map((name) => `“${name}”`).join(', ')

const oneAtATime = 'both ends learn of a break or crash before the next connection opens'
const overlapping = 'the next connection may open before an end has learnt of a break or crash'
const overlapTexts = {
  irrelevant: oneAtATime,
  none: `${oneAtATime} (real sockets need not: see \`overlap\`)`,
  all: overlapping,
  'not of services': `${overlapping}, unless one end is a service`,
}

const probed = '(tested on samples, not proved)'

/** Assumptions are in the order of a report: the nodes, then the most surprising. */
export const caveats: Table = {
  nodes: {
    text: ({ counts }) => rolesText(counts),
    brief: ({ counts }) => {
      const all = Object.values(counts)
      return all.length > 2 ? `${all.reduce((sum, count) => sum + count)} nodes` : rolesText(counts)
    },
  },
  from: {
    text: ({ steps }) => `only runs that begin with the ${plural(steps, 'step')} of \`from\`, judged from there on`,
    brief: ({ steps }) => `the first ${plural(steps, 'step')} given`,
  },
  // A check names the bounds that have cut it in the line of its verdict. A frontier has no such line.
  bounds: {
    text: ({ names }) => `only runs with ${listed(names)}`,
    brief: ({ names }) => `only for ${names.join(', ')}`,
  },
  childBound: { text: () => 'no node has more live children than the `max` of their actor' },
  ...standIns({
    noBrowser: {
      text: ({ names }) =>
        `imported code tests for ${quoted(names)}, and loads as on a server (to check its branch for a browser, write ` +
        `Object.assign(globalThis, { ${names.map((name) => `${name}: ${name === 'window' ? 'globalThis' : '...'}`).join(', ')} }) above the import)`,
    },
    missingModules: {
      text: ({ names }) => `no step depends on what top-level code got from ${quoted(names)}, which did not load`,
      implies: perName,
      note: ({ name }) => l10n.t('“{0}” was not loaded', name),
    },
    replacedModules: { text: ({ names }) => `the notebook replaces ${quoted(names)}` },
    idCounters: {
      text: ({ role, names }) =>
        `each ${role} has its own ${quoted(names)}, which only its steps count up and no crash resets`,
      implies: ({ names }, { all }) =>
        all.some((each) => 'restart' in each && each.restart)
          ? perName({ kind: 'lastingCounter' as const, names })
          : [],
    },
    drawnAtLoad: {
      text: ({ names }) =>
        `only the numbers that top-level code drew from ${quoted(names)} this time (try all with \`oneOf\`)`,
    },
    browserStorage: {
      text: ({ role }) =>
        `the browser storage of each ${role} is that of a first visit, and skipped actions and actors do not change it`,
    },
    blankPage: { text: ({ role, names }) => `${role} sees ${quoted(names)} of a blank page that never changes` },
    loadedInBlankPage: { text: ({ names }) => `top-level code saw ${quoted(names)} of a blank page` },
    absentActors: {
      text: ({ role, names }) =>
        `nothing outside the model registers ${quoted(names)}, which system.get in ${role} did not find (see the option \`system\`)`,
    },
    separateClones: {
      text: ({ role }) =>
        `equal objects that structuredClone copies in ${role} are not one object (tested on samples, not proved)`,
    },
    separateOutcomes: { text: ({ role }) => `each object that an actor gives ${role} is new, as if parsed from JSON` },
    laterEvents: {
      text: ({ role, names }) => `skipped actions of ${role} send ${quoted(names)} only as its inputs do`,
      implies: perName,
      note: ({ name }) => l10n.t('a later “{0}” comes only as an input', name),
    },
    skippedErrors: {
      text: ({ role, names }) => `the errors of ${quoted(names)} in ${role} do not occur in your application`,
      implies: perName,
      note: ({ name }) => l10n.t('an error of “{0}” is ignored', name),
      warning: ({ name }) =>
        `The action "${name}" throws, perhaps only because of a stub, or of data that your application would fill. To see the error, list the action in \`runs\`. To ignore it, set the action to \`null\` in \`effects\`.`,
      takesTick: true,
    },
    skippedChanges: {
      text: ({ role, names }) => `nothing reads what skipped actions of ${role} would change in ${quoted(names)}`,
      implies: perName,
      note: ({ name }) => l10n.t('changes of “{0}” are skipped', name),
      warning: ({ name }) =>
        `A skipped action would change \`${name}\`, which a step or a property reads. If they read what it changes, keep that in a context, with \`assign\`. Otherwise set the action to \`null\` in \`effects\`.`,
      takesTick: true,
    },
    fixedGetters: {
      text: ({ role, names }) =>
        `the getter ${quoted(names)} of ${role} keeps its first value when the data changes in place (compute it with a function)`,
      implies: perName,
      note: ({ name }) => l10n.t('the getter “{0}” keeps its first value', name),
      warning: ({ name }) =>
        `\`${name}\` is a getter, which keeps its first value when the data changes in place. Compute it with a function.`,
      takesTick: true,
    },
    plainCollections: {
      text: ({ role }) =>
        `in a call of ${role}, an array, a Set or a Map loses its class and its properties (pass an object for both)`,
      implies: perRole,
      note: () => l10n.t('a collection keeps only its items'),
      warning: ({ role }) =>
        `In a call of ${role}, an array, a Set or a Map loses its class and its own properties. Use an object for both, or pass only the items.`,
      takesTick: true,
    },
    lateChanges: {
      text: ({ role }) =>
        `what a method of ${role} changes after an \`await\`, in a \`then\` or in a tick is lost (change the state before it returns)`,
      implies: perRole,
      note: ({ role }) => l10n.t('what a method of {0} changes later is lost', role),
      warning: ({ role }) =>
        `A method of ${role} leaves work to a promise or a tick, but it is one atomic step, so later changes of the state are lost. Remove \`async\` from what it calls, or move that code into the option \`client\`.`,
      takesTick: true,
    },
  }),
  ...found({
    reusedIds: {
      text: ({ role }) =>
        `nothing depends on an id that ${role} has dropped, so it gets that id again, whatever its order (tested on samples, not proved)`,
    },
    dependsOnIds: {
      text: ({ role }) =>
        `"${role}" depends on the values of ids, so no \`holds\` that it affects rests on reused ones`,
    },
    actorBodies: {
      text: ({ role, names, behaviour }) =>
        `${names.length > 1 ? 'each of ' : ''}${quoted(names)} (${role}) ${behaviourText(behaviour)}${paceText(behaviour)} (its body is not run)`,
    },
    skippedActions: {
      text: ({ role, names, ran }) =>
        ran
          ? `no step depends on the variables that ${role} changes in ${quoted(names)}`
          : names.length > 1
            ? `the actions ${quoted(names)} of ${role} are recorded and not run (errors after their first effect are not seen)`
            : `the action ${quoted(names)} of ${role} is recorded and not run (errors after its first effect are not seen)`,
    },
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
    replacedSender: {
      text: ({ role, names }) =>
        `${role} does not need the field \`from\` of ${quoted(names)}, where it gets the id of the emitting node (give the field another name)`,
      note: ({ name }) => l10n.t('“{0}” loses its field “from”', name),
      warning: ({ name }, property) =>
        `\`${name}\` has a field \`from\`, but the monitor of ${property} gets the id of the emitting node there. If it needs that field, give it another name.`,
      takesTick: true,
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
      takesTick: true,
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
    ids: {
      text: ({ role }) =>
        `${role} gets one fixed sequence of ids, so other values and other orders of them are not tried`,
    },
    random: {
      isStandIn: true,
      text: ({ role, values }) =>
        `Math.random() in ${role} returns ${values === 'distinct' ? 'one fixed sequence of distinct numbers, so other orders of them are not tried' : values.join(' or ')}`,
      implies: ({ role, values }, { roles }) =>
        roles[role] === 'handler' && values.length === 1 ? [{ kind: 'fixedRandom', role }] : [],
    },
    roundedDelay: {
      isStandIn: true,
      text: ({ role, names }) =>
        `the times that randomDelay gets for ${quoted(names)} in ${role} are rounded to whole milliseconds`,
    },
    randomBytes: {
      text: ({ role }) =>
        `randomBytes() and randomInt() in ${role} return one fixed sequence, so other values are not tried (list some in \`random\`)`,
    },
    fixedDate: {
      isStandIn: true,
      text: ({ role, now }) => `Date.now() in ${role} always returns ${now}`,
      note: ({ role }) => l10n.t('time stands still in {0}', role),
      // An idempotency key is often made of the time or a random number, and a retry then seems to keep its key.
      implies: ({ kind, role }, { all, roles }) =>
        roles[role] === 'handler' || all.some((each) => each.kind === 'timing' && each.skew !== undefined)
          ? [{ kind, role }]
          : [],
    },
    startDate: { text: ({ start }) => `clocks start at ${new Date(start).toISOString()}` },
  }),
  durableStore: { text: ({ role }) => `a crash of ${role} loses no write that it has acknowledged` },
  undeclaredDelay: { text: ({ role, name }) => `the delay "${name}" of ${role} is not declared, so it is 0 ms` },
  partialErrorSearch: {
    text: ({ states }) =>
      `no machine throws in the states that were not visited (the search ended after ${plural(states, 'state')}; declare \`noUnhandledError()\` to search all)`,
  },
  heldMessages: {
    text: ({ until }) =>
      until === 'restart'
        ? 'messages to a crashed node wait for its restart (the crash loses none without `faults.crash.losesMessages`)'
        : 'messages on a cut link wait until it heals (the partition loses none)',
  },
  within: { text: () => 'only states that `within` allows' },
  messageBound: {
    text: ({ properties, notTried }) =>
      `no more messages in flight than \`within\` allows, for ${quoted(properties)} (a proof for any number ${attemptText(notTried)})`,
  },
  partlyJudgedBorder: {
    text: ({ properties }) =>
      `${quoted(properties)} may be violated just beyond the bound (only some of the steps that leave it were tested)`,
  },
  initially: { text: () => 'only initial states that `initially` allows', brief: () => 'only some starts' },
  links: { text: linksText, brief: () => 'only the declared links' },
  messageFault: {
    text: ({ fault, max }) => atMost(max, fault),
    brief: ({ fault, max }, all) =>
      all.filter((each) => each.kind === 'messageFault' && each.max === 'unbounded').length > 1
        ? 'unlimited losses and duplicates'
        : upTo(max, fault),
  },
  crash: {
    text: (crash) => `at most ${crashesText(crash)}`,
    brief: ({ max, nodes, restart }) => `${upTo(max, restart ? 'crash' : 'permanent crash')}${briefTargets(nodes)}`,
  },
  unboundedCrashes: { text: unboundedCrashesText, brief: unboundedCrashesText },
  failedCalls: {
    text: ({ role, max, isSlow }) =>
      `${atMost(max, 'failed call')} per ${role}${isSlow ? ', each only after its timeout' : ''}`,
    brief: ({ role, max }) => `${upTo(max, 'failed call')} per ${role}`,
  },
  maxDown: { text: ({ max }) => `${atMost(max, 'node')} down at once`, brief: ({ max }) => `≤ ${max} down at once` },
  breaks: { text: ({ max }) => atMost(max, 'broken connection'), brief: ({ max }) => upTo(max, 'broken connection') },
  connections: {
    text: ({ between, overlap, acceptors }) =>
      `connections (${between?.map((pair) => pair.join(' ↔ ')).join(', ') ?? 'all nodes'}): ${overlapTexts[overlap ?? 'irrelevant']}` +
      (acceptors ? `; only ${listed(acceptors)} may accept it that early` : ''),
    brief: ({ overlap, acceptors }) => {
      if (overlap === 'not of services') return 'no overlap at services'
      return acceptors ? `overlap only at ${listed(acceptors)}` : overlap === 'none' && 'no overlapping connections'
    },
  },
  partition: {
    text: (cut) => `at most ${partitionsText(cut)}`,
    brief: ({ max, nodes }) => `${upTo(max, 'partition')}${briefTargets(nodes)}`,
  },
  byzantine: {
    text: ({ nodes, types, max }) =>
      `byzantine: ${nodes.join(', ')} may send ${types.join(', ')} to anyone${max === undefined ? '' : `, at most ${plural(max, 'time')} in all`}`,
    brief: ({ nodes }) => `byzantine ${listed(nodes)}`,
  },
  noFault: {
    text: ({ fault }) => `no ${pluralOf(fault)}`,
    brief: (_, all) => (all.some(isFault) ? 'no other faults' : 'no faults'),
  },
  fairness: {
    text: ({ level, actions }) => `${level === 'none' ? 'need not happen' : `${level}ly fair`}: ${actions.join(', ')}`,
  },
  finerTick: { text: ({ tick }) => `also searched in ticks of ${tick} ms` },
  probedTick: {
    isFound: true,
    text: ({ tick }) => `ticks finer than ${tick} ms add nothing (tested on samples, not proved)`,
  },
  inputs: { text: inputsText, brief: (_, all) => boundedInputsText(all) },
  order: {
    text: ({ fifo }) => (fifo ? 'messages between two nodes stay in order' : 'messages may overtake each other'),
    brief: ({ fifo }) => fifo && 'FIFO',
  },
  timing: {
    text: (timing) =>
      `${timing.partial ? 'asynchronous until the network stabilises, then' : 'synchronous:'} messages within ${timing.delta} ms${timing.drift ? '' : ', clocks exact'}${clocksText(timing)}${timing.partial && timing.skew !== undefined ? ' from the start' : ''} (in ticks of ${timing.tick} ms)`,
    brief: (timing) => `${timing.partial ? 'eventually ' : ''}delays ≤ ${timing.delta} ms${clockBoundsText(timing)}`,
    implies: ({ drift, skew }) => (drift > 0 && skew === 0 ? [{ kind: 'idleDrift' }] : []),
  },
  probedDate: {
    isFound: true,
    text: ({ horizon }) =>
      `the date makes no difference${horizon === undefined ? '' : `, nor does the age of times older than ${horizon} ms`} ${probed}`,
    implies: ({ kind }) => [{ kind }],
    note: () => l10n.t('other dates only probed'),
  },
  reusedCalls: {
    isFound: true,
    text: () =>
      'code reads `$call` only by name, so a number that nothing carries is used again, and strong fairness takes such calls as equal',
  },
  wholeTicks: { isFound: true, text: () => 'a finer tick opens no trap, and no way out of one' },
  probedGrowth: {
    isFound: true,
    text: ({ keys, apart, period }) =>
      `${period ? `adding multiples of ${period} to` : 'the size of'} ${listed(keys)} makes no difference ${probed}${apart === undefined ? '' : `, but no two of them are more than ${apart} apart`}`,
    implies: ({ kind }) => [{ kind }],
    note: () => l10n.t('assuming counter size does not matter'),
  },
  initialInputs: {
    text: ({ role, count }) => `each ${role} starts with any of ${count} inputs`,
    implies: ({ role }, { roles }) => (roles[role] ? [{ kind: 'ignoredInput', role }] : []),
  },
  losesMessages: {
    text: () =>
      'any message to a crashed node may be lost while it is down (`faults.crash.losesMessages`), which does not count as a loss of the network',
  },
  midStep: {
    text: () =>
      'a crash may come in the middle of a step: before any of its messages, and between its saves of durable keys',
  },
  certainStart: {
    text: () =>
      'what a node sends as it starts is in flight before any crash (see `midStep`, or start it with an input)',
    note: ({ role }) => l10n.t('no {0} fails before its first messages', role),
  },
  wholeSteps: {
    isFound: true,
    text: () => 'a crash comes between steps: a step sends all its messages or none, and completes all its syncs',
  },
  durable: {
    text: ({ role, keys }) => `${quoted(keys)} of each ${role} ${keys.length === 1 ? 'survives' : 'survive'} a crash`,
  },
  absent: { text: ({ nodes }) => `${listed(nodes)} ${nodes.length === 1 ? 'is' : 'are'} absent at first` },
  membership: {
    text: ({ change, max, nodes }) =>
      max === 0 ? `no node ${change}s by itself` : `nodes${targets(nodes)} ${change} at most ${timesText(max)}`,
    brief: ({ change, max }) => max > 0 && upTo(max, change),
  },
  newStorage: { text: () => 'a node that joins again has lost its durable keys' },
  explicitSync: {
    text: ({ nodes, torn }) =>
      `after a crash, durable keys${targets(nodes)} have the values of the last sync or of a later write${torn ? ', and perhaps a part of the next write' : ''}`,
  },
  timerBudget: {
    text: ({ name, max, stopsTime }) => {
      const fires = max === 0 ? 'never fires' : `fires at most ${timesText(max)} in all`
      return `${name === '*' ? 'a timer without a budget of its own' : `timer ${name}`} ${fires}${stopsTime ? ` (time stops when it is due${max > 0 ? ' again' : ''})` : ''}`
    },
  },
  messagesStay: { text: () => 'a delivered message stays in `messages`, because it may arrive again' },
  unhandledKept: {
    text: () => 'a message waits until its receiver handles it, and in a FIFO network so do those behind it',
  },
  outsideActors: {
    text: ({ role, names }) =>
      `${role} gets no answer from ${quoted(names)}, and sees only the declared data there, which never changes`,
  },
  outsideParent: { text: ({ role }) => `the parent of ${role} is outside the protocol and never answers` },
  finiteRejections: { text: () => 'full queues do not reject messages for ever' },
  fairChance: {
    text: () => 'chance is fair: the scheduler foresees no coin, and learns a random delay only in its last tick',
  },
  sampledReruns: {
    isFound: true,
    text: ({ after }) =>
      `machines keep no state outside their context (tested in the first ${number(after)} steps, and in a sample of the others)`,
  },
  unreadCode: {
    isFound: true,
    text: ({ names }) =>
      `no step gets the real time or a real random number through ${quoted(names)} (not all of that code was read)`,
  },
  keptSources: {
    isFound: true,
    text: ({ names }) =>
      `no step calls ${quoted(names)} through a variable that has kept it (not watched while a debugger is attached)`,
  },
  pureCallbacks: {
    isFound: true,
    text: () =>
      'in a callback over the items of a set, a map or an object, no getter or method such as `has` has a side effect, ' +
      'and it does not matter which item throws first (only some orders were tried)',
  },
  setting: { text: ({ text }) => text },
  asynchronous: { text: () => 'asynchronous: a timer may fire and a message may arrive at any moment' },
  equalObjects: {
    isFound: true,
    text: ({ role }) => `${role} does not compare equal objects by identity (tried in many combinations, not in all)`,
  },
  impossibleFault: {
    text: ({ fault, shape, reason }) =>
      `${faultNames[fault]}${shape ? ` (${shape})` : ''} is declared but can never happen (${reason})`,
    note: ({ fault }) => l10n.t('the fault “{0}” never happens', fault),
  },
  roundedTimes: {
    isFound: true,
    text: () => 'times are rounded outward, which can only add runs',
    note: () => l10n.t('with rounded times'),
  },
  ordersKept: {
    text: ({ place, tooMany }) => {
      const details = [place, tooMany && 'too many orders to try'].filter(Boolean).join(': ')
      return `states also differ in the order of Sets, Maps and the keys of objects, because a machine or a property reads this order${details && ` (${details})`}`
    },
  },
  datesKept: {
    text: ({ reason = 'a machine or a property does not only add, subtract and compare times' }) =>
      `states also differ in the time since the start, because ${reason}`,
  },

  // What a property asks for.
  unknownState: {
    note: ({ name }) => l10n.t('the machine has no state “{0}”', name),
    warning: ({ name }) =>
      `\`matches\` was asked for \`${name}\`, which is no state of that node's machine. Correct the name; that of a nested state is \`parent.child\`.`,
    takesTick: true,
  },
  unknownTag: {
    note: ({ name }) => l10n.t('the machine has no tag “{0}”', name),
    warning: ({ name }) =>
      `\`hasTag\` was asked for \`${name}\`, which is no tag of that node's machine. Correct the name, or use \`matches\` for a state.`,
    takesTick: true,
  },
  noResult: {
    note: ({ method }) => l10n.t('the callback of “{0}” returns nothing', method),
    warning: ({ method }, property) =>
      `In ${property}, the callback of \`${method}\` has no \`return\`, so its result is always \`undefined\`. Add one, or remove the braces.`,
    takesTick: true,
  },
  constant: {
    note: () => l10n.t('reads nothing of the state'),
    warning: (_, property) =>
      `What ${property} demands reads nothing of the state, so it holds whatever the nodes do. Keep the data in a node's context, and read it from the property's argument.`,
    takesTick: true,
  },
  cannotFail: {
    note: () => l10n.t('true whatever the machines do'),
    warning: (_, property) =>
      `${property} is true whichever states the nodes go to. Check that it compares the nodes and states that you mean, and that each role has enough nodes.`,
    takesTick: true,
  },
  condition: { note: () => l10n.t('a condition was never true'), takesTick: true },
  selfComparison: { note: ({ name }) => l10n.t('compares “{0}” with itself', name), takesTick: true },
  openPremise: {
    note: () => l10n.t('not decided whether its premise occurs'),
    warning: ({ text }, property) =>
      `${property} demands something only if “${text}”. No such run was found, and none was ruled out. Check a smaller model, or raise the limits.`,
    takesTick: true,
  },
  openTrap: {
    note: ({ of }) =>
      of === 'timelock' ? l10n.t('not decided whether time stops') : l10n.t('not decided whether runs come to rest'),
    warning: ({ of }, property) =>
      `${property} says nothing of runs ${of === 'timelock' ? 'after time has stopped in them' : 'that never come to rest'}. The states are too many to rule those out. Check a smaller model too.`,
    takesTick: true,
  },
  interrupted: { note: () => l10n.t('interrupted before it was known what this tests'), takesTick: true },
  openLivingKeys: {
    note: () => l10n.t('judged only after the keys have expired'),
    warning: (_, property) =>
      `${property} may hold only because keys expire, whatever they hold when the runs end. To judge their values, give the store \`expires: false\`. To say that a key is gone, write \`!('key' in values)\`.`,
    takesTick: true,
  },
  noStaleRead: {
    note: () => l10n.t('no stale read could violate it'),
    warning: (_, property) =>
      `With these clients, even a store that forgets every write satisfies ${property}. Let a client read after a write, and read again.`,
    takesTick: true,
  },
  noOperation: {
    note: () => l10n.t('no operation has a result'),
    warning: (_, property) =>
      `${property} judges the results of operations, and no run has one. Record each operation with \`invoke\` and \`respond\`, and check that a client gets its answer.`,
    takesTick: true,
  },
  unansweredOperation: { note: ({ name }) => l10n.t('“{0}” never has a result', name) },
  noViolation: {
    note: () => l10n.t('the monitor cannot fail'),
    warning: (_, property) =>
      `The monitor of ${property} has no state with the tag \`violation\`. Add \`tags: 'violation'\` to its bad state.`,
    takesTick: true,
  },
  noQuiescence: {
    note: () => l10n.t('no state is quiescent'),
    warning: (_, property) =>
      `${property} is about states in which nothing can happen, and a timer or an input is always possible. To say what must come about, use \`stabilizes\`.`,
    takesTick: true,
  },
  restlessTimer: { note: ({ name }) => l10n.t('not judged while the timer “{0}” repeats', name) },
  timelock: {
    note: () => l10n.t('time stops in some runs'),
    warning: () =>
      'Steps that take no time repeat for ever, so time stops for all nodes, and what is due later is not checked. Give one of these steps a delay, or make `delta` larger than 0.',
    takesTick: true,
  },
  restless: {
    note: () => l10n.t('some runs never come to rest'),
    warning: (_, property) =>
      `In some runs the protocol never comes to rest, and ${property} stays false for ever. It judges only states in which nothing can happen. To see such a run, use \`alwaysPossible\`.`,
    takesTick: true,
  },
  ignoredResult: {
    note: ({ method }) => l10n.t('the callback of “{0}” has no effect', method),
    warning: ({ method }, property) =>
      `In ${property}, ${method === 'forEach' ? '`forEach` ignores what its callback returns' : `the callback of \`${method}\` returns a list, which counts as true even if it is empty`}. Use \`every\` or \`some\` there.`,
    takesTick: true,
  },
  unknownKey: { note: ({ name }) => l10n.t('no context has “{0}”', name), takesTick: true },
  unknownField: {
    note: ({ name }) => l10n.t('there is no field “{0}”', name),
    warning: ({ name }) =>
      `\`${name}\` is always \`undefined\`. ${name.startsWith('event.') ? 'No message or input has it.' : 'A node has its data in `context`, and its state in `value` and `matches`.'}`,
    takesTick: true,
  },
  unknownValue: { note: ({ name }) => l10n.t('nothing has the value “{0}”', name), takesTick: true },
  transientState: {
    note: ({ name }) => l10n.t('“{0}” is always left at once', name),
    warning: ({ name }) =>
      `A property sees a node only between steps, and \`${name}\` is always left in the step in which it is entered. Ask for the next state, or give this one a delay.`,
    takesTick: true,
  },
  trueInPrefix: {
    note: () => l10n.t('already true in the given steps'),
    warning: (_, property) =>
      `${property} has come true in the steps of \`from\`, so it demands nothing later. Use \`leadsTo\` or \`stabilizes\`.`,
    takesTick: true,
  },
  trueAtStart: {
    note: () => l10n.t('true from the start'),
    warning: (_, property) =>
      `${property} is true in the initial state, so it demands nothing later. Use \`leadsTo\` or \`stabilizes\`.`,
    takesTick: true,
  },
  unseenObservation: { note: ({ name }) => l10n.t('“{0}” is never observed', name), takesTick: true },
  unenteredState: { note: ({ name }) => l10n.t('“{0}” is never entered', name), takesTick: true },
  unchangedKey: { note: ({ name }) => l10n.t('“{0}” never changes', name), takesTick: true },
  almostSure: { note: () => l10n.t('with probability 1') },
  orderedStarts: {
    note: () => l10n.t('the nodes start at once, in one order'),
    warning: () =>
      'Several nodes emit as they start. All starts are in the initial state, so no other order is tried. Begin with a state that waits, as in `after: { 0: ... }`.',
    takesTick: true,
  },
  idleObserver: { note: () => l10n.t('its machine never changes'), takesTick: true },
  repeatedOperation: { note: () => l10n.t('a retry counts as a new operation') },
  atomicEffects: { note: () => l10n.t('no crash between a write and a side effect') },
  unknownTimer: { note: ({ name }) => l10n.t('no timer has the name “{0}”', name) },
  noDuplicateStep: {
    note: () => l10n.t('every copy is a “deliver”'),
    warning: (_, property) =>
      `${property} asks for the action \`duplicate\`. With \`duplication: 'unbounded'\`, every arrival is a \`deliver\`. Give \`duplication\` a \`max\`.`,
    takesTick: true,
  },
  remembers: {
    note: () => l10n.t('changes a variable that all runs share'),
    warning: (_, property) =>
      `${property} changes something outside of itself. A check calls it for the states of all runs, in no order. Keep the history in a node's context, or in a monitor.`,
    takesTick: true,
  },
  acceptedEnds: { note: ({ states }) => l10n.t('may stay for ever in {0}', cited(states)) },
  acceptedUnreachable: { note: ({ states }) => l10n.t('need not enter {0}', cited(states)) },
  childStates: { note: ({ names }) => l10n.t('states of the child {0} not checked', cited(names)) },
  bypassedInitial: { note: ({ states }) => l10n.t('never seen in the initial {0}', cited(states)) },
  excusedRun: {
    note({ threw, returned }) {
      if (threw) return l10n.t('when runs overlap, one throws “{0}”', threw)
      return returned ? l10n.t('when runs overlap, one returns “{0}”', returned) : l10n.t('a run may give up')
    },
  },
  acceptedErrors: { note: ({ messages }) => l10n.t('may fail with {0}', cited(messages)) },

  // Code that never ran.
  loneRole: { note: ({ role }) => l10n.t('no message to or from {0}', role), takesTick: true },
  lostMessage: { note: ({ name }) => l10n.t('“{0}” never reaches a machine that takes it', name) },
  idleNode: { note: ({ name }) => l10n.t('{0} never runs its machine', name) },
  silentActor: { note: ({ name }) => l10n.t('“{0}” never sends anything', name) },
  unknownActor: { note: ({ name }) => l10n.t('no actor is named “{0}”', name) },
  oneError: {
    note: ({ name }) => l10n.t('“{0}” has only a made-up error', name),
    warning: ({ name }) =>
      `The promise \`${name}\` only rejects with a made-up \`Error\`, and a guarded \`onError\` is never taken. List the errors that matter in its \`rejects\`.`,
  },
  freshContext: {
    note: ({ name }) => l10n.t('each “{0}” starts with a fresh context', name),
    warning: ({ name }) =>
      `\`${name}\` changes its context in place. In XState, the next actor of that machine starts with the changed object, but in a check it does not. Make \`context\` a function, or use \`assign\`.`,
  },
  typeError: { note: () => l10n.t('the property has a type error'), takesTick: true },
  idleInput: { note: ({ name }) => l10n.t('the input “{0}” never happens', name), takesTick: true },
  refusedInput: { note: ({ name }) => l10n.t('a guard always refuses the input “{0}”', name) },
  idleTimer: {
    note: ({ name, isRetry }) =>
      isRetry ? l10n.t('the timer “{0}” never retries', name) : l10n.t('the timer “{0}” has no effect', name),
    warning: ({ name, isRetry }) =>
      isRetry
        ? `The timer “${name}” targets its own state, which runs neither \`entry\` nor \`invoke\` again. To retry, add \`reenter: true\`. Otherwise, remove the target.`
        : `The timer “${name}” fires, but never changes or sends anything. To retry, send in \`entry\`, and target the state with \`reenter: true\`.`,
    takesTick: true,
  },
  unrunCode: {
    note: ({ place, isOpen }) => (isOpen ? l10n.t('{0} was not seen to run', place) : l10n.t('{0} never ran', place)),
    warning: ({ place, returned }, property) =>
      `${returned ? `Every run returned \`${returned}\`. ` : ''}${place} may write what ${property} reads, and did not run. Is a row, an input or a failure missing, or does the code throw before it?`,
    takesTick: true,
  },
  idleRetry: {
    note: ({ place }) => l10n.t('no retry after {0}', place),
    warning: ({ place }) =>
      `The \`catch\` at ${place} gets errors, but none leads to a retry. A failed call has the \`code\` \`'ETIMEDOUT'\`, and no \`status\`. Retry that too, or translate it in the service's \`client\`.`,
    takesTick: true,
  },
  idleHandler: {
    note: ({ roles }) => l10n.t('{0} never made a call', roles.join(', ')),
    warning: ({ roles, text }) =>
      `The handler of ${listed(roles)} never waited for a call. ${text ? `Every run ${text} before that.` : 'If nothing starts it, give it `{ atStart: true }`, or declare `inputs`.'}`,
    takesTick: true,
  },
  unorderedNodes: { note: () => l10n.t('real time counts only within a process') },
  throwingHandler: { note: ({ role }) => l10n.t('{0} throws in every run', role) },

  // The environment, and what stands in for it.
  hiddenError: { note: ({ role }) => l10n.t('{0} stops with an error in some runs', role) },
  idleConnections: { note: () => l10n.t('no message uses a connection') },
  prefix: { note: ({ steps }) => l10n.t('only from step {0} of the given run', String(steps)) },
  noNewStorage: { note: () => l10n.t('no node gets new storage') },
  idleDrift: { note: () => l10n.t('no clock drifts from another') },
  overlongDelay: { note: ({ name }) => l10n.t('the delay “{0}” overflows in setTimeout', name) },
  lostParts: {
    note: () => l10n.t('a collection keeps only its items'),
    warning: ({ text }) => `A value in a state ${text}.`,
    takesTick: true,
  },
  fixedRandom: { note: ({ role }) => l10n.t('all random numbers of {0} are equal', role) },
  lastingCounter: { note: ({ name }) => l10n.t('no crash resets “{0}”', name) },
  sharedVariable: {
    note: ({ name }) => l10n.t('all runs share one “{0}”', name),
    warning: ({ name }) =>
      `Steps change and read \`${name}\`, which is no part of a state, so each run sees what the search wrote in other runs. Unless it only caches a pure function, keep it in a context, or in a node of its own.`,
  },
  unknownColumn: {
    note: ({ name, isMisused }) =>
      isMisused ? l10n.t('a statement may misuse the column “{0}”', name) : l10n.t('no row has the column “{0}”', name),
    takesTick: true,
  },
  listAsInput: {
    note: ({ role }) => l10n.t('the only input of {0} is a list', role),
    warning: ({ role }) =>
      `\`oneOf\` has got one list, which is the only input of ${role}. To start with any of its items, write \`oneOf(...list)\`. If the list is the input, leave out \`oneOf\`.`,
    takesTick: true,
  },
  endlessCall: { note: ({ role }) => l10n.t('after a loss, a call of {0} waits for ever', role) },
  unconnectedService: { note: ({ role }) => l10n.t('{0} notices no crash without connections', role) },
  ignoredInput: { note: ({ role }) => l10n.t('{0} ignores its input', role) },
  otherClient: { note: ({ name }) => l10n.t('a handler keeps the client of another “{0}”', name) },
  filledHoles: { note: () => l10n.t('holes in arrays count as items') },
  partialIsolation: { note: ({ name }) => l10n.t('an isolated node still reaches {0}', name) },
  idlePartition: {
    note: () => l10n.t('no partition stops a message'),
    warning: () =>
      'No partition cuts a link that a message takes. Partitions separate the `nodes` from each other; to cut one node off from all others, name only that one.',
  },

  // Only stored reports have these. They carry their phrases, which still need translations.
  slowFailures: { note: ({ role }) => l10n.t('no call of {0} fails at once', role) },
  earlyStart: { note: ({ role, name }) => l10n.t('{0} never starts after a restart of {1}', role, name) },
  undeclaredColumn: { note: ({ name }) => l10n.t('the column “{0}” is not declared', name) },
  earlyClocks: { note: () => l10n.t('clocks are good from the start') },
  blockedLinks: { note: () => l10n.t('a kept message blocks its link') },
  noMessage: { note: () => l10n.t('no message is ever sent') },
  throwingInput: { note: ({ name }) => l10n.t('an input “{0}” always throws before its first call', name) },
  unenteredStates: { note: ({ roles }) => l10n.t('most states of {0} never entered', roles.join(', ')) },
  overlappingStarts: { note: () => l10n.t('the first operations always overlap') },
  looserCondition: { note: () => l10n.t('a condition was true only in a looser model') },
  noObservation: { note: () => l10n.t('nothing was observed') },
  noRead: { note: () => l10n.t('no operation reads') },
  noReadingWriter: { note: () => l10n.t('no process both writes and reads'), takesTick: true },
}

export const rowOf = ({ kind }: Assumption): Assumed<Assumption> => caveats[kind]

const notedAs = ({ kind }: Untested): Noted<Untested> => caveats[kind]

/** @param property its name in quotes */
export const warningOf = (untested: Untested, property: string): string | undefined =>
  notedAs(untested).warning?.(untested, property)

/** The fields in which a verdict has its reasons. It carries their phrases, so that a view needs no table of them. */
export function untestedFields(untested: readonly Untested[]): {
  untested: readonly Untested[]
  notes: Note[]
  mayBeVacuous?: true
} {
  const notes = untested.flatMap((each) => [
    notedAs(each).note(each),
    ...('meant' in each && each.meant ? [l10n.t('did you mean “{0}”?', each.meant)] : []),
  ])
  return { untested, notes, ...(untested.some((each) => notedAs(each).takesTick) && { mayBeVacuous: true }) }
}
