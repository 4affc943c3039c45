/** The sessions that a worker takes part in. Each lasts as long as its coordinator renews the lease. */
import { setMaxListeners } from 'node:events'
import { sessionKey } from './names.js'
import { badSignature } from './signer.js'

/** @import { TaskHandler, WorkOptions } from '../features/cluster/workers/clusterPackage.js' */
/** @import { Client } from './connection.js' */
/** @import { Signer } from './signer.js' */

const pollIntervalMs = 1000
/** A session ends after this many polls in a row without its lease. A coordinator restores one that Redis has lost. */
const maxMissedPolls = 3
/** A session ends if Redis does not answer for this many polls. By then its coordinator has given up on this worker. */
const maxUnansweredPolls = 60
const expired = 'The lease of the simulation or check has expired.'

export class Sessions {
  /** @type {Map<string, { handler: Promise<TaskHandler>, end: AbortController }>} */
  #open = new Map()
  #client
  #signer
  #join

  /** @param {Client} client @param {Signer} signer @param {WorkOptions['join']} join */
  constructor(client, signer, join) {
    this.#client = client
    this.#signer = signer
    this.#join = join
  }

  /** The task handler of a session. The first call joins the session. @param {string} id */
  handlerOf(id) {
    const known = this.#open.get(id)
    if (known) return known.handler
    const end = new AbortController()
    // Lift the listener limit, because every thread of the session listens to this signal.
    setMaxListeners(0, end.signal)
    const handler = this.#payloadOf(id).then((payload) => this.#join(payload, end.signal))
    handler.catch((error) => end.abort(error))
    this.#open.set(id, { handler, end })
    end.signal.addEventListener('abort', () => this.#open.delete(id))
    this.#watchLease(id, end)
    return handler
  }

  /** @param {string} reason why the running tasks fail */
  endAll(reason) {
    for (const { end } of this.#open.values()) end.abort(new Error(reason))
  }

  /** @param {string} id */
  async #payloadOf(id) {
    const sealed = await this.#client.getBuffer(sessionKey(id))
    if (!sealed) throw new Error(expired)
    const payload = this.#signer.unseal(sessionKey(id), sealed)
    if (!payload) throw new Error(badSignature('The code of a task'))
    return payload
  }

  /** @param {string} id @param {AbortController} end */
  #watchLease(id, end) {
    let [missed, unanswered, isPolling] = [0, 0, false]
    const timer = setInterval(async () => {
      unanswered++
      if (!isPolling) {
        isPolling = true
        const exists = await this.#client.exists(sessionKey(id)).catch(() => undefined)
        isPolling = false
        if (exists !== undefined) [missed, unanswered] = [exists ? 0 : missed + 1, 0]
      }
      if (missed >= maxMissedPolls || unanswered >= maxUnansweredPolls) end.abort(new Error(expired))
    }, pollIntervalMs)
    end.signal.addEventListener('abort', () => clearInterval(timer))
  }
}
