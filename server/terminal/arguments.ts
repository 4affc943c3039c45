/** Parses the command line. */
import { totalmem } from 'node:os'
import { parseArgs } from 'node:util'
import { nearest } from '../../protocols/model/validation/nearest.js'
import { listed } from '../wire/text/amounts.js'
import { type TextFormat, traceFormats } from '../wire/trace/traceFormats.js'
import type { Shard } from './chosenNotebooks.js'
import { type Command, type RunCommand, type TypeErrors, typeErrors } from './commands.js'
import { reportersOf } from './reporters/choices.js'

/** Trace formats that can be written without an editor. */
export const writtenFormats = traceFormats
  .map(({ format }) => format)
  .filter((format): format is TextFormat => format !== 'png')

/** Time limit for a notebook if the user gives none, in seconds. A pipeline must not hang on an endless search. */
const usualTimeout = 1800

const smallestMemory = 64 * 2 ** 20

/** @param args arguments without the names of the interpreter and the program */
export function parseCommandLine(args: readonly string[]): Command {
  try {
    return commandOf(args)
  } catch (error) {
    return { type: 'wrong', message: sentence((error as Error & { code?: string }).code, (error as Error).message) }
  }
}

/** Message of an error, without the advice of `parseArgs` about its own syntax. */
function sentence(code: string | undefined, message: string): string {
  if (!code?.startsWith('ERR_PARSE_ARGS')) return message.replace(/[.?]?$/, (end) => end || '.')
  const [first = ''] = message.split(/\. |\n/)
  const [, unknown] = /^Unknown option '--([^']*)'/.exec(first) ?? []
  const meant = unknown && nearest(unknown, Object.keys(options))
  return `${first.replace(/\.?$/, '.')}${meant ? ` Did you mean --${meant}?` : ''}`
}

export const options = {
  reporter: { type: 'string', multiple: true },
  json: { type: 'boolean', default: false },
  verbose: { type: 'boolean', default: false },
  types: { type: 'string' },
  memory: { type: 'string' },
  timeout: { type: 'string' },
  traces: { type: 'string' },
  format: { type: 'string' },
  theme: { type: 'string' },
  scenario: { type: 'string' },
  seed: { type: 'string' },
  runs: { type: 'string' },
  threads: { type: 'string' },
  'fail-fast': { type: 'boolean' },
  protocol: { type: 'string' },
  reading: { type: 'string' },
  follow: { type: 'boolean', short: 'f' },
  'max-warnings': { type: 'string' },
  'changed-since': { type: 'string' },
  shard: { type: 'string' },
  grep: { type: 'string' },
  watch: { type: 'boolean', short: 'w' },
  jobs: { type: 'string', short: 'j' },
  update: { type: 'boolean', short: 'u' },
  'no-cache': { type: 'boolean', default: false },
  help: { type: 'boolean', short: 'h', default: false },
  version: { type: 'boolean', short: 'v', default: false },
} as const

export const commands = ['run', 'simulate', 'validate', 'lint', 'types', 'merge', 'mcp'] as const

/** Commands that read their own options: see `commandLine.ts`. */
const separateCommands: readonly string[] = ['init', 'node', 'cluster', 'worker']

type CommandName = (typeof commands)[number]

/** Commands that take several notebooks. */
const many: readonly CommandName[] = ['run', 'lint', 'types']

const running: readonly CommandName[] = ['run', 'simulate', 'validate']

/** Commands that know an option. All commands know the other options. */
export const commandsWith: { readonly [Option in keyof typeof options]?: readonly CommandName[] } = {
  ...{
    verbose: running,
    memory: [...running, 'mcp'],
    timeout: running,
    traces: running,
    format: running,
    theme: running,
  },
  ...{ scenario: ['simulate'], seed: ['simulate'], runs: ['simulate'], threads: ['simulate'] },
  ...{ 'fail-fast': ['simulate'], protocol: ['validate'], reading: ['validate'], follow: ['validate'], types: ['run'] },
  ...{ grep: ['run'], watch: ['run'], jobs: ['run'], update: ['run'], 'no-cache': ['run'] },
  ...{ 'max-warnings': ['lint'], 'changed-since': many, shard: many },
}

