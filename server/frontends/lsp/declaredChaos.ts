/** The options that the lens "Simulate" writes, so that a first simulation has the faults of the checks. */
import type { DeclaredProtocol } from '../../runtime/language/machines/reading/declaredProtocol.js'

/** A number, a string or a list of strings, which means the same in any cell. */
const literal = /^(?:\d+|\[?(?:\s*(['"])[^'"]*\1,?\s*)+\]?)$/

/** Spelt out, because `exponential` would need an import. */
const every = (meanMs: number): string => `every: { kind: 'exponential', mean: ${meanMs} }`

/** Source text of the options; `undefined` if the protocol declares no fault that a scenario has to inject. */
export function optionsWithFaults({ definitionOf, crash }: DeclaredProtocol, variable: string): string | undefined {
  const textOf = (...path: string[]) => definitionOf(path)?.node.getText()
  const allows = (...path: string[]) => textOf(...path) !== undefined && textOf(...path, 'max') !== '0'
  const copied = (fault: string, key: string, option = key) => {
    const text = textOf('faults', fault, key)
    return text && `${option}: ${literal.test(text) ? text : `${variable}.faults.${fault}?.${key}`}`
  }
  const object = (...fields: (string | false | undefined)[]) => `{ ${fields.filter(Boolean).join(', ')} }`
  const crashes = object(
    every(5000),
    crash?.restarts !== false && 'down: 500',
    copied('crash', 'nodes'),
    // The default is a minority, which may be more than the protocol allows.
    'atMost: 1',
  )
  const partitions = object(every(5000), 'lasts: 500', copied('partition', 'nodes'), copied('partition', 'shape'))
  // A loss breaks a connection. On a link without one, it would be an undeclared fault.
  const breaks = allows('network', 'connections', 'breaks') && !textOf('network', 'connections', 'between')
  const faults = [
    allows('faults', 'crash') && `crash: ${crashes}`,
    allows('faults', 'partition') && `partition: ${partitions}`,
    allows('faults', 'byzantine') && `lie: ${object(every(1000))}`,
    (allows('network', 'loss') || breaks) && 'loss: 0.01',
    allows('network', 'duplication') && 'duplication: 0.01',
  ].filter(Boolean)
  if (faults.length === 0) return undefined
  return `{
  runs: 10,
  // The declared faults, at rates for you to adjust. A run may exceed their budgets.
  chaos: {
    ${faults.join(',\n    ')},
  },
}`
}
