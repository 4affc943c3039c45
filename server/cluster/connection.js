/** Connections to the Redis server, and the names of our keys there. */
import { Redis } from 'ioredis'

/** Maximum time between two attempts to connect, in milliseconds. */
const mostDelay = 1000

/**
 * Connects to a server. Commands wait while the connection is away, because the server may restart.
 *
 * @param {string} address URL such as `redis://localhost:6379`, or the path of a socket
 * @param {(error: Error) => void} failed called after each failed attempt
 */
export function connect(address, failed) {
  const client = new Redis(address, {
    maxRetriesPerRequest: null,
    retryStrategy: (attempt) => Math.min(100 * attempt, mostDelay),
  })
  client.on('error', failed)
  return client
}

/** Time after which a problem that goes on is reported again, in milliseconds. */
const pause = 60_000

/**
 * Reports problems, and each one only now and then, because every connection repeats its attempts.
 *
 * @param {(problem: string) => void} say
 * @returns {(error: Error) => void}
 */
export function reporter(say) {
  /** @type {Map<string, number>} */
  const said = new Map()
  return ({ message }) => {
    if (Date.now() - (said.get(message) ?? Number.NEGATIVE_INFINITY) < pause) return
    said.set(message, Date.now())
    say(message)
  }
}

/** Key of data that many tasks need. @param {string} name */
export const dataKey = (name) => `protocol-notebook:data:${name}`

/** Key of a task's result. @param {string} task id of the task */
export const resultKey = (task) => `protocol-notebook:result:${task}`

/** Time after which the server forgets data and results that nobody uses, in seconds. */
export const lifetime = 3600

/** Key that exists as long as a worker gives signs of life. @param {string} worker */
export const aliveKey = (worker) => `protocol-notebook:alive:${worker}`

/** Name of the queue of one worker. @param {string} queue name of the shared queue @param {string} worker */
export const ownQueue = (queue, worker) => `${queue}-${worker}`
