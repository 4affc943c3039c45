/** A safety property about contexts is tested only if some step changes what it reads. That is one of its premises. */

import { valueText } from '../../common/wire/text/values.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import type { Search } from '../../engine/search/index.js'
import type { Model } from '../../engine/semantics/index.js'
import { firstStatesOf, isAlarm, type Key, keysReadBy, mayWriteKey, raised, valueAt } from './keys.js'
import type { Premise } from './premises.js'

/** The members of a node's view, or of the state, that may change although no context does. */
const changing = ['matches', 'hasTag', 'value', 'status', 'can', 'children', 'clock', 'messages']

type Contexts = Readonly<Record<string, readonly { readonly up: boolean; readonly context: object }[]>>

export function changeFor(property: KnownProperty, first: Search): Premise[] {
  const { model } = first
  const { keys, members } = keysReadBy(property, model)
  if (keys.length === 0 || changing.some((name) => members.has(name))) return []
  // Most checks need no premise, and no look at the code of their machines.
  if (!first.reductions?.macroSteps && isChangedIn(model, keys, members)) return []
  const firstValues = ({ role, path }: Key) => firstStatesOf(role, model).map(({ context }) => valueAt(context, path))
  const isVariable = (key: Key) => {
    const [first, ...others] = firstValues(key)
    // If the nodes start with different values, the property judges the code that has computed these.
    if (others.some((other) => !Object.is(other, first))) return false
    // A key that starts empty is no constant, even if its only write is misspelt.
    return raised(first) !== undefined || mayWriteKey(model.protocol.nodes[key.role].machine, key.path[0])
  }
  const name = keys.find((key) => isVariable(key) && !isAlarm(key, property, model))?.path.join('.')
  if (name === undefined) return []
  const starts = keys.map((key) => ({ ...key, texts: firstValues(key).map(valueText) }))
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
        if (isChangedIn(search.model, keys, members)) return search.reductions?.macroSteps ? undefined : true
        return isComplete && !search.distributedResult ? false : undefined
      },
    },
  ]
}

function isChangedIn({ localStates, nodes }: Model, keys: readonly Key[], members: ReadonlySet<string>): boolean {
  const first = nodes.map((_, index) => localStates.all.find(({ node, up }) => node === index && up)?.context)
  for (const { taken, next } of localStates.remembered()) {
    const { node, up, context } = localStates.all[next]
    if (!taken || !up || context === first[node]) continue
    // Equal values of a model are one object.
    const differs = ({ role, path }: Key) =>
      role === nodes[node].role && !Object.is(valueAt(context, path), valueAt(first[node], path))
    if (keys.some(differs) || Object.keys(context).some((key) => members.has(key) && !(key in first[node]!)))
      return true
  }
  return false
}
