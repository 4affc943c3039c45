/** Says why `noUnhandledError` is violated: which node has stopped, with which error, and where the error came from. */
import { failedNodes } from '../../protocols/model/roles/failedNodes.js'
import { propertyOf } from '../properties/index.js'
import type { Failure, Model } from '../semantics/index.js'
import { valueText } from '../wire/text/values.js'
import type { Trace } from '../wire/trace/trace.js'
import { placeOf } from './sourcePlaces.js'

/**
 * @param state view of a state that violates the property
 * @param failures by node, the failure of its last step that had one
 * @returns `undefined` if the property is of another kind
 */
export function failureIn(
  { protocol, nodes }: Pick<Model, 'protocol' | 'nodes'>,
  name: string,
  state: object,
  failures: readonly (Failure | undefined)[],
): Pick<Trace, 'text' | 'thrownAt'> | undefined {
  const property = propertyOf(protocol, name)
  if (property?.kind !== 'noUnhandledError') return undefined
  const [node] = failedNodes(state, property.errors)
  if (!node) return undefined
  const { actor, stack } = failures[nodes.findIndex(({ id }) => id === node.id)] ?? {}
  const place = placeOf(stack)
  const what = `${errorText(node.error)}${place ? ` (${place.text})` : ''}`
  const text =
    actor === undefined
      ? `${node.id} stops with an unhandled error: ${what}.`
      : `${node.id} stops, because its actor "${actor}" fails and no \`onError\` takes the error: ${what}.`
  return { text, ...(place?.at && { thrownAt: place.at }) }
}

const errorText = (error: unknown): string =>
  error instanceof Error ? `${error.name}${error.message && `: ${error.message.replace(/\.$/, '')}`}` : valueText(error)
