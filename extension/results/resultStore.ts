/**
 * Keeps the results of notebooks in a folder of the extension, one file for each notebook. It is a cache: whatever
 * cannot be read or written counts as absent.
 *
 * A file is named by the hashes of the notebook's address and of its code. It has a line with the format and a
 * checksum, and then JSON.
 */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { isAbsolute, join } from 'node:path'
import { unlessThrown } from '../../server/common/util/errors.js'
import type { CellText, KeptCell } from './result.js'

const format = 'protocol-notebook results 1'

export interface StoreLimits {
  readonly notebookBytes: number
  readonly totalBytes: number
  readonly ageMs: number
}

const defaultLimits: StoreLimits = { notebookBytes: 16 * 2 ** 20, totalBytes: 128 * 2 ** 20, ageMs: 30 * 86_400_000 }

interface Stored {
  readonly address: string
  readonly cells: readonly KeptCell[]
}

export class ResultStore {
  readonly #folder: string
  readonly #limits: StoreLimits

  constructor(folder: string, limits: Partial<StoreLimits> = {}) {
    this.#folder = folder
    this.#limits = { ...defaultLimits, ...limits }
  }

  /**
   * The cells of a notebook as they were stored. A notebook that was renamed or moved, by whatever program, takes over
   * the entry that has its code and whose file is gone.
   *
   * @param address path of the notebook; for an untitled one, any text that is not an absolute path
   */
  load(address: string, cells: readonly CellText[]): readonly KeptCell[] {
    const names = this.#names()
    const exact = nameOf(address, cells)
    const own = names.includes(exact) ? this.#read(exact) : undefined
    if (own) return own.cells
    for (const name of names.filter((each) => each.endsWith(codePart(cells)))) {
      const moved = this.#read(name)
      if (!moved || !isAbsolute(moved.address) || existsSync(moved.address)) continue
      this.save(address, moved.cells)
      this.#remove(name)
      return moved.cells
    }
    const edited = names.find((name) => name.startsWith(addressPart(address)))
    return (edited && this.#read(edited)?.cells) || []
  }

  /** Replaces the entry of a notebook. Without results, removes it. */
  save(address: string, cells: readonly KeptCell[]): void {
    const fitting = within(this.#limits.notebookBytes, cells)
    const name = fitting.some(({ result }) => result) ? nameOf(address, cells) : undefined
    if (name) this.#write(name, { address, cells: fitting })
    for (const other of this.#names()) if (other !== name && other.startsWith(addressPart(address))) this.#remove(other)
    this.prune()
  }

  /** Removes entries that are too old, and the oldest of those that take too much space. */
  prune(): void {
    const files = (unlessThrown(() => readdirSync(this.#folder)) ?? []).flatMap((name) => {
      const found = unlessThrown(() => statSync(join(this.#folder, name)))
      return found ? [{ name, size: found.size, time: found.mtimeMs }] : []
    })
    let total = 0
    for (const { name, size, time } of files.sort((a, b) => b.time - a.time)) {
      total += size
      if (total > this.#limits.totalBytes || Date.now() - time > this.#limits.ageMs) this.#remove(name)
    }
  }

  #names(): string[] {
    return (unlessThrown(() => readdirSync(this.#folder)) ?? []).filter((name) => name.endsWith('.results'))
  }

  #read(name: string): Stored | undefined {
    return unlessThrown(() => {
      const text = readFileSync(join(this.#folder, name), 'utf8')
      const body = text.slice(text.indexOf('\n') + 1)
      return text.startsWith(headOf(body)) ? (JSON.parse(body) as Stored) : undefined
    })
  }

  #write(name: string, stored: Stored): void {
    const body = JSON.stringify(stored)
    const draft = join(this.#folder, `${name}.${process.pid}`)
    unlessThrown(() => {
      mkdirSync(this.#folder, { recursive: true })
      writeFileSync(draft, headOf(body) + body, { mode: 0o600 })
      renameSync(draft, join(this.#folder, name))
    })
  }

  #remove(name: string): void {
    unlessThrown(() => rmSync(join(this.#folder, name)))
  }
}

const hashOf = (text: string): string => createHash('sha1').update(text).digest('hex')
const headOf = (body: string): string => `${format} ${hashOf(body)}\n`
const addressPart = (address: string): string => `${hashOf(address)}-`
const codePart = (cells: readonly CellText[]): string =>
  `${hashOf(JSON.stringify(cells.map(({ text }) => text)))}.results`
const nameOf = (address: string, cells: readonly CellText[]): string => addressPart(address) + codePart(cells)

/** Leaves out the largest results until the others fit. */
function within(bytes: number, cells: readonly KeptCell[]): KeptCell[] {
  const sizes = cells.map((cell) => Buffer.byteLength(JSON.stringify(cell)))
  const fitting = new Set<number>()
  let total = 0
  for (const index of [...cells.keys()].sort((a, b) => sizes[a] - sizes[b])) {
    total += sizes[index]
    if (total <= bytes) fitting.add(index)
  }
  return cells.map((cell, index) => (fitting.has(index) ? cell : { uri: cell.uri, text: cell.text }))
}
