/** Rules about events, implementations, nodes, properties, states and tags that nothing declares. */
import { isDeepStrictEqual } from 'node:util'
import ts from 'typescript'
import { isMisspelt, nearest } from '../../../../../protocols/model/validation/nearest.js'
import type { ImplementationKind, Machine } from '../../machines/machine.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import { eventsOf, matchesType, transitionsOf } from '../../machines/messages.js'
import type { StateTest } from '../../machines/names/stateTests.js'
import type { Name, Place } from '../../machines/reading/place.js'
import { eventTypeAdded, eventTypeOf, sentAs } from '../../refactor/missing.js'
import { isKeyBesideOn } from '../../refactor/refactoring.js'
import { nodeAt } from '../../syntax.js'
import { conversationsIn, isStructureKnown, type KnownRole, knownRoles, raisedBy, roleOfNode } from '../conversation.js'
import type { Finding, Rule } from '../rule.js'
import { simulatedTargetsIn } from '../simulated.js'
import { unknownImplementations, unknownName } from '../unknown.js'

/**
 * An event type that `types.events` does not declare, although the machine handles or raises it or gets it as an input.
 */
export const unknownEvent: Rule = {
  code: 'PN126',
  name: 'unknown-event',
  severity: 'error',
  *find({ index }) {
    for (const machine of [...index.origins, ...index.parts]) {
      for (const name of [...eventsOf(transitionsOf(machine)), ...raisedBy(machine)])
        yield* unknown(index, machine, name)
    }
    for (const { inputs, roles } of index.protocols) {
      for (const { role, messages } of inputs) {
        const machine = roles.find(({ name }) => name.name === role.name)?.machine
        for (const { type } of machine ? messages : []) yield* unknown(index, machine!, type)
      }
    }
  },
}

function* unknown(index: MachineIndex, machine: Machine, name: Name): Iterable<Finding> {
  // PN133 says where such a key belongs.
  const isMisplaced = isKeyBesideOn(name.name) && eventsOf(transitionsOf(machine)).includes(name)
  if (isDeclared(machine, name.name) || isMisplaced) return
  const types = machine.setup?.events?.members.map(({ type }) => type.name) ?? []
  const problem = `\`types.events\` does not declare the event "${name.name}".`
  // If the sender spells it the same way, it is no typo.
  const sent = sentAs(index, name.name)
  const fix = eventTypeAdded(index, machine, name.name)
  if (!sent) return yield { ...(fix && { fix }), ...unknownName(index, name, problem, types) }
  const advice = `Add \`| Message<${eventTypeOf(index, name.name, sent)}>\``
  const place = placeOfEvents(index, machine)
  const message = `The machine handles "${name.name}", which is not declared here. ${advice}.`
  const cause = place && { ...place, message, ...(fix && { fix }) }
  yield { ...name, message: `${problem} ${advice} there.`, ...(fix && { fix }), cause }
}

/** The declaration of a machine's events, if they are written out in its `setup`. */
function placeOfEvents({ files, reader }: MachineIndex, { setup }: Machine): Place | undefined {
  const other = setup?.events?.members[0]?.type
  const file = other && files.get(other.source)
  const events = file && ts.findAncestor(nodeAt(file, other.start), ts.isPropertyAssignment)
  return events && reader.place(events.name)
}

/**
 * True if the types of a machine declare an event type, or are not fully known. XState's own events need no
 * declaration.
 */
export function isDeclared({ setup }: Machine, type: string): boolean {
  const events = setup?.events
  if (!events?.complete || type === '' || /^(\*$|xstate\.)/.test(type)) return true
  return events.members.some((event) => matchesType(type, event.type.name))
}

/** A named guard, action, delay or actor that `setup` does not have. */
export function unknownImplementation(code: Rule['code'], kind: ImplementationKind): Rule {
  return { code, name: `unknown-${kind}`, severity: 'error', find: ({ index }) => unknownImplementations(index, kind) }
}

/** A node that the protocol does not have, as the receiver of a message, in a timeline or in a workload. */
export const unknownNode: Rule = {
  code: 'PN107',
  name: 'unknown-node',
  severity: 'error',
  *find({ index }) {
    for (const { roles, sent } of conversationsIn(index)) {
      for (const { sending } of sent) {
        const { receiver } = sending
        if (!receiver || receiver.name === '' || receiver.name.startsWith('#') || roleOfNode(roles, receiver.name))
          continue
        yield missingNode(index, roles, receiver)
      }
    }
    yield* unknownInSimulations(index)
  },
}

