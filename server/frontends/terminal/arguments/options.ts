/** The options that several commands share. */

import { totalmem } from 'node:os'
import type { TraceFileOptions } from '../../../runtime/execution/traceFiles.js'
import type { ReporterChoice, Reporters } from '../ending/reporting.js'
import { reportersOf } from './reporters.js'
import type { Values } from './row.js'
import { atLeast, bytesOf, formatsOf, leastMemoryBytes, matching, oneOf, secondsOf, writtenFormats } from './values.js'

export const reporting = {
  reporter: {
    value: 'NAME',
    multiple: true,
    help: (known: Reporters) => `output format: ${Object.keys(known).join(', ')}; NAME=FILE writes them into a file`,
    otherwise: 'text',
  },
  json: { help: 'the same as --reporter json' },
} as const

export const memory = {
  value: 'SIZE',
  read: bytesOf,
  help: "memory limit for each notebook's kernel: 512MB, 4GB; a plain number is in MB",
  otherwise: "a share of half of the machine's, at most 4GB",
} as const

const timeout = {
  value: 'SECONDS',
  read: secondsOf,
  help: 'stop a notebook after this time; undecided verdicts are unknown',
} as const

export const running = {
  timeout,
  ...reporting,
  verbose: { help: 'also print witnesses, steps in words, explanations, all assumptions and metrics' },
  memory,
  traces: {
    value: 'FOLDER',
    read: matching(/./s, 'the name of a folder'),
    help: 'write each counterexample and witness into a file in this folder',
  },
  format: {
    value: 'NAMES',
    read: formatsOf,
    help: `formats of the files of --traces, separated by commas: ${writtenFormats.join(', ')}`,
    otherwise: 'html',
  },
  theme: { value: 'NAME', read: oneOf(['light', 'dark']), help: 'colours of pictures: light, dark', default: 'light' },
} as const

export const protocol = {
  value: 'NAME',
  help: 'constant or name of the protocol',
  otherwise: 'the only protocol',
} as const

export const threads = {
  value: 'N',
  read: atLeast(1),
  help: 'number of threads; results do not depend on it',
  otherwise: 'number of processors',
} as const

/** Arguments of all commands that run notebooks. */
export interface RunningCommand {
  readonly reporters: readonly ReporterChoice[]
  /** True if text reports include all statistics. */
  readonly verbose: boolean
  /** Memory limit for the kernel of a notebook, in bytes. */
  readonly memoryLimitBytes: number
  /** Time limit for a notebook, in seconds. */
  readonly timeoutSeconds?: number
  /** Folder and formats of the traces; `undefined` if they are not written. */
  readonly traces?: TraceFileOptions
}

export const chosenReporters = ({ json, reporter }: Values<typeof reporting>, known: Reporters): ReporterChoice[] =>
  reportersOf([...(json ? ['json'] : []), ...reporter], known)

/** @param kernels number of kernels that run at the same time */
export function runningCommand(values: Values<typeof running>, known: Reporters, kernels = 1): RunningCommand {
  const { verbose, memory, timeout, traces: folder, format, theme } = values
  if (format && folder === undefined)
    throw new Error('--format needs --traces FOLDER, which says where the traces are written.')
  return {
    reporters: chosenReporters(values, known),
    verbose,
    memoryLimitBytes: memory ?? defaultMemory(kernels),
    ...(timeout !== undefined && { timeoutSeconds: timeout }),
    ...(folder !== undefined && { traces: { folder, formats: format ?? ['html'], theme } }),
  }
}

/** Half of the host's or container's memory, in bytes, shared by the kernels. Each gets between 64 MB and 4 GB. */
export function defaultMemory(kernels: number): number {
  const usable = Math.min(totalmem(), process.constrainedMemory() || Infinity)
  return Math.max(leastMemoryBytes, Math.min(4 * 2 ** 30, usable / 2 / kernels))
}
