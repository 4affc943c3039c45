/** The guards and actions in a machine's configuration, each at the site that uses it. */

import type { AnyStateMachine } from 'xstate'
import { originOf } from '../../../../protocols/model/actions/action.js'
import { isSync } from '../../../../protocols/model/index.js'
import type { TransitionId } from '../../../common/report/trace/trace.js'
import { actorTrigger, anonymousGuard, siteText } from '../../../common/wording/transitions.js'
import { type AnyFunction, sourceOf, syntaxOf } from '../../../engine/code/functions.js'
import { guardText } from '../../../engine/semantics/index.js'
import type { SiteMutant } from './mutant.js'

export interface Site extends Pick<SiteMutant, 'kind' | 'path' | 'forced' | 'transition'> {
  /** Such as `candidate on vote`, and `guard sameTerm`. */
  readonly where: string
  readonly what: string
  /** The guard or action as the configuration has it, and the function that this stands for. */
  readonly written: unknown
  readonly implementation: unknown
}

type Path = readonly string[]
type Around = Pick<Site, 'where' | 'transition'>

/** The items of what XState accepts as one item or as a list. */
const itemsOf = (given: unknown, path: Path): [unknown, Path][] =>
  Array.isArray(given) ? given.map((item, i) => [item, [...path, String(i)]]) : given ? [[given, path]] : []

export const referenceOf = (written: unknown): string | undefined =>
  typeof written === 'function' ? undefined : typeof written === 'string' ? written : Object(written).type

/** @param hasMeaning does `effects` say what the action with this name does? */
export function sitesOf({ config, implementations }: AnyStateMachine, hasMeaning: (name: string) => boolean): Site[] {
  const guards = (written: unknown, path: Path, around: Around, forced = true): Site[] => {
    const { guards: members, name } = Object(written)
    const implementation = implementations.guards[referenceOf(written)!] ?? written
    const whole: Site = {
      kind: 'guard',
      ...around,
      what: `guard ${guardText(written)}`.replace(`guard ${anonymousGuard}`, 'its guard'),
      path,
      forced,
      written,
      implementation,
    }
    const join = members && /^(and|or)/.exec(name)?.[1]
    if (!join) return [whole]
    const inner = itemsOf(members, [...path, 'guards']).flatMap((each) => guards(...each, around, join === 'and'))
    return forced === (join === 'and') ? inner : [whole, ...inner]
  }
  const actions = (list: unknown, at: Path, around: Around): Site[] =>
    itemsOf(list, at).flatMap(([written, path]): Site[] => {
      const name = referenceOf(written)
      const implementation = (name === undefined ? written : implementations.actions[name]) as AnyFunction | undefined
      if ((!implementation || isInert(implementation)) && !hasMeaning(name ?? Object(written).name)) return []
      const kind = implementation && isSync(implementation) ? 'sync' : 'action'
      return [{ kind, ...around, what: name ?? actionText(implementation!), path, written, implementation }]
    })
  const inState = (node: unknown, at: Path, names: Path): Site[] => {
    const { entry, exit, initial, on = {}, after = {}, always, onDone, invoke, states = {} } = Object(node)
    const state = names.join('.')
    const transitions = (list: unknown, keys: Path, on: string) =>
      itemsOf(list, [...at, ...keys]).flatMap(([each, path], order) => {
        const transition: TransitionId = { state, on, order }
        const around = { where: siteText(transition), transition }
        const { guard, actions: own } = Object(each)
        return [
          ...(guard ? guards(guard, [...path, 'guard'], around) : []),
          ...actions(own, [...path, 'actions'], around),
        ]
      })
    return [
      ...actions(entry, [...at, 'entry'], { where: `${state} entry`.trim() }),
      ...actions(exit, [...at, 'exit'], { where: `${state} exit`.trim() }),
      ...actions(Object(initial).actions, [...at, 'initial', 'actions'], { where: `${state} initial`.trim() }),
      ...Object.entries({ on, after }).flatMap(([key, all]) =>
        Object.entries(all).flatMap(([name, list]) => transitions(list, [key, name], `${key} ${name}`)),
      ),
      ...transitions(always, ['always'], 'always'),
      ...transitions(onDone, ['onDone'], 'when done'),
      ...itemsOf(invoke, ['invoke']).flatMap(([each, path], i) =>
        ['onDone', 'onError', 'onSnapshot'].flatMap((key) =>
          transitions(Object(each)[key], [...path, key], actorTrigger(key, i)),
        ),
      ),
      ...Object.entries(states).flatMap(([name, child]) => inState(child, [...at, 'states', name], [...names, name])),
    ]
  }
  return inState(config, [], [])
}

/** Is the action empty, or does it only record what the protocol does? */
function isInert(action: AnyFunction): boolean {
  if (isSync(action)) return false
  if ('resolve' in action) return /^(log|invoke|respond|measure)$/.test(creatorOf(action))
  const body = syntaxOf(action)?.body
  return body?.type === 'BlockStatement' && body.body.length === 0
}

const creatorOf = (action: AnyFunction): string =>
  originOf(action)?.creator ?? String(Object(action).type).replace('xstate.', '')

/** Names an inline action: `assign votes`, `send vote`. */
function actionText(action: AnyFunction): string {
  if (isSync(action)) return 'sync()'
  if (!('resolve' in action)) return /^(|actions|entry|exit)$/.test(action.name) ? 'its action' : action.name
  const { assignment = {}, event } = Object(action)
  const message = originOf(action)?.message ?? event
  // The syntax would show more types, but users keep the names of mutants in `expect`.
  const type = typeof message === 'function' ? /\btype: ['"](.*?)['"]/.exec(sourceOf(message))?.[1] : message?.type
  return `${creatorOf(action)} ${type ?? Object.keys(assignment).join(', ')}`.trim()
}

/** Copies a configuration with the value at a path replaced. A list that replaces an item of a list is spliced in. */
export function replaced(value: unknown, [key, ...rest]: Path, change: (old: never) => unknown): unknown {
  if (key === undefined) return change(value as never)
  const inner = replaced(Object(value)[key], rest, change)
  if (Array.isArray(value)) return value.toSpliced(Number(key), 1, ...[inner].flat())
  return Object.assign(typeof value === 'function' ? value.bind(undefined) : {}, value, { [key]: inner })
}
