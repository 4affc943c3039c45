/** Lists what the command line and the extension offer, from their own tables: one thing in each line. */
import fs from 'node:fs'
import path from 'node:path'
import { options as workerOptions } from '../../server/execution/cluster/workerCommand.js'
import { options as clusterOptions } from '../../server/nodes/clusterCommand.js'
import { options as nodeOptions } from '../../server/nodes/nodeCommand.js'
import { commands, commandsWith, options, writtenFormats } from '../../server/terminal/arguments.js'
import { typeErrors } from '../../server/terminal/commands.js'
import { options as initOptions } from '../../server/terminal/initCommand.js'
import { reporterNames } from '../../server/terminal/reporters/choices.js'
import { jsonFields } from './jsonFields.js'

const repository = path.resolve(import.meta.dirname, '../../..')

export function programOffer(): string {
  const { contributes } = JSON.parse(fs.readFileSync(path.join(repository, 'package.json'), 'utf8'))
  const results = path.join(repository, 'out/server/terminal/result.d.ts')
  const fields = jsonFields(results, 'RunDocument')
  const sections: { readonly [title: string]: readonly string[] } = {
    'Commands and their options': [
      ...commands.flatMap((command) => optionLines(command, knownTo(command))),
      ...optionLines('init', initOptions),
      ...optionLines('node', nodeOptions),
      ...optionLines('cluster', clusterOptions),
      ...optionLines('worker', workerOptions),
    ],
    'Values of options': [
      ...reporterNames.map((name) => `--reporter ${name}`),
      ...writtenFormats.map((name) => `--format ${name}`),
      ...typeErrors.map((name) => `--types ${name}`),
    ],
    'Exit codes': fields.flatMap((line) => /^exitCode = (\d+)/.exec(line)?.[1] ?? []),
    'JSON of run, simulate, validate and merge': fields,
    'JSON of lint and types': jsonFields(results, 'ProblemsDocument'),
    'Commands of the editor': contributes.commands.map(({ command }: { command: string }) => command),
    'Keys of the editor': contributes.keybindings.map(
      ({ key, command }: { key: string; command: string }) => `${key}: ${command}`,
    ),
    'Settings of the editor': Object.entries<Setting>(contributes.configuration.properties).flatMap(settingLines),
  }
  return Object.entries(sections)
    .map(([title, lines]) => `# ${title}\n${[...new Set(lines)].sort().join('\n')}\n`)
    .join('\n')
}

interface Option {
  readonly type: 'string' | 'boolean'
  readonly short?: string
}

interface Setting {
  readonly type: string
  readonly default: unknown
  readonly properties?: { readonly [name: string]: Setting }
}

function knownTo(command: (typeof commands)[number]): { readonly [name: string]: Option } {
  const isKnown = (name: string) => commandsWith[name as keyof typeof options]?.includes(command) ?? true
  return Object.fromEntries(Object.entries(options).filter(([name]) => isKnown(name)))
}

function optionLines(command: string, known: { readonly [name: string]: Option }): string[] {
  const lines = Object.entries(known).flatMap(([name, { type, short }]) => {
    const value = type === 'string' ? ' VALUE' : ''
    return [`${command} --${name}${value}`, ...(short ? [`${command} -${short}${value}`] : [])]
  })
  return [command, ...lines]
}

function settingLines([name, { type, default: value, properties = {} }]: [string, Setting]): string[] {
  const own = `${name}: ${type}, ${JSON.stringify(value)} by default`
  return [own, ...Object.entries(properties).flatMap(([part, setting]) => settingLines([`${name}.${part}`, setting]))]
}
