/** Parses the command line by the table of commands. */

import { parseArgs } from 'node:util'
import { listed } from '../../../common/util/amounts.js'
import type { Option } from './row.js'
import {
  type Command,
  type CommandName,
  commandNames,
  commandOf,
  generalOptions,
  listedOptions,
  rowOf,
  usageOf,
} from './table.js'
import { meantBy } from './values.js'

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

function valuesOf(command: CommandName, given: readonly Given[]): object {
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
