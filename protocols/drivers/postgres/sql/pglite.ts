/** PGlite, which is PostgreSQL in WebAssembly. It is called synchronously, so that a step of a check can use it. */

import { mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { withCleanup } from '../../../model/cleanups.js'
import { importFromProject, resolveInProject } from '../../project.js'
import { sharedEngine } from '../../sharedEngine.js'
import type { Cell, Tree } from './syntax.js'

/** The fields of an error of PostgreSQL, as `pg` names them. */
export interface SqlError {
  readonly code: string
  readonly message: string
  readonly detail?: string
  readonly hint?: string
  readonly schema?: string
  readonly table?: string
  readonly column?: string
  readonly dataType?: string
  readonly constraint?: string
}

export interface Field {
  readonly name: string
  readonly tableID: number
  readonly columnID: number
  readonly dataTypeID: number
  readonly dataTypeSize: number
  readonly dataTypeModifier: number
  readonly format: 'text'
}

export interface Response {
  readonly rows: Cell[][]
  readonly notices: SqlError[]
  fields: Field[]
  parameterTypes: number[]
  error?: SqlError
}

const name = '@electric-sql/pglite'

/** An extension must be known at the start. */
const started: Engine[] = []

export const serverVersion = (): Cell => started[0].script('select version()').rows[0][0]

export class Engine {
  readonly #guarded = sharedEngine('PostgreSQL')

  private constructor(
    readonly library: Tree,
    readonly instance: Tree,
    readonly extensions: readonly string[],
  ) {}

  /** Starts one, unless one with these extensions runs. Those that are not installed are left out. */
  static async with(wanted: readonly string[]): Promise<Engine> {
    const library: Tree = await importFromProject(name)
    const extensions = Object.fromEntries((await Promise.all(wanted.map(findExtension))).flat())
    const names = Object.keys(extensions)
    const running = started.find((engine) => names.every((each) => engine.extensions.includes(each)))
    if (running) return running
    const cache = cacheFile()
    const loadDataDir = attempt(() => new Blob([readFileSync(cache)]))
    const instance = await library.PGlite.create({ extensions, loadDataDir })
    if (!loadDataDir) save(cache, await (await instance.dumpDataDir('none')).arrayBuffer())
    started.push(new Engine(library, instance, names))
    return started.at(-1) as Engine
  }

  /** Runs statements without parameters. @param now what the server's clock shows */
  script(text: string, now = 0): Response {
    return this.#send([this.library.protocol.serialize.query(text)], now)
  }

  query(text: string, types: readonly number[], values: readonly Cell[], now = 0): Response {
    const { parse, bind, execute, sync } = this.library.protocol.serialize
    return this.#send([parse({ text, types }), bind({ values }), execute(), sync()], now)
  }

  describe(text: string, types: readonly number[]): Response {
    const { parse, describe, sync } = this.library.protocol.serialize
    return this.#send([parse({ text, types }), describe({ type: 'S' }), sync()], 0)
  }

  #send(messages: Uint8Array[], now: number): Response {
    const execute = () => this.instance.execProtocolRawSync(Buffer.concat(messages))
    const bytes = this.#guarded(() => onFixedClock(now + fractionMs, execute))
    const response: Response = { rows: [], notices: [], fields: [], parameterTypes: [] }
    new this.library.protocol.Parser().parse(bytes, (message: Tree) => {
      if (message.name === 'dataRow') response.rows.push(message.fields)
      if (message.name === 'notice') response.notices.push(errorOf(message))
      if (message.name === 'error') response.error ??= errorOf(message)
      if (message.name === 'parameterDescription') response.parameterTypes = message.dataTypeIDs
      if (message.name === 'rowDescription')
        response.fields = message.fields.map((field: Field) => ({ ...field, format: 'text' }))
    })
    return response
  }
}

const errorKeys = ['code', 'message', 'detail', 'hint', 'schema', 'table', 'column', 'dataType', 'constraint']

const errorOf = (message: Tree): SqlError =>
  Object.fromEntries(errorKeys.filter((key) => message[key]).map((key) => [key, message[key]])) as never

/** A real clock has microseconds, which a `Date` loses. The extra half keeps rounding errors from changing the 250. */
const fractionMs = 0.2505

const RealDate = Date

/** The server reads the time and sets timers through these globals, which a check has replaced with its own. */
function onFixedClock<T>(now: number, work: () => T): T {
  const replacements = Object.entries({
    Date: new Proxy(RealDate, { get: (target, key) => (key === 'now' ? () => now : Reflect.get(target, key)) }),
    performance: { now: (): number => 0, timeOrigin: now },
    setTimeout: (): number => 0,
    // The server sets a real timer while it starts. Unless it can clear that, the process never exits.
    clearTimeout: (timer: NodeJS.Timeout | 0) => timer !== 0 && timer.close(),
  })
  const before = replacements.map(([key]) => [key, Object.getOwnPropertyDescriptor(globalThis, key)])
  for (const [key, value] of replacements) Object.defineProperty(globalThis, key, { value, configurable: true })
  return withCleanup(work, () => Object.defineProperties(globalThis, Object.fromEntries(before)))
}

async function findExtension(extension: string): Promise<[string, unknown][]> {
  const key = extension.replaceAll('-', '_')
  const places = [`${name}/contrib/${key}`, `${name}/${key}`, `${name}-${key}`, `${name}-pg${key}`]
  const place = places.find(resolveInProject)
  return place ? [[key, (await importFromProject<Tree>(place))[key]]] : []
}

/** An empty data folder takes five seconds to make, so it is kept beside the package, for this build of it. */
function cacheFile(): string {
  const file = resolveInProject(name) as string
  const modules = file.slice(0, file.lastIndexOf(`${sep}@electric-sql${sep}`))
  const build = ['pglite.wasm', 'pglite.data'].map((part) => attempt(() => statSync(join(dirname(file), part)).size))
  return join(modules, '.cache', 'protocol-notebook-pglite', `empty-${build.join('-')}.tar`)
}

/** Another process may read the file at any time, so it appears at once. */
function save(file: string, bytes: ArrayBuffer): void {
  attempt(() => {
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(`${file}.${process.pid}`, new Uint8Array(bytes))
    renameSync(`${file}.${process.pid}`, file)
  })
}

/** Errors are ignored: the cache is optional. */
function attempt<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
