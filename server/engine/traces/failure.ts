/** Says which node has stopped, with which error, and where the error came from. */

import type { AnyStateMachine } from 'xstate'
import { failedNodes, isEndlessStep } from '../../../protocols/model/roles/failedNodes.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { unlessThrown } from '../../common/util/errors.js'
import { sentencesOf } from '../../common/wording/trace/reason.js'
import { valueText } from '../../common/wording/values.js'
import { stackOfLastThrow } from '../code/inspector.js'
import { endlessAt, runOnProxies } from '../confinement/index.js'
import { propertyOf } from '../properties/index.js'
import { type Failure, type InnerNodeView, type Model, watchObject } from '../semantics/index.js'
import { apart } from './reason/deciding.js'
import { few, keyWithValue } from './reason/words.js'
import { placeOf } from './sourcePlaces.js'

/**
 * The first error in a state that a property does not allow; `undefined` if there is none.
 *
 * @param state view of the state
 * @param lastFailureOf by the index of a node. It may repeat the step in a debugger, which an endless one would flood.
 */
export function failureIn(
  { protocol, nodes }: Pick<Model, 'protocol' | 'nodes'>,
  name: string,
  state: object,
  lastFailureOf: (node: number) => Failure | undefined,
): Pick<Trace, 'text' | 'thrownAt' | 'thrownAtText' | 'lacksOnError'> | undefined {
  const property = propertyOf(protocol, name)
  const [node] = failedNodes(state, property?.kind === 'noUnhandledError' ? property.errors?.except : undefined)
  if (!node) return undefined
  if (isEndlessStep(node.error)) {
    const place = placeOf(endlessAt.get(node.id))
    return {
      text: `${node.id} hangs in an endless loop: ${node.error.message}${place ? ` It was first stopped at ${place.text}.` : ''}`,
      ...(place?.at && { thrownAt: place.at, thrownAtText: place.text }),
    }
  }
  const number = nodes.findIndex(({ id }) => id === node.id)
  const { actor, actorId, stack, isAtStart, isRethrown } = lastFailureOf(number) ?? {}
  const place = placeOf(stack)
  const what = `${errorText(node.error)}${place ? ` (${place.text})` : ''}`
  const { role } = nodes[number]
  const { input, machine } = protocol.nodes[role]
  const handling = isRethrown
    ? 'the error is thrown again after `onError`'
    : (actorId !== undefined && falseGuardText(machine as AnyStateMachine, node as InnerNodeView, actorId)) ||
      'no `onError` handles the error'
  const text =
    actor === undefined
      ? `${node.id} stops ${isAtStart ? 'at its start ' : ''}with an unhandled error: ${what}.`
      : `${node.id} stops, because its actor "${actor}" fails and ${handling}: ${what}.`
  const mayLackInput = isAtStart && !input && typeof machine.config.context === 'function'
  const hint = mayLackInput
    ? ` If the machine needs an input, declare it: \`${role}: { machine, input: () => ... }\`.`
    : ''
  return {
    text: text + hint,
    ...(place?.at && { thrownAt: place.at, thrownAtText: place.text }),
    ...(actor !== undefined && !isRethrown && { lacksOnError: true }),
  }
}

/** Says that the `onError` of an actor has guards, and what they read; `undefined` if it has none. */
function falseGuardText(machine: AnyStateMachine, node: InnerNodeView, id: string): string | undefined {
  const read = new Set<string | symbol | undefined>()
  const context = watchObject(node.context, (key) => read.add(key))
  const guards = apart(() => {
    const snapshot = machine.resolveState({ value: node.value, context: node.context })
    const event = { type: `xstate.error.actor.${id}`, error: node.error }
    unlessThrown(() => runOnProxies(() => machine.getTransitionData({ ...snapshot, context }, event)))
    return snapshot._nodes.flatMap(({ transitions }) => transitions.get(event.type) ?? []).length
  })
  if (!guards) return undefined
  const values = Object.entries(node.context).flatMap(([key, value]) =>
    read.has(key) ? keyWithValue(key, value, []) : [],
  )
  const which = guards > 1 ? 'the guards of its `onError` are false' : 'the guard of its `onError` is false'
  return values.length > 0 ? `${which}, with ${few(values)}` : which
}

/** Code that is in no script, such as that of a mutant, has no place that a debugger could find. */
const frameWithoutScript = /^\s+at (?:[^(\n]*\()?<anonymous>:\d+:\d+\)?$/m

/**
 * The failure with the place of its `throw`, if the error does not show it: it was made elsewhere, or is no `Error`.
 * @param repeat takes the failed step again
 */
export function located(failure: Failure, repeat: () => void): Failure {
  if (failure.stack && frameWithoutScript.test(failure.stack)) return failure
  const isUnplaced = failure.isRethrown || (failure.actor === undefined && !placeOf(failure.stack))
  return isUnplaced ? { ...failure, stack: stackOfLastThrow(repeat) ?? failure.stack } : failure
}

const runs = new WeakMap<object, Trace>()

/** Notes the run after which a step has aborted a check or a simulation. Node prints `steps` with an uncaught error. */
export function attachRun(error: Error, trace: Trace): void {
  if (trace.steps.length === 0) return
  const text = `The next step fails: ${sentencesOf(error.message)[0]}`
  runs.set(error, { ...trace, purpose: 'violation', property: 'no error in a step', text })
  Object.assign(error, { steps: trace.steps.map((step) => step.text) })
}

export const runTo = (error: unknown): Trace | undefined => runs.get(error as object)

const errorText = (error: unknown): string =>
  error instanceof Error ? `${error.name}${error.message && `: ${error.message.replace(/\.$/, '')}`}` : valueText(error)
