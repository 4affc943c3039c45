/**
 * All named things in machines and protocols, with every occurrence of their names: states, their ids, tags, guards,
 * actions, delays, actors, event types and observations. Things whose name is at the same source position are merged,
 * such as the states of a configuration that two machines share.
 */

import { quotedText } from '../../../../common/wording/source.js'
import { isIdentifier } from '../../syntax.js'
import type { Effect, ImplementationKind, Machine, StateNode, Target } from '../machine.js'
import { type Group, groupsOf, type MachineIndex } from '../machineIndex.js'
import { effectsOfState, usesOf } from '../messages.js'
import type { DeclaredProtocol } from '../reading/declaredProtocol.js'
import { encloses, type Name, type Place } from '../reading/place.js'
import { stateAt } from './targets.js'
import { namesInSteps } from './writtenSteps.js'

type EntityKind = 'state' | 'id' | 'tag' | ImplementationKind | 'event' | 'observation'

export interface Occurrence {
  readonly kind: EntityKind
  /** Key of the named thing. All its occurrences have the same key. */
  readonly entity: string
  readonly name: Name
  readonly declares: boolean
  /** The state, for states and ids. */
  readonly state?: StateNode
  /** Machine that the named thing belongs to. */
  readonly machine?: Machine
}

export class Occurrences {
  readonly all: readonly Occurrence[]
  readonly groups: readonly Group[]

  constructor(index: MachineIndex) {
    this.groups = groupsOf(index)
    this.all = merged(new Collector(index, this.groups).found)
  }

  /** Occurrences at an offset of a text, the shortest name first. */
  at(source: string, offset: number): Occurrence[] {
    const length = ({ name }: Occurrence) => name.end - name.start
    return this.all
      .filter(({ name }) => name.source === source && name.start <= offset && offset <= name.end)
      .sort((a, b) => length(a) - length(b))
  }

  /** All occurrences of a named thing, in no order. */
  of(entity: string): Occurrence[] {
    return this.all.filter((each) => each.entity === entity)
  }
}

class Collector {
  readonly found: Occurrence[] = []
  readonly #groups = new Map<string, Group>()

  constructor(index: MachineIndex, groups: readonly Group[]) {
    for (const group of groups) for (const { key } of group.machines) this.#groups.set(key, group)
    for (const machine of [...index.machines, ...index.parts]) this.#machine(machine)
    for (const protocol of index.protocols) this.#protocol(protocol)
    for (const { kind, name, machines, targets } of index.tests) {
      for (const target of targets) this.#target(target, true)
      if (kind !== 'hasTag') continue
      for (const { origin } of machines) this.#add('tag', tagKey(origin, name), name, false, origin)
    }
    for (const { kind, name, machine } of namesInSteps(index)) {
      if (kind === 'event') this.#event(machine, name, false)
      else if (kind === 'state') this.#target(stateAt(machine.root, name), true)
      else this.#add(kind, `${scopeOf(machine)} ${name.name}`, name, false, machine)
    }
    this.#strayNames(index, groups)
  }

  #add(kind: EntityKind, key: string, name: Name, declares: boolean, machine?: Machine, state?: StateNode): void {
    if (name.form === 'other' && kind !== 'state') return
    const entity = `${kind} ${key}`
    this.found.push({ kind, entity, name, declares, ...(machine && { machine }), ...(state && { state }) })
  }

  #machine(machine: Machine): void {
    const { origin } = machine
    const scope = scopeOf(origin)
    for (const { kind, name } of machine.implementations) this.#add(kind, `${scope} ${name.name}`, name, true, origin)
    for (const { kind, name } of usesOf(machine)) this.#add(kind, `${scope} ${name.name}`, name, false, origin)
    if (machine !== origin) return
    this.#types(origin)
    for (const state of origin.states) this.#state(state)
  }

  #types(machine: Machine): void {
    const { setup } = machine
    for (const { type } of setup?.events?.members ?? []) this.#event(machine, type, true)
    for (const { type } of setup?.emitted?.members ?? []) this.#event(machine, type, true, 'observation')
    for (const name of setup?.tags ?? []) this.#add('tag', tagKey(machine, name), name, true, machine)
    for (const { effects } of machine.implementations) this.#sent(machine, effects)
  }

  #state(state: StateNode): void {
    const { machine, name, id, tags, initial } = state
    if (name) this.#add('state', stateKey(state), name, true, machine, state)
    if (id) this.#add('id', placeKey(id), id, true, machine, state)
    for (const tag of tags) this.#add('tag', tagKey(machine, tag), tag, machine.setup?.tags === undefined, machine)
    if (initial) this.#target(initial, false)
    for (const { trigger, targets, guard } of state.transitions) {
      if (trigger.kind === 'event') this.#event(machine, trigger.type, false)
      for (const target of targets) this.#target(target, true)
      if (guard?.kind === 'stateIn' && guard.target) this.#target(guard.target, true)
    }
    this.#sent(machine, effectsOfState(state))
  }

  /** @param dotted true if dots separate the keys of a path */
  #target({ name, state }: Target, dotted: boolean): void {
    if (!state || name.end - name.start !== name.name.length) return
    const parts = dotted ? partsOf(name.name) : [{ from: 0, text: name.name }]
    let at: StateNode | undefined = state
    for (const { from, text } of parts.toReversed()) {
      if (!at) return
      const part: Name = { ...name, name: text, start: name.start + from, end: name.start + from + text.length }
      // `#id` is the first part of a path.
      if (text.startsWith('#')) {
        const id: Name = { ...part, name: text.slice(1), start: part.start + 1 }
        if (at.id) this.#add('id', placeKey(at.id), id, false, at.machine, at)
        return
      }
      this.#add('state', stateKey(at), part, false, at.machine, at)
      at = at.parent
    }
  }

  #sent(machine: Machine, effects: readonly Effect[]): void {
    for (const effect of effects) {
      if (effect.kind === 'enqueue') this.#sent(machine, effect.effects)
      if (effect.kind !== 'send-message') continue
      const kind = effect.how === 'emit' ? 'observation' : 'event'
      for (const { type } of effect.messages) this.#event(machine, type, false, kind)
    }
  }

  #protocol({ roles, inputs, faults }: DeclaredProtocol): void {
    const machine = roles.find((role) => role.machine)?.machine?.origin
    if (!machine) return
    for (const { messages } of [...inputs, ...faults]) {
      for (const { type } of messages) this.#event(machine, type, false)
    }
  }

  #event({ origin }: Machine, name: Name, declares: boolean, kind: 'event' | 'observation' = 'event'): void {
    this.#add(kind, `${this.#groups.get(origin.key)?.key} ${name.name}`, name, declares, origin)
  }

  /**
   * Adds names of events outside machines. Each belongs to the group whose text surrounds the name, or else to the only
   * group that has the event.
   */
  #strayNames(index: MachineIndex, groups: readonly Group[]): void {
    const known = new Map<string, Set<string>>()
    for (const { kind, name, machine } of this.found) {
      if (kind !== 'event' || !machine) continue
      const group = this.#groups.get(machine.key)
      if (group) known.set(name.name, (known.get(name.name) ?? new Set()).add(group.key))
    }
    for (const name of index.eventNames) {
      const candidates = known.get(name.name)
      if (!candidates) continue
      const around = groups.find(
        (group) => candidates.has(group.key) && placesOf(group).some((place) => encloses(place, name)),
      )
      const key = around?.key ?? (candidates.size === 1 ? [...candidates][0] : undefined)
      const machine = groups.find((group) => group.key === key)?.machines[0]
      if (machine) this.#event(machine, name, false)
    }
  }
}

