/** Scopes and variables that the debugger shows for a state. */

import type { DebugProtocol } from '@vscode/debugprotocol'
import type { InspectedProperty, ShownMember, ShownValue } from '../../../server/common/report/exploring/inspection.js'
import { messagesOf } from '../../../server/common/report/trace/actions.js'
import type { ExplainedExpression } from '../../../server/common/report/trace/explanation.js'
import type { NodeId } from '../../../server/common/report/trace/trace.js'
import type { JsonValue } from '../../../server/common/util/json.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { childText } from '../../../server/common/wording/children.js'
import { happeningText } from '../../../server/common/wording/trace/happening.js'
import { emittedIn, skippedIn } from '../../../server/common/wording/trace/skippedActions.js'
import { codeText, eventText, nodeText, stateText } from '../../../server/common/wording/values.js'
import { propertyValueText, truthText } from '../../../server/common/wording/walkReport.js'
import { type Run, stepLine } from './run.js'

/** A moment of a run, from the view of one node. */
export interface Moment {
  readonly run: Run
  /** Number of the step that led to the state; 0 for the initial state. */
  readonly step: number
  readonly node: NodeId | undefined
}

/** Value that a data breakpoint watches. */
export type Watched =
  | { readonly kind: 'node'; readonly node: NodeId; readonly path: readonly string[] }
  | { readonly kind: 'property'; readonly property: string }
  | { readonly kind: 'expression'; readonly expression: string }

/** A value in the tree of variables. */
export interface Variable extends ShownValue {
  readonly name: string
  /** Expression that evaluates to the value. */
  readonly expression?: string
  readonly watched?: Watched
  /** Loads the variables below this one, if they are not in `members`. */
  readonly below?: () => readonly Variable[] | Promise<readonly Variable[]>
}

/** True if the children of a variable are *indexed*, in the words of the Debug Adapter Protocol. Others are *named*. */
export const isList = (children: readonly Variable[]): boolean =>
  children.every(({ name }, index) => name === String(index))

/** The children that an editor asks for. A `count` of 0 means all. */
export function pageOf(
  children: readonly Variable[],
  { filter, start = 0, count }: DebugProtocol.VariablesArguments,
): readonly Variable[] {
  if (filter && filter !== (isList(children) ? 'indexed' : 'named')) return []
  return children.slice(start, count ? start + count : undefined)
}

export interface Scope {
  readonly name: string
  readonly hint?: DebugProtocol.Scope['presentationHint']
  readonly expensive?: boolean
  readonly variables: () => readonly Variable[]
}

/** Loads the values of a property's sub-expressions when a user opens the property. */
export type Explain = (property: string) => Promise<readonly ExplainedExpression[]>

/** Scopes of a moment. Those that users need most come first. */
export function scopesOf({ run, step, node }: Moment, explain: Explain): Scope[] {
  const { watcher } = run.state(step)
  const others = run.trace.nodes.filter(({ id }) => id !== node)
  return [
    ...(node === undefined
      ? []
      : [{ name: node, hint: 'locals' as const, variables: () => nodeVariables(run, step, node) }]),
    ...(step === 0 ? [] : [{ name: l10n.t('Step'), variables: () => stepVariables(run, step) }]),
    {
      name: l10n.t(node === undefined ? 'Nodes' : 'Other nodes'),
      variables: () => others.map(({ id }) => nodeVariable(run, step, id)),
    },
    { name: l10n.t('Network'), variables: () => networkVariables(run, step) },
    { name: l10n.t('Properties'), variables: () => propertyVariables(run, step, explain) },
    ...(watcher
      ? [
          {
            name: l10n.t(watcher.role === 'monitor' ? 'Monitor' : 'Abstract machine'),
            variables: () => watcherVariables(run, step),
          },
        ]
      : []),
    ...(run.inspected?.budgets.length
      ? [{ name: l10n.t('Budgets'), variables: () => budgetVariables(run, step) }]
      : []),
  ]
}

function nodeVariable(run: Run, step: number, id: NodeId): Variable {
  const text = changed(nodeText(run.node(step, id)), step > 0 ? nodeText(run.node(step - 1, id)) : undefined)
  return { name: id, text, type: 'node', expression: id, below: () => nodeVariables(run, step, id) }
}

