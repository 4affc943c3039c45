/** What a verdict assumes, as records, and the one table that words them. Plain JSON. */
import { listed, number, percent, plural, pluralOf } from './text/amounts.js'

/** A fault that the protocol declares, but that can never happen. So no verdict says that the protocol survives it. */
export interface ImpossibleFault {
  /** Name of the option that declares the fault. */
  readonly fault:
    | 'loss'
    | 'duplication'
    | 'crash'
    | 'midStep'
    | 'losesMessages'
    | 'breaks'
    | 'partition'
    | 'storage'
    | 'torn'
    | 'byzantine'
    | 'clockSkew'
    | 'join'
    | 'leave'
    | 'capacity'
  /** Shape of a partition. Its other shapes may be possible. */
  readonly shape?: string
  /** A phrase such as "no message is ever in flight". */
  readonly reason: string
}

/**
 * One assumption of a verdict: a part of the declared model, or something that the check replaced, skipped or sampled.
 * Later releases may add kinds. `nodes` are the roles and nodes that a fault may hit; without it, all.
 */
export type Assumption =
  // The declared model.
  | { kind: 'nodes'; counts: Record<string, number> }
  | { kind: 'initialInputs'; role: string; count: number }
  | { kind: 'initially' }
  | { kind: 'order'; fifo: boolean }
  | { kind: 'links'; links: readonly { from?: string; to?: string; both?: boolean }[] }
  | { kind: 'unhandledKept' }
  | { kind: 'messagesStay' }
  | { kind: 'asynchronous' }
  | {
      kind: 'timing'
      partial: boolean
      delta: number
      tick: number
      drift: number
      faultyClocks?: { nodes: readonly string[]; drift: number }
      skew?: number
      horizon?: number
    }
  | { kind: 'inputs'; role: string; type: string; events: string[]; max: number | 'unbounded'; conditional: boolean }
  | { kind: 'timerBudget'; name: string; max: number; stopsTime: boolean }
  | { kind: 'fairness'; level: 'weak' | 'strong' | 'none'; actions: string[] }
  | { kind: 'finiteRejections' }
  | { kind: 'within' }
  | { kind: 'bounds'; names: string[] }
  // Faults.
  | { kind: 'noFault'; fault: 'loss' | 'duplicate' | 'crash' | 'partition' }
  | { kind: 'messageFault'; fault: 'loss' | 'duplicate'; max: number | 'unbounded' }
  | { kind: 'crash'; max: number; nodes?: readonly string[]; restart: boolean }
  | { kind: 'unboundedCrashes'; nodes?: readonly string[]; restart: boolean }
  | { kind: 'failedCalls'; role: string; max: number | 'unbounded' }
  | { kind: 'maxDown'; max: number }
  | { kind: 'connections'; between?: readonly (readonly [string, string])[] }
  | { kind: 'breaks'; max: number | 'unbounded' }
  | { kind: 'heldMessages'; until: 'restart' | 'heal'; mayBeLost: boolean }
  | { kind: 'losesMessages' }
  | { kind: 'midStep' }
  | { kind: 'wholeSteps' }
  | { kind: 'durable'; role: string; keys: readonly string[] }
  | { kind: 'durableStore'; role: string }
  | { kind: 'explicitSync'; nodes?: readonly string[]; torn: boolean }
  | { kind: 'partition'; max: number; nodes?: readonly string[]; shapes: string[] }
  | { kind: 'byzantine'; nodes: readonly string[]; types: string[]; max?: number }
  | { kind: 'absent'; nodes: readonly string[] }
  | { kind: 'membership'; change: 'join' | 'leave'; max: number; nodes?: readonly string[] }
  | { kind: 'newStorage' }
  | ({ kind: 'impossibleFault' } & ImpossibleFault)
  // What the check replaced or skipped.
  | { kind: 'ids'; role: string }
  | { kind: 'reusedIds'; role: string }
  /** `role`: the name of a property, or a condition such as `within`. */
  | { kind: 'dependsOnIds'; role: string }
  | { kind: 'randomBytes'; role: string }
  | { kind: 'random'; role: string; values: 'distinct' | readonly number[] }
  | { kind: 'equalObjects'; role: string }
  | { kind: 'fixedDate'; role: string; now: number }
  | { kind: 'startDate'; start: number }
  | { kind: 'skippedActions'; role: string; names: string[] }
  | { kind: 'actorBodies'; role: string; names: string[]; behaviour: ActorBehaviour }
  | { kind: 'laterEvents'; role: string; names: string[] }
  | { kind: 'idCounters'; role: string; names: string[] }
  | { kind: 'browserStorage'; role: string }
  | { kind: 'blankPage'; role: string; names: string[] }
  | { kind: 'loadedInBlankPage'; names: string[] }
  | { kind: 'noBrowser'; names: string[] }
  | { kind: 'missingModules'; names: string[] }
  | { kind: 'replacedModules'; names: string[] }
  | { kind: 'reliableCalls'; role: string }
  | { kind: 'unwatchedState'; role: string; names: string[] }
  | { kind: 'orderedCalls'; role: string; names: string[] }
  | { kind: 'restartedTimeouts'; role: string }
  | { kind: 'expiredReceipts'; role: string }
  | { kind: 'extraAborts'; role: string }
  | { kind: 'queueDuplicates'; role: string; max: number }
  | { kind: 'emptyPolls'; role: string; max: number }
  | { kind: 'optionalColumns'; role: string; names: string[] }
  | { kind: 'outsideActors'; role: string; names: string[] }
  | { kind: 'absentActors'; role: string; names: string[] }
  | { kind: 'separateClones'; role: string }
  | { kind: 'separateOutcomes'; role: string }
  | { kind: 'outsideParent'; role: string }
  | { kind: 'undeclaredDelay'; role: string; name: string }
  | { kind: 'childBound' }
  // How it searched.
  | { kind: 'sampledReruns'; after: number }
  | { kind: 'pureCallbacks' }
  | { kind: 'partialErrorSearch'; states: number }
  | { kind: 'roundedTimes' }
  | { kind: 'probedTick'; tick: number }
  | { kind: 'messageBound'; properties: string[]; notTried?: AnyMessagesObstacle }
  | { kind: 'partlyJudgedBorder'; properties: string[] }
  | { kind: 'probedDate'; horizon?: number }
  | { kind: 'probedGrowth'; keys: readonly string[]; apart?: number; period?: number }
  | { kind: 'finerTick'; tick: number }
  | { kind: 'ordersKept'; place?: string; tooMany?: boolean }
  | { kind: 'datesKept' }
  | { kind: 'wholeTicks' }
  | { kind: 'reusedCalls' }
  // The setting of a run that no check has found, such as a simulated world.
  | { kind: 'setting'; text: string }

