/** Makes of a seed a command, its reporters, and what ends it. */

import { Random } from '../../../server/engine/search/random.js'
import { reporters } from '../../../server/frontends/terminal/arguments/table.js'
import type { Injection, Strike } from './injector.js'
import { type Scenario, scenarios } from './scenarios.js'

export type ReporterName = keyof typeof reporters
const reporterNames = Object.keys(reporters) as ReporterName[]

/** Trouble that the environment of the process makes. */
export interface Trouble {
  readonly timeoutSeconds?: number
  /** No file can be larger than this number of blocks, as on a full disk. The standard output is a file then. */
  readonly mostBlocks?: number
  readonly full?: 'stdout' | 'stderr'
  /** The reader of this stream goes away at the moment. */
  readonly closed?: 'stdout' | 'stderr'
  /** A path that cannot be written takes the place of one of the command's. */
  readonly badPath?: { readonly instead: string; readonly path: string }
}

export interface Trial extends Injection, Trouble {
  readonly name: string
  readonly scenario: Scenario
  readonly ending: string
  /** Reporter of the standard output. */
  readonly printed: ReporterName | undefined
  /** Reporters by their files. */
  readonly reports: { readonly [file: string]: ReporterName }
}

export const summaryFile = 'summary/step.md'

export function drawTrial(seed: number): Trial {
  const random = new Random(seed)
  const pick = <T>(values: readonly T[]): T => values[random.below(values.length)]
  const [name, scenario] = pick(
    Object.entries(scenarios).flatMap((each) => Array(each[1].weight).fill(each) as [string, Scenario][]),
  )
  const { args, notebooks, writes = {} } = scenario
  // The page costs more than all the rest, because its charts are laid out.
  const chosen = notebooks ? reporterNames.filter((each) => random.below(each === 'html' ? 10 : 2) === 0) : []
  const reports = Object.fromEntries((random.below(6) === 0 ? [] : chosen).map((each) => [`reports/${each}`, each]))
  const printed = notebooks && (random.below(3) > 0 ? 'text' : pick(reporterNames.filter((each) => each !== 'html')))
  const hasSummary = printed === 'github' || 'reports/github' in reports
  const runsCells = ['run', 'simulate', 'validate'].includes(args[0])
  const folders = [
    ...Object.keys(writes).flatMap((file) => (file.includes('/') ? file.split('/')[0] : [])),
    ...(name === 'run with a cache' ? ['node_modules'] : []),
  ]
  const written = [...Object.keys(reports), ...(hasSummary ? [summaryFile] : [])]
  const paths = [...written, ...folders.filter((folder) => args.includes(folder))]
  const stream = pick(['stdout', 'stdout', 'stderr'] as const)
  const signal = () => ({
    ...{ type: 'signal' as const, signal: pick(['SIGINT', 'SIGTERM', 'SIGHUP'] as const) },
    to: pick(['process', 'group', 'all'] as const),
  })
  const lostFolders = [...folders, ...written.map((file) => file.split('/')[0])]
  const endings: [ending: string, weight: number | boolean, () => Trouble & { strike?: Strike }][] = [
    ['signal', 3, () => ({ strike: signal() })],
    ['two signals', 2, () => ({ strike: { ...signal(), againMs: pick([0, 550, 550]) } })],
    ['exception', 1, () => ({ strike: { type: 'exception' } })],
    ['rejection', 1, () => ({ strike: { type: 'rejection' } })],
    ['drained loop', 1, () => ({ strike: { type: 'drained loop' } })],
    [
      'dead kernel',
      runsCells || name === 'mcp' ? 2 : 0,
      () => ({ strike: { type: 'dead kernel', signal: pick(['SIGKILL', 'SIGSEGV'] as const) } }),
    ],
    [
      'dead thread',
      /types|init/.test(name) ? 6 : 0,
      () => ({ strike: { type: 'dead thread', isLasting: pick([true, false]) } }),
    ],
    ['timeout', runsCells, () => ({ timeoutSeconds: (1 + random.below(1000)) / 1000 })],
    ['full disk', 2, () => ({ mostBlocks: pick([0, 1, 1, 2, 4, 8]) })],
    ['lost folder', lostFolders.length > 0, () => ({ strike: { type: 'lost folder', folder: pick(lostFolders) } })],
    [
      'bad path',
      paths.length > 0,
      () => ({ badPath: { instead: pick(paths), path: pick(['/dev/full', '/proc/none/such']) } }),
    ],
    ['full stream', 1, () => ({ full: stream })],
    ['closed stream', 1, () => ({ closed: stream })],
  ]
  const [ending, , make] = pick(endings.flatMap((each) => Array(Number(each[1])).fill(each) as typeof endings))
  const { strike = { type: 'outside' }, ...trouble }: ReturnType<typeof make> = make()
  // Kernels and threads are gone before the last moments.
  const moments = Math.ceil(scenario.moments * (strike.type.startsWith('dead') ? 0.7 : 1))
  const moment = strike.type === 'outside' && !trouble.closed ? 0 : random.below(moments)
  return { name, scenario, ending, printed, reports, moment, strike, ...trouble }
}
