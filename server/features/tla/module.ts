/**
 * Writes a protocol as a TLA+ module. The module has the steps of each single node as tables. TLC finds out by itself
 * which of them are possible when, and so visits the global states independently of this checker.
 */
import { type Faults, type Property, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import { assuming } from '../../common/wording/assumptions.js'
import { substitutionsOf } from '../../engine/confinement/index.js'
import { budgetedTimers, type InputCondition, InputConditions } from '../../engine/semantics/index.js'
import { Actions, operatorOf } from './actions.js'
import { localStepsOf, type Predicate } from './localSteps.js'
import { decided, decisionRows, defined, invariantNames, moduleName, predicateName, stringText } from './syntax.js'
import { Tables } from './tables.js'

export interface TlaModule {
  /** Name of the module, and of its file without `.tla`. */
  readonly name: string
  readonly text: string
  /** Text of the file `NAME.cfg`, which tells TLC what to check. */
  readonly config: string
  /** Number of distinct states, which TLC should find, too. */
  readonly states: number
  readonly properties: readonly TlaProperty[]
  /** Properties that the module does not have, each with the reason. */
  readonly leftOut: readonly { readonly name: string; readonly reason: string }[]
}

export interface TlaProperty {
  readonly name: string
  /** Name of the invariant. */
  readonly invariant: string
  /** True for `reachable`: TLC finds the wanted state by violating the invariant. */
  readonly isGoal: boolean
}

/**
 * @param maxStates largest number of states. Default: 1,000,000, because TLC would take long for more.
 * @throws ProtocolError if the protocol has a part that the module cannot express, or too many states
 */
export function tlaOf(protocol: Protocol, maxStates = 1_000_000): TlaModule {
  const refused = partsWithoutTla(protocol)
  if (refused.length > 0)
    throw new ProtocolError(`"${protocol.name}" cannot become a TLA+ module, because of ${refused.join(' and ')}.`)
  const judged = Object.entries(protocol.properties).filter(([, property]) => isJudged(property))
  const predicates = new Map<string, Predicate>()
  for (const [name, property] of judged)
    if ('predicate' in property) predicates.set(name, property.predicate as Predicate)
  if (protocol.within) predicates.set('within', protocol.within as Predicate)
  const conditions = new InputConditions(protocol).all
  for (const each of conditions) predicates.set(conditionName(each), each.predicate as Predicate)
  const found = localStepsOf({ ...protocol, properties: Object.fromEntries(judged) }, predicates, maxStates)
  const readsMessages = (name: string) => found.decisions.get(name)?.readsMessages === true
  for (const name of ['within', ...conditions.map(conditionName)]) {
    if (readsMessages(name))
      throw new ProtocolError(
        `"${protocol.name}" cannot become a TLA+ module, because "${name}" reads the contents of messages.`,
      )
  }
  const tables = new Tables(found)
  const name = moduleName(protocol.name)
  const kept = judged.filter(([property]) => !readsMessages(property))
  const rowsOf = (predicate: string) => decisionRows(found.decisions.get(predicate)?.tree, tables)
  const invariantName = invariantNames()
  const properties = kept.map(([property, { kind }]) => {
    const { decidedBy, isGoal = false, judges } = traitsOf(kind)
    const invariant = invariantName(property)
    const value = predicateName(invariant)
    const formula = [...(decidedBy === 'deadlock' ? ['ENABLED Progress'] : []), ...(judges ? [value] : [])].join(
      ' \\/ ',
    )
    const text = [
      ...(judges ? [decided(value, rowsOf(property), property)] : []),
      defined(invariant, isGoal ? `~${formula}` : formula),
      '',
    ]
    return { name: property, isGoal, invariant, text }
  })
  const conditioned = conditions.map((each) =>
    decided(operatorOf(each), rowsOf(conditionName(each)), conditionName(each)),
  )
  const text = [
    `---- MODULE ${name} ----`,
    `\\* ${commentText(protocol.name)}`,
    '\\* The tables have the steps of single nodes. `States` and `Messages` say what their numbers mean.',
    ...assuming(substitutionsOf(found.model)).assumptions.map((each) => `\\* Assumed: ${commentText(each)}`),
    'EXTENDS Integers, Sequences, FiniteSets, Bags, TLC',
    '',
    ...tables.text(),
    ...new Actions(found.model, tables).text(conditioned),
    ...(protocol.within ? [decided('Inside', rowsOf('within'), 'States inside the bound `within`.'), ''] : []),
    defined('Next', protocol.within ? "Step /\\ Inside'" : 'Step'),
    '',
    ...properties.flatMap((property) => property.text),
    '====',
    '',
  ].join('\n')
  const goals = properties.filter(({ isGoal }) => isGoal)
  const config = [
    'INIT Init',
    'NEXT Next',
    'CHECK_DEADLOCK FALSE',
    'ALIAS Shown',
    'INVARIANT TablesAreComplete',
    ...properties.filter(({ isGoal }) => !isGoal).map(({ invariant }) => `INVARIANT ${invariant}`),
    ...(goals.length > 0 ? ['\\* TLC finds these states by violating the invariant:'] : []),
    ...goals.map(({ invariant }) => `\\* INVARIANT ${invariant}`),
    '',
  ].join('\n')
  const leftOut = Object.entries(protocol.properties).flatMap(([property, { kind }]) => {
    const reason = readsMessages(property) ? 'it reads the contents of messages' : `it is of the kind ${kind}`
    return kept.some(([each]) => each === property) ? [] : [{ name: property, reason }]
  })
  const exported = properties.map(({ text: _, ...rest }) => rest)
  return { name, text, config, states: found.states, properties: exported, leftOut }
}

const conditionName = ({ input, node }: InputCondition) =>
  `the condition of input ${input + 1}${node === undefined ? '' : ` at node ${node + 1}`}`

/** Does a single state decide the property? */
function isJudged({ kind }: Property<never>): boolean {
  const { decidedBy } = traitsOf(kind)
  return decidedBy === 'state' || decidedBy === 'deadlock'
}

/** Features of a protocol that the module cannot express, named as the user wrote them. */
function partsWithoutTla(protocol: Protocol): string[] {
  const { timing, faults, membership, capacity, growing } = protocol
  const ofFaults: Record<keyof Faults, string | false | undefined> = {
    byzantine: faults.byzantine && 'byzantine nodes',
    crash: faults.crash?.midStep && 'crashes in the middle of a step',
    partition: false,
    storage: false,
    clockSkew: false,
  }
  return [
    ...(timing.kind === 'asynchronous' ? [] : ['its `timing`']),
    ...Object.values(ofFaults).flatMap((part) => part || []),
    ...(faults.crash?.maxDown ? ['`faults.crash.maxDown`'] : []),
    ...(protocol.network.connections ? ['`network.connections`'] : []),
    ...(membership ? ['`membership`'] : []),
    ...(capacity && Object.keys(capacity).length > 0 ? ['`capacity`'] : []),
    ...(budgetedTimers(protocol).length > 0 ? ['the budgets in `timers`'] : []),
    ...(protocol.prematureTimeouts === undefined ? [] : ['`prematureTimeouts`']),
    ...(growing ? ['`growing`'] : []),
  ]
}

const commentText = (text: string) => stringText(text).slice(1, -1)
