/** Reads the states and transitions of a configuration. */
import ts from 'typescript'
import type { Draft, Invocation, Machine, StateNode, Transition, Trigger } from './machine.js'
import { initialOf, targetOf } from './names/targets.js'
import { effectsOf, guardOf, namedUse } from './reading/effects.js'
import type { Value } from './reading/follow.js'
import type { Name, Place } from './reading/place.js'
import { isNothing, type Member, type Members, type Reader } from './reading/reader.js'

const maxDepth = 30

/**
 * Reads the states of a machine. Transitions are read after the tree of states, because their targets refer to the
 * tree.
 */
export function readStates(reader: Reader, machine: Draft<Machine>, config: Value): void {
  const reading: Reading = { reader, machine, states: [], ofRoot: [], later: [] }
  const at = reader.follower.follow(config)
  machine.root = readState(reading, at, reader.place(at.node))
  machine.states = reading.states
  for (const each of reading.later) each()
}

/** Reads a state without a machine. Its parent and siblings are unknown. */
export function readLoneState(reader: Reader, machine: Draft<Machine>, config: Value): void {
  const root = unknownState(reader, machine, config)
  const reading: Reading = { reader, machine, states: [root], ofRoot: [], later: [] }
  machine.root = root
  machine.states = reading.states
  root.children.push(readState(reading, config, root.place, undefined, root))
  for (const each of reading.later) each()
}

/** Reads an action without a machine, as the entry action of an unknown state. */
export function readLoneAction(reader: Reader, machine: Draft<Machine>, action: Value): void {
  machine.root = { ...unknownState(reader, machine, action), entry: effectsOf(reader, action) }
  machine.states = [machine.root]
}

function unknownState(reader: Reader, machine: Machine, at: Value): StateNode & { children: StateNode[] } {
  const body = reader.code(reader.follower.follow(at).node)
  const nothing = { tags: [], transitions: [], entry: [], exit: [], invokes: [] }
  return { machine, key: '', path: [], place: body, body, type: 'compound', children: [], complete: false, ...nothing }
}

interface Reading {
  readonly reader: Reader
  readonly machine: Machine
  readonly states: StateNode[]
  /** Transitions of the root. */
  readonly ofRoot: Transition[]
  /** Functions that run after all states have been read. */
  readonly later: (() => void)[]
}

function readState(reading: Reading, value: Value, place: Place, name?: Name, parent?: StateNode): StateNode {
  const { reader, machine, states, ofRoot, later } = reading
  const body = reader.follower.follow(value)
  const members = reader.members(body, 'state')
  const at = (key: string) => members?.get(key)
  const initialAt = at('initial')
  const children: StateNode[] = []
  const transitions = parent ? [] : ofRoot
  const state: Draft<StateNode> = {
    machine,
    key: name?.name ?? '',
    path: parent && name ? [...parent.path, name.name] : [],
    place,
    body: reader.code(body.node),
    type: 'atomic',
    tags: reader.names(at('tags'), 'tags').names,
    children,
    complete: members?.complete ?? false,
    transitions,
    entry: effectsOf(reader, at('entry')),
    exit: effectsOf(reader, at('exit')),
    invokes: [],
    name,
    parent,
    id: reader.name(at('id')),
    on: reader.definition(at('on')),
    after: reader.definition(at('after')),
    initialAt: initialAt && reader.code(initialAt.node),
  }
  states.push(state)
  const inner = at('states')
  if (inner && state.path.length < maxDepth) {
    const below = reader.members(inner, 'states')
    state.complete &&= below?.complete ?? isNothing(inner.node)
    for (const child of below?.members ?? []) {
      children.push(readState(reading, child.value, child.place, child.name, state))
    }
  }
  state.type = typeOf(reader, at('type'), inner !== undefined)
  later.push(() => {
    const initial = initialName(reader, at(state.type === 'history' ? 'target' : 'initial'))
    if (initial) state.initial = state.type === 'history' ? targetOf(state, initial) : initialOf(state, initial)
    readTransitions(reader, state, members, transitions)
    state.invokes = readInvokes(reader, state, at('invoke'), transitions)
    const route = at('route')
    if (route && state.id && parent) ofRoot.push(...routesTo(reader, state, state.id, route, ofRoot))
  })
  return state
}

