/** The folder of one check in the store: shards and pages, which never change, and the checkpoint. */
import { createHash } from 'node:crypto'
import { ProtocolError } from '../../../protocols/model/index.js'
import type { Store } from './tasks.js'

/** Folder of all checks. Nothing outside of it is read or removed. */
const root = 'protocol-notebook-checks'
/** Time after which the folder of a check that nobody continues is removed, in milliseconds. */
const lifetime = 7 * 24 * 3600_000

export const hashOf = (content: Uint8Array | string): string =>
  createHash('sha256').update(content).digest('hex').slice(0, 32)

export class CheckFolder {
  readonly path: string

  constructor(
    readonly store: Store,
    readonly name: string,
  ) {
    this.path = `${root}/${name}`
  }

  /** Stores a shard or a page. @returns its name, which ends with the hash of its content */
  async put(level: number, bytes: Uint8Array): Promise<string> {
    const name = `${level}-${hashOf(bytes)}`
    await this.store.put(`${this.path}/${name}`, bytes)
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
    return this.store.put(`${this.path}/checkpoint`, Buffer.from(`${hashOf(json)}\n${json}`))
  }

  /** @returns `undefined` if there is none @throws ProtocolError if it is damaged */
  async getCheckpoint(): Promise<unknown> {
    const bytes = await this.store.get(`${this.path}/checkpoint`)
    if (!bytes) return undefined
    const [hash, json = ''] = Buffer.from(bytes).toString().split('\n')
    if (hash !== hashOf(json)) throw this.#unusable('checkpoint', 'is damaged')
    return JSON.parse(json)
  }

  async remove(): Promise<void> {
    await this.#removeFiles(this.path, await this.store.list(this.path))
  }

  /** Removes the folders of other checks in which nothing was written for a long time. */
  async removeAbandoned(): Promise<void> {
    const folders = new Map<string, { name: string; modified: number }[]>()
    for (const file of await this.store.list(root)) {
      const path = file.name.split('/', 2).join('/')
      if (!folders.get(path)?.push(file)) folders.set(path, [file])
    }
    for (const [path, files] of folders) {
      const isAbandoned = files.every(({ modified }) => Date.now() - modified > lifetime)
      if (isAbandoned && path !== this.path) await this.#removeFiles(path, files)
    }
  }

  /** The checkpoint goes first, so that it never names a shard that is gone. */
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
