/** Runs the function of a draft once, alone, inside a check, and reports what it has asked of its stores. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Catalog } from '../../../../../protocols/drivers/postgres/sql/catalog.js'
import type { Trace } from '../../../../common/report/trace/trace.js'
import { guardedLoad } from '../../cellRunner.js'
import type { TrialOutcome } from '../../trial/trials.js'
import { type Draft, filled } from '../draft.js'
import {
  cacheText,
  databaseText,
  handlerText,
  nodesText,
  preparingLines,
  runLines,
  servicesText,
  webLines,
} from '../notebookText.js'
import { detailsQuery, Schema } from './schema.js'

// biome-ignore lint/suspicious/noExplicitAny: syntax trees and replies have many shapes.
export type Json = any

export interface Statement {
  readonly text: string
  readonly values: readonly (string | null)[]
  readonly tree: Json
  readonly rowCount: number | undefined
  readonly error?: {
    readonly code: string
    readonly message: string
    readonly detail?: string
    readonly constraint?: string
  }
}

export interface Command {
  readonly words: readonly string[]
  readonly reply: Json
}

export interface Run extends Pick<TrialOutcome, 'cure'> {
  readonly draft: Draft
  /** Why the file has not loaded, or the check has not run the function to its end. */
  readonly refusal?: string
  readonly statements: readonly Statement[]
  readonly commands: readonly Command[]
  /** What it has returned or thrown, as JSON. */
  readonly end: string
  /** What the code has printed, and where it has thrown. */
  readonly printed: string
}

const imports = `import { check, fromAsync, protocol, replaceModule, withoutEffects } from 'protocol-notebook'
import { postgres, redis, webService, withDrivers } from 'protocol-notebook/drivers'
const $trial = (globalThis.$trial ??= { databases: new Map(), environment: [] })`

const maxStates = 2000

export class Runs {
  /** Has any draft loaded without an effect? */
  hasLoaded = false
  #loaded: { readonly code: string; readonly outcome: TrialOutcome } | undefined
  readonly #trees = new Map<string, Json>()

  constructor(readonly evaluate: (code: string, stays?: boolean) => Promise<TrialOutcome>) {}

  /** @returns the refusal if the schema does not load */
  async schema(draft: Draft): Promise<Schema | TrialOutcome> {
    if (!draft.standIns.includes('postgres')) return new Schema({ tables: [], foreignKeys: [], arrays: [] }, [])
    const { refusal, cure } = await this.evaluate(`${imports}\n${stores(draft)}
$trial.sql = db[Symbol.for('protocol-notebook.sql')]`)
    if (refusal) return { refusal, cure }
    const found = await this.#ask(`[$trial.sql.catalog, $trial.sql.run(${JSON.stringify(detailsQuery)})[0][0]]`)
    return found ? new Schema(found[0] as Catalog, JSON.parse(found[1]) ?? []) : {}
  }

