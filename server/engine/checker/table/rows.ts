/** Turns the arguments of a check of several protocols into those of a single check for each row. */
import { isProtocol, type Protocol, ProtocolError, type View } from '../../../../protocols/model/index.js'
import { anything, byName, type Names, someOf } from '../../../../protocols/model/validation/shape.js'
import { validateOptions } from '../../../../protocols/model/validation/validation.js'
import type { CheckReport, PropertyOutcome } from '../../../common/report/report.js'
import type { CheckOptions } from '../../search/index.js'
import { forCheck } from '../sharedOptions.js'
import { validated } from '../validOptions.js'

/** Any protocol, whatever its machines and properties. */
export type Design = Pick<Protocol, 'name' | 'identity' | 'declaredAt'>

/** TypeScript may merge the types of a list's protocols, so any other name is accepted too, and is checked at run time. */
type PropertyOf<Row> = (Row extends { readonly properties: infer All } ? keyof All & string : never) | (string & {})

type StateOf<Row> = [Row] extends [never] ? unknown : Row extends Protocol<infer R, infer _> ? View<R> : unknown

/** Options of a check of several protocols. Those of a single check apply to each row. */
export interface TableOptions<Row = Protocol>
  extends Omit<CheckOptions<string, StateOf<Row>>, 'only' | 'expect' | 'checkpoint' | 'cluster'> {
  /** Names of the properties to judge. Each row judges those that it has. Default: all. */
  readonly only?: readonly PropertyOf<Row>[]
  /** Expected verdicts, by the name of a protocol and then by property. Default: `holds`. */
  readonly expect?: {
    readonly [protocol: string]: { readonly [Name in PropertyOf<Row>]?: PropertyOutcome } | undefined
  }
}

/** The result of `check([...])`: the report of each protocol, by its name. */
export interface RowReports {
  readonly [protocol: string]: CheckReport
}

/** The arguments for checking one row of the table. */
export interface RowCheck {
  readonly protocol: Protocol
  readonly options: CheckOptions
}

const errorSubject = 'The check of several protocols'

/** Builds the arguments of each row's check. @throws ProtocolError if the list or the options are invalid */
export function rowsOf(list: readonly unknown[], given: object): RowCheck[] {
  const protocols = protocolsIn(list)
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    throw new ProtocolError(`${errorSubject}: its options must be one object, as in { only: [...] }.`)
  const { only, expect, ...shared } = given as TableOptions & Pick<CheckOptions, 'checkpoint' | 'cluster'>
  const single = (['checkpoint', 'cluster'] as const).find((name) => shared[name])
  if (single)
    throw new ProtocolError(
      `${errorSubject}: \`${single}\` serves a single search. Give that protocol a check of its own.`,
    )
  validateNames(protocols, { only, expect })
  return protocols.map((protocol) => {
    const own = only?.filter((name) => Object.hasOwn(protocol.properties, name))
    if (own?.length === 0 && only?.length)
      throw new ProtocolError(`${errorSubject}: "${protocol.name}" has none of the properties in \`only\`.`)
    const expected = expect && Object.hasOwn(expect, protocol.name) ? expect[protocol.name] : undefined
    const options = { ...shared, ...(own && { only: own }), ...(expected !== undefined && { expect: expected }) }
    validated(protocol, forCheck(options as CheckOptions))
    return { protocol, options: options as CheckOptions }
  })
}

function protocolsIn(list: readonly unknown[]): Protocol[] {
  if (list.length === 0) throw new ProtocolError('check() has got an empty list. Give it at least one protocol.')
  const names = new Set<string>()
  return Array.from(list, (each, index) => {
    if (!isProtocol(each))
      throw new ProtocolError(
        `${errorSubject}: item ${index + 1} of the list is not a protocol. Make it with protocol().`,
      )
    if (names.has(each.name))
      throw new ProtocolError(
        `${errorSubject}: two are named "${each.name}". Give each row a name of its own, as in .with({ name: '...' }).`,
      )
    names.add(each.name)
    return each
  })
}

/** Validates that `only` names properties of some protocol, and that the keys of `expect` name protocols. */
function validateNames(protocols: readonly Protocol[], options: Pick<TableOptions, 'only' | 'expect'>): void {
  const rows: Names = { known: protocols.map(({ name }) => name), lack: 'is not the name of a protocol in the list' }
  const known = [...new Set(protocols.flatMap(({ properties }) => Object.keys(properties)))]
  const misplaced = Object.keys(options.expect ?? {}).find((key) => known.includes(key) && !rows.known?.includes(key))
  if (misplaced !== undefined)
    throw new ProtocolError(
      `${errorSubject}: \`expect\` names the protocol first, as in { '${protocols.at(-1)?.name}': { '${misplaced}': 'violated' } }.`,
    )
  validateOptions(errorSubject, options, {
    only: someOf({ known, lack: 'is not a property of any of them' }),
    expect: byName(rows, anything),
  })
}
