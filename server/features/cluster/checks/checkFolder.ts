/** The folder of one check in the store: shards and pages, which never change, and the checkpoint. */
import { createHash, createHmac } from 'node:crypto'
import { ProtocolError } from '../../../../protocols/model/index.js'
import type { Store } from './tasks.js'

/** Folder of all checks. Nothing outside of it is read or removed. */
const root = 'protocol-notebook-checks'
/** Time after which the folder of a check that nobody continues is removed, in milliseconds. */
const lifetime = 7 * 24 * 3600_000

/** @param key makes the hash a signature (HMAC) */
export const hashOf = (content: Uint8Array | string, key?: string): string =>
  (key ? createHmac('sha256', key) : createHash('sha256')).update(content).digest('hex').slice(0, 32)

/** Thrown when a shard or a dictionary page cannot be written to the store. */
export class Unstored extends ProtocolError {}

export class CheckFolder {
  readonly path: string

  constructor(
    readonly store: Store,
    readonly name: string,
    /** Receives a sentence for each piece of housekeeping that fails. */
    readonly warnings = new Set<string>(),
    /** Key that signs the checkpoint, and thereby all other files, which the checkpoint names by their hashes. */
    readonly key?: string,
  ) {
    this.path = `${root}/${name}`
  }

  /** Stores a shard or a page. @returns its name, which ends with the hash of its content @throws Unstored */
  async put(level: number, bytes: Uint8Array): Promise<string> {
    const name = `${level}-${hashOf(bytes)}`
    await this.store.put(`${this.path}/${name}`, bytes).catch(({ message }) => {
      throw new Unstored(message)
    })
    return name
  }

  /** @throws ProtocolError if the file is missing, or if its content has changed */
  async get(name: string): Promise<Uint8Array> {
    const bytes = await this.store.get(`${this.path}/${name}`)
    if (bytes && name.endsWith(hashOf(bytes))) return bytes
    throw this.#unusable(name, bytes ? 'is damaged' : 'is missing. All machines need the same store')
  }

  /** Pages of the dictionary; an empty page has no name. */
  pages(names: readonly (string | undefined)[]): Promise<Uint8Array[]> {
    return Promise.all(names.map((name) => (name === undefined ? new Uint8Array() : this.get(name))))
  }

  putCheckpoint(checkpoint: object): Promise<void> {
    const json = JSON.stringify(checkpoint)
    const bytes = Buffer.from(`${hashOf(json, this.key)}\n${json}`)
    return this.#orWarn('The checkpoint could not be written', () => this.store.put(`${this.path}/checkpoint`, bytes))
  }

  /** @returns `undefined` if there is none @throws ProtocolError if it is damaged */
  async getCheckpoint(): Promise<unknown> {
    const bytes = await this.store.get(`${this.path}/checkpoint`)
    if (!bytes) return undefined
    const [hash, ...lines] = Buffer.from(bytes).toString().split('\n')
    const json = lines.join('\n')
    if (hash !== hashOf(json, this.key))
      throw this.#unusable('checkpoint', 'is damaged, or was written with another key')
    return JSON.parse(json)
  }

  remove(): Promise<void> {
    return this.#orWarn(`The folder "${this.path}" could not be removed`, async () =>
      this.#removeFiles(this.path, await this.store.list(this.path)),
    )
  }

  /** Removes the folders of other checks in which nothing was written for a long time. */
  async removeAbandoned(): Promise<void> {
    const failure = 'Folders of abandoned checks could not be removed'
    const all = await this.store.list(root).catch(({ message }) => this.warn(failure, message))
    const folders = Map.groupBy(all ?? [], ({ name }) => name.split('/', 2).join('/'))
    for (const [path, files] of folders) {
      const isAbandoned = files.every(({ modified }) => Date.now() - modified > lifetime)
      if (isAbandoned && path !== this.path) await this.#orWarn(failure, () => this.#removeFiles(path, files))
    }
  }

  async #orWarn(failure: string, work: () => Promise<void>): Promise<void> {
    await work().catch(({ message }) => this.warn(failure, message))
  }

  /** Each kind of failure is reported once, with its first reason. */
  warn(failure: string, reason: string): void {
    if (![...this.warnings].some((warning) => warning.startsWith(failure)))
      this.warnings.add(`${failure}. ${reason.replace(/\.?$/, '.')}`)
  }

  /** Deletes the checkpoint first, so that it never refers to a deleted shard. */
  async #removeFiles(path: string, files: readonly { readonly name: string }[]): Promise<void> {
    const names = files.map(({ name }) => name)
    const checkpoint = `${path}/checkpoint`
    if (names.includes(checkpoint)) await this.store.remove([checkpoint])
    await this.store.remove(names.filter((name) => name !== checkpoint))
  }

  #unusable(name: string, problem: string): ProtocolError {
    return new ProtocolError(`"${this.path}/${name}" in the store ${problem}. To begin anew, delete its folder.`)
  }
}