/** Why a check did not try to prove a property with any number of messages. */
export type AnyMessagesObstacle =
  | 'fifo'
  | 'timing'
  | 'capacity'
  | 'growing'
  | 'calls'
  | 'depth'
  | 'inFlight'
  | 'property'

/** What stands in for the body of an actor. `timed`: its `takes` applies. */
export type ActorBehaviour = { timed: boolean } & (
  | { as: 'call'; callee?: string }
  | { as: 'promise'; resolves: ActorOutcome; rejects: ActorOutcome; hangs: boolean }
  | { as: 'source'; sends: boolean; max?: number; listens: boolean; completes: boolean; fails: boolean }
)

export type ActorOutcome = 'never' | 'declared' | 'default'

export type AssumptionOf<Kind extends Assumption['kind']> = Extract<Assumption, { kind: Kind }>

interface Wording<Of> {
  text(assumption: Of): string
  /** The phrase in a one-line summary, if it is not `text`. `false` leaves out what restricts no run. */
  brief?(assumption: Of, all: readonly Assumption[]): string | false
  /** True if only a search finds out that it applies. A report that rests on several searches needs those of all. */
  readonly isFound?: true
  /** True if it replaces the application around a machine, which it does in a simulation, too. */
  readonly isStandIn?: true
}

/** In the order of a summary: the most surprising first, because the end of the line may be cut. */
const wordings: { readonly [Kind in Assumption['kind']]: Wording<AssumptionOf<Kind>> } = {
  nodes: {
    text: ({ counts }) => rolesText(counts),
    brief: ({ counts }) => {
      const all = Object.values(counts)
      return all.length > 2 ? `${all.reduce((sum, count) => sum + count)} nodes` : rolesText(counts)
    },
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
    brief: () => 'old ids do not matter',
  },
  dependsOnIds: {
    isFound: true,
    text: ({ role }) => `"${role}" depends on the values of ids, so no \`holds\` that it affects rests on reused ones`,
    brief: () => false,
  },
  noBrowser: {
    isFound: true,
    isStandIn: true,
    text: ({ names }) =>
      `imported code tests for ${quoted(names)}, and loads as on a server (to check its branch for a browser, write ` +
      `Object.assign(globalThis, { ${names.map((name) => `${name}: ${name === 'window' ? 'globalThis' : '...'}`).join(', ')} }) above the import)`,
    brief: ({ names }) => `a server without ${quoted(names)}`,
  },
  missingModules: {
    isFound: true,
    isStandIn: true,
    text: ({ names }) => `no step depends on what top-level code got from ${quoted(names)}, which did not load`,
    brief: () => 'modules that did not load do not matter',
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
    brief: () => 'each node has its own id counter, never reset',
  },
  browserStorage: {
    isFound: true,
    isStandIn: true,
    text: ({ role }) =>
      `the browser storage of each ${role} is that of a first visit, and skipped actions and actors do not change it`,
    brief: () => 'browser storage as on a first visit',
  },
  blankPage: {
    isFound: true,
    isStandIn: true,
    text: ({ role, names }) => `${role} sees ${quoted(names)} of a blank page that never changes`,
    brief: () => 'a blank page',
  },
  loadedInBlankPage: {
    isFound: true,
    isStandIn: true,
    text: ({ names }) => `top-level code saw ${quoted(names)} of a blank page`,
    brief: () => 'a blank page',
  },
  absentActors: {
    isFound: true,
    isStandIn: true,
    text: ({ role, names }) =>
      `nothing outside the model registers ${quoted(names)}, which system.get in ${role} did not find (see the option \`system\`)`,
    brief: ({ names }) => `no actor ${quoted(names)} outside the model`,
  },
  separateClones: {
    isFound: true,
    isStandIn: true,
    text: ({ role }) =>
      `equal objects that structuredClone copies in ${role} are not one object (tested on samples, not proved)`,
    brief: () => 'cloned data shares no objects',
  },
  separateOutcomes: {
    isFound: true,
    isStandIn: true,
    text: ({ role }) => `each object that an actor gives ${role} is new, as if parsed from JSON`,
    brief: () => 'results of actors share no objects',
  },
  laterEvents: {
    isFound: true,
    isStandIn: true,
    text: ({ role, names }) => `skipped actions of ${role} send ${quoted(names)} only as its inputs do`,
    brief: () => false,
  },
  actorBodies: {
    isFound: true,
    text: ({ role, names, behaviour }) =>
      `${names.length > 1 ? 'each of ' : ''}${quoted(names)} (${role}) ${behaviourText(behaviour)}${paceText(behaviour)} (its body is not run)`,
    brief: ({ names }) => (names.length > 1 ? 'code of invoked actors not run' : `code of ${quoted(names)} not run`),
  },
  skippedActions: {
    isFound: true,
    text: ({ role, names }) =>
      names.length > 1
        ? `the actions ${quoted(names)} of ${role} are recorded and not run (errors after their first effect are not seen)`
        : `the action ${quoted(names)} of ${role} is recorded and not run (errors after its first effect are not seen)`,
    brief: ({ names }) => `${names.length > 1 ? 'actions with side effects' : quoted(names)} not run`,
  },
  reliableCalls: {
    isFound: true,
    text: ({ role }) =>
      `a call of ${role} rejects only if its method throws or a connection breaks (it has no \`failures\` or \`timeoutMs\`)`,
    brief: () => 'no failed calls',
  },
  unwatchedState: {
    isFound: true,
    text: ({ role, names }) => `no state that is kept in ${quoted(names)} affects ${role}`,
    brief: () => 'no hidden state',
  },
  optionalColumns: {
    isFound: true,
    text: ({ role, names }) =>
      `${role} has ${quoted(names)}, which a statement names before any row has it (declare the option \`columns\`)`,
    brief: ({ names }) => `${quoted(names)} assumed to exist`,
  },
  queueDuplicates: {
    isFound: true,
    text: ({ role, max }) =>
      `${role} ${max ? `at most ${timesText(max)}` : 'never'} delivers a message that is hidden or deleted (raise its option \`duplicates\`)`,
    brief: ({ role, max }) => `${max ? `≤ ${plural(max, 'duplicate')}` : 'no duplicates'} from ${role}`,
  },
  emptyPolls: {
    isFound: true,
    text: ({ role, max }) =>
      `a poll of ${role} ${max ? `at most ${timesText(max)} in a row` : 'never'} misses a visible message (raise its option \`emptyPolls\`)`,
    brief: ({ role, max }) =>
      max ? `≤ ${plural(max, 'poll')} in a row may miss a message` : `no poll of ${role} misses a message`,
  },
  durableStore: {
    text: ({ role }) => `a crash of ${role} loses no write that it has acknowledged`,
    brief: ({ role }) => `${role} loses no write`,
  },
  orderedCalls: {
    isFound: true,
    text: ({ role, names }) => `overlapping calls of ${role} reach ${listed(names)} in order (one connection, no pool)`,
    brief: () => 'no connection pool',
  },
  restartedTimeouts: {
    isFound: true,
    text: ({ role }) => `after a restart of ${role}, a timeout ends at once or starts over`,
    brief: () => 'timeouts reset by a restart',
  },
  expiredReceipts: {
    isFound: true,
    text: ({ role }) => `if a node receives a message of ${role} again, its delayed \`ack\` has no effect`,
    brief: () => false,
  },
  extraAborts: {
    isFound: true,
    text: ({ role }) => `serializable transactions of ${role} may fail more often than in PostgreSQL`,
    brief: () => 'extra serialization failures',
  },
  undeclaredDelay: {
    text: ({ role, name }) => `the delay "${name}" of ${role} is not declared, so it is 0 ms`,
    brief: ({ name }) => `undeclared delay "${name}" is 0 ms`,
  },
  ids: {
    isFound: true,
    text: ({ role }) =>
      `${role} gets one fixed sequence of ids, so other values and other orders of them are not tried`,
    brief: () => 'one fixed sequence of ids',
  },
  random: {
    isFound: true,
    isStandIn: true,
    text: ({ role, values }) =>
      `Math.random() in ${role} returns ${values === 'distinct' ? 'one fixed sequence of distinct numbers, so other orders of them are not tried' : values.join(' or ')}`,
    brief: () => 'fixed random numbers',
  },
  randomBytes: {
    isFound: true,
    text: ({ role }) =>
      `randomBytes() and randomInt() in ${role} return one fixed sequence, so other values are not tried (list some in \`random\`)`,
    brief: () => 'fixed random numbers',
  },
  fixedDate: {
    isFound: true,
    isStandIn: true,
    text: ({ role, now }) => `Date.now() in ${role} always returns ${now}`,
    brief: () => 'fixed date',
  },
  startDate: {
    isFound: true,
    text: ({ start }) => `clocks start at ${new Date(start).toISOString()}`,
    brief: () => 'fixed start date',
  },
  partialErrorSearch: {
    text: ({ states }) =>
      `no machine throws in the states that were not visited (the search ended after ${plural(states, 'state')}; declare \`noUnhandledError()\` to search all)`,
    brief: () => 'nothing throws later (the search ended at its goal)',
  },
  heldMessages: {
    text: ({ until }) =>
      until === 'restart'
        ? 'messages to a crashed node wait for its restart (the crash loses none without `faults.crash.losesMessages`)'
        : 'messages on a cut link wait until it heals (the partition loses none)',
    brief: ({ until, mayBeLost }) => !mayBeLost && `${until === 'restart' ? 'crashes' : 'partitions'} lose no messages`,
  },
  within: { text: () => 'only states that `within` allows', brief: () => false },
  messageBound: {
    text: ({ properties, notTried }) =>
      `no more messages in flight than \`within\` allows, for ${quoted(properties)} (a proof for any number ${attemptText(notTried)})`,
    brief: () => false,
  },
  partlyJudgedBorder: {
    text: ({ properties }) =>
      `${quoted(properties)} may be violated just beyond the bound (only some of the steps that leave it were tested)`,
    brief: () => false,
  },
  initially: {
    text: () => 'only initial states that `initially` allows',
    brief: () => 'only starts that `initially` allows',
  },
  links: { text: linksText, brief: () => 'messages only over the declared links' },
  messageFault: {
    text: ({ fault, max }) =>
      max === 'unbounded' ? `any number of ${pluralOf(fault)}` : `at most ${plural(max, fault)}`,
    brief: ({ fault, max }) => (max === 'unbounded' ? `any number of ${pluralOf(fault)}` : `≤ ${plural(max, fault)}`),
  },
  crash: { text: (crash) => `at most ${crashesText(crash)}`, brief: (crash) => `≤ ${crashesText(crash)}` },
  unboundedCrashes: {
    text: ({ nodes, restart }) => `any number of crashes${targets(nodes)}${restart ? '' : ', without restart'}`,
  },
  failedCalls: {
    text: ({ role, max }) =>
      `${max === 'unbounded' ? 'any number of failed calls' : `at most ${plural(max, 'failed call')}`} per ${role}`,
  },
  maxDown: { text: ({ max }) => `at most ${plural(max, 'node')} down at once` },
  breaks: {
    text: ({ max }) =>
      max === 'unbounded' ? 'any number of broken connections' : `at most ${plural(max, 'broken connection')}`,
  },
  connections: {
    text: ({ between }) =>
      `connections (${between?.map((pair) => pair.join(' ↔ ')).join(', ') ?? 'all nodes'}): both ends learn of a break or crash before the next connection opens`,
    brief: () => 'both ends notice a broken connection',
  },
  partition: { text: (cut) => `at most ${partitionsText(cut)}`, brief: (cut) => `≤ ${partitionsText(cut)}` },
  byzantine: {
    text: ({ nodes, types, max }) =>
      `byzantine: ${nodes.join(', ')} may send ${types.join(', ')} to anyone${max === undefined ? '' : `, at most ${plural(max, 'time')} in all`}`,
  },
  noFault: {
    text: ({ fault }) => `no ${pluralOf(fault)}`,
    brief: (_, all) => (all.some(isFault) ? 'no other faults' : 'no faults'),
  },
  fairness: {
    text: ({ level, actions }) => `${level === 'none' ? 'need not happen' : `${level}ly fair`}: ${actions.join(', ')}`,
    brief: ({ level }) => level !== 'none' && `${level} fairness`,
  },
  finerTick: {
    text: ({ tick }) => `also searched in ticks of ${tick} ms`,
    brief: ({ tick }) => `time in steps of ${tick} ms`,
  },
  probedTick: {
    isFound: true,
    text: ({ tick }) => `ticks finer than ${tick} ms add nothing (tested on samples, not proved)`,
    brief: () => false,
  },
  inputs: { text: inputsText },
  order: {
    text: ({ fifo }) => (fifo ? 'messages between two nodes stay in order' : 'messages may overtake each other'),
    brief: ({ fifo }) => fifo && 'messages stay in order',
  },
  timing: {
    text: (timing) =>
      `${timing.partial ? untilStable : 'synchronous:'} messages within ${timing.delta} ms${timing.drift ? '' : ', clocks exact'}${clocksText(timing)} (in ticks of ${timing.tick} ms)`,
    brief: (timing) =>
      `${timing.partial ? `${untilStable} messages within` : 'delays ≤'} ${timing.delta} ms${clocksText(timing)}`,
  },
  probedDate: {
    isFound: true,
    text: ({ horizon }) =>
      `the date makes no difference${horizon === undefined ? '' : `, nor does the age of times older than ${horizon} ms`} ${probed}`,
    brief: () => 'the date does not matter',
  },
  reusedCalls: {
    isFound: true,
    text: () =>
      'code reads `$call` only by name, so a number that nothing carries is used again, and strong fairness takes such calls as equal',
    brief: () => 'the numbers of finished calls do not matter',
  },
  wholeTicks: {
    isFound: true,
    text: () => 'a finer tick opens no trap, and no way out of one',
    brief: () => 'a finer `tick` changes nothing',
  },
  probedGrowth: {
    isFound: true,
    text: ({ keys, apart, period }) =>
      `${period ? `adding multiples of ${period} to` : 'the size of'} ${listed(keys)} makes no difference ${probed}${apart === undefined ? '' : `, but no two of them are more than ${apart} apart`}`,
    brief: ({ keys }) => `only differences in ${listed(keys)} matter`,
  },
  initialInputs: { text: ({ role, count }) => `each ${role} starts with any of ${count} inputs` },
  losesMessages: {
    text: () =>
      'any message to a crashed node may be lost while it is down (`faults.crash.losesMessages`), which does not count as a loss of the network',
    brief: () => 'crashes may lose messages',
  },
  midStep: {
    text: () =>
      'a crash may come in the middle of a step: before any of its messages, and between its saves of durable keys',
  },
  wholeSteps: {
    isFound: true,
    text: () => 'a crash comes between steps: a step sends all its messages or none, and completes all its syncs',
    brief: () => 'crashes only between steps',
  },
  durable: {
    text: ({ role, keys }) => `${quoted(keys)} of each ${role} ${keys.length === 1 ? 'survives' : 'survive'} a crash`,
  },
  absent: { text: ({ nodes }) => `${listed(nodes)} ${nodes.length === 1 ? 'is' : 'are'} absent at first` },
  membership: {
    text: ({ change, max, nodes }) =>
      max === 0 ? `no node ${change}s by itself` : `nodes${targets(nodes)} ${change} at most ${timesText(max)}`,
  },
  newStorage: { text: () => 'a node that joins again has lost its durable keys' },
  explicitSync: {
    text: ({ nodes, torn }) =>
      `after a crash, durable keys${targets(nodes)} have the values of the last sync or of a later write${torn ? ', and perhaps a part of the next write' : ''}`,
  },
  timerBudget: {
    text: ({ name, max, stopsTime }) => {
      const fires = max === 0 ? 'never fires' : `fires at most ${timesText(max)} in all`
      return `timer ${name} ${fires}${stopsTime ? ` (time stops when it is due${max > 0 ? ' again' : ''})` : ''}`
    },
  },
  messagesStay: {
    text: () => 'a delivered message stays in `messages`, because it may arrive again',
    brief: () => false,
  },
  unhandledKept: { text: () => 'a message waits until its receiver handles it' },
  outsideActors: {
    text: ({ role, names }) =>
      `${role} gets no answer from ${quoted(names)}, and sees only the declared data there, which never changes`,
    brief: () => 'outside actors never answer or change',
  },
  outsideParent: { text: ({ role }) => `the parent of ${role} is outside the protocol and never answers` },
  finiteRejections: { text: () => 'full queues do not reject messages for ever' },
  sampledReruns: {
    isFound: true,
    text: ({ after }) =>
      `machines keep no state outside their context (tested in the first ${number(after)} steps, and in a sample of the others)`,
    brief: () => 'no hidden state',
  },
  pureCallbacks: {
    isFound: true,
    text: () =>
      'in a callback over the items of a set, a map or an object, no getter or method such as `has` has a side effect, ' +
      'and it does not matter which item throws first (only some orders were tried)',
    brief: () => 'pure callbacks over sets',
  },
  setting: { text: ({ text }) => text },
  asynchronous: {
    text: () => 'asynchronous: a timer may fire and a message may arrive at any moment',
    brief: () => 'asynchronous',
  },
  equalObjects: {
    isFound: true,
    text: ({ role }) => `${role} does not compare equal objects by identity (tried in many combinations, not in all)`,
    brief: () => false,
  },
  impossibleFault: {
    text: ({ fault, shape, reason }) =>
      `${faultNames[fault]}${shape ? ` (${shape})` : ''} is declared but can never happen (${reason})`,
    brief: () => false,
  },
  roundedTimes: {
    isFound: true,
    text: () => 'times are rounded outward, which can only add runs',
    brief: () => false,
  },
  ordersKept: {
    text: ({ place, tooMany }) => {
      const details = [place, tooMany && 'too many orders to try'].filter(Boolean).join(': ')
      return `states also differ in the order of Sets, Maps and the keys of objects, because a machine or a property reads this order${details && ` (${details})`}`
    },
    brief: () => false,
  },
  datesKept: {
    text: () =>
      'states also differ in the time since the start, because a machine or a property does not only add, subtract and compare times',
    brief: () => false,
  },
}

