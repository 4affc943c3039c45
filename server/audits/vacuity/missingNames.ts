/** Vacuity check: a property reads a name that no run has, and no code provides. */
import { types } from 'node:util'
import { type AnyStateMachine, pathToStateValue, type StateValue } from 'xstate'
import { timerNames } from '../../../protocols/model/validation/environmentValidation.js'
import { eventsOf, withDescendants } from '../../../protocols/model/validation/machineNames.js'
import { nearest } from '../../../protocols/model/validation/nearest.js'
import { actionKinds } from '../../common/report/actionKinds.js'
import type { Untested } from '../../common/report/untested.js'
import { type AnyFunction, isFunction, nodesIn } from '../../engine/code/functions.js'
import { visitReached } from '../../engine/code/graph/graph.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { type AnyNode, memberOf, nameOf, stringOf } from '../../engine/code/syntax.js'
import { type AnyStateNode, stateNodes, transitionsOf } from '../../engine/confinement/index.js'
import { type KnownProperty, propertiesOf } from '../../engine/properties/index.js'
import { unprepared } from '../../engine/search/index.js'
import {
  actorsOf,
  functionsReachedBy,
  type Model,
  membersReadBy,
  type Question,
  slot,
} from '../../engine/semantics/index.js'
import { functionsOf } from '../../engine/traces/index.js'
import { userCodeOf } from './declared.js'
import { gapsOf } from './exercised.js'
import { meantBy, type Slips, suggestion } from './slips.js'
import { Vocabulary } from './vocabulary.js'
import { type FailedRead, watchReads } from './watchReads.js'

export class MissingNames {
  readonly #vocabulary: Vocabulary
  #ofBounds: Untested[] | undefined

  /** @param slips gets the names that certainly do not exist */
  constructor(
    readonly model: Model,
    readonly slips: Slips,
  ) {
    this.#vocabulary = new Vocabulary(model)
  }