const stateTypes = ['atomic', 'compound', 'parallel', 'final', 'history'] as const

function typeOf(reader: Reader, value: Value | undefined, hasStates: boolean): StateNode['type'] {
  const name = reader.name(value)?.name
  return stateTypes.find((each) => each === name) ?? (hasStates ? 'compound' : 'atomic')
}

/** Reads `'first'` or `{ target: 'first' }`. */
function initialName(reader: Reader, value: Value | undefined): Name | undefined {
  if (!value) return undefined
  const at = reader.follower.follow(value)
  const target = ts.isObjectLiteralExpression(at.node) ? reader.follower.part(at, 'target') : at
  const name = reader.name(target)
  if (target && !name && !isNothing(target.node)) reader.giveUp('initial', target)
  return name
}

function readTransitions(reader: Reader, state: StateNode, members: Members | undefined, found: Transition[]): void {
  const add = (value: Value, trigger: Trigger) => found.push(...transitionsTo(reader, state, value, trigger))
  for (const { name, value } of members?.members ?? []) {
    if (name.name === 'on') {
      for (const event of membersOf(reader, value, 'on')) add(event.value, { kind: 'event', type: event.name })
    } else if (name.name === 'after') {
      for (const delay of membersOf(reader, value, 'after')) add(delay.value, { kind: 'after', delay: delay.name })
    } else if (name.name === 'always') {
      add(value, { kind: 'always' })
    } else if (name.name === 'onDone') {
      add(value, { kind: 'done' })
    }
  }
}

/**
 * Transitions for the `route` of a state. They belong to the root, because the root handles the event `xstate.route`.
 */
function routesTo(
  reader: Reader,
  state: StateNode,
  id: Name,
  value: Value,
  known: readonly Transition[],
): Transition[] {
  const { source, start } = reader.place(value.node)
  // XState's `route` targets its own state without naming it, so the target gets an empty range.
  const name: Name = { source, start, end: start, name: `#${id.name}`, form: 'other' }
  const before = known.filter(({ trigger }) => trigger.kind === 'route').length
  return transitionsTo(reader, state.machine.root, value, { kind: 'route' }).map((transition, index) => ({
    ...transition,
    order: before + index,
    targets: [{ name, state, missing: false }],
  }))
}

const membersOf = (reader: Reader, value: Value, what: string): readonly Member[] =>
  reader.members(value, what)?.members ?? []

function transitionsTo(reader: Reader, source: StateNode, value: Value, trigger: Trigger): Transition[] {
  const isList = ts.isArrayLiteralExpression(reader.follower.follow(value).node)
  return reader.items(value, 'transition').flatMap((item, order): Transition[] => {
    const at = reader.follower.follow(item)
    const code = reader.code(at.node)
    const plain = reader.name(at)
    if (plain) {
      const targets = [targetOf(source, plain)]
      const lost = trigger.kind === 'after' && isList && { lost: reader.place(item.node) }
      return [{ from: source, trigger, order, targets, actions: [], reenter: false, ...code, ...lost }]
    }
    const members = reader.members(at, 'transition')
    if (!members) return []
    const targets = reader.names(members.get('target'), 'target').names.map((name) => targetOf(source, name))
    const guardAt = members.get('guard')
    const guard = guardAt && guardOf(reader, guardAt, (name) => targetOf(source, name))
    const actions = effectsOf(reader, members.get('actions'))
    const reenter = reader.definition(members.get('reenter'))?.node.kind === ts.SyntaxKind.TrueKeyword
    return [{ from: source, trigger, order, targets, guard, actions, reenter, ...code }]
  })
}

function readInvokes(
  reader: Reader,
  state: StateNode,
  value: Value | undefined,
  transitions: Transition[],
): Invocation[] {
  return reader.items(value, 'invoke').map((item, invocation) => {
    const at = reader.follower.follow(item)
    const members = reader.members(at, 'invoke')
    for (const of of ['onDone', 'onError', 'onSnapshot'] as const) {
      const then = members?.get(of)
      if (then) transitions.push(...transitionsTo(reader, state, then, { kind: 'actor', of, invocation }))
    }
    const src = members?.get('src')
    return { ...reader.code(at.node), src: src && namedUse(reader, src, 'actor'), id: reader.name(members?.get('id')) }
  })
}