const wordingOf = ({ kind }: Assumption): Wording<Assumption> => wordings[kind]

export const assumptionText = (assumption: Assumption): string => wordingOf(assumption).text(assumption)

/** The assumptions in short, for one line: the nodes, then the most surprising. */
function briefTexts(assumed: readonly Assumption[]): string[] {
  const ticks = assumed.flatMap((each) => ('tick' in each ? each.tick : []))
  const shown: Assumption[] = assumed.filter(({ kind }) => kind !== 'finerTick')
  if (ticks.length > 0) shown.push({ kind: 'finerTick', tick: Math.min(...ticks) })
  const sorted = Object.keys(wordings).flatMap((kind) => shown.filter((each) => each.kind === kind))
  const texts = sorted.map((each) => wordingOf(each).brief?.(each, assumed) ?? assumptionText(each))
  return [...new Set(texts.filter((text) => text !== false))]
}

export function isFault(assumption: Assumption): boolean {
  if (assumption.kind === 'membership') return assumption.change === 'leave' && assumption.max > 0
  if (assumption.kind === 'timing') return assumption.drift > 0 || assumption.faultyClocks !== undefined
  const kinds = ['messageFault', 'crash', 'unboundedCrashes', 'breaks', 'failedCalls', 'partition', 'byzantine']
  return kinds.includes(assumption.kind)
}

