/**
 * File with the state of a search, so that the search can continue after an interruption, a limit, or the end of the
 * process. Each write creates a new file and then renames it, so that the file is complete whenever the process dies.
 */

import { createHash } from 'node:crypto'
import fs, { type FileHandle } from 'node:fs/promises'
import path from 'node:path'
import type { AnyStateMachine } from 'xstate'
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { type Model, OrderMatters, stateNodes } from '../../semantics/index.js'
import { assertPreparedFor, type Incident, incidentsOf, unprepared } from '../incidents.js'
import type { CheckOptions } from '../options.js'
import { digestOf } from './closures.js'
import type { SavedSearch } from './savedSearch.js'

interface Header {
  readonly version: number
  readonly fingerprint: string
  /**
   * Digest of the protocol with the values that its functions close over. It only names a change early and clearly: the
   * steps and the states of a file are verified in any case. `undefined` in files of earlier releases.
   */
  readonly digest?: string
  /** Incidents for which the search was prepared. `undefined` in files of earlier releases. */
  readonly incidents?: readonly Incident[]
  /** Wall time of the search so far. */
  readonly seconds: number
  readonly scalars: unknown
  readonly lengths: readonly number[]
}

/** Versions of the format: the one that is written, and the oldest one that is read. */
const versions = { current: 7, oldest: 6 }
const magic = 'protocol-notebook checkpoint\n'
/**
 * End of the fingerprint of a search that distinguishes states by the order in which Sets, Maps and objects were
 * filled.
 */
const ordered = ' ordered'
/** Number of bytes that are written or read at once. Between two pieces, an interruption can end the writing. */
const piece = 1 << 24

/**
 * Writes that go on after their check has returned its report, by path. The next read or write of the same file waits
 * for them.
 */
const underWay = new Map<string, Promise<void>>()

export class CheckpointFile {
  readonly #fingerprint: string
  readonly #digest: string
  readonly #protocol: Protocol

  /**
   * @param file path of the file
   * @param isOrdered does the search distinguish states by the order in which Sets, Maps and objects were filled?
   */
  constructor(
    readonly file: string,
    model: Model,
    options: CheckOptions,
    readonly isOrdered: boolean,
  ) {
    this.#fingerprint = fingerprintOf(model, options)
    this.#digest = digestOf([...explored(model.protocol), model.protocol.delays])
    this.#protocol = model.protocol
  }

