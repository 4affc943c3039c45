/** Messages between nodes that own their data. They seldom recur, so they are copied and not interned. */
import type { EventObject } from 'xstate'
import { plainCopyOf, strictCopyOf } from '../../confinement/values/inPlace/copies.js'

/** An `Envelope`. Its id is used again after `Envelopes.release`, so nothing may be cached by that. */
export class PassingEnvelope {
  readonly type: string
  readonly order = undefined
  readonly isNotice = false
  readonly isReplaced = false
  readonly left = undefined
  readonly arrived = false
  /** Id of the equal interned envelope, once somebody has needed it. */
  interned: number | undefined = undefined

  /**
   * @param sent plain data, which nobody changes. It has no `from`.
   * @param isFlat true if it is known to have no nested object
   */
  constructor(
    readonly content: number,
    readonly from: number,
    readonly to: number,
    readonly sender: string,
    readonly sent: EventObject,
    readonly isFlat: boolean,
  ) {
    this.type = sent.type
  }

  /** A new copy each time, which the reader may change. */
  get event(): EventObject {
    const { sent } = this
    const event: EventObject & { from?: string } = this.isFlat
      ? flatCopyOf(sent)
      : (plainCopyOf(sent) ?? strictCopyOf(sent)!)
    event.from = this.sender
    return event
  }
}

/** Has a message only texts, numbers and truth values, and no sender? */
export function isReadyToPass(message: object): boolean {
  for (const key in message) {
    const kind = typeof message[key as never]
    if ((kind !== 'string' && kind !== 'number' && kind !== 'boolean') || key === 'from' || key === '__proto__')
      return false
  }
  return true
}

function flatCopyOf(message: EventObject): EventObject {
  const copy = {} as EventObject
  for (const key in message) copy[key as 'type'] = message[key as 'type']
  return copy
}