/** The fields in which a report has its assumptions. */
interface Assuming {
  readonly assumptions: readonly string[]
  readonly assumed?: readonly Assumption[]
  readonly briefAssumptions?: readonly string[]
}

/** A report's assumptions in full: the nodes, then the most surprising. Without records, they keep their order. */
export function rankedTexts({ assumptions, assumed = [] }: Assuming): string[] {
  const kinds = Object.keys(wordings)
  const rankOf = (text: string) => kinds.indexOf(assumed[assumptions.indexOf(text)]?.kind)
  return [...assumptions].sort((one, other) => rankOf(one) - rankOf(other))
}

/** The fields of a report for these records, without repetitions. Nothing else writes `assumptions`. */
export function assuming(records: readonly Assumption[]): Required<Assuming> {
  const joined = distinct(records).map((record, _, all) => withAllNames(record, all))
  const assumed = distinct(joined)
  return { assumptions: assumed.map(assumptionText), assumed, briefAssumptions: briefTexts(assumed) }
}

/** The round trip also drops keys that are `undefined`, so a report equals its stored copy. */
const distinct = (records: readonly Assumption[]): Assumption[] =>
  [...new Set(records.map((record) => JSON.stringify(record)))].map((json) => JSON.parse(json))

/** Records of a kind that differ only in their names become one, such as those of a role's skipped actions. */
function withAllNames(record: Assumption, all: readonly Assumption[]): Assumption {
  if (!('names' in record) || record.kind === 'actorBodies' || record.kind === 'unwatchedState') return record
  const isAlike = (other: Assumption) => other.kind === record.kind && Object(other).role === Object(record).role
  const names = all.flatMap((other) => ('names' in other && isAlike(other) ? other.names : []))
  return { ...record, names: [...new Set(names)].sort() }
}

