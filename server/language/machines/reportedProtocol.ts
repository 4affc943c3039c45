import type { MachineIndex } from './machineIndex.js'
import type { DeclaredProtocol } from './reading/declaredProtocol.js'

/**
 * Protocol that a report is about. Protocols that the cell checks, simulates or declares take precedence over others
 * with the same name.
 *
 * @param name name of the protocol in the report
 * @param property name of a property in the report. A protocol that declares it comes before others.
 */
export function reportedProtocol(
  { checks, simulations, protocols }: MachineIndex,
  cell: string,
  name: string,
  property?: string,
): DeclaredProtocol | undefined {
  const here = [...checks, ...simulations].flatMap(({ source, protocol }) =>
    source === cell && protocol ? [protocol] : [],
  )
  const declaredHere = protocols.filter(({ source }) => source === cell)
  const called = [...here, ...declaredHere, ...protocols].filter(({ title }) => !title || title.name === name)
  const declares = ({ properties }: DeclaredProtocol) => properties.some((each) => each.name.name === property)
  return called.find(declares) ?? called.find(({ title }) => title) ?? called[0]
}