function missingNode(index: MachineIndex, roles: readonly KnownRole[], node: Name): Finding {
  const nodes = roles.flatMap(({ name, count = 1 }) =>
    count < 3 ? [`${name.name}1`, `${name.name}2`].slice(0, count) : [`${name.name}1`, '...', `${name.name}${count}`],
  )
  const message = `There is no node "${node.name}" in this protocol. The nodes are ${nodes.join(', ')}.`
  const [, stem = node.name, number = '1'] = /^(.+?)[-_ ]?(\d+)$/.exec(node.name) ?? []
  const role = nearest(
    stem,
    roles.map(({ name }) => name.name),
  )
  const meant = `${role}${number}`
  return role && roleOfNode(roles, meant)
    ? { ...unknownName(index, node, message, [], meant), message }
    : { ...node, message }
}

/** A timeline or a workload may serve several protocols. So only a name that no protocol has is wrong. */
function* unknownInSimulations(index: MachineIndex): Iterable<Finding> {
  const { files, protocols, reader } = index
  const known = protocols.map(knownRoles).filter((roles) => roles !== undefined)
  if (known.length === 0 || known.length < protocols.length) return
  const groups = known
    .flat()
    .flatMap(({ name, machine }) => [name.name, ...machine.states.map(({ key }) => key), ...tagsOf(machine)])
  // Places may have any names.
  const hasPlaces = [...files.values()].some(({ text }) => /\bplaces\b/.test(text))
  for (const node of [...files.values()].flatMap((file) => simulatedTargetsIn(file))) {
    const name = reader.name({ node })
    if (!name?.name || groups.includes(name.name) || roleOfNode(known.flat(), name.name)) continue
    const [, role] = /^(.+?)[-_ ]?\d+$/.exec(name.name) ?? []
    const roles = known.findLast((each) => each.some(({ name }) => name.name === role))
    if (roles) yield { ...missingNode(index, roles, name), harm: 'possible' }
    else if (!hasPlaces) {
      // The index lacks the protocols that the library makes, so only a probable typo is reported.
      const stem = role ?? name.name
      if (!isMisspelt(stem, groups)) continue
      const meant = `${nearest(stem, groups)}${name.name.slice(stem.length)}`
      const problem = `There is no node, role, state or tag "${name.name}".`
      if (meant !== name.name) yield { ...unknownName(index, name, problem, groups, meant), harm: 'possible' }
    }
  }
}

/** A check of a property that its protocol does not have. */
export const unknownProperty: Rule = {
  code: 'PN129',
  name: 'unknown-property',
  severity: 'error',
  *find({ index }) {
    for (const { protocol, properties } of index.checks) {
      if (!protocol?.complete || !protocol.allProperties) continue
      const known = protocol.properties.map(({ name }) => name.name)
      for (const name of properties) {
        if (name.name === '' || known.includes(name.name)) continue
        yield unknownName(index, name, `This protocol has no property "${name.name}".`, known)
      }
    }
  },
}

/** A property that refers to a state that its machine does not have. */
export const unknownState: Rule = {
  code: 'PN120',
  name: 'unknown-state',
  severity: 'error',
  *find({ index }) {
    for (const test of index.tests) {
      const { kind, targets, name, within } = test
      // The nodes may have one of several machines. It is enough if one of them has the state.
      if (kind !== 'matches' || name.name === '' || targets.length === 0) continue
      if (!targets.every(({ missing }) => missing)) continue
      const where = within.length > 0 ? `in "${within.join('.')}"` : 'in this machine'
      yield unknownName(index, name, `There is no state "${name.name}" ${where}.`, candidatesOf(test))
    }
  },
}

/** States that the name may mean: the children of the states in `within`, or all states by their paths. */
const candidatesOf = ({ machines, within }: StateTest): string[] =>
  machines.flatMap(({ states }) =>
    within.length === 0
      ? states.filter(({ parent }) => parent).map(({ path }) => path.join('.'))
      : states.filter(({ parent }) => isDeepStrictEqual(parent?.path, within)).map(({ key }) => key),
  )

/** A tag that no state has or that the machine does not declare. */
export const unknownTag: Rule = {
  code: 'PN125',
  name: 'unknown-tag',
  severity: 'error',
  *find({ index }) {
    for (const { kind, name, machines } of index.tests) {
      if (kind !== 'hasTag' || name.name === '' || machines.length === 0) continue
      const given = machines.flatMap(tagsOf)
      // A machine that is not fully known may have any tag.
      if (!machines.every(isStructureKnown) || given.includes(name.name)) continue
      yield unknownName(index, name, `No state has the tag "${name.name}".`, given)
    }
    for (const machine of [...index.machines, ...index.parts]) {
      const declared = machine.setup?.tags?.map((tag) => tag.name)
      if (machine.origin !== machine || !declared || declared.length === 0) continue
      for (const tag of machine.states.flatMap(({ tags }) => tags)) {
        if (tag.name === '' || declared.includes(tag.name)) continue
        yield unknownName(index, tag, `\`types.tags\` does not declare the tag "${tag.name}".`, declared)
      }
    }
  },
}

const tagsOf = ({ states }: Machine): string[] => states.flatMap(({ tags }) => tags.map(({ name }) => name))
