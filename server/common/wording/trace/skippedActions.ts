/** The observations of a step: events that its machine emitted, and actions that were recorded and not run. */

import type { TraceStep } from '../../report/trace/trace.js'
import type { JsonValue } from '../../util/json.js'
import { eventText, valueText } from '../values.js'

interface SkippedAction {
  readonly type: string
  readonly params?: JsonValue
  readonly ran?: true
}

const isSkipped = (observation: JsonValue): boolean => '$effect' in Object(observation)

export const emittedIn = ({ observed }: TraceStep): JsonValue[] => observed.filter((each) => !isSkipped(each))

/** The actions that a step recorded instead of running, each with a label such as `charge(amount 5)`. */
export function skippedIn({ observed }: TraceStep): { readonly text: string; readonly params: JsonValue }[] {
  const skipped = (observed.filter(isSkipped) as unknown as SkippedAction[]).filter(({ ran }) => !ran)
  return skipped.map(({ type, params }) => {
    const name = type.slice('effect.'.length)
    if (params === undefined) return { text: name, params: {} }
    const keys =
      typeof params === 'object' && params !== null && !Array.isArray(params) ? Object.keys(params) : ['type']
    const hasFields = !keys.some((key) => key === 'type' || key.startsWith('$'))
    return {
      text: hasFields ? eventText({ type: name, ...(params as object) }) : `${name}(${valueText(params)})`,
      params,
    }
  })
}
