/** The texts of `protocol-notebook --help` and `protocol-notebook COMMAND --help`. */

import { wrap } from '../../../common/text/style.js'
import { listed } from '../../../common/util/amounts.js'
import type { Option } from './row.js'
import { type CommandName, commandNames, generalOptions, helpOf, listedOptions, rowOf } from './table.js'

const width = 100

const exitCodes = `Exit codes:
  0    every result is as expected
  1    a property is violated that should hold, or an expected violation was not found;
       lint, types: errors were found; grade: a submission has not passed everything
  2    bad input (a file, an option or a cell), or the run itself failed
  3    a limit left a verdict unknown
  130  interrupted
If several apply: 130, then 2, 1, 3.`

/** @param command default: all commands */
export const help = (command?: CommandName): string =>
  `${[...(command ? commandParagraphs(command) : generalParagraphs()), exitCodes].join('\n\n')}\n`

function commandParagraphs(name: CommandName): string[] {
  const { summary, operands, note } = rowOf(name)
  return [
    `Usage: ${['protocol-notebook', name, '[options]', ...operands].join(' ')}`,
    summary.replace(/^./, (first) => first.toUpperCase()).replace(/\w$/, '$&.'),
    ...(note ? [note] : []),
    optionsParagraph('Options', [...listedOptions(name), ...Object.entries(generalOptions)]),
  ]
}

function generalParagraphs(): string[] {
  const rows = commandNames.map((name) => row([name, ...rowOf(name).operands].join(' '), rowOf(name).summary))
  return [
    'Checks and simulates the protocols of notebooks (*.protocol.md).',
    'Usage: protocol-notebook COMMAND [options]',
    ['Commands:', ...rows, row('help [COMMAND]', 'print this help, or that of one command')].join('\n'),
    [...new Set(commandNames.flatMap((name) => rowOf(name).note ?? []))].join('\n'),
    ...[...optionsByCommands()].map(([names, options]) => optionsParagraph(`Options of ${names}`, options)),
    optionsParagraph('Options of all commands', Object.entries(generalOptions)),
    'The text has colours on a terminal, unless NO_COLOR is set.',
  ]
}

/** Groups the options by the commands that accept them, so that the help lists each option once. */
function optionsByCommands(): Map<string, Map<string, Option>> {
  const groups = new Map<string, Map<string, Option>>()
  for (const [name, option] of commandNames.flatMap(listedOptions)) {
    const names = listed(commandNames.filter((command) => rowOf(command).options[name] === option))
    groups.set(names, (groups.get(names) ?? new Map()).set(name, option))
  }
  return groups
}

function optionsParagraph(title: string, options: Iterable<[string, Option]>): string {
  const rows = [...options].map(([name, { help, value, short, multiple, default: usual, otherwise = usual }]) =>
    row(
      `${short ? `-${short}, ` : ''}--${name}${value ? ` ${value}` : ''}`,
      `${helpOf({ help })}${multiple ? '; may be repeated' : ''}${otherwise ? ` (default: ${otherwise})` : ''}`,
    ),
  )
  return [`${title}:`, ...rows].join('\n')
}

function row(name: string, text: string): string {
  const margin = `  ${name.padEnd(22)}  `
  return wrap(text, width, margin, ' '.repeat(margin.length)).join('\n')
}
