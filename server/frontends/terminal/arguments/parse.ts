/** Parses the command line by the table of commands. */

import { totalmem } from 'node:os'
import { parseArgs } from 'node:util'
import { historyModels } from '../../../common/wire/historyModels.js'
import { listed } from '../../../common/wire/text/amounts.js'
import type { NotebookChoice } from '../chosenNotebooks.js'
import type { Command, RunningCommand } from '../commands.js'
import { type ReporterChoice, reportersOf } from './reporters.js'
import {
  type CommandName,
  commandNames,
  generalOptions,
  listedOptions,
  type Option,
  rowOf,
  usageOf,
  type Values,
} from './table.js'
import { leastMemoryBytes, meantBy } from './values.js'

/** An option as the user has written it. */
interface Given {
  readonly name: string
  readonly rawName: string
  /** Index of the option in the command line's arguments. */
  readonly index: number
  readonly value: string | undefined
  /** True for `--name=value`. */
  readonly inlineValue: boolean | undefined
}

/** What a command line asks for. */
export type Request =
  | Command
  | { readonly type: 'help'; readonly command: CommandName | undefined }
  | { readonly type: 'version' }
  | { readonly type: 'wrong'; readonly message: string }

/** The options of all commands. Finding the command's name requires knowing which options before it take a value. */
const allOptions = new Map<string, Option>([
  ...commandNames.flatMap((name) => Object.entries(rowOf(name).options)),
  ...Object.entries(generalOptions),
])

/** @param args arguments without the names of the interpreter and the CLI */
export function parseCommandLine(args: readonly string[]): Request {
  const { given, words } = split(args)
  const isHelp = words[0] === 'help'
  const [word, ...operands] = isHelp ? words.slice(1) : words
  const command = commandNames.find((name) => name === word)
  const has = (option: keyof typeof generalOptions) => given.some(({ name }) => name === option)
  try {
    for (const option of given) checkSyntax(option, args[option.index], command)
    if (has('help')) return { type: 'help', command }
    if (has('version')) return { type: 'version' }
    if (word !== undefined && word !== 'help' && !command) throw new Error(unknownCommand(word))
    if (isHelp) return { type: 'help', command }
    if (!command) throw new Error('Say what to do: protocol-notebook run FILE...')
    checkOperands(command, operands)
    return commandOf(command, valuesOf(command, given), operands)
  } catch (error) {
    const sentence = (error as Error).message.replace(/[.?]?$/, (end) => end || '.')
    return { type: 'wrong', message: `${sentence} See protocol-notebook ${command ? `${command} ` : ''}--help.` }
  }
}

/** Separates options from other words. Nothing is refused yet, because the messages depend on the command. */
function split(args: readonly string[]): { given: Given[]; words: string[] } {
  const options = Object.fromEntries(
    [...allOptions].map(([name, { value, short }]) => [
      name,
      { type: value ? ('string' as const) : ('boolean' as const), ...(short && { short }) },
    ]),
  )
  const { tokens, positionals } = parseArgs({ args: [...args], options, strict: false, tokens: true })
  return { given: tokens.flatMap((token) => (token.kind === 'option' ? [token] : [])), words: positionals }
}

/** @param argument the whole argument that has the option */
function checkSyntax({ name, rawName, value, inlineValue }: Given, argument: string, command?: CommandName): void {
  const option = allOptions.get(name)
  if (!option) {
    const known = command ? [...listedOptions(command), ...Object.entries(generalOptions)] : [...allOptions]
    // `-verbose` parses as a group of short options, so base the suggestion on the whole argument.
    const written = argument.replace(/^-+|=.*/gs, '')
    const meant = meantBy(
      written,
      known.map(([each]) => each),
    )
    throw new Error(`Unknown option '${rawName}'.${meant && written.length > 1 ? ` Did you mean --${meant}?` : ''}`)
  }
  if (!option.value) {
    if (value !== undefined) throw new Error(`${rawName} takes no value.`)
  } else if (value === undefined) throw new Error(`${rawName} needs a value: ${rawName} ${option.value}`)
  else if (!inlineValue && /^-./s.test(value))
    throw new Error(`${rawName} needs a value. If that is "${value}", write --${name}=${value}`)
}

function unknownCommand(word: string): string {
  const meant = meantBy(word, [...commandNames, 'help'])
  return `There is no command "${word}"; ${meant ? `did you mean ${meant}?` : `there are ${commandNames.join(', ')}`}`
}

function checkOperands(command: CommandName, { length }: readonly string[]): void {
  const { operands, misuse, surplus = misuse } = rowOf(command)
  if (length < operands.length) throw new Error(`${misuse}: ${usageOf(command)}`)
  if (length > operands.length && !operands.at(-1)?.endsWith('...')) throw new Error(`${surplus}: ${usageOf(command)}`)
}