/** Variables of a node: its state, the keys of its context, its timers, and its durable keys after a crash. */
function nodeVariables(run: Run, step: number, id: NodeId): Variable[] {
  const now = run.node(step, id)
  const before = step > 0 ? run.node(step - 1, id) : undefined
  const watched = (...path: string[]): Watched => ({ kind: 'node', node: id, path })
  const { context } = now
  const keys = isObject(context) ? Object.keys(context) : []
  const timers = (of: typeof now) => of.timers.join(', ') || l10n.t('none')
  return [
    {
      name: l10n.t('state'),
      text: changed(nodeText(now), before && nodeText(before)),
      expression: `${id}.value`,
      watched: watched('value'),
      ...(isObject(now.value) && { members: shown(now.value).members }),
    },
    ...keys.map((key): Variable => {
      const value = partAt(context, [key]) as JsonValue
      const expression = /^[A-Za-z_$][\w$]*$/.test(key)
        ? `${id}.context.${key}`
        : `${id}.context[${JSON.stringify(key)}]`
      const was = before && partAt(before.context, [key])
      return { name: key, expression, watched: watched('context', key), ...shownChange(value, was) }
    }),
    ...(isObject(context) ? [] : [{ name: 'context', watched: watched('context'), ...shown(context) }]),
    ...Object.entries(now.children ?? {}).map(([path, child]): Variable => {
      const was = before?.children?.[path]
      const members = child.context === undefined ? undefined : shown(child.context).members
      const text = changed(childText(child), was && childText(was))
      return { name: l10n.t('actor {0}', path), text, watched: watched('children', path), ...(members && { members }) }
    }),
    { name: l10n.t('timers'), text: changed(timers(now), before && timers(before)), watched: watched('timers') },
    ...(now.status === 'active' || !now.up ? [] : [{ name: l10n.t('status'), text: now.status }]),
    ...(now.error === undefined ? [] : [{ name: l10n.t('error'), expression: `${id}.error`, ...shown(now.error) }]),
    ...durableVariables(run, step, id),
  ]
}

function durableVariables(run: Run, step: number, id: NodeId): Variable[] {
  const durable = run.inspected?.durable[id]?.[step]
  if (!durable) return []
  const before = step > 0 ? run.inspected?.durable[id]?.[step - 1] : undefined
  const [only] = durable
  const text = (values: readonly ShownValue[]) => values.map((value) => value.text).join(l10n.t(' or '))
  const name = l10n.t(run.node(step, id).up ? 'durable' : 'kept on disk')
  const shown = changed(text(durable), before && text(before))
  if (durable.length === 1) return [{ name, ...only, text: shown }]
  return [
    {
      name,
      text: shown,
      members: durable.map((value, index) => ({ ...value, name: l10n.t('possibility {0}', index + 1) })),
    },
  ]
}

/** Variables of a step. */
function stepVariables(run: Run, number: number): Variable[] {
  const step = run.step(number)!
  const message = run.messageOf(number)
  const { action } = step
  return [
    { name: l10n.t('what'), text: happeningText(run.trace, step) },
    ...(step.time === undefined ? [] : [{ name: l10n.t('time'), text: `${step.time} ms` }]),
    ...(message ? [{ ...messageVariable(run, message.message.id, message.sent), name: l10n.t('message') }] : []),
    ...(action.type === 'input'
      ? [{ name: l10n.t('input'), ...shown(action.event), text: eventText(action.event) }]
      : []),
    ...('handled' in action && !action.handled
      ? [{ name: l10n.t('handled'), text: l10n.t('false: the node has no transition for it') }]
      : []),
    ...(step.chosen
      ? [
          listed(
            l10n.t('chosen'),
            step.chosen.map((value) => shown(value)),
          ),
        ]
      : []),
    ...(step.transitions.length
      ? [
          listed(
            l10n.t('transitions'),
            step.transitions.map((text) => ({ text })),
          ),
        ]
      : []),
    ...(step.sent.length
      ? [
          listed(
            l10n.t('sent'),
            step.sent.map(({ id }) => messageVariable(run, id, number)),
          ),
        ]
      : []),
    ...(skippedIn(step).length
      ? [
          listed(
            l10n.t('effects (not run)'),
            skippedIn(step).map(({ text, params }) => ({ ...shown(params), text })),
          ),
        ]
      : []),
    ...(emittedIn(step).length
      ? [
          listed(
            l10n.t('observed'),
            emittedIn(step).map((event) => ({ ...shown(event), text: eventText(event) })),
          ),
        ]
      : []),
  ]
}

const listed = (name: string, items: readonly ShownValue[]): Variable => ({
  name,
  text: items.map(({ text }) => text).join(', '),
  members: items.map((item, index) => ({ name: String(index + 1), ...item })),
})

function messageVariable(run: Run, id: string, sent: number): Variable {
  const { from, to, event } = messagesOf(run.trace).get(id)!
  const members: ShownMember[] = [
    { name: l10n.t('from'), text: from },
    { name: l10n.t('to'), text: to },
    { name: l10n.t('sent in'), text: stepLine(run, sent) },
    ...(shown(event).members ?? []),
  ]
  return { name: id, text: l10n.t('{0} from {1} to {2}', eventText(event), from, to), members }
}

function networkVariables(run: Run, step: number): Variable[] {
  const { blocked } = run.state(step)
  const messages = run.inFlight(step).map(({ message, sent }) => {
    const variable = messageVariable(run, message.id, sent)
    return sent === step && step > 0 ? { ...variable, text: l10n.t('{0} (new)', variable.text) } : variable
  })
  const cut = blocked.map(([from, to]) => `${from} ↛ ${to}`).join(', ')
  return [
    ...(messages.length ? messages : [{ name: l10n.t('messages'), text: l10n.t('none in flight') }]),
    ...(cut ? [{ name: l10n.t('partition'), text: cut }] : []),
  ]
}

