/** Machines and protocols in a few lines of Markdown. */
import ts from 'typescript'
import type { Type } from 'typescript-native/sync'
import { choicesOf, literalsOf } from './answers/problems/wording/types.js'
import type { Machine } from './machines/machine.js'
import type { MachineIndex } from './machines/machineIndex.js'
import { allSendingsOf, handledTypes } from './machines/messages.js'
import { nodeAt } from './syntax.js'
import type { Types } from './types/types.js'

interface MachineSummary {
  readonly states: readonly string[]
  /** Messages and other events that the machine takes. */
  readonly receives: readonly { readonly type: string; readonly fields: readonly string[] }[]
  readonly sends?: readonly string[]
  readonly context: readonly string[]
}

export interface RoleSummary {
  readonly name: string
  readonly count?: number | undefined
  readonly machine: MachineSummary | undefined
}

const machineText = ({ states, receives, sends = [], context }: MachineSummary): string =>
  lines(
    row('States', states),
    row(
      'Receives',
      receives.map(({ type, fields }) => (fields.length > 0 ? `${type}(${fields.join(', ')})` : type)),
    ),
    row('Sends', sends),
    row('Context', context),
  )

const protocolText = (roles: readonly RoleSummary[], properties: readonly string[]): string =>
  lines(
    ...roles.map(({ name, count = 1, machine }) => {
      const states = machine?.states.length ? `: ${listed(machine.states)}` : ''
      return `Role **${code(name)}**${count > 1 ? ` × ${count}` : ''}${states}`
    }),
    row(
      'Messages',
      roles.flatMap(({ machine }) => machine?.receives.map(({ type }) => type) ?? []),
    ),
    row('Properties', properties),
  )

export const code = (text: string): string => `\`${text.replaceAll('`', "'")}\``

/** Maximum number of names listed on one line of a summary. */
const maxNamesPerLine = 12

function listed(names: readonly string[]): string {
  const distinct = [...new Set(names)]
  const more = distinct.length > maxNamesPerLine ? ` and ${distinct.length - maxNamesPerLine} more` : ''
  return distinct.slice(0, maxNamesPerLine).map(code).join(', ') + more
}

const row = (title: string, names: readonly string[]): string => (names.length > 0 ? `${title}: ${listed(names)}` : '')

const lines = (...all: readonly string[]): string => all.filter((line) => line !== '').join('  \n')

/**
 * Hover summaries of the machines and protocols in the machine index. Their source shows more than their types: the
 * number of nodes, the messages sent, and the states of a machine without `setup`.
 * Markdown about the machine, protocol or property that is named at an offset; `undefined` if none is.
 */
export function summaryAt(index: MachineIndex, source: string, offset: number): string | undefined {
  for (const { properties, title, variable } of index.protocols) {
    const { kind } =
      properties.find(({ name }) => name.source === source && name.start <= offset && offset <= name.end) ?? {}
    const of = variable ?? title
    if (kind) return `Property${of ? ` of ${code(of.name)}` : ''}: ${code(kind)}`
  }
  const file = index.files.get(source)
  const name = file && nodeAt(file, offset)
  if (!name || !ts.isIdentifier(name)) return undefined
  const { parent } = name
  const isKey = 'name' in parent && parent.name === name && !ts.isShorthandPropertyAssignment(parent)
  if (isKey && !ts.isVariableDeclaration(parent) && !ts.isImportSpecifier(parent)) return undefined
  const { node } = index.reader.follower.follow({ node: name })
  // Each call of a factory function yields a different machine or protocol from the same source.
  const [protocol, otherProtocol] = index.protocols.filter((each) => each.node === node)
  if (protocol && !otherProtocol && protocol.complete && protocol.allProperties) {
    const roles = protocol.roles.map(({ name, count, machine }) => ({
      name: name.name,
      count,
      machine: machine && summaryOf(machine),
    }))
    const properties = protocol.properties.map(({ name }) => name.name)
    return roles.every(({ machine }) => machine) ? protocolText(roles, properties) : undefined
  }
  const [machine, otherMachine] = index.machines.filter((each) => each.node === node)
  return machine && !otherMachine && machine.root.complete ? machineText(summaryOf(machine)) : undefined
}

function summaryOf(machine: Machine): MachineSummary {
  const { states, setup } = machine
  const declared = (setup?.events?.members ?? []).map(({ type, fields }) => ({
    type: type.name,
    fields: fields.map(({ name }) => name.name).filter((name) => name !== 'from'),
  }))
  const others = handledTypes(machine).filter((type) => !declared.some((each) => each.type === type))
  return {
    states: states.slice(1).map(({ path }) => path.join('.')),
    receives: [...declared, ...others.map((type) => ({ type, fields: [] }))],
    sends: allSendingsOf(machine).flatMap(({ how, messages }) =>
      how === 'raise' || how === 'emit' ? [] : messages.map(({ type }) => type.name),
    ),
    context: setup?.context?.members.map(({ name }) => name.name) ?? [],
  }
}

// Summaries of machines, protocols and the states that properties see, as far as their types show them.

/** Markdown summary of the type of a machine, a protocol or a state that properties see; `''` for any other type. */
export function summaryOfType(types: Types, given: Type): string {
  const defined = given.getNonNullableType()
  const type = (types.checker.isArrayType(defined) && defined.getNumberIndexType()) || defined
  const alias = type.getAliasSymbol()
  const [first, second] = alias ? type.getAliasTypeArguments() : argumentsOf(types, type)
  const name = (alias ?? type.getSymbol())?.name
  const machine = machineOf(types, name === 'NodeView' && first ? first : type)
  if (machine) return machineText(name === 'NodeView' ? { ...machine, receives: [] } : machine)
  if ((name !== 'Protocol' && name !== 'View') || !first) return ''
  const members = first.getApparentProperties()
  const roles = members.map((role) => ({ name: role.name, machine: machineOf(types, types.typeOf(role)) }))
  return roles.every(({ machine }) => machine) ? protocolText(roles, second ? literalsOf(second) : []) : ''
}

/** Index of the state value among the type arguments of XState's `StateMachine`. */
const stateValue = 7

function machineOf(types: Types, type: Type): MachineSummary | undefined {
  const given = argumentsOf(types, type)
  if (type.getSymbol()?.name !== 'StateMachine' || given.length <= stateValue) return undefined
  const [context, events] = given
  const keysOf = (object: Type) => object.getProperties().map(({ name }) => name)
  return {
    states: choicesOf(given[stateValue]).flatMap((each) =>
      each.isObjectType() || each.isIntersectionType() ? keysOf(each) : literalsOf(each),
    ),
    receives: choicesOf(events).flatMap((event) => {
      const symbol = event.getProperty('type')
      const fields = keysOf(event).filter((key) => key !== 'type' && key !== 'from')
      return symbol ? literalsOf(types.typeOf(symbol)).map((type) => ({ type, fields })) : []
    }),
    context: keysOf(context),
  }
}

export const membersOf = (type: ts.Type): readonly ts.Type[] => (type.isUnion() ? type.types : [type])

const argumentsOf = ({ checker }: Types, type: Type): readonly Type[] =>
  type.isTypeReference() ? checker.getTypeArguments(type) : []
