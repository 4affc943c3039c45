/** The last word on what the verdicts of a check have not tested, once all its searches are merged. */
import type { Protocol } from '../../../protocols/model/index.js'
import { type KnownProperty, propertiesOf } from '../../properties/index.js'
import type { CheckReport } from '../../wire/report.js'
import { listed, outOf } from '../../wire/text/amounts.js'
import { type Untested, untestedFields } from '../../wire/untested.js'
import { unseenEffects } from './actors.js'
import { idleMachines, listsAsInputs, slipsIn } from './declared.js'
import { untestedByAssumptions } from './standIns.js'

/** Its warnings come last, because others may name their cause. */
export function withUntested(protocol: Protocol, report: CheckReport, sharedVariables: readonly string[]): CheckReport {
  const isProof = report.verdict === 'holds' && report.statistics.complete
  const idle = isProof ? idleMachines(protocol, new Set(report.vacuity.states)) : []
  const ofStandIns = untestedByAssumptions(protocol, report.assumed ?? [])
  const shared = sharedVariables.map((name): Untested => ({ kind: 'sharedVariable', name }))
  const ofAll = [...idle, ...shared, ...listsAsInputs(protocol)]
  const properties = { ...report.properties }
  const warnings: string[] = []
  for (const [name, property] of propertiesOf(protocol)) {
    const known = properties[name]
    if (known?.verdict !== 'holds') continue
    const own = [
      ...(known.untested ?? []),
      ...(known.without?.includes('from') ? [] : prefixIn(report)),
      ...acceptedBy(property),
      ...slipsIn(property),
      ...unseenEffects(property, report.assumed ?? []),
      ...replacedSenders(name, report),
    ]
    warnings.push(...own.flatMap((each) => warningOf(each, `“${name}”`) ?? []))
    // A witness shows what it has tested.
    const untested = known.trace ? (known.untested ?? []) : withoutRepeats([...own, ...ofAll, ...ofStandIns])
    if (untested.length > 0) properties[name] = { ...known, ...untestedFields(untested) }
  }
  warnings.push(...[...ofAll, ...ofStandIns].flatMap((each) => warningOf(each, '') ?? []))
  const all = [...new Set([...(report.warnings ?? []), ...warnings])]
  return { ...report, properties, ...(all.length > 0 && { warnings: all }) }
}

const withoutRepeats = (all: readonly Untested[]): Untested[] => [
  ...new Map(all.map((each) => [JSON.stringify(each), each])).values(),
]

const prefixIn = ({ assumed = [] }: CheckReport): Untested[] =>
  assumed.flatMap((each) => (each.kind === 'from' ? { kind: 'prefix', steps: each.steps } : []))

const replacedSenders = (property: string, { assumed = [] }: CheckReport): Untested[] =>
  assumed.flatMap((each) =>
    each.kind === 'replacedSender' && each.role === `monitor "${property}"`
      ? each.names.map((name) => ({ kind: each.kind, name }))
      : [],
  )

function acceptedBy(property: KnownProperty): Untested[] {
  if (property.kind === 'noUnhandledError') {
    const messages = property.errors?.except
    return typeof messages === 'object' && messages.length > 0 ? [{ kind: 'acceptedErrors', messages }] : []
  }
  const states = 'states' in property ? property.states.except : undefined
  return states?.length
    ? [{ kind: property.kind === 'noDeadEnd' ? 'acceptedEnds' : 'acceptedUnreachable', states }]
    : []
}

const maxNamedStates = 3