function propertyVariables(run: Run, step: number, explain: Explain): Variable[] {
  const { inspected, trace } = run
  if (!inspected) {
    const parts = explained(trace.explanation?.expressions ?? [], step)
    return [{ name: trace.property, text: parts[0]?.text ?? l10n.t('unknown without the kernel'), members: parts }]
  }
  return inspected.properties.map((property) => ({
    name: property.name,
    text: propertyText(property, step),
    watched: { kind: 'property', property: property.name },
    below: async () => [
      { name: l10n.t('because'), text: property.why[step] },
      ...explained(await explain(property.name), step),
    ],
  }))
}

function propertyText({ values }: InspectedProperty, step: number): string {
  return step > 0 && values[step - 1] !== values[step]
    ? changed(propertyValueText(values[step]), truthText(values[step - 1]))
    : propertyValueText(values[step])
}

/** Sub-expressions of a property with their values in a state, as a tree. */
export function explained(expressions: readonly ExplainedExpression[], step: number): ShownMember[] {
  const below = (parent: number | undefined): ShownMember[] =>
    expressions.flatMap((expression, index) => {
      if (expression.parent !== parent) return []
      const value = expression.values.findLast(({ state }) => state <= step)?.text ?? l10n.t('not evaluated')
      const before = step > 0 ? expression.values.findLast(({ state }) => state < step)?.text : undefined
      const members = below(index)
      return [{ name: expression.text, text: changed(value, before), ...(members.length > 0 && { members }) }]
    })
  return below(undefined)
}

function watcherVariables(run: Run, step: number): Variable[] {
  const now = run.state(step).watcher!
  const before = step > 0 ? run.state(step - 1).watcher : undefined
  const keys = isObject(now.context) ? Object.keys(now.context) : []
  return [
    { name: l10n.t('state'), text: changed(stateText(now.value), before && stateText(before.value)) },
    ...keys.map((key) => ({
      name: key,
      ...shownChange(partAt(now.context, [key]) as JsonValue, before && partAt(before.context, [key])),
    })),
  ]
}

const budgetVariables = (run: Run, step: number): Variable[] =>
  run.inspected!.budgets.map(({ name, left }) => ({
    name,
    text: changed(String(left[step]), step > 0 ? String(left[step - 1]) : undefined),
  }))

/** A value. If it has changed, its text also shows the value before. */
function shownChange(value: JsonValue, before: JsonValue | undefined): ShownValue {
  const now = shown(value)
  return before === undefined || isSame(value, before) ? now : { ...now, text: changed(now.text, codeText(before)) }
}

/** Text of a value that may have changed: `2 (was 1)`. */
const changed = (now: string, before: string | undefined): string =>
  before === undefined || before === now ? now : l10n.t('{0} (was {1})', now, before)

const isObject = (value: JsonValue): value is { readonly [key: string]: JsonValue } =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  !Object.keys(value).some((key) => key.startsWith('$'))

// Shows the JSON values of a trace in a debugger: a line of text, and a tree of members.

/** A value with its members. */
function shown(value: JsonValue): ShownValue {
  const members = membersOf(value)
  return { text: codeText(value), ...(members.length > 0 && { members }) }
}

function membersOf(value: JsonValue): ShownMember[] {
  if (typeof value !== 'object' || value === null) return []
  if (Array.isArray(value)) return value.map((item, index) => ({ name: String(index), ...shown(item) }))
  const { $undefined, $bigint, $map, $set, $opaque, $class, ...fields } = value as { readonly [key: string]: JsonValue }
  if ($undefined === true || typeof $bigint === 'string' || typeof $opaque === 'string') return []
  if (Array.isArray($set)) return $set.map((item, index) => ({ name: String(index), ...shown(item) }))
  if (Array.isArray($map)) {
    return $map.map((entry) => {
      const [key, item] = entry as readonly JsonValue[]
      return { name: codeText(key), ...shown(item) }
    })
  }
  return Object.entries(typeof $class === 'string' ? fields : value).map(([name, item]) => ({ name, ...shown(item) }))
}

/** The part of a value at a path such as `['context', 'log', '0']`; `undefined` if there is none. */
export const partAt = (value: JsonValue | undefined, path: readonly string[]): JsonValue | undefined =>
  path.reduce<JsonValue | undefined>(
    (part, key) =>
      typeof part === 'object' && part !== null ? (part as { readonly [key: string]: JsonValue })[key] : undefined,
    value,
  )

/** Deep equality. Key order counts, which is safe because both values come from the same machine. */
export const isSame = (one: JsonValue | undefined, other: JsonValue | undefined): boolean =>
  one === other || JSON.stringify(one) === JSON.stringify(other)
