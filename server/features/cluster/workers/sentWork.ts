/** A simulation or a check as it travels to the workers, and the encoding of its tasks and results. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { deserialize, serialize } from 'node:v8'
import { deflate, inflate } from 'node:zlib'
import { bundleOf } from '../../../runtime/execution/bundles.js'
import type { ThreadStart } from '../../../runtime/execution/kernel/workers.js'
import type { Result } from '../../../tools/simulator/index.js'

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

/** Position of the version of V8's format, in the output of `serialize`. */
const versionAt = 1

export function packed(value: object): Promise<Uint8Array> {
  const bytes = serialize(value)
  // Desktop VS Code may have a later V8 than the workers, which refuse a version that they do not know. Version 16
  // differs from 15 only for buffers above 4 GiB.
  if (bytes[versionAt] === 16) bytes[versionAt] = 15
  return compress(bytes, { level: 1 })
}

export const unpacked = async (bytes: Uint8Array): Promise<object> => deserialize(await decompress(bytes))

/** Hash of the kernel's code. Only computers with the same build work together. */
export const buildOf = (kernelPath: string): string =>
  createHash('sha256')
    .update(readFileSync(bundleOf(kernelPath)))
    .digest('hex')
    .slice(0, 8)