/** @returns `undefined` if the note says it all, or if `warningsOf` derives the warning from another part of the report */
function warningOf(untested: Untested, property: string): string | undefined {
  switch (untested.kind) {
    case 'unknownState':
      return `\`matches\` was asked for \`${untested.name}\`, which is no state of that node's machine. Correct the name; that of a nested state is \`parent.child\`.`
    case 'unknownTag':
      return `\`hasTag\` was asked for \`${untested.name}\`, which is no tag of that node's machine. Correct the name, or use \`matches\` for a state.`
    case 'noResult':
      return `In ${property}, the callback of \`${untested.method}\` has no \`return\`, so its result is always \`undefined\`. Add one, or remove the braces.`
    case 'constant':
      return `What ${property} demands reads nothing of the state, so it holds whatever the nodes do. Keep the data in a node's context, and read it from the property's argument.`
    case 'noOperation':
      return `${property} judges the results of operations, and no run has one. Record each operation with \`invoke\` and \`respond\`, and check that a client gets its answer.`
    case 'noViolation':
      return `The monitor of ${property} has no state with the tag \`violation\`. Add \`tags: 'violation'\` to its bad state.`
    case 'replacedSender':
      return `\`${untested.name}\` has a field \`from\`, but the monitor of ${property} gets the id of the emitting node there. If it needs that field, give it another name.`
    case 'noQuiescence':
      return `${property} is about states in which nothing can happen, and a timer or an input is always possible. To say what must come about, use \`stabilizes\`.`
    case 'timelock':
      return 'Steps that take no time repeat for ever, so time stops for all nodes, and what is due later is not checked. Give one of these steps a delay, or make `delta` larger than 0.'
    case 'restless':
      return `In some runs the protocol never comes to rest, and ${property} stays false for ever. It judges only states in which nothing can happen. To see such a run, use \`alwaysPossible\`.`
    case 'ignoredResult':
      return `In ${property}, ${untested.method === 'forEach' ? '`forEach` ignores what its callback returns' : `the callback of \`${untested.method}\` returns a list, which counts as true even if it is empty`}. Use \`every\` or \`some\` there.`
    case 'transientState':
      return `A property sees a node only between steps, and \`${untested.name}\` is always left in the step in which it is entered. Ask for the next state, or give this one a delay.`
    case 'trueAtStart':
      return `${property} is true in the initial state, so it demands nothing later. Use \`leadsTo\` or \`stabilizes\`.`
    case 'trueInPrefix':
      return `${property} has come true in the steps of \`from\`, so it demands nothing later. Use \`leadsTo\` or \`stabilizes\`.`
    case 'sharedVariable':
      return `Steps change and read \`${untested.name}\`, which is no part of a state, so each run sees what the search wrote in other runs. Unless it only caches a pure function, keep it in a context, or in a node of its own.`
    case 'skippedChanges':
      return `A skipped action would change \`${untested.name}\`, which a step or a property reads. If they read what it changes, keep that in a context, with \`assign\`. Otherwise set the action to \`null\` in \`effects\`.`
    case 'oneError':
      return `The promise \`${untested.name}\` only rejects with a made-up \`Error\`, and a guarded \`onError\` is never taken. List the errors that matter in its \`rejects\`.`
    case 'freshContext':
      return `\`${untested.name}\` changes its context in place. In XState, the next actor of that machine starts with the changed object, but in a check it does not. Make \`context\` a function, or use \`assign\`.`
    case 'orderedStarts':
      return 'Several nodes emit or invoke as they start. All starts are in the initial state, so no other order is tried, and these operations always overlap. Begin with a state that waits, as in `after: { 0: ... }`.'
    case 'noDuplicateStep':
      return `${property} asks for the action \`duplicate\`. With \`duplication: 'unbounded'\`, every arrival is a \`deliver\`. Give \`duplication\` a \`max\`.`
    case 'lostParts':
      return `A value in a state ${untested.text}.`
    case 'fixedGetters':
      return `\`${untested.name}\` is a getter, which keeps its first value when the data changes in place. Compute it with a function.`
    case 'plainCollections':
      return `In a call of ${untested.role}, an array, a Set or a Map loses its class and its own properties. Use an object for both, or pass only the items.`
    case 'lateChanges':
      return `A method of ${untested.role} leaves work to a promise or a tick, but it is one atomic step, so later changes of the state are lost. Remove \`async\` from what it calls, or move that code into the option \`client\`.`
    case 'listAsInput':
      return `\`oneOf\` has got one list, which is the only input of ${untested.role}. To start with any of its items, write \`oneOf(...list)\`. If the list is the input, leave out \`oneOf\`.`
    case 'remembers':
      return `${property} changes something outside of itself. A check calls it for the states of all runs, in no order. Keep the history in a node's context, or in a monitor.`
    case 'idlePartition':
      return 'No partition cuts a link that a message takes. Partitions separate the `nodes` from each other; to cut one node off from all others, name only that one.'
    case 'earlyStart':
      return `With \`atStart\`, the first call of ${untested.role} is sent before any crash, which breaks its connection. To let a run begin after a restart of ${untested.name}, start it with \`inputs\`.`
    case 'idleHandler':
      return `The handler of ${listed(untested.roles)} never waited for a call. If nothing starts it, give it \`{ atStart: true }\`, or declare \`inputs\`. If it starts, it returns before its first call, perhaps from a \`catch\`.`
    case 'unenteredStates': {
      const named = listed(untested.states.slice(0, maxNamedStates).map((path) => `\`${path}\``))
      return `${listed(untested.roles)} never entered ${outOf(untested.states.length, untested.of, 'state')}, such as ${named}, so the verdict says nothing about them. Is an input, a fault or an outcome of an actor missing?`
    }
    default:
      return undefined
  }
}