/** The assumptions that a search has found out, for another report that rests on this search. */
export const foundAssumptions = ({ assumed = [] }: Assuming): Assumption[] =>
  assumed.filter((each) => wordingOf(each).isFound)

export const isStandIn = (assumption: Assumption): boolean => wordingOf(assumption).isStandIn === true

/** The report with more assumptions. */
export const withAssumptions = <Report extends Assuming>(report: Report, more: readonly Assumption[]): Report => ({
  ...report,
  ...assuming([...(report.assumed ?? []), ...more]),
})

const obstacleTexts: Record<AnyMessagesObstacle, string> = {
  fifo: 'the network is FIFO',
  timing: 'the timing is not asynchronous',
  capacity: '`capacity` is set',
  growing: '`growing` is set',
  calls: 'the numbers of calls are reused',
  depth: '`depth` is set',
  inFlight: 'an option limits the messages in flight',
  property: 'this kind of property depends on the messages in flight',
}

/** What became of a proof for any number of messages. */
export const attemptText = (notTried: AnyMessagesObstacle | undefined): string =>
  notTried ? `was not tried, because ${obstacleTexts[notTried]}` : 'was tried and not decided'

const probed = '(tested on samples, not proved)'
const untilStable = 'asynchronous until the network stabilises, then'

const quoted = (names: readonly string[]): string => listed(names.map((name) => `"${name}"`))
const targets = (nodes: readonly string[] | undefined): string => (nodes ? ` of ${nodes.join(', ')}` : '')
const timesText = (count: number): string => (count === 1 ? 'once' : `${count} times`)

