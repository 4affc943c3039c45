/** Random bounds: any conjunction of the kinds of things that a `within` can read. */
import type { AnyView } from '../../reference/view.js'
import type { Traits } from './machines.js'
import { type Claim, predicateOf } from './properties.js'

export interface WithinSpec {
  /** A condition on the nodes. */
  readonly nodes?: Claim | undefined
  /** That condition applies only while no message is in flight, so more messages can bring a state back inside. */
  readonly whenQuiet?: true | undefined
  /** Largest number of messages in flight. */
  readonly length?: number | undefined
  /** A type of messages, and how many of them may be in flight. */
  readonly contents?: { readonly type: string; readonly max: number } | undefined
  /** What any two messages in flight have in common. */
  readonly pairs?: 'type' | 'from' | undefined
}

export const readsContents = (within: WithinSpec | undefined): boolean => Boolean(within?.contents ?? within?.pairs)

export const boundsMessages = (within: WithinSpec | undefined): boolean =>
  within?.length !== undefined || within?.whenQuiet || readsContents(within)

type Message = AnyView['messages'][number]

export function withinOf(
  { nodes, whenQuiet, length, contents, pairs }: WithinSpec,
  traits: Traits,
): (view: AnyView) => boolean {
  const partOf = ({ message, from }: Message) => (pairs === 'type' ? message.type : from)
  const holds = nodes && predicateOf(nodes, traits)
  return (view) =>
    (!holds || holds(view) || (whenQuiet === true && view.messages.length > 0)) &&
    (length === undefined || view.messages.length <= length) &&
    (!contents || view.messages.filter(({ message }) => message.type === contents.type).length <= contents.max) &&
    (!pairs || view.messages.every((one) => view.messages.every((other) => partOf(one) === partOf(other))))
}
