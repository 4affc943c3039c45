/**
 * Caches the outputs of runs, so that a notebook with equivalent code need not run again. The key covers everything
 * that the outputs depend on. Type errors depend on less, so they are also kept for a notebook that has to run again.
 */
import { readdirSync, readFileSync, rmSync, statSync, utimesSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { gunzipSync, gzipSync } from 'node:zlib'
import { checksOf } from '../../../common/report/checkTable.js'
import type { CellOutput } from '../../../common/report/output.js'
import type { CheckReport, LimitReport } from '../../../common/report/report.js'
import { isSourcePosition, type SourcePosition } from '../../../common/report/sourcePosition.js'
import { bundleDigest } from '../../../common/threads/bundleDigest.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { makeFolder, writeWhole } from '../../../runtime/execution/files.js'
import { foldersFrom } from '../../../runtime/language/project/packageManager.js'
import { type Dependencies, dependenciesOf } from '../dependencies/dependencies.js'
import type { FileCell } from '../notebookFile.js'
import type { ErrorResult } from '../result.js'
import { areUntouched, digest, fingerprintOf, type Source, type Sources, sourcesOf } from './sources.js'

/** An output, and the index of its cell. */
export interface RanOutput {
  readonly cell: number
  readonly output: Exclude<CellOutput, { type: 'error' }>
}

interface StoredRun {
  readonly outputs: readonly RanOutput[]
  /** True if the notebook is known to have no type errors; false if its types were not checked. */
  readonly isTyped: boolean
  /** The notebook's name and the first lines of its cells. Set only if an output mentions a line number. */
  readonly layout?: string | undefined
}

/** A cached run keyed by its code without comments (`PlainCode`), to which its positions refer. */
interface RunOfCode extends StoredRun {
  /**
   * Digest of the sources including comments. Set only if comments affect the outputs: when an output mentions a line
   * number, or the code reads its own source.
   */
  readonly written?: string
}

/** A cached run keyed by the exact text of its cells, which is faster to look up than a {@link RunOfCode}. */
interface RunOfText extends StoredRun {
  readonly files: Fingerprints
}

/** Keyed by the exact text and the places of the cells. */
interface StoredTypes {
  readonly errors: readonly ErrorResult[]
  readonly files: Fingerprints
}

/** Of the files that a result depends on, by path. */
type Fingerprints = ReadonlyMap<string, string>

const areUnchanged = (files: Fingerprints): boolean =>
  [...files].every(([path, fingerprint]) => fingerprintOf(path) === fingerprint)

const nodeTypesManifest = 'node_modules/@types/node/package.json'

/** Largest size of all stored runs, in bytes. */
const maxBytes = 100_000_000

/** A text that names a line of the source: `line 5`, `raft.protocol.md:44`. */
const namesLine = /\bline \d|\.[a-z]+:\d|:\d+:\d/i

/**
 * Deterministic limits, which always stop a search at the same point. Other limits depend on the computer and its load.
 */
const steadyLimits: readonly LimitReport['limit'][] = ['depth', 'states', 'inFlight']

export class ResultCache {
  readonly #folder: string
  readonly #program: string

  /**
   * @param folder folder of the stored runs. It is created when it is needed.
   * @param program the CLI's own files; a change in them invalidates the cache
   */
  constructor(folder: string, program: readonly (string | URL)[]) {
    this.#folder = folder
    this.#program = program.map((file) => bundleDigest(readFileSync(file))).join()
  }

  /** @param asked cells that the user wants to run */
  runOf(file: string, cells: readonly FileCell[], asked: readonly FileCell[]): KnownRun {
    // The versions of Node.js and V8 also decide which types the cells have.
    const { versions, arch, platform } = process
    // The other classes of `Intl` take 30 ms to list their locales.
    const { locale } = new Intl.PluralRules().resolvedOptions()
    const host = [this.#program, versions.node, versions.v8, arch, platform, locale, availableParallelism()]
    const chosen = asked.map((cell) => cells.indexOf(cell))
    return new KnownRun(this.#folder, JSON.stringify(host), chosen, file, cells)
  }
}

export class KnownRun {
  #found: Sources | false | undefined
  #foundDependencies: Dependencies | undefined

  /**
   * @param host everything besides the sources that results depend on
   * @param chosen indices of the cells that run
   */
  constructor(
    readonly folder: string,
    readonly host: string,
    readonly chosen: readonly number[],
    readonly file: string,
    readonly cells: readonly FileCell[],
  ) {}

  /**
   * @param isTyped true if the notebook must be known to have no type errors
   * @param onChange called if the text is not that of an earlier run. A run is likely then, but not certain.
   * @returns `undefined` if there was no such run
   */
  outputs(isTyped: boolean, onChange: () => void = () => {}): readonly RanOutput[] | undefined {
    const same = this.#read<RunOfText>(this.#textKey)
    const fits = (run: StoredRun) => (run.isTyped || !isTyped) && (!run.layout || run.layout === this.#layout)
    if (same && fits(same) && areUnchanged(same.files)) return same.outputs
    onChange()
    const run = this.#sources && this.#read<RunOfCode>(this.#codeKey(this.#sources))
    if (!run || !this.#sources || !fits(run)) return undefined
    if (run.written && run.written !== writtenIn(this.#sources)) return undefined
    const outputs = withRealPositions(run.outputs, this.#sources.sources)
    this.#storeText({ ...run, outputs }, this.#sources)
    return outputs
  }

  /**
   * Stores the outputs of a complete run without errors, unless they are nondeterministic, or a file has changed since
   * {@link outputs} was called.
   *
   * @param hasReadFunctions true if the run has converted a function to a string
   */
  store(outputs: readonly RanOutput[], isTyped: boolean, hasReadFunctions: boolean): void {
    const sources = this.#sources
    if (!sources || !outputs.every(({ output }) => isSteady(output)) || !areUntouched(sources)) return
    const shown = outputs.map(({ cell, output }) => ({
      cell,
      output: 'report' in output ? { ...output, text: '' } : output,
    }))
    const layout = namesLine.test(JSON.stringify(shown)) ? this.#layout : undefined
    const dependsOnComments = hasReadFunctions || sources.readsItself || layout !== undefined
    const run: RunOfCode = {
      outputs: withStoredPositions(shown, sources.sources),
      isTyped,
      layout,
      ...(dependsOnComments && { written: writtenIn(sources) }),
    }
    this.#write(this.#codeKey(sources), run)
    this.#storeText({ ...run, outputs: shown }, sources)
    this.#removeOldest()
  }

  /** @returns `undefined` if the types of this text have not been checked */
  typeErrors(): readonly ErrorResult[] | undefined {
    const known = this.#read<StoredTypes>(this.#typesKey)
    return known && areUnchanged(known.files) ? known.errors : undefined
  }

  /** Stores them, unless a file has changed since {@link outputs} was called, or TypeScript itself has failed. */
  storeTypeErrors(errors: readonly ErrorResult[]): void {
    const dependencies = this.#dependencies
    if (!dependencies.areTypesKnown || !errors.every(({ name }) => /^TS\d+$/.test(name))) return
    const ofNode = foldersFrom(dirname(resolve(this.file))).map((folder) => join(folder, nodeTypesManifest))
    const known: StoredTypes = { errors, files: this.#fingerprints([...dependencies.files.keys(), ...ofNode]) }
    if (!areUntouched(dependencies)) return
    this.#write(this.#typesKey, known)
    this.#removeOldest()
  }

  #storeText({ outputs, isTyped, layout }: StoredRun, sources: Sources): void {
    const run: RunOfText = { outputs, isTyped, layout, files: this.#fingerprints([...sources.files.keys()]) }
    if (areUntouched(sources)) this.#write(this.#textKey, run)
  }

  /** Leaves out the notebook's own file: its cells are already in the key, and its prose does not matter. */
  #fingerprints(paths: readonly string[]): Fingerprints {
    return new Map(paths.filter((path) => path !== resolve(this.file)).map((path) => [path, fingerprintOf(path)]))
  }

  get #dependencies(): Dependencies {
    return (this.#foundDependencies ??= dependenciesOf(this.file, this.cells))
  }

  /** `undefined` if it cannot be known what the outputs depend on. */
  get #sources(): Sources | undefined {
    this.#found ??= sourcesOf(this.file, this.cells, this.#dependencies) ?? false
    return this.#found || undefined
  }

  get #layout(): string {
    return JSON.stringify([this.file, this.cells.map(({ line }) => line)])
  }

  get #textKey(): string {
    return digest(JSON.stringify([this.host, this.chosen, resolve(this.file), this.cells.map(({ text }) => text)]))
  }

  /** An error has the line in the file, and a path from the working folder. */
  get #typesKey(): string {
    return digest(JSON.stringify([this.host, process.cwd(), this.#layout, this.cells.map(({ text }) => text)]))
  }

  #codeKey({ sources }: Sources): string {
    return digest(JSON.stringify([this.host, this.chosen, sources.map(({ name, plain }) => [name, plain.text])]))
  }

  /** @returns `undefined` if there is no such file, or if it is damaged, which the checksum of gzip shows */
  #read<Stored extends StoredRun | StoredTypes>(key: string): Stored | undefined {
    const file = join(this.folder, `${key}.run`)
    return unlessThrown(() => {
      const stored: Stored = deserialize(gunzipSync(readFileSync(file)))
      utimesSync(file, new Date(), new Date())
      return stored
    })
  }

  /** @throws Error if the file cannot be written, for example on a full disk */
  #write(key: string, stored: StoredRun | StoredTypes): void {
    makeFolder(this.folder)
    // Write atomically, because another process may read or write the same file.
    writeWhole(join(this.folder, `${key}.run`), gzipSync(serialize(stored), { level: 1 }))
  }

  #removeOldest(): void {
    let bytes = 0
    const files = readdirSync(this.folder).flatMap((name) => {
      const file = join(this.folder, name)
      const found = statSync(file, { throwIfNoEntry: false })
      return found?.isFile() ? [{ file, size: found.size, used: found.mtimeMs }] : []
    })
    for (const { file, size } of files.sort((one, other) => other.used - one.used)) {
      bytes += size
      if (bytes > maxBytes) rmSync(file, { force: true })
    }
  }
}

/** True if another run of the same code has the same output, except for times. */
function isSteady(output: CellOutput): boolean {
  if (output.type === 'exploration') return false
  if (output.type === 'doubt') return !output.report.statistics.isCut
  if (output.type === 'frontier') return hasSteadyLimits(output.report)
  const checks = 'report' in output ? checksOf(output.report) : []
  return checks.every((report) => report.statistics.storage === undefined && hasSteadyLimits(report))
}

const hasSteadyLimits = ({ limits }: Pick<CheckReport, 'limits'>): boolean =>
  limits.every(({ limit }) => steadyLimits.includes(limit))

const writtenIn = ({ sources }: Sources): string => digest(JSON.stringify(sources.map(({ uri, text }) => [uri, text])))

// Converts the source positions in reports to and from a cached form that is independent of comments and folders.

/**
 * A position or a range. In the cache, `uri` is the source's name, both lines are 0, and the columns are offsets into
 * the code without comments (`PlainCode`).
 */
type Place = SourcePosition & { readonly endLine?: number; readonly endColumn?: number }

/** Copies outputs, converting their source positions to the cached form. */
function withStoredPositions<T>(outputs: T, sources: readonly Source[]): T {
  const byUri = new Map(sources.map((source) => [source.uri, source]))
  return withPlaces(outputs, (place) => {
    const source = byUri.get(place.uri)
    if (!source) return place
    const starts = lineStarts(source.text)
    const { positions } = source.plain
    // Converts a source offset to an offset in the plain code, or to its length if no code follows.
    const countTo = (position: number) => {
      const index = positions.findIndex((each) => each >= position)
      return index < 0 ? positions.length : index
    }
    const { line, column, endLine, endColumn } = place
    return {
      ...place,
      uri: source.name,
      line: 0,
      column: countTo((starts[line] ?? 0) + column),
      ...(endLine !== undefined && {
        endLine: 0,
        endColumn: countTo((starts[endLine] ?? 0) + (endColumn ?? 0) - 1) + 1,
      }),
    }
  })
}

/** Copies cached outputs, converting their positions back to lines and columns of the current sources. */
function withRealPositions<T>(outputs: T, sources: readonly Source[]): T {
  const byName = new Map(sources.map((source) => [source.name, source]))
  return withPlaces(outputs, (place) => {
    const source = byName.get(place.uri)
    if (!source) return place
    const starts = lineStarts(source.text)
    const { positions } = source.plain
    const placeOf = (position: number) => {
      const line = starts.findLastIndex((start) => start <= position)
      return { line, column: position - (starts[line] ?? 0) }
    }
    const { column, endColumn } = place
    const end = endColumn === undefined ? undefined : placeOf((positions[endColumn - 1] ?? 0) + 1)
    return {
      ...place,
      uri: source.uri,
      ...placeOf(positions[column] ?? source.text.length),
      ...(end && { endLine: end.line, endColumn: end.column }),
    }
  })
}

function withPlaces<T>(value: T, change: (place: Place) => Place): T {
  const copy = (part: unknown): unknown => {
    if (Array.isArray(part)) return part.map(copy)
    if (typeof part !== 'object' || part === null) return part
    const whole = Object.fromEntries(Object.entries(part).map(([name, each]) => [name, copy(each)]))
    return isSourcePosition(whole) ? change(whole) : whole
  }
  return copy(value) as T
}

const lineStarts = (text: string): number[] => [
  0,
  ...Array.from(text.matchAll(/\r\n|[\n\r\u2028\u2029]/g), ({ index, 0: end }) => index + end.length),
]
