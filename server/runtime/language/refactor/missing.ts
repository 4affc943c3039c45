/** Adds missing states, handlers and event types. */
import ts from 'typescript'
import { keyText, quotedText } from '../../../common/wording/source.js'
import { conversationsIn, handles, type RoleMessage, receiversOf } from '../lint/conversation.js'
import { type Edit, type Fix, fixIn } from '../lint/rule.js'
import type { Machine, StateNode, Target } from '../machines/machine.js'
import type { MachineIndex } from '../machines/machineIndex.js'
import { eventsOf, transitionsOf } from '../machines/messages.js'
import { neighboursOf } from '../machines/names/stateNeighbours.js'
import type { Name } from '../machines/reading/place.js'
import { contains, nodeAt, nodesAround, propertyOf } from '../syntax.js'
import { importing, inserting } from '../textChanges.js'
import { inserted, isKeyBesideOn, type Refactoring, type Span, touches } from './refactoring.js'

/** Adds the state that a target or an `initial` names, if it does not exist. */
export function addState(machine: Machine, span: Span): Refactoring[] {
  return machine.states.flatMap((state) => {
    const targets = state.transitions.flatMap(({ targets }) => targets)
    const initial = state.initial && state.type !== 'history' ? [state.initial] : []
    return [
      ...initial.flatMap((target) => stateIn(state, target, target.name.name, span)),
      ...targets.flatMap((target) => {
        const { name } = target.name
        if (name.startsWith('.')) return stateIn(state, target, name.slice(1), span)
        return state.parent ? stateIn(state.parent, target, name, span) : []
      }),
    ]
  })
}

function stateIn(parent: StateNode, { missing, name }: Target, key: string, span: Span): Refactoring[] {
  if (!missing || !touches(name, span) || key === '' || /[.#]/.test(key)) return []
  const edit = entryAdded(parent, 'states', key)
  return edit ? [{ title: `Add state "${[...parent.path, key].join('.')}"`, kind: 'quickfix', edits: [edit] }] : []
}

/** Adds an empty entry to a part of a state; `undefined` if the state or the part is no object literal. */
function entryAdded({ body: { node, source } }: StateNode, part: 'states' | 'on', key: string): Edit | undefined {
  const known = propertyOf(node, part)
  const object = known ?? node
  const entry = `${keyText(key)}: {}`
  if (!ts.isObjectLiteralExpression(object)) return undefined
  return inserted(source, object, known ? entry : `${part}: { ${entry} }`)
}

/** Adds handlers to the state whose name is at the span, for declared events that it does not handle. */
export function addHandlers(machine: Machine, span: Span): Refactoring[] {
  const { setup } = machine
  const state = machine.states.find(({ name }) => name && touches(name, span))
  if (!setup?.events || !state || state.type === 'final' || state.type === 'history') return []
  const handled = new Set(neighboursOf(state, undefined).handles.map(({ type }) => type))
  if (handled.has('*')) return []
  return setup.events.members.flatMap(({ type: { name } }): Refactoring[] => {
    const edit = !handled.has(name) && entryAdded(state, 'on', name)
    const title = `Handle "${name}" in ${state.path.join('.')}`
    return edit ? [{ title, kind: 'refactor.rewrite', edits: [edit] }] : []
  })
}

/** Adds a handler for a message that no receiver handles, and declares its event type. */
export function addReceivers(index: MachineIndex, span: Span): Refactoring[] {
  return conversationsIn(index).flatMap(({ roles, sent: all }) =>
    all.flatMap((sent) => {
      const { type } = sent.message
      const receivers = touches(type, span) ? receiversOf(roles, sent) : []
      if (receivers.some(({ machine }) => handles(machine, type.name))) return []
      return receivers.flatMap(({ machine, name }): Refactoring[] => {
        const handler = entryAdded(machine.root, 'on', type.name)
        if (!handler) return []
        const edits = [handler, ...(eventTypeAdded(index, machine, type.name, sent)?.edits ?? [])]
        return [{ title: `Handle "${type.name}" in ${name.name}`, kind: 'quickfix', edits }]
      })
    }),
  )
}

/** Declares the event type of a transition, if the machine does not declare it. */
export function addEventType(index: MachineIndex, machine: Machine, span: Span): Refactoring[] {
  const { name } = eventsOf(transitionsOf(machine)).find((type) => touches(type, span)) ?? {}
  const fix = name && !isKeyBesideOn(name) && eventTypeAdded(index, machine, name)
  return fix ? [{ ...fix, kind: 'quickfix' }] : []
}

/** The first message of a type that a role sends. */
export const sentAs = (index: MachineIndex, type: string): RoleMessage | undefined =>
  conversationsIn(index)
    .flatMap(({ sent }) => sent)
    .find(({ message }) => message.type.name === type)

/** Declares an event after the last declared one, with the fields that its sender gives it. */
export function eventTypeAdded(
  index: MachineIndex,
  { setup }: Machine,
  type: string,
  sent = sentAs(index, type),
): Fix | undefined {
  const events = setup?.events
  const last = events?.members.at(-1)
  if (!events?.complete || !last || type.includes('*') || events.members.some((each) => each.type.name === type))
    return undefined
  const file = index.files.get(last.type.source)
  const literal = file && nodesAround(file, last.type).findLast(ts.isTypeLiteralNode)
  if (!literal) return undefined
  const declared = eventTypeOf(index, type, sent)
  const changes =
    sent && !last.message
      ? [...importing(literal, 'type Message'), inserting(literal.end, ` | Message<${declared}>`)]
      : inserting(literal.end, ` | ${declared}`)
  return fixIn(last.type, `Add event type "${type}"`, changes).fix
}

export function eventTypeOf(index: MachineIndex, type: string, sent: RoleMessage | undefined): string {
  const fields = sent?.message.fields.map((field) => `${keyText(field.name)}: ${typeSent(index, sent, field)}`) ?? []
  return `{ ${[`type: ${quotedText(type)}`, ...fields].join('; ')} }`
}

/** The type of a literal, or of a key of the sender's context. A type with a name may mean nothing to the receiver. */
function typeSent({ files }: MachineIndex, { machine }: RoleMessage, field: Name): string {
  const declarationOf = ({ source, start }: Name) => nodeAt(files.get(source)!, start).parent
  const property = declarationOf(field)
  const value = property && ts.isPropertyAssignment(property) ? property.initializer : undefined
  if (!value) return 'unknown'
  if (ts.isNumericLiteral(value)) return 'number'
  if (ts.isStringLiteralLike(value)) return 'string'
  if (/^(?:true|false)$/.test(value.getText())) return 'boolean'
  const key = machine.setup?.context?.members.find(({ name }) => value.getText() === `context.${name.name}`)
  const declaration = key && declarationOf(key.name)
  const type = declaration && ts.isPropertySignature(declaration) && declaration.type?.getText()
  return type && !contains(declaration, ts.isTypeReferenceNode) ? type : 'unknown'
}