  /**
   * Reads the saved search.
   *
   * @returns `undefined` if there is no file, or if its search ignored orders or incidents that this search heeds
   * @throws NewIncident if the saved search was prepared for more incidents than this one
   * @throws OrderMatters if the saved search distinguishes orders that this search ignores
   * @throws ProtocolError if the file belongs to another check, is no checkpoint, or if its folder is not writable
   */
  async load(): Promise<(SavedSearch & { readonly seconds: number }) | undefined> {
    await this.#written
    // A folder that is not writable is reported at the start, not at the first write.
    await fs.access(path.dirname(this.file), fs.constants.W_OK).catch((error) => {
      throw this.#unwritten(error)
    })
    const handle = await fs.open(this.file).catch((error) => {
      if (error.code === 'ENOENT') return undefined
      throw new ProtocolError(`The checkpoint "${this.file}" cannot be read: ${error.message}`)
    })
    if (!handle) return undefined
    try {
      const start = Buffer.alloc(magic.length + 4)
      await handle.read(start, 0, start.length, 0)
      if (start.toString('latin1', 0, magic.length) !== magic) throw this.fault('is not a checkpoint of this tool')
      const json = Buffer.alloc(start.readUInt32LE(magic.length))
      await handle.read(json, 0, json.length, start.length)
      const header = JSON.parse(json.toString()) as Header
      const { version, fingerprint, digest, incidents = [], scalars, lengths, seconds } = header
      if (version > versions.current)
        throw this.fault('was made by a newer version of this program, which can continue it')
      if (!(version >= versions.oldest)) throw this.fault('was made by an earlier version')
      if (fingerprint.replace(ordered, '') !== this.#fingerprint)
        throw this.fault('is of another protocol, or of a check with other limits')
      if (digest !== undefined && digest !== this.#digest)
        throw this.fault('is of another protocol: values that its functions use, or its delays, have changed')
      assertPreparedFor(this.#protocol, incidents)
      if (incidents.length < incidentsOf(this.#protocol).length) return undefined
      if (fingerprint.endsWith(ordered) !== this.isOrdered) {
        if (this.isOrdered) return undefined
        throw new OrderMatters()
      }
      const arrays: Int32Array[] = []
      let position = start.length + json.length
      for (const length of lengths) {
        const bytes = Buffer.alloc(4 * length)
        for (let at = 0; at < bytes.length; at += piece) {
          const count = Math.min(piece, bytes.length - at)
          const { bytesRead } = await handle.read(bytes, at, count, position + at)
          if (bytesRead !== count) throw this.fault('is incomplete')
        }
        arrays.push(new Int32Array(bytes.buffer, bytes.byteOffset, length))
        position += bytes.length
      }
      return { scalars, arrays, version, seconds }
    } finally {
      await handle.close()
    }
  }

  /**
   * Writes a search to the file.
   *
   * @param seconds wall time of the search so far
   * @param signal ends the writing; the file then keeps its old content
   * @throws ProtocolError if the file cannot be written
   */
  async store(saved: SavedSearch, seconds: number, signal?: AbortSignal): Promise<void> {
    await this.#written
    const part = `${this.file}.part`
    let isWhole = false
    try {
      const handle = await fs.open(part, 'w')
      isWhole = await this.#write(handle, saved, seconds, signal).finally(() => handle.close())
      if (isWhole) await fs.rename(part, this.file)
    } catch (error) {
      throw this.#unwritten(error as Error)
    } finally {
      if (!isWhole) await fs.rm(part, { force: true })
    }
  }

  /**
   * Writes a search that has ended, without making its check wait. The process does not exit before the file is
   * written; if the process is killed, the file keeps its old content.
   */
  storeLater(saved: SavedSearch, seconds: number): void {
    const file = path.resolve(this.file)
    const storing = this.store(saved, seconds)
      .catch((error) => process.emitWarning(error))
      .finally(() => underWay.delete(file))
    underWay.set(file, storing)
  }

  /** Deletes the file, because the search is complete. */
  async remove(): Promise<void> {
    await this.#written
    await fs.rm(this.file, { force: true })
  }

  /** Promise for the end of the current write; `undefined` if there is none. */
  get #written(): Promise<void> | undefined {
    return underWay.get(path.resolve(this.file))
  }

  /** @returns `false` if the signal has ended the writing */
  async #write(
    handle: FileHandle,
    { scalars, arrays }: SavedSearch,
    seconds: number,
    signal: AbortSignal | undefined,
  ): Promise<boolean> {
    const lengths = arrays.map(({ length }) => length)
    const fingerprint = this.#fingerprint + (this.isOrdered ? ordered : '')
    const header: Header = {
      version: versions.current,
      fingerprint,
      digest: this.#digest,
      incidents: incidentsOf(this.#protocol),
      seconds,
      scalars,
      lengths,
    }
    const json = Buffer.from(JSON.stringify(header))
    const size = Buffer.alloc(4)
    size.writeUInt32LE(json.length)
    await handle.writeFile(Buffer.concat([Buffer.from(magic, 'latin1'), size, json]))
    for (const array of arrays) {
      const bytes = Buffer.from(array.buffer, array.byteOffset, array.byteLength)
      for (let at = 0; at < bytes.length; at += piece) {
        if (signal?.aborted) return false
        await handle.writeFile(bytes.subarray(at, at + piece))
      }
    }
    await handle.sync()
    return true
  }

  #unwritten({ message }: Error): ProtocolError {
    return new ProtocolError(`The checkpoint "${this.file}" cannot be written: ${message}`)
  }

  /** @param what the fault of the file, as the end of a sentence */
  fault(what: string): ProtocolError {
    return new ProtocolError(`The checkpoint "${this.file}" ${what}. Delete it to start again, or name another file.`)
  }
}

/**
 * Digest of the protocol and the limits of a check, with functions as source text. One check may continue another one
 * only if both have the same.
 */
function fingerprintOf(
  { protocol, mailboxes }: Model,
  { depth, states, inFlight, complete, only }: CheckOptions,
): string {
  const limits = { depth, states, inFlight, complete, only }
  // The states of an earlier release lack the marks, and a search that continues them would miss deadlocks.
  const marks = mailboxes.marksArrivals && protocol.timing.kind === 'asynchronous' ? ['marks arrivals'] : []
  const text = JSON.stringify([...explored(protocol), limits, ...marks], written())
  return createHash('sha256').update(text).digest('hex')
}

/** Parts of a protocol that determine its behaviour and its verdicts. */
const explored = (protocol: Protocol) => {
  const { identity, nodes, network, timing, faults, inputs, within, properties, initially, membership } =
    unprepared(protocol)
  return [
    identity,
    nodes,
    network,
    timing,
    faults,
    inputs,
    within,
    properties,
    // Checkpoints of earlier releases lack these parts, so they must not change the digest of a protocol without them.
    ...(initially ? [initially] : []),
    ...(membership ? [{ membership }] : []),
  ]
}

/**
 * Replacer for `JSON.stringify`: writes functions as source text, and values that JSON lacks as strings or lists. An
 * object is written once, so that an object that contains itself does no harm.
 */
function written() {
  const seen = new Set<unknown>()
  return function write(this: unknown, key: string, value: unknown): unknown {
    // `value` is the result of `toJSON`, which leaves out the functions of a machine.
    const whole = (this as Record<string, unknown>)[key]
    if (isMachine(whole)) {
      const { actions, guards, delays } = whole.implementations
      return [whole.config, actions, guards, delays, stateNodes(whole.root).map(({ id }) => id)]
    }
    if (typeof value === 'function') return String(value)
    if (typeof value === 'bigint') return `${value}n`
    if (value instanceof Set || value instanceof Map) return [...value]
    if (typeof value === 'object' && value !== null) {
      if (seen.has(value)) return 'again'
      seen.add(value)
    }
    return value
  }
}

const isMachine = (value: unknown): value is AnyStateMachine =>
  typeof value === 'object' && value !== null && 'implementations' in value && 'root' in value
