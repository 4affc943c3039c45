/** Chooses the display of a value that is no report. */
import { inspect, types } from 'node:util'
import type { AnyStateMachine } from 'xstate'
import { formText } from '../../../common/text/index.js'
import { type Datum, type Form, isCompound, type ValueOutput } from '../../../common/wire/value/display.js'
import {
  limited,
  lineColumns,
  lineOf,
  maxTextDepth,
  maxTextLength,
  notationOf,
} from '../../../common/wire/value/notation.js'
import { outlineOf } from '../../../engine/traces/index.js'
import { datumOf } from './datum.js'
import { idOf, isMachine, summaryOf } from './summary.js'
import { tableOf } from './table.js'

/** The variables of a notebook, as pairs of a name and a value. The nearest come first. */
export type Variables = () => readonly (readonly [string, unknown])[]

export function valueOutputOf(value: unknown, variables: Variables): ValueOutput {
  const output = (text: string, form?: Form): ValueOutput => ({
    type: 'value',
    text,
    ...(form && { display: { ...form, text: formText(form) } }),
  })
  const printed = () => limited(inspect(value, { maxStringLength: maxTextLength, breakLength: lineColumns }))
  if (typeof value === 'string') return output(printed(), { form: 'text', text: limited(value) })
  // Inside other data, an error is shown without its stack.
  if (types.isNativeError(value)) return output(printed())
  const nameOf = (machine: AnyStateMachine) => machineName(machine, variables)
  const datum = datumOf(value, (part) => summaryOf(part, nameOf))
  if (!isMachine(value)) return output(notationOf(datum), formOf(datum))
  return output(notationOf(datum), { form: 'machine', name: nameOf(value) ?? 'machine', outline: outlineOf(value) })
}

function formOf(root: Datum): Form | undefined {
  if (!isCompound(root)) return undefined
  const table = tableOf(root)
  if (table) return { form: 'table', ...table }
  const line = lineOf(root)
  return line.length > lineColumns || line !== lineOf(root, maxTextDepth) ? { form: 'tree', root } : undefined
}

/** The variable that holds a machine, or else the machine whose `provide` has made it, or else its id. */
function machineName(machine: AnyStateMachine, variables: Variables): string | undefined {
  const all = variables()
  const [name] =
    all.find(([, value]) => value === machine) ??
    all.find(([, value]) => isMachine(value) && value.config === machine.config) ??
    []
  return name ?? idOf(machine)
}
