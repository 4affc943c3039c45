/** What `within` reads of the messages in flight, and what remains of it without a bound on their number. */
import type { Protocol } from '../../../protocols/model/index.js'
import { truthOf } from '../../../protocols/model/results.js'
import { messagesView, withMessages } from '../../semantics/index.js'

type Within = NonNullable<Protocol['within']>
type State = Parameters<Within>[0]

/** Evaluates `within`, and notices whether it reads more of the messages than their number. */
export class MessageBound {
  /** Once this is true, `within` is no mere bound on the number of messages, and no counterexample may leave it. */
  hasReadContents = false

  constructor(readonly within: Within) {}

  admits(state: State): boolean {
    return this.#evaluate(state).isInside
  }

  /** Like {@link admits}, but no message counts against a `within` that only counts them. */
  admitsAnyNumber(state: State): boolean {
    const declared = this.#evaluate(state)
    if (declared.read !== 'count') return declared.isInside
    const uncounted = this.#evaluate(state, 0)
    return (uncounted.read === 'contents' ? declared : uncounted).isInside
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
