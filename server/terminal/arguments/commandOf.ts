/** Builds a command from its parsed options. */
import { totalmem } from 'node:os'
import { historyModels } from '../../wire/historyModels.js'
import type { NotebookChoice } from '../chosenNotebooks.js'
import type { Command, RunningCommand } from '../commands.js'
import { type ReporterChoice, reportersOf } from '../reporters/choices.js'
import type { CommandName, Values } from './table.js'
import { leastMemoryBytes } from './values.js'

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
    const { scenario, seed, runs, threads } = values
    return {
      ...{ type: 'simulate', file, ...running(values), seed, runs, failFast: values['fail-fast'] },
      ...(scenario !== undefined && { scenario }),
      ...(threads !== undefined && { threads }),
    }
  },
  validate: (values, [file, log]) => {
    const { protocol, reading, follow } = values
    return {
      ...{ type: 'validate', file, log, ...running(values), follow },
      ...(protocol !== undefined && { protocol }),
      ...(reading !== undefined && { reading }),
    }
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

/** @throws Error if the values do not fit together */
export const commandOf = <Name extends CommandName>(
  name: Name,
  values: Values<Name>,
  operands: readonly string[],
): Command => makers[name](values, operands)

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

/** Half of the machine's memory, in bytes, shared by the kernels. Each gets at least 64 MB and at most 4 GB. */
const defaultMemory = (kernels: number): number =>
  Math.max(leastMemoryBytes, Math.min(4 * 2 ** 30, totalmem() / 2 / kernels))
