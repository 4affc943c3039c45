/**
 * A safety property forbids a combination, such as two leaders. If one of its ingredients never occurs, nothing could
 * violate it: a state that it asks for, or an entry in a key that starts empty. What violates it all alone is no
 * ingredient, but the failure itself.
 */

import { rolesWithNodes } from '../../../protocols/model/roles/nodes.js'
import { unlessThrown } from '../../common/util/errors.js'
import { valueText } from '../../common/wording/values.js'
import { writesOutside } from '../../engine/code/effects/reader.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { pure, tryBriefly } from '../../engine/confinement/index.js'
import { baselineOf, type KnownProperty, propertiesOf } from '../../engine/properties/index.js'
import type { Model } from '../../engine/semantics/index.js'
import { firstStatesOf, isBlank, valueAt } from './alarms.js'
import { type KeysRead, mayWriteKey } from './keys.js'
import { literalsOf } from './literals.js'
import type { Premise } from './premises.js'
import type { Key } from './trials.js'
import { sampleStates } from './watchReads.js'

interface Node {
  readonly up: boolean
  readonly context: object
  matches(state: string): boolean
}

type State = Readonly<Record<string, readonly Node[]>>

interface Ingredient extends Pick<Premise, 'text' | 'absence'> {
  readonly role: string
  isIn(node: Node): boolean
}

interface NamedState extends Ingredient {
  readonly name: string
}

export function ingredientsOf(property: KnownProperty, read: KeysRead, model: Model): Premise[] {
  if (!isSafety(property)) return []
  const states = unenteredStatesOf(property, model).filter((each) => isNeeded(each, property, model))
  const missing = [...states, ...emptyKeysOf(read, model)]
  // If the nodes' own states could combine into a violation, the property has tested that they never do.
  if (missing.length === 0 || verdictsWith({ role: missing[0].role, name: '' }, 0, property, model).includes(false))
    return []
  return missing.map(({ text, absence, role, isIn }) => ({
    text,
    absence,
    goal: { kind: 'reachable', predicate: (state: State) => state[role].some((node) => node.up && isIn(node)) },
    // biome-ignore lint/correctness/useYield: it takes no time
    *occursIn(search, isComplete) {
      // Macro steps also try steps that no run takes.
      if (occursIn(search.model, { role, isIn })) return search.reductions?.macroSteps ? undefined : true
      return isComplete && !search.distributedResult ? false : undefined
    },
  }))
}

const isSafety = (property: KnownProperty): boolean =>
  'predicate' in property && !baselineOf([property]) && !property.demand && !property.isGoal

const occursIn = ({ localStates, nodes }: Model, { role, isIn }: Pick<Ingredient, 'role' | 'isIn'>): boolean =>
  localStates.all.some(
    ({ node, up, context, chart }) =>
      up && nodes[node].role === role && isIn({ up, context, matches: (state) => chart?.matches(state) === true }),
  )

const unenteredStatesOf = (property: KnownProperty, { protocol, coverage, nodes }: Model): NamedState[] =>
  rolesWithNodes(protocol).flatMap(([role]) => {
    // An empty list of inputs leaves the role alone on purpose, and the verdict names that as a bound.
    if (protocol.inputs[role]?.length === 0) return []
    const unentered = coverage.unentered(nodes.find((node) => node.role === role)!.stepper.machine)
    const texts = unentered.length > 0 ? literalsOf(property) : new Set()
    return unentered
      .filter((name) => texts.has(name))
      .map(
        (name): NamedState => ({
          role,
          name,
          text: `${name} is entered`,
          absence: { kind: 'unenteredState', name },
          isIn: (node) => node.matches(name),
        }),
      )
  })

/** Only those that the machine's own code would fill, and no `catch`. A store has tables that are only looked up. */
function emptyKeysOf({ keys, alarms }: KeysRead, model: Model): Ingredient[] {
  const firstValuesOf = ({ role, path }: Key) => firstStatesOf(role, model).map(({ context }) => valueAt(context, path))
  const changeOf = (key: Key) => {
    const first = firstValuesOf(key).map(valueText)
    return ({ context }: Node) => !first.includes(valueText(valueAt(context, key.path)))
  }
  return keys.flatMap((key): Ingredient | [] => {
    const { role, path } = key
    if (firstValuesOf(key).some((value) => typeof value === 'boolean' || !isBlank(value))) return []
    const [name, isIn] = [path.join('.'), changeOf(key)]
    const { machine } = model.protocol.nodes[role]
    // Roles may divide the work of one machine between them, and the same code may read `a.backup` and `b.backup`.
    const alike = [
      ...model.nodes.flatMap(({ role }) => (model.protocol.nodes[role].machine === machine ? { role, path } : [])),
      ...keys.filter((other) => other.role === role && other.path.at(-1) === path.at(-1)),
    ]
    if (
      (kindOf(machine).hidden && path[0] === 'tables') ||
      alike.some((key) => occursIn(model, { role: key.role, isIn: changeOf(key) }))
    )
      return []
    if (!mayWriteKey(machine, path[0]) || kindOf(machine).isWrittenOnError?.(model.protocol, { role, path })) return []
    if (alarms?.hasAlone(key)) return []
    return { role, text: `${name} changes`, absence: { kind: 'unchangedKey', name }, isIn }
  })
}

/** Could the state help to violate the property, and does no property forbid it from the start? */
function isNeeded(state: NamedState, property: KnownProperty, model: Model): boolean {
  const [without, ...withIt] = [0, 1, model.nodes.length].map((count) => verdictsWith(state, count, property, model))
  return (
    without.some((holds, at) => holds && withIt.some((verdicts) => verdicts[at] === false)) &&
    !propertiesOf(model.protocol).some(([, each]) => isSafety(each) && verdictsWith(state, 1, each, model)[0] === false)
  )
}

/** What a property says of a sample of states, the initial one first, if `count` nodes get into the state. */
function verdictsWith(
  { role, name }: Pick<NamedState, 'role' | 'name'>,
  count: number,
  property: KnownProperty,
  model: Model,
) {
  const predicate = Reflect.get(property, 'predicate')
  const judge = (state: State): boolean => {
    let left = count
    const entered = (node: Node) => over(node, { matches: (asked) => asked === name || node.matches(asked) })
    const nodes = state[role].map((node) => (Object(node).byzantine || left-- <= 0 ? node : entered(node)))
    const changed = over(state, { [role]: nodes })
    return Boolean(property.kind === 'step' ? predicate(state, changed, { type: 'timer' }) : predicate(changed))
  }
  const judgeAll = () =>
    (sampleStates(model) as State[])
      .filter((state) => state[role].every(({ up }) => up))
      .map((state) => unlessThrown(() => judge(state)))
  // A function that writes would remember states that no run has.
  return (!writesOutside(predicate) && pure(() => tryBriefly(judgeAll))) || []
}

/** Views are frozen, and have getters. */
const over = <T extends object>(view: T, members: Partial<T>): T =>
  new Proxy({} as T, { get: (_, key) => Reflect.get(key in members ? members : view, key) })