  async run(draft: Draft): Promise<Run> {
    const loading = await this.#load(draft)
    const outcome = loading.refusal === undefined ? await this.evaluate(trialCell(draft)) : loading
    const printed = [loading.printed, outcome.printed].join('\n')
    const trace = outcome.report?.properties.end?.trace
    const { refusal = '', cure } = outcome
    if (!trace) return { draft, refusal, cure, statements: [], commands: [], end: '', printed }
    const calls = callsIn(trace)
    const queries = calls.filter(({ type }) => type === 'query')
    const texts = [...new Set(queries.map(({ args }) => args[1] as string))].filter((text) => !this.#trees.has(text))
    const trees =
      texts.length > 0 && (await this.#ask(`${JSON.stringify(texts)}.map((text) => $trial.sql.parse(text)[0]?.tree)`))
    for (const [at, text] of texts.entries()) this.#trees.set(text, trees?.[at] ?? {})
    const statements = queries.map(({ args: [, text, values = []], value, error }): Statement => {
      return { text, values, tree: this.#trees.get(text), rowCount: value?.$internal?.rowCount, error }
    })
    const commands = calls.flatMap(({ type, args, value }): Command[] => {
      if (type === 'command') return [{ words: args.slice(0, -1), reply: value }]
      return type === 'transaction'
        ? args.slice(0, -1).map((words: string[], at: number) => ({ words, reply: value?.[at] }))
        : []
    })
    const last: Json = [trace.initial, ...trace.steps].findLast(({ nodes }) => nodes.api1)?.nodes.api1.context
    return { draft, statements, commands, end: JSON.stringify(last?.result ?? null), printed }
  }

  /** Why a short check of two runs in one process ends with an error, if it does. Only then do they share memory. */
  async refusalOfTwo(draft: Draft): Promise<TrialOutcome> {
    const loading = await this.#load(draft)
    return loading.refusal === undefined ? this.evaluate(twoRunsCell(draft)) : loading
  }

  /** The application loads again only if something has changed that it sees while it loads. */
  async #load(draft: Draft): Promise<TrialOutcome> {
    const constants = draft.constants.map(
      ({ name, value }) =>
        `const ${name} = await withDrivers(${servicesText(draft)}, () => withoutEffects(async () => ${filled(value, draft)}))`,
    )
    const loading = [...constants, `$trial.constants = { ${draft.constants.map(({ name }) => name)} }`].join('\n')
    const code = [
      imports,
      stores({ ...draft, rows: {}, keys: {} }),
      'for (const name of $trial.environment) delete process.env[name]',
      `$trial.environment = ${JSON.stringify(draft.environment)}`,
      guardedLoad([...preparingLines(draft, (load) => `withoutEffects(() => ${load})`), loading].join('\n')),
      'const $constants = $trial.constants',
    ].join('\n')
    if (this.#loaded?.code !== code) this.#loaded = { code, outcome: await this.evaluate(code, true) }
    this.hasLoaded ||= this.#loaded.outcome.refusal === undefined
    return this.#loaded.outcome
  }

  /** The whole value of an expression in the kernel. What a cell shows or prints is abridged. */
  async #ask(expression: string): Promise<Json> {
    const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
    const file = join(folder, 'answer.json')
    try {
      await this.evaluate(`import { writeFileSync } from 'node:fs'
writeFileSync(${JSON.stringify(file)}, JSON.stringify(${expression}))`)
      return JSON.parse(readFileSync(file, 'utf8'))
    } catch {
      // The trial has been stopped.
      return undefined
    } finally {
      rmSync(folder, { recursive: true, force: true })
    }
  }
}

/** A database remembers its plans and results, so each is made once. */
function stores(draft: Draft): string {
  const key = JSON.stringify(databaseText(draft))
  const database = `if (!$trial.databases.has(${key})) $trial.databases.set(${key}, await ${databaseText(draft)})
const db = $trial.databases.get(${key})`
  const made = draft.standIns.map((each) =>
    each === 'postgres' ? database : `const cache = await ${cacheText(draft)}`,
  )
  return [...made, ...webLines(draft)].join('\n')
}

const opening = (draft: Draft): string => `${imports}
${stores(draft)}
const { ${draft.constants.map(({ name }) => name)} } = $constants
${runLines(draft).join('\n')}`

const twoRunsCell = (draft: Draft): string => `${opening(draft)}
await check(protocol({
  name: 'Trial',
  nodes: ${nodesText(draft, handlerText(draft, 'run', []))},
  inputs: { api: [{ event: { type: 'request' }, max: 2 }] },
}), { states: 100, threads: 1 })`

/**
 * The run catches its errors, because a mistake would end the check without a trace. One order of its calls is
 * enough, and those of a `Promise.all` have too many to visit.
 */
const trialCell = (draft: Draft): string => `${opening(draft)}
const $caught = () => run().catch((error) => ({ $threw: String(error), $cause: String(error?.cause ?? '') }))
const api = ${handlerText(draft, '$caught', ['atStart: true'])}
await check(protocol({
  name: 'Trial',
  nodes: ${nodesText(draft, 'api')},
  properties: ({ reachable }) => ({ end: reachable(({ api }) => api[0].matches('idle')) }),
}), { only: ['end'], order: 'depth-first', states: ${maxStates}, threads: 1 })`

/** Each request with its reply. The number of a call is used again once it has been answered. */
function callsIn({ initial, steps }: Trace): Json[] {
  const calls: Json[] = []
  for (const { event } of [initial, ...steps].flatMap(({ sent }) => sent)) {
    const { $call, $answers, value, error }: Json = event
    if ($call !== undefined) calls.push({ ...(event as object) })
    else Object.assign(calls.findLast((each) => each.$call === $answers) ?? {}, { value, error })
  }
  return calls
}