const rolesText = (counts: Record<string, number>): string =>
  Object.entries(counts)
    .map(([role, count]) => plural(count, role))
    .join(', ')

const crashesText = ({ max, nodes, restart }: AssumptionOf<'crash'>): string =>
  `${plural(max, 'crash')}${targets(nodes)}${restart ? '' : ', without restart'}`

const partitionsText = ({ max, nodes, shapes }: AssumptionOf<'partition'>): string =>
  `${plural(max, 'partition')}${targets(nodes)} (${shapes.join(', ')})`

const faultNames: Record<ImpossibleFault['fault'], string> = {
  loss: 'loss',
  duplication: 'duplication',
  crash: 'a crash',
  midStep: 'a crash in the middle of a step',
  losesMessages: 'the loss of a message to a crashed node',
  breaks: 'a broken connection',
  partition: 'a partition',
  storage: 'a lost write to storage',
  torn: 'a torn write',
  byzantine: 'a byzantine message',
  clockSkew: 'clock skew',
  join: 'a join',
  leave: 'a leave',
  capacity: 'a full queue',
}

const maxListedLinks = 8

function linksText({ links }: AssumptionOf<'links'>): string {
  const all = links.map(({ from = 'any node', to = 'any node', both }) => `${from} ${both ? '↔' : '→'} ${to}`)
  const unlisted = all.length - maxListedLinks
  const shown = listed(unlisted > 0 ? [...all.slice(0, maxListedLinks), `${unlisted} more`] : all)
  return shown ? `messages pass only over the links ${shown}` : 'no links, so no message arrives'
}

