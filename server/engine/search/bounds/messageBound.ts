import type { Protocol } from '../../../../protocols/model/index.js'
import { truthOf } from '../../../../protocols/model/results.js'
import { messagesView, withMessages } from '../../semantics/index.js'
import { unprepared } from '../incidents.js'
import { excludesWithAnyMessages } from './upperBound.js'

type Within = NonNullable<Protocol['within']>
type State = Parameters<Within>[0]

/**
 * Wraps `within` to detect whether it reads only the number of messages in flight, or their contents too. It can also
 * evaluate `within` without its limit on that number.
 */
export class MessageBound {
  /** True once `within` has read a message's contents. No counterexample may then continue outside `within`. */
  hasReadContents = false
  #excludesWithAnyMessages: ((state: object) => boolean) | undefined

  constructor(readonly within: Within) {}

  admits(state: State): boolean {
    return this.#evaluateWithin(state).isInside
  }

  /**
   * Evaluates `within` in a state, but ignores its limit on messages if `within` only counts them.
   *
   * @param initialCount the initial number of messages. Counts up to this are tried, in case `within` has a minimum.
   */
  admitsAnyMessageCount(state: State, initialCount = 0): boolean {
    const declared = this.#evaluateWithin(state)
    if (declared.read !== 'count') return declared.isInside
    for (let count = Math.min(initialCount, state.messages.length); count >= 0; count--) {
      const { read, isInside } = this.#evaluateWithin(state, count)
      if (read === 'contents') return declared.isInside
      if (isInside) return true
    }
    return false
  }

  /** Like {@link admitsAnyMessageCount}, but avoids reading the state's messages whenever the result allows that. */
  admitsIgnoringCount(state: State): boolean {
    const quiet = withMessages(state, () => [])
    const { read, isInside } = this.#evaluateWithin(quiet)
    if (!read || (isInside && read === 'count')) return isInside
    this.#excludesWithAnyMessages ??= excludesWithAnyMessages(this.within)
    return !(read === 'count' && this.#excludesWithAnyMessages(quiet)) && this.admits(state)
  }

  /** @param count a value to report as `messages.length` instead of the real one */
  #evaluateWithin(state: State, count?: number): { isInside: boolean; read?: 'count' | 'contents' } {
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

interface UncountedProtocol extends Protocol {
  /** `within` as its author wrote it. */
  readonly declaredWithin?: Within
}

/** The protocol without its bound on the number of messages. */
export const withoutCount = (protocol: Protocol, bound: MessageBound): UncountedProtocol => ({
  ...protocol,
  within: (state) => bound.admitsIgnoringCount(state),
  declaredWithin: bound.within,
})

export const declaredWithin = (protocol: UncountedProtocol): Within | undefined =>
  protocol.declaredWithin ?? unprepared(protocol).within
