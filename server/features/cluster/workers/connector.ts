/** Connects a kernel to the workers, and encodes what travels between them. */

import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { deserialize, serialize } from 'node:v8'
import { deflate, inflate } from 'node:zlib'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { printable } from '../../../common/util/printable.js'
import { bundleOf } from '../../../runtime/execution/bundles.js'
import type { ThreadStart } from '../../../runtime/execution/kernel/call.js'
import type { Result } from '../../../tools/simulator/index.js'
import { type Coordinator, clusterPackage } from './clusterPackage.js'
import { settings } from './settings.js'

export interface Connector {
  /** Prints a problem below the cell, once. */
  warn(problem: string): void
  /** Offers a simulation or a check to the workers. */
  connect(work: SentWork, leaseSeconds: number): Promise<Coordinator>
}

/**
 * @param folder folder of the notebook
 * @param consequence start of each warning
 * @throws ProtocolError if the address is invalid, or the package with the queue is missing
 */
export async function connectorTo(address: string, folder: string, consequence: string): Promise<Connector> {
  assertRedisAddress(address)
  const { coordinate } = await clusterPackage(folder)
  const build = buildOf(process.argv[1])
  const printed = new Set<string>()
  const warn = (problem: string): void => {
    if (!printed.has(problem)) console.warn(`${consequence}: ${printable(problem)}`)
    printed.add(problem)
  }
  return {
    warn,
    connect: async (work, leaseSeconds) =>
      coordinate({ address, key: settings.key, build, warn, leaseSeconds, payload: await packed(work) }),
  }
}

/** @throws ProtocolError whose message leaves the address out, because it may contain a password */
export function assertRedisAddress(address: string): void {
  const isSocket = /^\/[^/]/.test(address)
  if (isSocket || isRedisUrl(address.includes('://') ? address : address.replace(/^(\/\/)?/, 'redis://'))) return
  throw new ProtocolError(
    'PROTOCOL_NOTEBOOK_REDIS (in VS Code: protocolNotebook.redis) is not a valid address. Write redis://:PASSWORD@HOST:PORT, or rediss:// for TLS, and percent-encode the password as encodeURIComponent does: %2F for /, %25 for %, %23 for #, %3F for ?.',
  )
}

function isRedisUrl(text: string): boolean {
  try {
    const { protocol, username, password, pathname, searchParams, hash } = new URL(text)
    // Throws for a % that starts no escape.
    decodeURIComponent(`${username}:${password}`)
    // Detect an unescaped `?` in the password: redis://user:12?34@host parses as host "user", with the `@` in the
    // query.
    const hasLateHost = [...searchParams].some(
      ([name, value]) => !['username', 'password'].includes(name) && `${name}${value}`.includes('@'),
    )
    return /^rediss?:$/.test(protocol) && /^\/?(\d+\/?)?$/.test(pathname) && !hash && !hasLateHost
  } catch {
    return false
  }
}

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
