/** The keys of contexts that a safety property reads. It is tested only if some step changes one of them. */
import type { AnyStateMachine } from 'xstate'
import { distinctBy } from '../../common/util/collections.js'
import { valueText } from '../../common/wording/values.js'
import { nodesIn } from '../../engine/code/functions.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { type AnyNode, descendantsOf, memberOf, nameOf, targetsOf } from '../../engine/code/syntax.js'
import { actionsOf } from '../../engine/confinement/index.js'
import { baselineOf, type KnownProperty } from '../../engine/properties/index.js'
import type { Search } from '../../engine/search/index.js'
import { functionsReachedBy, type Model, membersReadBy } from '../../engine/semantics/index.js'
import { functionsOf } from '../../engine/traces/index.js'
import { Alarms, firstStatesOf, isBlank, valueAt } from './alarms.js'
import type { Premise } from './premises.js'
import { isTable, isWithin, type Key, Trials } from './trials.js'

export interface KeysRead {
  /** The fields that the property reads by name, and that a node starts with. */
  readonly keys: readonly Key[]
  /** The innermost values that it reads. `undefined` if it also reads something else that may change. */
  readonly values?: readonly Key[]
  readonly alarms?: Alarms
}

export function keysReadBy(property: KnownProperty, model: Model): KeysRead {
  const roles = Object.entries(model.protocol.nodes)
  const baseline = baselineOf([property])
  if (baseline) {
    const keys = roles.flatMap(([role, { machine }]) => baseline.keysOf(machine).map((key) => ({ role, path: [key] })))
    return { keys, values: keys }
  }
  if (property.demand || property.isGoal || !('predicate' in property) || functionsOf(property).length === 0)
    return { keys: [] }
  // A computed key, as in `votes[id]`, stands for its whole table.
  const members = membersReadBy([property])
  const fieldsIn = (value: unknown, { role, path }: Key): Key[] =>
    Object.entries(Object(value)).flatMap(([name, part]) => {
      if (!members.has(name)) return []
      const key = { role, path: [...path, name] }
      return [key, ...(isTable(part) ? fieldsIn(part, key) : [])]
    })
  const named = roles.flatMap(([role]) => fieldsIn(firstStatesOf(role, model)[0]?.context, { role, path: [] }))
  if (named.length === 0) return { keys: [] }
  const trials = new Trials(property, model)
  const reads = distinctBy(
    trials.plain.flatMap((each) => each.reads),
    ({ role, path, isWhole }) => `${role} ${isWhole} ${path}`,
  )
  const keys = innermost(named.filter((key) => reads.some((read) => isWithin(read, key))))
  const values = [...innermost(reads), ...reads.filter(({ isWhole }) => isWhole)]
  const readsMore = trials.plain.some(({ others }) => others.length > 0)
  return { keys, ...(!readsMore && { values }), alarms: new Alarms(trials, keys) }
}

const innermost = (keys: readonly Key[]): Key[] =>
  keys.filter((key) => !keys.some((other) => other.path.length > key.path.length && isWithin(other, key)))

type Contexts = Readonly<Record<string, readonly { readonly up: boolean; readonly context: object }[]>>

/** If nothing changes that the property reads in the first state, it does the same in every state. */
export function changeFor({ keys, values, alarms }: KeysRead, first: Search): Premise[] {
  const { model } = first
  if (keys.length === 0 || !values) return []
  // Most checks need no premise, and no look at the code of their machines.
  if (!first.reductions?.macroSteps && isChangedIn(model, values)) return []
  const firstValues = ({ role, path }: Key) => firstStatesOf(role, model).map(({ context }) => valueAt(context, path))
  const isVariable = (key: Key) => {
    const [first, ...others] = firstValues(key)
    // If the nodes start with different values, the property judges the code that has computed these.
    if (others.some((other) => !Object.is(other, first))) return false
    // A key that starts empty is no constant, even if its only write is misspelt.
    return isBlank(first) || mayWriteKey(model.protocol.nodes[key.role].machine, key.path[0])
  }
  const name = keys.find((key) => isVariable(key) && !alarms?.has(key))?.path.join('.')
  if (name === undefined) return []
  const starts = values.map((key) => ({ ...key, texts: firstValues(key).map(valueText) }))
  const hasChanged = (state: Contexts) =>
    starts.some(({ role, path, texts }) =>
      state[role].some(({ up, context }, index) => up && valueText(valueAt(context, path)) !== texts[index]),
    )
  return [
    {
      text: `${name} changes`,
      absence: { kind: 'unchangedKey', name },
      goal: { kind: 'reachable', predicate: hasChanged },
      *occursIn(search, isComplete) {
        yield
        // Macro steps also try steps that no run takes.
        if (isChangedIn(search.model, values)) return search.reductions?.macroSteps ? undefined : true
        return isComplete && !search.distributedResult ? false : undefined
      },
    },
  ]
}

function isChangedIn({ localStates, nodes }: Model, keys: readonly Key[]): boolean {
  const first = nodes.map((_, index) => localStates.all.find(({ node, up }) => node === index && up)?.context)
  for (const { taken, next } of localStates.remembered()) {
    const { node, up, context } = localStates.all[next]
    if (!taken || !up || context === first[node]) continue
    // Equal values of a model are one object.
    const differs = ({ role, path }: Key) =>
      role === nodes[node].role && !Object.is(valueAt(context, path), valueAt(first[node], path))
    if (keys.some(differs)) return true
  }
  return false
}

const partsOfTargets = (nodes: readonly AnyNode[]): AnyNode[] =>
  nodes.flatMap(targetsOf).flatMap((target) => descendantsOf(target))

export const assignedIn = (nodes: readonly AnyNode[]): string[] =>
  partsOfTargets(nodes).flatMap((node) => memberOf(node) || [])

/** Does an action of a machine name a key as one that it writes? A ready-made store may write all of its keys. */
export function mayWriteKey(machine: AnyStateMachine, key: string): boolean {
  if (kindOf(machine).hidden) return true
  const actions = [...actionsOf(machine), ...Object.values(machine.implementations.actions)]
  if (actions.some((action) => key in Object(Object(action).assignment))) return true
  const nodes = functionsReachedBy(actions).flatMap((each) => nodesIn(each))
  const fields = nodes.flatMap((node) => (node.type === 'ObjectExpression' ? node.properties : []))
  // A change in place may go through a variable, as in `const { log } = context` and `log.push(entry)`.
  return [...fields, ...partsOfTargets(nodes)].some((node) => nameOf(node) === key)
}