/** How clocks drift, and how far those that machines read may be apart. Each clause begins with a comma. */
function clocksText({ drift, faultyClocks, skew, horizon }: AssumptionOf<'timing'>): string {
  const driftText = (share: number) => `up to ${percent(share, 6)} fast or slow`
  const clauses = [
    drift > 0 && `clocks ${driftText(drift)}`,
    faultyClocks && `clocks${targets(faultyClocks.nodes)} ${driftText(faultyClocks.drift)}`,
    skew !== undefined && (skew === 0 ? 'all showing the same time' : `at most ${skew} ms apart`),
    skew !== undefined && horizon !== undefined && `ages over ${horizon} ms treated as equal`,
  ]
  return clauses.map((clause) => (clause ? `, ${clause}` : '')).join('')
}

/** Inputs of one type are listed by their payloads up to these sizes, and counted above them. */
const maxListedInputs = 3
const maxInputListChars = 60

/** `inputs add(job 1) and add(job 2) to queue: once each` */
function inputsText({ role, type, events, max, conditional }: AssumptionOf<'inputs'>): string {
  const often = max === 'unbounded' ? 'any number' : `${max === 1 ? '' : 'up to '}${timesText(max)}`
  const condition = conditional ? ', while a condition is true' : ''
  if (events.length === 1) return `input ${type} to ${role}: ${often}${condition}`
  const each = `${often}${max === 'unbounded' ? '' : ' each'}${condition}`
  return events.length <= maxListedInputs && listed(events).length <= maxInputListChars
    ? `inputs ${listed(events)} to ${role}: ${each}`
    : `input ${type} to ${role}: ${each} (${events.length} payloads)`
}