function commandOf(args: readonly string[]): Command {
  const { values, positionals } = parseArgs({ args: [...args], allowPositionals: true, options })
  if (values.help) return { type: 'help' }
  if (values.version) return { type: 'version' }
  const [command, ...files] = positionals
  if (command === undefined) throw new Error('Say what to do: protocol-notebook run FILE...')
  if (!isCommand(command)) {
    if (separateCommands.includes(command)) throw new Error(`Write "${command}" first, and then its options.`)
    const all = [...commands, ...separateCommands]
    const meant = nearest(command, all)
    throw new Error(
      `There is no command "${command}"; ${meant ? `did you mean ${meant}?` : `there are ${all.join(', ')}`}`,
    )
  }
  if (files.length === 0 && command !== 'mcp')
    throw new Error(`Name the notebooks to ${command}: protocol-notebook ${command} FILE`)
  for (const [name, known] of Object.entries(commandsWith)) {
    if ((values[name as keyof typeof values] ?? false) !== false && !known.includes(command))
      throw new Error(`--${name} is for protocol-notebook ${listed(known, 'or')}, not ${command}`)
  }
  if (command === 'mcp') {
    if (files.length > 0) throw new Error('mcp takes no notebooks; its client names them: protocol-notebook mcp')
    // An assistant may ask two things at the same time.
    return { type: 'mcp', memoryLimitBytes: values.memory === undefined ? defaultMemory(2) : memoryOf(values.memory) }
  }
  const reporters = reportersOf([...(values.json ? ['json'] : []), ...(values.reporter ?? [])])
  const { shard, 'changed-since': changedSince } = values
  const chosen = { ...(changedSince !== undefined && { changedSince }), ...(shard && { shard: shardOf(shard) }) }
  if (command === 'merge') return { type: 'merge', files, reporters }
  if (command === 'lint' || command === 'types') {
    const most = values['max-warnings']
    return {
      ...{ type: command, files, reporters, ...chosen },
      ...(most !== undefined && { maxWarnings: wholeOf('--max-warnings', most, 0) }),
    }
  }
  const jobs = wholeOf('--jobs', values.jobs ?? '1', 1)
  const memoryLimitBytes = values.memory === undefined ? defaultMemory(jobs) : memoryOf(values.memory)
  const common = {
    reporters,
    verbose: values.verbose,
    memoryLimitBytes,
    ...(values.timeout !== undefined && { timeoutSeconds: secondsOf(values.timeout) }),
    ...tracesOf(values),
  }
  const { scenario, seed, runs, threads, 'fail-fast': failFast, protocol, reading } = values
  if (reading !== undefined && !/^[\w$]+$/.test(reading))
    throw new Error(`--reading takes the name of a constant, not "${reading}".`)
  if (command === 'simulate') {
    if (files.length > 1) throw new Error('One notebook is simulated at a time: protocol-notebook simulate FILE')
    return {
      ...{ type: 'simulate', file: files[0], ...common },
      ...(scenario !== undefined && { scenario }),
      seed: wholeOf('--seed', seed ?? '1', 0),
      runs: wholeOf('--runs', runs ?? '1', 1),
      ...(threads !== undefined && { threads: wholeOf('--threads', threads, 1) }),
      failFast: failFast ?? false,
    }
  }
  if (command === 'validate') {
    const [file, log, ...others] = files
    if (log === undefined || others.length > 0)
      throw new Error('Name a notebook and a log: protocol-notebook validate FILE LOG')
    return {
      ...{ type: 'validate', file, log, ...common },
      ...(protocol !== undefined && { protocol }),
      ...(reading !== undefined && { reading }),
      follow: values.follow ?? false,
    }
  }
  const { grep, watch } = values
  if (grep === '') throw new Error('--grep takes a text that the names of protocols contain')
  return {
    ...{ type: 'run', files, types: typesOf(values.types), timeoutSeconds: usualTimeout, ...common, ...chosen },
    ...{
      ...(grep && { grep }),
      watch: watch ?? false,
      jobs,
      update: values.update ?? false,
      cache: !values['no-cache'],
    },
  }
}

const isCommand = (name: string): name is CommandName => commands.some((each) => each === name)

function typesOf(text = 'report'): TypeErrors {
  const found = typeErrors.find((each) => each === text)
  if (!found) throw new Error(`--types takes report, fail or ignore, not "${text}".`)
  return found
}

function shardOf(text: string): Shard {
  const [, number, count] = /^(\d+)\/(\d+)$/.exec(text) ?? []
  const shard = { number: Number(number), count: Number(count) }
  if (!(shard.number >= 1 && shard.number <= shard.count))
    throw new Error(`--shard takes a part and the number of parts, such as 2/3, not "${text}".`)
  return shard
}

function wholeOf(option: string, text: string, least: number): number {
  const number = Number(text)
  if (text.trim() === '' || !Number.isSafeInteger(number) || number < least) {
    throw new Error(`${option} takes a whole number, at least ${least}, not "${text}".`)
  }
  return number
}

/** Options for the traces. */
interface Asked {
  readonly traces?: string
  readonly format?: string
  readonly theme?: string
}

function tracesOf({ traces: folder, format, theme = 'light' }: Asked): Pick<RunCommand, 'traces'> {
  if (theme !== 'light' && theme !== 'dark') throw new Error(`--theme takes light or dark, not "${theme}".`)
  if (folder === undefined) {
    if (format !== undefined)
      throw new Error('--format needs --traces FOLDER, which says where the traces are written.')
    return {}
  }
  if (folder === '') throw new Error('--traces takes the name of a folder.')
  const formats = (format ?? 'html').split(',').map((name) => {
    const found = writtenFormats.find((each) => each === name.trim())
    if (found) return found
    if (name.trim() === 'png')
      throw new Error('Only the editor can write png: use svg here, or Export Trace in VS Code.')
    throw new Error(`There is no format "${name}"; there are ${writtenFormats.join(', ')}.`)
  })
  return { traces: { folder, formats, theme } }
}

/**
 * Half of the machine's memory, shared by the kernels that run at the same time. Each gets at least 64 MB and at most
 * 4 GB. In bytes.
 */
const defaultMemory = (kernels: number): number =>
  Math.max(smallestMemory, Math.min(4 * 2 ** 30, totalmem() / 2 / kernels))

function memoryOf(text: string): number {
  const [, number, unit = 'm'] = /^(\d+(?:\.\d+)?)\s*(?:([kmg])i?b?)?$/i.exec(text) ?? []
  const scale = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 }[unit.toLowerCase()]
  if (number === undefined || scale === undefined)
    throw new Error(`--memory takes a size such as 512MB or 4GB, not "${text}".`)
  const bytes = Number(number) * scale
  if (bytes < smallestMemory) throw new Error(`--memory ${text} is too little for a kernel; give at least 64MB.`)
  return bytes
}

function secondsOf(text: string): number {
  const seconds = Number(text)
  if (text.trim() === '' || !(seconds > 0) || seconds > 2_000_000) {
    throw new Error(`--timeout takes a number of seconds above 0, not "${text}".`)
  }
  return seconds
}