  /** What `within`, a `when` or a machine lacks concerns every property. */
  of(name: string, property: KnownProperty): Untested[] {
    const { protocol, inputs, conditions } = this.model
    // One node and one event show what a declaration reads.
    const whens = inputs.flatMap(({ budget }, input) =>
      budget === slot.inputs + input
        ? conditions
            .numbersOf(input)
            .slice(0, 1)
            .map((each) => conditions.at(each).predicate)
        : [],
    )
    const bounds = new Set([unprepared(protocol).within, protocol.initially, ...whens])
    this.#ofBounds ??= [
      ...this.#askedBy(undefined, [...bounds]),
      ...[...bounds].flatMap((bound) => (bound ? this.#readBy(undefined, bound) : [])),
      ...this.#comparedByMachines(),
    ]
    const onPairs = property.judges === 'pairs'
    const functions = functionsOf(property).map(([, own]): AnyFunction => own)
    if (property.kind === 'refines') functions.push(property.map)
    return [
      ...this.#askedBy(name, onPairs ? [] : functions),
      ...(property.judges === 'steps' ? this.#ofActions(name, property) : []),
      ...functions.flatMap((own) => (onPairs ? this.#comparedBy(own) : this.#readBy(name, own))),
      ...(property.kind === 'monitor' ? this.#awaitedBy(property.machine) : []),
      ...this.#ofBounds,
    ]
  }

  /** @param property `undefined` for the bounds */
  #askedBy(property: string | undefined, functions: unknown[]): Untested[] {
    const { model } = this
    const isAsker = (asker: string) =>
      property === undefined ? propertiesOf(model.protocol).every(([own]) => own !== asker) : asker === property
    return missingStates(model, isAsker, functions, (text) => this.slips.note(property, text))
  }

  /** A step property compares the kind of an action, or the name of its timer, with a text that none has. */
  #ofActions(name: string, property: KnownProperty): Untested[] {
    const { protocol, localStates } = this.model
    const ofKinds = functionsOf(property).flatMap(([, own]) => {
      const action = parameterOf(own, 2)
      const isKind = (field: AnyNode) =>
        field.type === 'MemberExpression' && field.object.type === 'Identifier' && field.object.name === action
      return textsCompared(own).filter(({ key, field }) => key === 'type' && isKind(field))
    })
    const kinds = Object.keys(actionKinds)
    for (const { text } of ofKinds.filter(({ text }) => !kinds.includes(text)))
      this.slips.note(name, `asks for the action "${text}", but the types of actions are ${kinds.join(', ')}.`)
    // If the nodes have such a key too, the source does not show whose it is.
    const compared = userCodeOf(property)
      .flatMap(textsCompared)
      .filter(({ key }) => key === 'timer')
    if (compared.length === 0 || this.#vocabulary.ofRuns.keys.has('timer')) return []
    const declared = timerNames(protocol).known
    const known = new Set([
      ...(declared ?? []),
      ...localStates.all.flatMap(({ timers }) => timers.map(({ name }) => name)),
    ])
    return compared.flatMap(({ text }): Untested | [] => {
      if (known.has(text)) return []
      // The declarations show neither the timers of actors, whose names have a space, nor computed ids.
      if (!declared || text.includes(' ')) return suggesting({ kind: 'unknownTimer', name: text }, text, known)
      const names = [...known]
        .sort()
        .map((each) => `"${each}"`)
        .join(', ')
      this.slips.note(
        name,
        `asks for the timer "${text}", but ${names ? `the timers are ${names}` : 'there is no timer'}.`,
      )
      return []
    })
  }

  #readBy(property: string | undefined, read: AnyFunction): Untested[] {
    const failed = watchReads(this.model, read)
    // A computed key may rightly be absent, and so may one that a library probes for.
    const isNamed = (each: FailedRead) => !this.#exists(each) && membersReadBy([read]).has(each.key)
    const misplaced = failed.find((each) => this.#isOfOtherSort(each))
    return [
      ...failed.flatMap((each) => (each === misplaced || isNamed(each) ? this.#described(property, each) : [])),
      ...this.#comparedBy(read),
    ]
  }

  #exists({ path, key, isData }: FailedRead): boolean {
    if (!isData) return false
    if (path.at(-1) === 'context') return this.#vocabulary.has('keys', key)
    // Further inside, a text may become a key, as in `{ [name]: 1 }`.
    return this.#vocabulary.has(path.includes('context') ? 'parts' : 'keys', key) || this.#vocabulary.has('texts', key)
  }

  /** No run puts a position among the ids of nodes, or an object among either. */
  #isOfOtherSort({ key, others }: FailedRead): boolean {
    const sorts = [/^\d+$/, /^\[object /, { test: (text: string) => this.model.nodes.some(({ id }) => id === text) }]
    const [own, ...rest] = [key, ...others].map((text) => sorts.find((sort) => sort.test(text)))
    return own !== undefined && rest.length > 0 && rest.every((sort) => sort && sort !== own)
  }

  #described(property: string | undefined, { path, key, isData, others }: FailedRead): Untested | [] {
    const start = path.lastIndexOf('context') + 1
    if (start > 0) return suggesting({ kind: 'unknownKey', name: [...path.slice(start), key].join('.') }, key, others)
    const isOfContext = !isData && this.model.localStates.all.some(({ context }) => key in context)
    // Views have few fields with short names, so `state` would be taken for `status`.
    const meant = isOfContext ? `context.${key}` : nearest(key, [...others], Math.floor(key.length / 4))
    if (isData) return { kind: 'unknownField', name: key, ...(meant && { meant }) }
    const advice = suggestion(meant) || ' A node has its data in `context`, and its state in `value` and `matches`.'
    this.slips.note(property, `reads the field "${key}", which does not exist.${advice}`)
    return []
  }

  /** No proxy sees the text in `message.type === 'vote'`, so these come from the source. */
  #comparedBy(read: AnyFunction): Untested[] {
    const vocabulary = this.#vocabulary
    const code = [...new Set([read, ...functionsReachedBy([read])])]
    const sought = code.flatMap(nodesIn).flatMap((node): Untested | [] => {
      const isSearch = node.type === 'CallExpression' && ['includes', 'has'].includes(memberOf(node.callee))
      const item = isSearch && node.arguments[0] && stringOf(node.arguments[0])
      // The name of a state is no value in a context.
      const isState = item && vocabulary.isOnlyState(item) && !membersReadBy([read]).has('value')
      return isState ? { kind: 'unknownValue', name: item } : []
    })
    const compared = code.flatMap(textsCompared).flatMap(({ key, text: name }): Untested | [] => {
      const isOfState = key === 'type' || key === 'value' || vocabulary.ofRuns.keys.has(key)
      if (!isOfState || vocabulary.has('texts', name)) return []
      const values = [...vocabulary.ofRuns.texts].filter((text) => !vocabulary.ofRuns.keys.has(text))
      return suggesting({ kind: 'unknownValue', name }, name, [...values, ...vocabulary.states])
    })
    return [...sought, ...compared]
  }

  /** A guard such as `context.retries > 0` is never true, so what it guards never runs. */
  #comparedByMachines(): Untested[] {
    const { localStates, envelopes, inputs } = this.model
    return askedGuards(this.model)
      .flatMap(requiredMembers)
      .flatMap((node): Untested | [] => {
        const [owner, key] = [nameOf(node.object), memberOf(node)]
        if (!key || (owner !== 'context' && owner !== 'event') || suppliedFields.includes(key)) return []
        const events = () => [...envelopes.all.map(({ sent }) => sent), ...inputs.map(({ event }) => event)]
        const isSeen =
          owner === 'event'
            ? events().some((each) => key in each)
            : localStates.all.some(({ context }) => key in context)
        if (isSeen || this.#vocabulary.has('keys', key)) return []
        return owner === 'event' ? { kind: 'unknownField', name: `event.${key}` } : { kind: 'unknownKey', name: key }
      })
  }

  /** The observation `effect.job.charge` comes from an action `charge`. */
  #awaitedBy(monitor: AnyStateMachine): Untested[] {
    const { emitted } = this.model.coverage
    const isProvided = (word: string) => this.#vocabulary.has('texts', word) || this.#vocabulary.has('keys', word)
    return (eventsOf(monitor) ?? [])
      .filter((type) => !emitted.has(type) && !isProvided(type.replace(/^effect\.(.*\.)?/, '')))
      .map((name) => suggesting({ kind: 'unseenObservation', name }, name, emitted))
  }
}

/** The fields that the network or XState gives to an event. */
const suppliedFields = ['from', 'output', 'error', 'data']

/** The name of a function's parameter; `undefined` if it has none there, or destructures it. */
function parameterOf(own: AnyFunction, position: number): string | undefined {
  const parameter = nodesIn(own).find((node) => 'params' in node)?.params[position]
  return parameter?.type === 'Identifier' ? parameter.name : undefined
}

/** The comparisons of a field with a literal, such as `message.type === 'vote'`. */
const textsCompared = (read: AnyFunction): { field: AnyNode; key: string; text: string }[] =>
  nodesIn(read).flatMap((node) => {
    if (node.type !== 'BinaryExpression' || !/^[!=]==?$/.test(node.operator)) return []
    const [operand, literal] = stringOf(node.left) ? [node.right, node.left] : [node.left, node.right]
    const [field, text] = [operand.type === 'ChainExpression' ? operand.expression : operand, stringOf(literal)]
    return text ? { field, key: nameOf(field), text } : []
  })

/** The guards that runs have asked: their state is entered, and their event occurs. */
function askedGuards(model: Model): AnyFunction[] {
  const { states, unsentMessages } = gapsOf(model)
  return Object.entries(model.protocol.nodes).flatMap(([role, { machine: top }]) =>
    (kindOf(top).isGenerated ? [] : withDescendants(top)).flatMap((machine) =>
      stateNodes(machine.root)
        .filter(({ path }) => machine !== top || !states.includes(`${role}: ${path.join('.')}`))
        .flatMap(transitionsOf)
        .filter(({ eventType }) => !unsentMessages.includes(eventType))
        .flatMap(({ guard }) => functionsOfGuard(guard, machine)),
    ),
  )
}

/** Follows names, and the parts of `and`, `or` and `not`. */
function functionsOfGuard(guard: unknown, machine: AnyStateMachine): AnyFunction[] {
  if (!guard) return []
  if (!isFunction(guard)) return functionsOfGuard(machine.implementations.guards[Object(guard).type ?? guard], machine)
  const { guards = [] } = guard as { guards?: unknown[] }
  return 'check' in guard ? guards.flatMap((each) => functionsOfGuard(each, machine)) : [guard]
}

/** The members that a guard only compares. One that it also tests by itself, or against a literal, is optional. */
function requiredMembers(guard: AnyFunction): (AnyNode & { type: 'MemberExpression' })[] {
  const nodes = nodesIn(guard)
  const compared = nodes.flatMap(operandsCompared)
  const members = nodes.filter((node) => node.type === 'MemberExpression')
  const tested = members.filter((node) => !compared.includes(node)).map(memberOf)
  return members.filter((node) => !tested.includes(memberOf(node)))
}

function operandsCompared(node: AnyNode): AnyNode[] {
  if (node.type !== 'BinaryExpression') return []
  const operands = [node.left, node.right]
  const areMembers = operands.every(({ type }) => type === 'MemberExpression')
  return /^[<>]=?$/.test(node.operator) || (areMembers && /^[!=]==?$/.test(node.operator)) ? operands : []
}

function suggesting<T extends Untested>(untested: T, name: string, candidates: Iterable<string>): T {
  const meant = meantBy(name, candidates)
  return meant ? { ...untested, meant } : untested
}

// The states and tags for which `matches` or `hasTag` always says no, because no property can see them.

/**
 * @param functions those of the askers. A search may never get to a call that their source shows.
 * @param refuse gets the sentence on a name that no machine has
 */
export function missingStates(
  model: Model,
  isAsker: (name: string) => boolean,
  functions: unknown[],
  refuse: (text: string) => void,
): Untested[] {
  const { protocol, localStates, coverage } = model
  const asked = coverage.questions.askedBy(isAsker)
  const idOf = ({ method, argument }: Question) => JSON.stringify([method, argument])
  const all = [...asked, ...writtenIn(functions).filter((each) => !asked.map(idOf).includes(idOf(each)))]
  if (all.length === 0) return []
  const roots = Object.values(protocol.nodes).flatMap(({ machine }) => withDescendants(machine).map(({ root }) => root))
  // An action may spawn a machine that no declaration shows.
  const hasUndeclared = localStates.all
    .flatMap(({ chart }) => actorsOf(chart))
    .some(({ chart }) => chart && !roots.some((root) => hasState(root, chart.value)))
  const rootsOf = ({ role }: Question) => (role === undefined ? roots : [protocol.nodes[role].machine.root])
  // A function may ask the nodes of several roles for a state that only one of them has.
  const known = all.filter((question) => rootsOf(question).some((root) => canAffirm(root, question))).map(idOf)
  return all.flatMap((question): Untested | [] => {
    const { method, argument, role } = question
    if (hasUndeclared && role === undefined) return []
    const name = typeof argument === 'string' ? argument : JSON.stringify(argument)
    const isTag = method === 'hasTag'
    if (known.includes(idOf(question)))
      return !isTag && role && isTransient(model, role, name) ? { kind: 'transientState', name } : []
    const names = roots.flatMap(stateNodes).flatMap(({ path, tags }) => (isTag ? tags : path.join('.') || []))
    const meant = names.find((each) => each.endsWith(`.${name}`)) ?? nearest(name, names)
    const owner = role === undefined ? 'no machine has' : `the machine of ${role} does not have`
    const advice = isTag ? ' For a state, use `matches`.' : ' The name of a nested state is `parent.child`.'
    refuse(
      `asks for the ${isTag ? 'tag' : 'state'} "${name}", which ${owner}.${(meant !== name && suggestion(meant)) || advice}`,
    )
    return []
  })
}

const methods = ['matches', 'hasTag']

/** The questions with a literal in the user's functions and their helpers. The source does not show their roles. */
function writtenIn(functions: readonly unknown[]): Question[] {
  const written: Question[] = []
  const ownMethods = new Set<string>()
  visitReached(functions, ({ value, code: { maker } }) => {
    for (const method of methods)
      if (!types.isProxy(value) && (method in value || (isFunction(value) && value.name === method)))
        ownMethods.add(method)
    if (!isFunction(value) || maker?.kind === 'host' || maker?.kind === 'package') return 'skip'
    for (const node of nodesIn(value)) {
      if (node.type !== 'CallExpression' || !methods.includes(memberOf(node.callee))) continue
      const [argument] = node.arguments.map(stringOf)
      if (argument) written.push({ method: memberOf(node.callee), argument })
    }
    return undefined
  })
  // The call may be one of another object's method.
  return written.filter(({ method }) => !ownMethods.has(method))
}

const canAffirm = (root: AnyStateNode, { method, argument }: Question): boolean =>
  method === 'hasTag'
    ? stateNodes(root).some(({ tags }) => tags.includes(argument as string))
    : hasState(root, argument as StateValue)

/** Is a state entered, but always left in the same step? */
const isTransient = (model: Model, role: string, name: string): boolean =>
  hasState(model.protocol.nodes[role].machine.root, name) &&
  !model.localStates.all.some(({ chart }) => chart?.matches(name)) &&
  !gapsOf(model).states.includes(`${role}: ${name}`)

function hasState(node: AnyStateNode, value: StateValue | undefined): boolean {
  const has = (key: string) => Object.hasOwn(node.states, key)
  if (typeof value !== 'string')
    return Object.entries(value ?? {}).every(([key, inner]) => has(key) && hasState(node.states[key], inner))
  if (has(value) || has(value.replaceAll('\\.', '.'))) return true
  return value.includes('.') && hasState(node, pathToStateValue(value.split('.')))
}
