/** The one table that words assumptions. */
import { listed, number, plural, pluralOf } from '../text/amounts.js'
import { type Assumption, type AssumptionOf, isFault } from './kinds.js'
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
} from './phrases.js'

interface Wording<Of> {
  text(assumption: Of): string
  /** The phrase on the line of a verdict. Only sizes, faults and bounds have one: the rest is under *Details*. */
  brief?(assumption: Of, all: readonly Assumption[]): string | false
  /** True if only a search finds out that it applies. A report that rests on several searches needs those of all. */
  readonly isFound?: true
  /** True if it replaces the application around a machine, which it does in a simulation, too. */
  readonly isStandIn?: true
}

const oneAtATime = 'both ends learn of a break or crash before the next connection opens'
const overlapping = 'the next connection may open before an end has learnt of a break or crash'
const overlapTexts = {
  irrelevant: oneAtATime,
  none: `${oneAtATime} (real sockets need not: see \`overlap\`)`,
  all: overlapping,
  'not of services': `${overlapping}, unless one end is a service`,
}

const probed = '(tested on samples, not proved)'

/** In the order of a report: the nodes, then the most surprising. */
export const wordings: { readonly [Kind in Assumption['kind']]: Wording<AssumptionOf<Kind>> } = {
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
  reusedIds: {
    isFound: true,
    text: ({ role }) =>
      `nothing depends on an id that ${role} has dropped, so it gets that id again, whatever its order (tested on samples, not proved)`,
  },
  dependsOnIds: {
    isFound: true,
    text: ({ role }) => `"${role}" depends on the values of ids, so no \`holds\` that it affects rests on reused ones`,
  },
  noBrowser: {
    isFound: true,
    isStandIn: true,
    text: ({ names }) =>
      `imported code tests for ${quoted(names)}, and loads as on a server (to check its branch for a browser, write ` +
      `Object.assign(globalThis, { ${names.map((name) => `${name}: ${name === 'window' ? 'globalThis' : '...'}`).join(', ')} }) above the import)`,
  },
  missingModules: {
    isFound: true,
    isStandIn: true,
    text: ({ names }) => `no step depends on what top-level code got from ${quoted(names)}, which did not load`,
  },
  replacedModules: {
    isFound: true,
    isStandIn: true,
    text: ({ names }) => `the notebook replaces ${quoted(names)}`,
  },
  idCounters: {
    isFound: true,
    isStandIn: true,
    text: ({ role, names }) =>
      `each ${role} has its own ${quoted(names)}, which only its steps count up and no crash resets`,
  },
  browserStorage: {
    isFound: true,
    isStandIn: true,
    text: ({ role }) =>
      `the browser storage of each ${role} is that of a first visit, and skipped actions and actors do not change it`,
  },
  blankPage: {
    isFound: true,
    isStandIn: true,
    text: ({ role, names }) => `${role} sees ${quoted(names)} of a blank page that never changes`,
  },
  loadedInBlankPage: {
    isFound: true,
    isStandIn: true,
    text: ({ names }) => `top-level code saw ${quoted(names)} of a blank page`,
  },
  absentActors: {
    isFound: true,
    isStandIn: true,
    text: ({ role, names }) =>
      `nothing outside the model registers ${quoted(names)}, which system.get in ${role} did not find (see the option \`system\`)`,
  },
  separateClones: {
    isFound: true,
    isStandIn: true,
    text: ({ role }) =>
      `equal objects that structuredClone copies in ${role} are not one object (tested on samples, not proved)`,
  },
  separateOutcomes: {
    isFound: true,
    isStandIn: true,
    text: ({ role }) => `each object that an actor gives ${role} is new, as if parsed from JSON`,
  },
  laterEvents: {
    isFound: true,
    isStandIn: true,
    text: ({ role, names }) => `skipped actions of ${role} send ${quoted(names)} only as its inputs do`,
  },
  skippedChanges: {
    isFound: true,
    isStandIn: true,
    text: ({ role, names }) => `nothing reads what skipped actions of ${role} would change in ${quoted(names)}`,
  },
  actorBodies: {
    isFound: true,
    text: ({ role, names, behaviour }) =>
      `${names.length > 1 ? 'each of ' : ''}${quoted(names)} (${role}) ${behaviourText(behaviour)}${paceText(behaviour)} (its body is not run)`,
  },
  skippedActions: {
    isFound: true,
    text: ({ role, names }) =>
      names.length > 1
        ? `the actions ${quoted(names)} of ${role} are recorded and not run (errors after their first effect are not seen)`
        : `the action ${quoted(names)} of ${role} is recorded and not run (errors after its first effect are not seen)`,
  },
  reliableCalls: {
    isFound: true,
    text: ({ role }) =>
      `a call of ${role} rejects only if its method throws or a connection breaks (it has no \`failures\` or \`timeoutMs\`)`,
  },
  separatedObjects: {
    isFound: true,
    text: ({ role, names }) =>
      `an object that ${role} stores twice in ${quoted(names)} is two objects in the next call (store it once, and refer to it by an id)`,
  },
  returnedState: {
    isFound: true,
    text: ({ role, names }) =>
      `what ${quoted(names)} of ${role} returns is only a result, and not its new state (change the state in place)`,
  },
  fixedGetters: {
    isFound: true,
    isStandIn: true,
    text: ({ role, names }) =>
      `the getter ${quoted(names)} of ${role} keeps its first value when the data changes in place (compute it with a function)`,
  },
  plainCollections: {
    isFound: true,
    isStandIn: true,
    text: ({ role }) =>
      `in a call of ${role}, an array, a Set or a Map loses its class and its properties (pass an object for both)`,
  },
  lateChanges: {
    isFound: true,
    isStandIn: true,
    text: ({ role }) =>
      `what a method of ${role} changes after an \`await\`, in a \`then\` or in a tick is lost (change the state before it returns)`,
  },
  sharedInstances: {
    isFound: true,
    text: ({ role, names }) =>
      `${role} does not compare by identity the instances of ${quoted(names)} that a service gives it (a network would copy them)`,
  },
  timedWaits: {
    isFound: true,
    text: ({ role, names }) =>
      `a call of ${quoted(names)} that waits at ${role} is tried again after other calls, and not when time passes (wake it with \`setTimer\`)`,
  },
  missingGlobals: {
    isFound: true,
    text: ({ role, names }) => `${role} would do the same if ${quoted(names)} were defined (add what is missing)`,
  },
  replacedSender: {
    isFound: true,
    text: ({ role, names }) =>
      `${role} does not need the field \`from\` of ${quoted(names)}, where it gets the id of the emitting node (give the field another name)`,
  },
  overlappingRounds: {
    isFound: true,
    text: ({ role }) =>
      `while two rounds of ${role} have left calls or sleeps open, \`repeatMs\` waits for the later one`,
  },
  ignoredSettings: {
    isFound: true,
    text: ({ role, names }) => `the database connections of ${role} work as they would without ${quoted(names)}`,
  },
  separatePools: {
    isFound: true,
    text: ({ role }) =>
      `a pool of ${role} has no limit across runs: no run waits for a connection that another one holds`,
  },
  separateSubqueries: {
    isFound: true,
    text: ({ role }) => `in ${role}, a subquery that locks or writes runs once and in full, whatever the query plan`,
  },
  sortedRows: {
    isFound: true,
    text: ({ role, names }) =>
      `where no order is asked for, the rows of ${quoted(names)} of ${role} come in the order of their ids`,
  },
  unwatchedState: {
    isFound: true,
    text: ({ role, names }) => `no state that is kept in ${quoted(names)} affects ${role}`,
  },
  ormTimeouts: {
    isFound: true,
    text: ({ role, names }) => `no timeout of ${quoted(names)} expires in ${role} (it has no \`timeoutMs\`)`,
  },
  summarizedResults: {
    isFound: true,
    text: ({ role, names }) =>
      `nothing depends on the inside of ${quoted(names)} in a result or an error of ${role}, which a state cannot hold`,
  },
  optionalColumns: {
    isFound: true,
    text: ({ role, names }) =>
      `${role} has ${quoted(names)}, which a statement names before any row has it (declare the option \`columns\`)`,
  },
  mixedColumns: {
    isFound: true,
    text: ({ role, names }) =>
      `${role} keeps values of several types in ${quoted(names)}, as in a JSON column (declare the option \`columns\`)`,
  },
  richColumns: {
    isFound: true,
    text: ({ role, names }) =>
      `${role} returns the dates and sets inside ${quoted(names)} as they were written, unlike a JSON column (declare the option \`columns\`)`,
  },
  queueDuplicates: {
    isFound: true,
    text: ({ role, max }) =>
      `${role} ${max ? `at most ${timesText(max)}` : 'never'} delivers a message that is hidden or deleted (raise its option \`duplicates\`)`,
  },
  emptyPolls: {
    isFound: true,
    text: ({ role, max }) =>
      `a poll of ${role} ${max ? `at most ${timesText(max)} in a row` : 'never'} misses a visible message (raise its option \`emptyPolls\`)`,
  },
  durableStore: {
    text: ({ role }) => `a crash of ${role} loses no write that it has acknowledged`,
  },
  orderedCalls: {
    isFound: true,
    text: ({ role, names }) => `overlapping calls of ${role} reach ${listed(names)} in order (one connection, no pool)`,
  },
  restartedTimeouts: {
    isFound: true,
    text: ({ role }) => `after a restart of ${role}, a timeout ends at once or starts over`,
  },
  sampledLifetimes: {
    isFound: true,
    text: ({ role }) => `a key of ${role} whose TTL is read has all of its time left, or none`,
  },
  replyOrder: {
    isFound: true,
    text: ({ role, names }) =>
      `${role} answers ${quoted(names)} in one page, and the order of the items does not matter`,
  },
  expiredReceipts: {
    isFound: true,
    text: ({ role }) => `if a node receives a message of ${role} again, its delayed \`ack\` has no effect`,
  },
  extraAborts: {
    isFound: true,
    text: ({ role }) => `serializable transactions of ${role} may fail more often than in PostgreSQL`,
  },
  undeclaredDelay: {
    text: ({ role, name }) => `the delay "${name}" of ${role} is not declared, so it is 0 ms`,
  },
  ids: {
    isFound: true,
    text: ({ role }) =>
      `${role} gets one fixed sequence of ids, so other values and other orders of them are not tried`,
  },
  random: {
    isFound: true,
    isStandIn: true,
    text: ({ role, values }) =>
      `Math.random() in ${role} returns ${values === 'distinct' ? 'one fixed sequence of distinct numbers, so other orders of them are not tried' : values.join(' or ')}`,
  },
  randomBytes: {
    isFound: true,
    text: ({ role }) =>
      `randomBytes() and randomInt() in ${role} return one fixed sequence, so other values are not tried (list some in \`random\`)`,
  },
  fixedDate: {
    isFound: true,
    isStandIn: true,
    text: ({ role, now }) => `Date.now() in ${role} always returns ${now}`,
  },
  startDate: {
    isFound: true,
    text: ({ start }) => `clocks start at ${new Date(start).toISOString()}`,
  },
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
  initially: {
    text: () => 'only initial states that `initially` allows',
    brief: () => 'only some starts',
  },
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
    brief: ({ max, nodes, restart }) => `${upTo(max, 'crash')}${briefTargets(nodes)}${restart ? '' : ' for good'}`,
  },
  unboundedCrashes: { text: unboundedCrashesText, brief: unboundedCrashesText },
  failedCalls: {
    text: ({ role, max }) => `${atMost(max, 'failed call')} per ${role}`,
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
  finerTick: {
    text: ({ tick }) => `also searched in ticks of ${tick} ms`,
  },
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
      `${timing.partial ? 'asynchronous until the network stabilises, then' : 'synchronous:'} messages within ${timing.delta} ms${timing.drift ? '' : ', clocks exact'}${clocksText(timing)} (in ticks of ${timing.tick} ms)`,
    brief: (timing) => `${timing.partial ? 'eventually ' : ''}delays ≤ ${timing.delta} ms${clockBoundsText(timing)}`,
  },
  probedDate: {
    isFound: true,
    text: ({ horizon }) =>
      `the date makes no difference${horizon === undefined ? '' : `, nor does the age of times older than ${horizon} ms`} ${probed}`,
  },
  reusedCalls: {
    isFound: true,
    text: () =>
      'code reads `$call` only by name, so a number that nothing carries is used again, and strong fairness takes such calls as equal',
  },
  wholeTicks: {
    isFound: true,
    text: () => 'a finer tick opens no trap, and no way out of one',
  },
  probedGrowth: {
    isFound: true,
    text: ({ keys, apart, period }) =>
      `${period ? `adding multiples of ${period} to` : 'the size of'} ${listed(keys)} makes no difference ${probed}${apart === undefined ? '' : `, but no two of them are more than ${apart} apart`}`,
  },
  initialInputs: { text: ({ role, count }) => `each ${role} starts with any of ${count} inputs` },
  losesMessages: {
    text: () =>
      'any message to a crashed node may be lost while it is down (`faults.crash.losesMessages`), which does not count as a loss of the network',
  },
  midStep: {
    text: () =>
      'a crash may come in the middle of a step: before any of its messages, and between its saves of durable keys',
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
  messagesStay: {
    text: () => 'a delivered message stays in `messages`, because it may arrive again',
  },
  unhandledKept: { text: () => 'a message waits until its receiver handles it' },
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
  asynchronous: {
    text: () => 'asynchronous: a timer may fire and a message may arrive at any moment',
  },
  equalObjects: {
    isFound: true,
    text: ({ role }) => `${role} does not compare equal objects by identity (tried in many combinations, not in all)`,
  },
  impossibleFault: {
    text: ({ fault, shape, reason }) =>
      `${faultNames[fault]}${shape ? ` (${shape})` : ''} is declared but can never happen (${reason})`,
  },
  roundedTimes: {
    isFound: true,
    text: () => 'times are rounded outward, which can only add runs',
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
}

export const wordingOf = ({ kind }: Assumption): Wording<Assumption> => wordings[kind]

export const assumptionText = (assumption: Assumption): string => wordingOf(assumption).text(assumption)
