/** Types for what static analysis finds in a call of `protocol(...)` or `.with(...)`. */
import ts from 'typescript'
import { plainName } from '../../syntax.js'
import type { Machine, SentMessage } from '../machine.js'
import { type Code, isAt, type Name, type Place } from './place.js'

export interface DeclaredProtocol extends Code {
  /** Variable that holds the protocol, or function that makes it. */
  readonly variable?: Name
  /** Value of `name`, if it is a literal. */
  readonly title?: Name
  /** Protocol that `.with(...)` was called on. The fields below include the changes of `.with(...)`. */
  readonly base?: DeclaredProtocol
  readonly roles: readonly DeclaredRole[]
  readonly inputs: readonly DeclaredInput[]
  readonly faults: readonly DeclaredFault[]
  /** The protocol's `crash` fault; `undefined` if no node crashes. */
  readonly crash?: DeclaredCrash
  readonly properties: readonly DeclaredProperty[]
  /** False if `properties` may be incomplete. */
  readonly allProperties: boolean
  /** `other` in `properties: () => other.properties`. */
  readonly lender?: DeclaredProtocol
  /** Values of the settings, such as `network`, `timing` and `within`. */
  readonly settings: ReadonlyMap<string, Code>
  /** The code at a path such as `['network', 'loss']`; `undefined` if there is none, or it cannot be followed. */
  readonly definitionOf: (path: readonly string[]) => Code | undefined
  /** False if some parts cannot be read. */
  readonly complete: boolean
}

export interface DeclaredRole {
  readonly name: Name
  readonly machine?: Machine
  /** The methods of a machine that `service` has made. */
  readonly methods?: readonly { readonly name: Name; readonly place: Code }[]
  /** The name `fromAsync` in the call that has made the machine, if only an event can start its handler. */
  readonly passiveHandler?: Place | undefined
  /** Number of nodes. 1 if the text has no `count`, `undefined` if `count` is not a literal. */
  readonly count?: number
  readonly durable: readonly Name[]
  /** Set if the role has `durable`, even if its keys cannot be read. */
  readonly hasDurable?: true
  /** The object that describes the role. A new `durable` is inserted there. */
  readonly body: Code
}

/** Inputs for the nodes of one role. */
export interface DeclaredInput {
  readonly role: Name
  readonly messages: readonly SentMessage[]
  readonly complete: boolean
}

export interface DeclaredFault {
  /** Name of the fault: `crash`, `partition`, `byzantine`, ... */
  readonly name: Name
  readonly value: Code
  /** Messages that Byzantine nodes may send. */
  readonly messages: readonly SentMessage[]
}

/** Crashes of nodes. A field is `undefined` if the source does not show its value. */
export interface DeclaredCrash {
  /** Maximum number of crashes. */
  readonly max?: number | undefined
  /** False if a crashed node stays down. Default: true. */
  readonly restarts?: boolean
  /** Roles and nodes that may crash. */
  readonly nodes?: readonly string[] | undefined
}

export interface DeclaredProperty {
  readonly name: Name
  /** Kind of the property: `always`, `leadsTo`, ...; `undefined` if it cannot be read. */
  readonly kind?: string
  readonly value: Code
  /** Functions and machines that the property is made of. */
  readonly parts: readonly Code[]
}

/** True if a protocol has this property from another one. */
export const inherits = ({ base, lender }: DeclaredProtocol, { name }: DeclaredProperty): boolean =>
  (lender ?? base)?.properties.some((each) => isAt(each.name, name)) === true

/** The protocol that a variant only bounds, as in `raft.with({ within })`; otherwise the protocol itself. */
export function withoutBound(protocol: DeclaredProtocol): DeclaredProtocol {
  const { node, base, variable } = protocol
  const [changes] = ts.isCallExpression(node) ? node.arguments : []
  const keys = changes && ts.isObjectLiteralExpression(changes) ? changes.properties : []
  const isOnlyBound = keys.length === 1 && keys[0].name && plainName(keys[0].name) === 'within'
  return base && isOnlyBound && !variable ? base : protocol
}
