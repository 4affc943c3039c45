/** What the model of a node's actors leaves untested. */
import type { AnyStateMachine } from 'xstate'
import { eventsOf } from '../../../protocols/model/validation/machineNames.js'
import type { Assumption } from '../../common/report/assumptions.js'
import type { Untested } from '../../common/report/untested.js'
import { knownActors } from '../../engine/checker/actors/knownActors.js'
import { decidesBy } from '../../engine/code/decisions.js'
import { type AnyFunction, isFunction, mayContain } from '../../engine/code/functions.js'
import { parentsIn } from '../../engine/code/graph/summary.js'
import { isBuiltIn } from '../../engine/code/objects.js'
import { rolesIn } from '../../engine/code/roles.js'
import { type AnyNode, assignedBy, memberOf, nameOf, textOf } from '../../engine/code/syntax.js'
import { decidersOf, readBy, stateNodes } from '../../engine/confinement/index.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import type { Logic, Model } from '../../engine/semantics/index.js'
import { functionsOfAuthor } from '../fixedValues.js'
import { silenceIn, undeclaredTwins, unusedEntries } from './actorWarnings.js'
import { gapsOf } from './exercised.js'
import { isOfContext } from './vocabulary.js'

export const untestedActors = (model: Model): Untested[] =>
  knownActors(model.protocol, model.nodes).flatMap(({ role, logics }) => {
    const { machine, actors = {} } = model.protocol.nodes[role]
    const unknown = unusedEntries(actors, logics).map((name): Untested => ({ kind: 'unknownActor', name }))
    if (logics.length === 0) return unknown
    const { silent } = silenceIn(machine, logics, gapsOf(model).unsentMessages)
    const { stepper } = model.nodes.find((node) => node.role === role)!
    const named = <Kind>(kind: Kind, some: readonly Logic[]) => some.map(({ name }) => ({ kind, name }))
    return [
      ...unknown,
      ...named('silentActor' as const, [...silent, ...undeclaredTwins(logics), ...logics.filter(hasSendingWrapper)]),
      ...named('oneError' as const, withDecisiveErrors(machine, logics)),
      ...named('freshContext' as const, stepper.inPlace?.isOn ? logics.filter(changesSharedContext) : []),
    ]
  })

const isSend = (node: AnyNode): boolean => node.type === 'CallExpression' && memberOf(node.callee) === 'send'

/** As in `{ ...fromPromise(body), transition }`. The wrapper is not run, like the body. */
const hasSendingWrapper = ({ runs, options, source: { transition } }: Logic): boolean =>
  !runs && !options?.sends && typeof transition === 'function' && mayContain(transition, isSend)

/** The promises that only have a made-up error, although the machine decides something by what its `onError` gets. */
function withDecisiveErrors(top: AnyStateMachine, logics: readonly Logic[]): Logic[] {
  return logics.filter(({ name, kind, options }) => {
    if (kind !== 'promise' || options?.rejects || options?.calls) return false
    const dot = name.lastIndexOf('.')
    const parent = (dot < 0 ? top : logics.find((each) => each.name === name.slice(0, dot))?.source) as AnyStateMachine
    const handlers = parent?.root ? errorHandlersOf(parent, name.slice(dot + 1)) : []
    if (!handlers.some((each) => mayContain(each, (node) => nameOf(node) === 'error'))) return false
    const isSource = (node: AnyNode, user: AnyFunction): boolean | undefined => {
      if (!handlers.includes(user)) return textOf(node) === 'event.error' ? false : undefined
      const isRead = node.type === 'MemberExpression' || parentsIn(user).get(node)?.type === 'ObjectPattern'
      return (isRead && nameOf(node) === 'error') || undefined
    }
    const functions = functionsOfAuthor([...handlers, ...decidersOf(top, isBuiltIn)])
    return decidesBy(functions, { kind: 'any', isSource, ...rolesIn([top]) })
  })
}

/** The author's functions in the guards and built-in actions of an actor's `onError`. */
function errorHandlersOf({ root, implementations: { guards, actions } }: AnyStateMachine, name: string): AnyFunction[] {
  const resolved = (part: unknown, named: Record<string, unknown>): unknown[] => {
    const { type = part, params, guards: inner = [] } = Object(part)
    const own = isFunction(part) ? part : named[type]
    const kept = named === actions && !(isFunction(own) && isBuiltIn(own)) ? [] : [own, params]
    return [...kept, ...(Array.isArray(inner) ? inner : []).flatMap((each) => resolved(each, named))]
  }
  const transitions = stateNodes(root).flatMap(({ key, invoke, transitions }) =>
    invoke.flatMap(
      ({ src, id }) => ([src, id, key].includes(name) && transitions.get(`xstate.error.actor.${id}`)) || [],
    ),
  )
  const parts = transitions.flatMap((each) => [
    ...resolved(each.guard, guards),
    ...each.actions.flatMap((action) => resolved(action, actions)),
  ])
  return functionsOfAuthor(parts).filter((each) => !isBuiltIn(each))
}

const assignsContext = (node: AnyNode): boolean => assignedBy(node).some(isOfContext)

/** In XState, all actors of a machine start with the very object that is its `context`. */
const changesSharedContext = ({ runs, kind, source }: Logic): boolean =>
  runs !== undefined && kind === 'machine' && changesFirstContext(source as AnyStateMachine)

const changesFirstContext = (machine: AnyStateMachine): boolean =>
  typeof machine.config.context === 'object' &&
  [...decidersOf(machine, () => true)].some((code) => mayContain(code, assignsContext))

/** With `context: initial`, XState's `context.n++` changes `initial`, which a step may read to reset the context. */
export const unchangedFirstContexts = ({ nodes, protocol }: Model): Untested[] =>
  Object.entries(protocol.nodes).flatMap(([role, { machine }]) => {
    const isInPlace = nodes.some((node) => node.role === role && node.stepper.inPlace?.isOn)
    if (!isInPlace || !changesFirstContext(machine)) return []
    const name = readBy(decidersOf(machine, () => true)).state.get(machine.config.context)
    return name === undefined ? [] : { kind: 'unchangedKey', name }
  })

/** A child's skipped action has a path, so a monitor that waits for the bare name does not get it. */
export function unseenEffects(property: KnownProperty, assumed: readonly Assumption[]): Untested[] {
  const awaited: readonly string[] =
    (property.kind === 'monitor' && eventsOf(property.machine as AnyStateMachine)) || []
  return assumed
    .flatMap((each) => (each.kind === 'skippedActions' ? each.names : []))
    .filter((name) => awaited.includes(`effect.${name.split('.').at(-1)}`) && !awaited.includes(`effect.${name}`))
    .map((name) => ({ kind: 'unseenObservation', name: `effect.${name}` }))
}
