/** Messages between nodes that own their data. They seldom recur, so they are copied and not interned. */
import type { EventObject } from 'xstate'
import { plainCopyOf, strictCopyOf } from '../../confinement/values/inPlace/copies.js'
import { isFlat } from '../locals/identityChecks.js'
import type { Envelope } from './network.js'

/** Its id is used again after `Envelopes.release`, so nothing may be cached by that. */
export class PassingEnvelope implements Envelope {
  readonly order = undefined
  readonly isNotice = false
  readonly isReplaced = false
  readonly left = undefined
  readonly arrived = false
  /** Id of the equal interned envelope, once somebody has needed it. */
  interned: number | undefined = undefined

  /** @param sent a result of `strictCopyOf`, which nobody changes. It has no `from`. */
  constructor(
    readonly content: number,
    readonly from: number,
    readonly to: number,
    readonly sender: string,
    readonly sent: EventObject,
  ) {}

  /** A new copy each time, which the reader may change. */
  get event(): EventObject {
    const { sent } = this
    const event: EventObject & { from?: string } = isFlat(sent)
      ? Object.assign({}, sent)
      : (plainCopyOf(sent) ?? strictCopyOf(sent)!)
    event.from = this.sender
    return event
  }
}
