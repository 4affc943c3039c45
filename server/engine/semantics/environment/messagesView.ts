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
  const filled = (messages: EnvelopeView[]): EnvelopeView[] => {
    if (made) return messages
    made = true
    read('contents')
    messages.push(...make())
    return messages
  }
  return withTraps([] as EnvelopeView[], {
    get(messages, key) {
      if (key === 'length' && !made) {
        read('count')
        return count()
      }
      const value = Reflect.get(filled(messages), key)
      // A method such as `filter` is many times as slow on a proxy.
      return typeof value === 'function' && key !== 'constructor' ? value.bind(messages) : value
    },
    set: (messages, key, value) => Reflect.set(filled(messages), key, value),
    has: (messages, key) => Reflect.has(filled(messages), key),
    ownKeys: (messages) => Reflect.ownKeys(filled(messages)),
    getOwnPropertyDescriptor: (messages, key) => Reflect.getOwnPropertyDescriptor(filled(messages), key),
  })
}
