import type { AnyStateMachine } from 'xstate'
import type { EnvelopeView } from '../../../../protocols/model/index.js'
import { type AnyFunction, isFunction, nodesIn, sourceOf, wordsIn } from '../../../engine/code/functions.js'
import type { AnyNode } from '../../../engine/code/syntax.js'
import { walk } from '../../../engine/code/walk.js'
import { pure, readBy } from '../../../engine/confinement/index.js'
import { propertiesOf } from '../../../engine/properties/index.js'
import { Random, type Search } from '../../../engine/search/index.js'
import {
  type LocalEvent,
  localEventOf,
  type Model,
  mapSteps,
  type NodeFact,
  Views,
  watchMessages,
  watchNode,
  withMessages,
  withNodes,
} from '../../../engine/semantics/index.js'
import { type Assignment, type Hidden, isBlind, MaskedStep, passes, refuse, without } from '../growth/blindfold.js'

/** Number of states whose steps are run, and largest number of these steps. */
const maxStates = 100
const maxSteps = 200

/** A key of the contexts of a role, or a field of a type of messages. */
export type PartName =
  { readonly role: string; readonly key: string } | { readonly type: string; readonly field: string }

interface SampledStep {
  readonly local: number
  readonly role: string
  readonly event: LocalEvent
}

type Predicate = (...states: object[]) => unknown

/** All keys of contexts, and all fields of messages. */
export function partNames({ localStates, envelopes, nodes }: Model): PartName[] {
  const found = new Map<string, PartName[]>()
  const note = (owner: string, parts: () => PartName[]) => found.has(owner) || found.set(owner, parts())
  for (const { node, context } of localStates.all) {
    const { role } = nodes[node]
    note(`role ${role}`, () => Object.keys(context).map((key) => ({ role, key })))
  }
  for (const { sent } of envelopes.all) {
    const { type, ...others } = sent
    note(`type ${type}`, () => Object.keys(others).map((field) => ({ type, field })))
  }
  return [...found.values()].flat()
}

/** Number of distinct values of a context key or message field. */
export function valuesOf({ localStates, envelopes, nodes, values }: Model, part: PartName): number {
  const wholes =
    'key' in part
      ? localStates.all.flatMap(({ node, context }) => (nodes[node].role === part.role ? [context] : []))
      : envelopes.all.flatMap(({ sent }) => (sent.type === part.type ? [sent] : []))
  return new Set(wholes.map((whole) => values.of((whole as Record<string, unknown>)[nameOf(part)]))).size
}

const nameOf = (part: PartName): string => ('key' in part ? part.key : part.field)

/** The sender of a message counts as its field `from`. */
export const senderOf = (type: string): PartName => ({ type, field: 'from' })

const isSender = (part: PartName): boolean => 'field' in part && part.field === 'from'

const withoutSender = (envelope: EnvelopeView): EnvelopeView => without({ ...envelope }, new Set(['from']))

export class Readers {
  readonly #model: Model
  readonly #views: Views
  readonly #states: { readonly configuration: Int32Array; readonly network: Int32Array }[] = []
  readonly #steps: SampledStep[] = []
  readonly #predicates: readonly Predicate[]
  readonly #functions: readonly DeclaredFunction[]

  constructor(readonly search: Search) {
    this.#model = search.model
    this.#views = new Views(search.model)
    const { protocol, conditions } = search.model
    const { within, initially, picture } = protocol
    this.#predicates = [
      ...[within, initially, picture, ...conditions.all.map(({ predicate }) => predicate)],
      ...propertiesOf(protocol).flatMap(([, property]) => Object.values(property)),
    ].filter((each) => typeof each === 'function') as Predicate[]
    this.#functions = functionsIn(protocol)
  }

  /** Does the source text of any function mention the context key or message field? A cheap test. */
  isNamed(part: PartName): boolean {
    const name = nameOf(part)
    // The word is also in the error messages of XState's own actions.
    if (isSender(part))
      return this.#functions.some(({ code }) =>
        nodesIn(code).some((node) => node.type === 'Identifier' && node.name === name),
      )
    return this.#functions.some(({ code, writes }) => writes !== name && isNamedIn(code, name))
  }

  /** Does the source text of any function, or of one that it calls, use the positions in the list that a context key holds? */
  usesPositions(key: string): boolean {
    const { functions } = readBy(this.#functions.map(({ code }) => code))
    return functions.some((code) => nodesIn(code).some((node) => usesPositionsOf(key, node)))
  }

  /** Does anything read the context key or message field? */
  reads(part: PartName): boolean {
    if (this.isNamed(part)) return true
    const { protocol } = this.#model
    // Assume that `refines` reads everything: its abstract machine gets states derived from those of the nodes.
    if (propertiesOf(protocol).some(([, { kind }]) => kind === 'refines')) return true
    if ('key' in part && protocol.faults.crash && protocol.nodes[part.role].durable?.includes(part.key as never))
      return true
    return pure(() => {
      this.#sample()
      return !this.#arePredicatesBlind(part) || !this.#steps.every((step) => this.#isBlind(step, part))
    })
  }

  #sample(): void {
    if (this.#states.length > 0) return
    const { search } = this
    const { states, successors } = search
    const random = new Random(1, 'readers')
    const known = new Set<string>()
    for (let at = 0; at < maxStates && this.#steps.length < maxSteps; at++) {
      search.load(random.below(states.size))
      const configuration = successors.configuration.slice()
      this.#states.push({ configuration, network: successors.network.slice() })
      for (const action of mapSteps(successors, (action) => action)) {
        const event = localEventOf(this.#model, action, configuration)
        if (!event) continue
        const local = configuration[event.node]
        const name = `${local} ${action.kind} ${action.a} ${action.b}`
        if (!known.has(name)) this.#steps.push({ local, role: this.#model.nodes[event.node].role, event })
        known.add(name)
      }
    }
  }

  #isBlind({ local, role, event }: SampledStep, part: PartName): boolean {
    const isKey = 'key' in part
    if (isKey ? role !== part.role : event.event.type !== part.type) return true
    const hidden: Hidden = isKey ? { keys: new Set([part.key]) } : { keys: new Set(), fields: new Set([part.field]) }
    return passes(this.#model, local, event, (scope) => new ReadingMask(scope, event.event, hidden))
  }

  #arePredicatesBlind(part: PartName): boolean {
    return this.#states.every(({ configuration, network }) => {
      const state = this.#hiding(this.#views.of(configuration, network), part)
      return this.#predicates.every((predicate) =>
        isBlind(() => {
          // A property of steps gets two states.
          predicate(state, state, {})
          return true
        }),
      )
    })
  }

  /** Proxy of a state that throws if the given context key or message field is read. */
  #hiding(state: object, part: PartName): object {
    if (isSender(part)) return withMessages(state, () => Reflect.get(state, 'messages').map(withoutSender))
    if ('field' in part) return watchMessages(state, refuse)
    const onRead = ({ withoutGuards: { kind, name } }: NodeFact) =>
      (kind === 'whole' || (kind === 'key' && name === part.key)) && refuse()
    return withNodes(state, (node, role) => (role === part.role ? watchNode(() => node, onRead) : node))
  }
}

