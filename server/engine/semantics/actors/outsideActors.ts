/** The actors of the application that a role declares in `system`. */
import type { EventObject } from 'xstate'
import { noteOpaque } from '../../../common/wire/text/instances.js'
import { isPlainObject } from '../../code/objects.js'
import { isInspecting, placeholders } from '../../code/standIns.js'
import { OutsideState } from '../../confinement/outside/outsideState.js'
import { given, isCollection } from '../../confinement/values/instances/opaque.js'
import { ImpureError, refuseStep, UndeclaredRead } from '../../confinement/values/purity.js'
import { standIn } from './peers.js'

/** Members by which promises, printers and the engine probe any value. */
const probes = /^(?:then|toJSON|\$\w+)$/

/** An undeclared field is refused, because `undefined` would cause errors that the application does not have. */
function onlyDeclared(fields: object, path: string): object {
  const refuse = (what: string): never =>
    refuseStep(
      new UndeclaredRead(`it reads ${what}, which only your application knows. Add it to the role's option system.`),
    )
  const view = new Proxy(Object.freeze(fields), {
    get: (_, key) =>
      typeof key === 'symbol' || key in fields || probes.test(key) || isInspecting()
        ? Reflect.get(fields, key)
        : refuse(`${path}.${key}`),
  })
  placeholders.add(view)
  noteOpaque(view, path)
  return view
}

export function createOutsideActor(
  id: string,
  declared: { context?: object },
  send: (event: EventObject) => void,
): object {
  const context = onlyDeclared({ ...given(declared).context }, `${id}.context`)
  const snapshot = onlyDeclared({ status: 'active', ...declared, context }, id)
  return Object.freeze({ ...standIn(id, 'it is outside of the model'), send, getSnapshot: () => snapshot })
}

/** Returns a function that refuses the step if the snapshot's data has changed, which would leak into other runs. */
export function watchSnapshot(id: string, declared: object): () => void {
  const select = (part: object) => (isPlainObject(part) || isCollection(part) ? part : undefined)
  const state = new OutsideState({ depth: 'properties', select }).add([declared], { variable: id })
  return () => {
    if (state.changes().length === 0) return
    throw new ImpureError(
      `this step or an earlier one changes the snapshot of "${id}" in system. Change a copy, or make "${id}" a node.`,
    )
  }
}
