/** A simulation or a check as it travels to other machines, and the messages about its tasks. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { deserialize, serialize } from 'node:v8'
import { deflate, inflate } from 'node:zlib'
import type { Result } from '../../simulator/index.js'
import { bundleOf } from '../bundles/bundleOf.js'
import type { ThreadStart } from '../kernel/thread.js'

export interface SentCheck {
  readonly start: ThreadStart
}

export interface SentSimulation {
  readonly start: ThreadStart
  /** Plan of the first run, and hash of its events. */
  readonly first: { readonly plan: Result['plan']; readonly hash: string }
}

const smaller = promisify(deflate)
const whole = promisify(inflate)

export const packed = (value: unknown): Promise<Uint8Array> => smaller(serialize(value), { level: 1 })

export const unpacked = async (bytes: Uint8Array): Promise<unknown> => deserialize(await whole(bytes))

export const hashOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')

/**
 * Name of the queue. It contains a hash of the kernel, because all machines must work in the same way.
 *
 * @param kernelPath file of the kernel's bundle
 */
export const queueOf = (kernelPath: string): string =>
  `protocol-notebook-${hashOf(readFileSync(bundleOf(kernelPath))).slice(0, 8)}`
