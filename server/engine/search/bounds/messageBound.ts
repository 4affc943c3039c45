import type { Protocol } from '../../../../protocols/model/index.js'
import { truthOf } from '../../../../protocols/model/results.js'
import { messagesView, withMessages } from '../../semantics/index.js'
import { unprepared } from '../incidents.js'
import { excludesWithAnyMessages } from './upperBound.js'

type Within = NonNullable<Protocol['within']>
type State = Parameters<Within>[0]

/**
 * What `within` reads of the messages in flight, and what remains of it without a bound on their number.
 * Evaluates `within`, and notices whether it reads more of the messages than their number.
 */
export class MessageBound {
  /** Once this is true, `within` is no mere bound on the number of messages, and no counterexample may leave it. */
  hasReadContents = false
  #isCertainCut: ((state: object) => boolean) | undefined

  constructor(readonly within: Within) {}

  admits(state: State): boolean {
    return this.#evaluate(state).isInside
  }

  /**
   * Like {@link admits}, but no message counts against a `within` that only counts them.
   *
   * @param initialCount messages in flight at the start. So many may count for a `within` that demands some.
   */
  admitsAnyNumber(state: State, initialCount = 0): boolean {
    const declared = this.#evaluate(state)
    if (declared.read !== 'count') return declared.isInside
    for (let count = Math.min(initialCount, state.messages.length); count >= 0; count--) {
      const { read, isInside } = this.#evaluate(state, count)
      if (read === 'contents') return declared.isInside
      if (isInside) return true
    }
    return false
  }

  /** Like {@link admitsAnyNumber}, but it leaves the messages unread if it can, as if `within` did not mention them. */
  admitsUncounted(state: State): boolean {
    const quiet = withMessages(state, () => [])
    const { read, isInside } = this.#evaluate(quiet)
    if (!read || (isInside && read === 'count')) return isInside
    this.#isCertainCut ??= excludesWithAnyMessages(this.within)
    return !(read === 'count' && this.#isCertainCut(quiet)) && this.admits(state)
  }

  /** @param count what `messages.length` says in place of the true number */
  #evaluate(state: State, count?: number): { isInside: boolean; read?: 'count' | 'contents' } {
    let read: 'count' | 'contents' | undefined
    const messages = messagesView(
      () => count ?? state.messages.length,
      () => state.messages,
      (what) => {
        read = what
      },
    )
    const isInside = truthOf(this.within(withMessages(state, () => messages)))
    this.hasReadContents ||= read === 'contents'
    return { isInside, read }
  }
}

interface Uncounted extends Protocol {
  /** `within` as its author wrote it. */
  readonly declaredWithin?: Within
}

/** The protocol without its bound on the number of messages. */
export const withoutCount = (protocol: Protocol, bound: MessageBound): Uncounted => ({
  ...protocol,
  within: (state) => bound.admitsUncounted(state),
  declaredWithin: bound.within,
})

export const declaredWithin = (protocol: Uncounted): Within | undefined =>
  protocol.declaredWithin ?? unprepared(protocol).within