/** A function that writes a hidden key may read it, but no other function may. */
class ReadingMask extends MaskedStep {
  protected override assigned(assignment: Assignment, context: object): object {
    const { keys } = this.hidden
    const hiding = this.given(context)
    const parts =
      typeof assignment === 'function'
        ? (assignment(hiding, undefined) as object)
        : Object.fromEntries(
            Object.entries(assignment).map(([key, value]) => [
              key,
              typeof value === 'function' ? value(keys.has(key) ? { ...hiding, context } : hiding, undefined) : value,
            ]),
          )
    for (const value of Object.values(parts)) examine(value)
    return { ...context, ...parts }
  }
}

/** Looks at the keys of a value, because a function may pass on a whole object in which a part is hidden. */
function examine(value: unknown, depth = 0): void {
  if (typeof value !== 'object' || value === null || depth > 4) return
  for (const part of Object.values(value)) examine(part, depth + 1)
}

/** A function in a protocol, and the key of the context that it writes. */
type DeclaredFunction = { readonly code: AnyFunction; readonly writes: string | undefined }

function functionsIn({ nodes, ...others }: Model['protocol']): DeclaredFunction[] {
  const found: DeclaredFunction[] = []
  const roles = Object.values(nodes).map(({ machine, ...role }) => {
    const { config, implementations } = machine as AnyStateMachine
    return [role, { ...config, context: undefined }, implementations]
  })
  walk<string>([roles, others], (value, follow, writes) => {
    if (isFunction(value)) found.push({ code: value, writes })
    for (const [key, part] of Object.entries(value)) {
      if (key !== 'assignment' || isFunction(part)) follow(part)
      else for (const [name, writer] of Object.entries(part as object)) follow(writer, name)
    }
  })
  return found
}

/** Does the function name a part, apart from places where it gives the part a value? */
function isNamedIn(code: AnyFunction, name: string): boolean {
  if (!sourceOf(code).includes(name)) return false
  const fields = nodesIn(code).flatMap((node) => (node.type === 'ObjectExpression' ? node.properties : []))
  const keys = new Set<AnyNode>(fields.flatMap((field) => ('key' in field && !field.computed ? [field.key] : [])))
  const others = nodesIn(code).filter((node) => !keys.has(node))
  return wordsIn(code, others).includes(name)
}

/** Members of an array whose results or effects depend on the order of its entries. */
const positional = new Set(
  'at with keys entries indexOf lastIndexOf findIndex findLast findLastIndex slice splice toSpliced shift pop join'.split(
    ' ',
  ),
)

/** Is the node `list[i]`, `list.at(i)` or the like, or `[first] = list`? */
function usesPositionsOf(name: string, node: AnyNode): boolean {
  const isList = (list: AnyNode | null | undefined): boolean =>
    list?.type === 'MemberExpression' ? isList(list.property) : list?.type === 'Identifier' && list.name === name
  if (node.type === 'VariableDeclarator') return node.id.type === 'ArrayPattern' && isList(node.init)
  if (node.type === 'Property') return node.value.type === 'ArrayPattern' && isList(node.key)
  if (node.type !== 'MemberExpression' || !isList(node.object)) return false
  return node.computed || (node.property.type === 'Identifier' && positional.has(node.property.name))
}
