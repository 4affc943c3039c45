/** A simulation or a check as it travels to the workers, and the encoding of its tasks and results. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { deserialize, serialize } from 'node:v8'
import { deflate, inflate } from 'node:zlib'
import type { Result } from '../../simulator/index.js'
import { bundleOf } from '../bundles.js'
import type { ThreadStart } from '../kernel/thread.js'

/** The first run of a simulation, with the hash of its events. A worker must reproduce it to take part. */
export interface FirstRun {
  readonly plan: Result['plan']
  readonly hash: string
}

export interface SentWork {
  readonly start: ThreadStart
  /** For a simulation, the run that each worker must reproduce. Absent for a check. */
  readonly first?: FirstRun
}

const compress = promisify(deflate)
const decompress = promisify(inflate)

export const packed = (value: object): Promise<Uint8Array> => compress(serialize(value), { level: 1 })

export const unpacked = async (bytes: Uint8Array): Promise<object> => deserialize(await decompress(bytes))

/** Hash of the kernel's code. Only machines with the same build work together. */
export const buildOf = (kernelPath: string): string =>
  createHash('sha256')
    .update(readFileSync(bundleOf(kernelPath)))
    .digest('hex')
    .slice(0, 8)