function valuesOf<Name extends CommandName>(command: Name, given: readonly Given[]): Values<Name> {
  const { options } = rowOf(command)
  const foreign = given.find(({ name }) => !(name in options))
  if (foreign) {
    const others = commandNames.filter((other) => rowOf(other).options[foreign.name]?.help)
    throw new Error(`--${foreign.name} is for protocol-notebook ${listed(others, 'or')}, not ${command}`)
  }
  const entries = Object.entries(options).map(([name, option]) => {
    const texts = given.filter((each) => each.name === name).map(({ value }) => value)
    if (!option.value) return [name, texts.length > 0]
    if (option.multiple) return [name, texts]
    const text = texts.at(-1) ?? option.default
    return [name, text !== undefined && option.read ? option.read(text, `--${name}`) : text]
  })
  return Object.fromEntries(entries)
}

const makers: { readonly [Name in CommandName]: (values: Values<Name>, operands: readonly string[]) => Command } = {
  run: (values, files) => {
    const { types, grep, watch, jobs, update } = values
    return {
      ...{ type: 'run', ...running(values, jobs), ...choice(values, files), ...(grep && { grep }) },
      ...{ types, watch, jobs, update, cache: !values['no-cache'] },
    }
  },
  doubt: (values, [file]) => {
    const { protocol, seconds, states, threads } = values
    return { type: 'doubt', file, ...running(values), protocol, seconds, states, threads }
  },
  simulate: (values, [file]) => {
    const { scenario, seed, runs, threads, only } = values
    return {
      ...{ type: 'simulate', file, ...running(values), scenario, seed, runs, threads, failFast: values['fail-fast'] },
      ...(only?.length && { only }),
    }
  },
  validate: (values, [file, log]) => {
    const { protocol, reading, follow } = values
    return { type: 'validate', file, log, ...running(values), protocol, reading, follow }
  },
  history: ({ model, accounts, 'negative-balances': negativeBalances, ...values }, [file]) => {
    if (!model) throw new Error(`Say with --model what the clients use: ${historyModels.join(', ')}.`)
    return {
      type: 'history',
      file,
      model,
      accounts: accounts?.match(/[^\s,[\]]+/g) ?? undefined,
      negativeBalances,
      ...values,
    }
  },
  grade: ({ folder, jobs, stage, points, gradescope, timeout, memory }, [file, submissions]) => ({
    ...{ type: 'grade', file, submissions, folder, jobs, stage, points, gradescope },
    ...{ timeoutSeconds: timeout ?? 120, memoryLimitBytes: memory ?? defaultMemory(jobs) },
    // By default, Gradescope ends a run after 10 minutes.
    ...(gradescope && timeout === undefined && { totalSeconds: 540 }),
  }),
  handout: ({ memory }, [file, folder]) => ({
    type: 'handout',
    file,
    folder,
    memoryLimitBytes: memory ?? defaultMemory(1),
  }),
  lint: (values, files) => ({
    ...{ type: 'lint', reporters: reporters(values), ...choice(values, files) },
    ...(values['max-warnings'] !== undefined && { maxWarnings: values['max-warnings'] }),
  }),
  types: (values, files) => ({ type: 'types', reporters: reporters(values), ...choice(values, files) }),
  merge: (values, files) => ({ type: 'merge', files, reporters: reporters(values) }),
  // Budget memory for two kernels, because an assistant may make two calls at once.
  mcp: ({ memory }) => ({ type: 'mcp', memoryLimitBytes: memory ?? defaultMemory(2) }),
  init: (values, [file]) => ({ type: 'init', file, ...values }),
  tla: (values, [file]) => ({ type: 'tla', file, ...values }),
  node: (values, [file]) => ({ type: 'node', file, ...values }),
  cluster: (values, [file]) => ({ type: 'cluster', file, ...values }),
  worker: (values) => ({ type: 'worker', ...values }),
}

/**
 * Builds a command from its parsed options.
 * @throws Error if the values do not fit together
 */
const commandOf = <Name extends CommandName>(name: Name, values: Values<Name>, operands: readonly string[]): Command =>
  makers[name](values, operands)

const reporters = ({ json, reporter }: Values<'merge'>): ReporterChoice[] =>
  reportersOf([...(json ? ['json'] : []), ...reporter])

const choice = (
  { shard, 'changed-since': changedSince }: Values<'types'>,
  files: readonly string[],
): NotebookChoice => ({
  files,
  ...(changedSince !== undefined && { changedSince }),
  ...(shard && { shard }),
})

/** @param kernels number of kernels that run at the same time */
function running(values: Values<'run' | 'doubt' | 'simulate' | 'validate'>, kernels = 1): RunningCommand {
  const { verbose, memory, timeout, traces: folder, format, theme } = values
  if (format && folder === undefined)
    throw new Error('--format needs --traces FOLDER, which says where the traces are written.')
  return {
    ...{ reporters: reporters(values), verbose, memoryLimitBytes: memory ?? defaultMemory(kernels) },
    ...(timeout !== undefined && { timeoutSeconds: timeout }),
    ...(folder !== undefined && { traces: { folder, formats: format ?? ['html'], theme } }),
  }
}

/** Half of the machine's or container's memory, in bytes, shared by the kernels. Each gets between 64 MB and 4 GB. */
function defaultMemory(kernels: number): number {
  const usable = Math.min(totalmem(), process.constrainedMemory() || Infinity)
  return Math.max(leastMemoryBytes, Math.min(4 * 2 ** 30, usable / 2 / kernels))
}
