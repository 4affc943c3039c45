/** What an error is about, as data, so that the editor finds the code at fault without reading the message. */

export interface ErrorSubject {
  /** Path of an option: `faults.crash.max`. */
  readonly option?: string
  readonly property?: string
  /** Index of a step in the list that `replay` has got. */
  readonly runStep?: number
  /** Name of the log that has a wrong entry. */
  readonly log?: string
  /** The role whose machine has failed. */
  readonly role?: string
  /** The state of that machine, if it is a single one at the top. */
  readonly state?: string
  /** The event or the timer that it was taking. */
  readonly trigger?: string
  /** The function whose call is at fault: `sendTo`. */
  readonly call?: string
  /** A name that the code has written, such as that of a node. */
  readonly name?: string
  /** The known name that is nearest to an unknown one. */
  readonly meant?: string
  /** Path of the value at fault: `context.log[2]`. */
  readonly value?: string
}

const key = Symbol.for('protocol-notebook.subject')

export const about = <E extends Error>(error: E, subject: ErrorSubject): E =>
  Object.defineProperty(error, key, { value: subject, configurable: true })

/** An error, and what has caused it. */
export function withCauses(error: unknown): Error[] {
  const chain = new Set<Error>()
  for (let each = error; each instanceof Error && !chain.has(each); each = each.cause) chain.add(each)
  return [...chain]
}

/** The subject of an error, completed by those of its causes. */
export function subjectOf(error: unknown): ErrorSubject {
  return Object.assign(
    {},
    ...withCauses(error)
      .reverse()
      .map((each) => Reflect.get(each, key)),
  )
}

/** What a refusal asks for, as data, so that the trial of a starter notebook does not depend on its wording. */
export type Cure =
  /** The role needs the option `parent`. */
  | { readonly kind: 'parent' }
  /** `within` must admit the initial state. */
  | { readonly kind: 'admitStart' }
  /** The action needs an entry in `effects`. `might`: what else it may do, in words. */
  | { readonly kind: 'ignoreEffect'; readonly action: string; readonly might: string; readonly sends: boolean }
  | { readonly kind: 'ignoreReader'; readonly action: string }
  /** One of these actions cannot run in a check. The likeliest comes first. `why`: what it does, in words. */
  | { readonly kind: 'skipAction'; readonly suspects: readonly string[]; readonly why: string }
  /** A guard cannot run in a check, so no action is to blame. */
  | { readonly kind: 'replaceGuard' }
  /** The role needs the option `random`. */
  | { readonly kind: 'declareRandom' }
  /** The protocol needs these entries in `delays`. */
  | { readonly kind: 'declareDelays'; readonly names: readonly string[] }
  | { readonly kind: 'ignoreVariable'; readonly variable: string }
  | { readonly kind: 'addWebService' }
  | { readonly kind: 'addRoute'; readonly origin: string; readonly route: string }
  /** `postgres()` needs the option `addresses`. */
  | { readonly kind: 'joinAddresses'; readonly addresses: readonly string[] }
  /** The option `rows` is wrong. `table`: the table of the row at fault. */
  | { readonly kind: 'changeRows'; readonly table?: string }
  /** A statement of the schema fails. `reason`: PostgreSQL's message. */
  | { readonly kind: 'mayFail'; readonly place: string; readonly reason: string; readonly text: string }
  /** `postgres()` cannot run a statement, unless `addition` is added to the schema. */
  | { readonly kind: 'replaceStatement'; readonly addition?: string }
  /** `redis()` cannot run a command. */
  | { readonly kind: 'replaceCommand' }

/** Global, because the drivers have their own copy of this module. */
const cureKey = Symbol.for('protocol-notebook.cure')

export const withCure = <E extends Error>(error: E, cure: Cure | undefined): E =>
  cure ? Object.defineProperty(error, cureKey, { value: cure, configurable: true }) : error

/** The cure of an error, or of what caused it. */
export const cureOf = (error: unknown): Cure | undefined =>
  withCauses(error)
    .map((each) => Reflect.get(each, cureKey))
    .find(Boolean)
