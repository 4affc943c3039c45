/** Bounds a protocol by lowering the budgets of its inputs. */
import { countBy } from 'es-toolkit'
import type { Protocol } from '../../../protocols/model/index.js'
import { rangesIn } from '../../../protocols/model/roles/anyNode.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { isPlain, sourceOf } from '../../common/wording/expressions.js'
import type { BoundedVariant } from '../../engine/search/growth/valueBounds.js'

/** Caps each input budget. @returns `undefined` if none exceeds the cap, or the change cannot be printed as code */
export function withFewerInputs({ inputs: declared }: Protocol, maxBudget: number): BoundedVariant | undefined {
  const isLarger = ({ max }: { readonly max: number | 'unbounded' }) => max === 'unbounded' || max > maxBudget
  const roles = Object.entries(declared).filter(([, list]) => list?.some(isLarger))
  const isWritable = roles.every(([, list]) =>
    list.every(({ event, when }) => !when && isPlain(event) && rangesIn(event).length === 0),
  )
  if (roles.length === 0 || !isWritable) return undefined
  const inputs = Object.fromEntries(
    roles.map(([role, list]) => [role, list.map((input) => (isLarger(input) ? { ...input, max: maxBudget } : input))]),
  )
  return { fields: { inputs }, code: `inputs: ${sourceOf(inputs)}` }
}

/** The largest number of times that any one input occurs in a trace. */
export function inputsNeededBy({ steps }: Trace): number {
  const events = steps.flatMap(({ action }) => (action.type === 'input' ? JSON.stringify(action.event) : []))
  return Math.max(0, ...Object.values(countBy(events, (event) => event)))
}