/** Scope of implementation names: the `setup`, or the machine if it has none. */
function scopeOf({ key, setup }: Machine): string {
  return setup ? placeKey(setup) : key
}

export const placeKey = ({ source, start }: Place): string => `${source}:${start}`
const stateKey = (state: StateNode): string =>
  state.name ? `${placeKey(state.name)} ${state.key}` : `${state.machine.key} root`
const tagKey = (machine: Machine, { name }: Name): string => `${machine.key} ${name}`

function placesOf({ machines, protocols }: Group): Place[] {
  return [...machines, ...machines.flatMap(({ setup }) => setup ?? []), ...protocols]
}

/** The keys of a dotted path, with their offsets. */
const partsOf = (path: string): { readonly from: number; readonly text: string }[] =>
  Array.from(path.matchAll(/[^.]+/g), (match) => ({ from: match.index, text: match[0] }))

/** Keeps one occurrence per source position, and merges the entities whose names share a position. */
function merged(found: readonly Occurrence[]): Occurrence[] {
  const parents = new Map<string, string>()
  const find = (entity: string): string => {
    let at = entity
    for (let next = parents.get(at); next !== undefined; next = parents.get(at)) at = next
    return at
  }
  const byPlace = new Map<string, Occurrence>()
  for (const each of found) {
    const { kind, name } = each
    const key = `${kind} ${name.source}:${name.start}-${name.end}`
    const before = byPlace.get(key)
    if (!before) byPlace.set(key, each)
    else {
      if (find(before.entity) !== find(each.entity)) parents.set(find(each.entity), find(before.entity))
      if (each.declares && !before.declares) byPlace.set(key, each)
    }
  }
  return [...byPlace.values()].map((each) => ({ ...each, entity: find(each.entity) }))
}

/** Message that says why the entity cannot be renamed to `to`; `undefined` if it can. */
export function refusalOf(
  occurrences: Occurrences,
  { kind, entity, state, machine }: Occurrence,
  to: string,
): string | undefined {
  if (to === '') return 'A name is needed.'
  if (kind === 'state' && /[.#\\]/.test(to))
    return `A state cannot be called "${to}": dots and # have a special meaning in targets.`
  if (kind === 'id' && /[.#\\]/.test(to))
    return `An id cannot be "${to}": dots and # have a special meaning in targets.`
  if (kind === 'event' && (to === '*' || to.startsWith('xstate.'))) return `"${to}" is reserved for XState.`
  if (kind === 'state') {
    if (!state?.parent) return undefined
    return state.parent.children.some(({ key }) => key === to) ? `There is already a sibling state "${to}".` : undefined
  }
  const scope = entity.slice(0, entity.lastIndexOf(' '))
  const taken = occurrences.all.some(
    (each) =>
      each.kind === kind &&
      each.name.name === to &&
      (kind === 'id' ? each.machine === machine : each.entity.slice(0, each.entity.lastIndexOf(' ')) === scope),
  )
  return taken ? `There is already ${/^[aeiou]/.test(kind) ? 'an' : 'a'} ${kind} "${to}".` : undefined
}

/**
 * A new name in the form of the name that it replaces: with quotes escaped, or as a key.
 * @param text text of the source with the old name
 */
export function written({ form, start, name }: Name, to: string, text: string): string {
  if (form === 'string') {
    const quote = text[start - 1] ?? "'"
    return to.replaceAll('\\', '\\\\').replaceAll(quote, `\\${quote}`)
  }
  const key = isIdentifier(to) ? to : quotedText(to)
  return form === 'shorthand' ? `${key}: ${name}` : key
}