function behaviourText(behaviour: ActorBehaviour): string {
  if (behaviour.as === 'call') return `waits for the answer of ${behaviour.callee ?? 'the node that it calls'}`
  if (behaviour.as === 'promise') {
    const { resolves, rejects, hangs } = behaviour
    const outcomes = [
      resolves !== 'never' && `resolves ${resolves === 'declared' ? 'as declared' : 'with undefined'}`,
      rejects !== 'never' && `rejects ${rejects === 'declared' ? 'as declared' : 'with an Error'}`,
    ].filter(Boolean)
    return outcomes.length === 0
      ? 'never settles'
      : `${outcomes.join(' or ')} ${hangs ? 'or hangs' : 'and never hangs'}`
  }
  const { sends, max, listens, completes, fails } = behaviour
  const sent = [
    sends && `sends ${max === undefined ? 'only the declared events' : `at most ${plural(max, 'declared event')}`}`,
    listens && 'passes on messages while it lives',
  ].filter(Boolean)
  const ends = [completes && 'complete', fails && 'fail'].filter(Boolean)
  return `${sent.join(' and ') || 'sends nothing'}${ends.length > 0 ? ` and may ${ends.join(' or ')}` : ''}`
}

function paceText(behaviour: ActorBehaviour): string {
  if (!behaviour.timed) return ''
  return behaviour.as === 'source' ? ', with an event each time that `takes` is over' : ', in the time of `takes`'
}
