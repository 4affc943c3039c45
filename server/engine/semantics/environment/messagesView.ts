import type { EnvelopeView } from '../../../../protocols/model/index.js'
import { withTraps } from '../../code/traps.js'

/**
 * Messages in flight. The array is filled when a property reads a message, but not when it reads only `length`.
 *
 * @param read called when a property reads the number of messages, or a message
 */
export function messagesView(
  count: () => number,
  make: () => readonly EnvelopeView[],
  read: (what: 'count' | 'contents') => void,
): EnvelopeView[] {
  let made = false
  const fill = (messages: EnvelopeView[]) => {
    if (made) return
    made = true
    read('contents')
    messages.push(...make())
  }
  return withTraps([] as EnvelopeView[], {
    get(messages, key) {
      if (key === 'length' && !made) {
        read('count')
        return count()
      }
      fill(messages)
      return Reflect.get(messages, key)
    },
    set(messages, key, value) {
      fill(messages)
      return Reflect.set(messages, key, value)
    },
    has(messages, key) {
      fill(messages)
      return Reflect.has(messages, key)
    },
    ownKeys(messages) {
      fill(messages)
      return Reflect.ownKeys(messages)
    },
    getOwnPropertyDescriptor(messages, key) {
      fill(messages)
      return Reflect.getOwnPropertyDescriptor(messages, key)
    },
  })
}
