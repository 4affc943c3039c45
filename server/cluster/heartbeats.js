/** How coordinators find workers: each worker keeps refreshing a key that expires. This needs no admin command. */
import { heartbeatKey, workersKey } from './names.js'
import { Signer } from './signer.js'

/** @import { KnownWorker } from '../features/cluster/workers/clusterPackage.js' */
/** @import { Client } from './connection.js' */

export const heartbeatIntervalMs = 1000
const heartbeatExpiryMs = 4000

/** @param {Client} client @param {Signer} signer @param {string} build @param {KnownWorker} worker */
export async function sendHeartbeat(client, signer, build, { name, threads }) {
  const [key, content] = [heartbeatKey(name), `${build} ${threads}`]
  await client.set(key, `${content} ${signer.sign(key, content)}`, 'PX', heartbeatExpiryMs)
  await client.sadd(workersKey, name)
}

/**
 * @param {Client} client @param {Signer} signer @param {string} build
 * @returns the live workers with this build and key, and the reasons why other live workers cannot be used
 */
export async function findWorkers(client, signer, build) {
  /** @type {KnownWorker[]} */
  const usable = []
  /** @type {Set<string>} */
  const mismatches = new Set()
  const lookups = (await client.smembers(workersKey)).map(async (name) => {
    const key = heartbeatKey(name)
    const heartbeat = await client.get(key)
    if (!heartbeat) return void (await client.srem(workersKey, name))
    const [itsBuild, threads, signature] = heartbeat.split(' ')
    const content = `${itsBuild} ${threads}`
    if (itsBuild !== build)
      mismatches.add('Workers of another build are connected. Install the same Protocol Notebook on all machines.')
    else if (signer.verifies(key, content, signature)) usable.push({ name, threads: Number(threads) })
    else {
      const which = new Signer().verifies(key, content, signature) ? 'without a key' : 'with another key'
      mismatches.add(`Workers ${which} are connected. Set the same PROTOCOL_NOTEBOOK_KEY on all machines.`)
    }
  })
  await Promise.all(lookups)
  return { usable, mismatches }
}
