/** Measures a call in a cell that imports its model from a notebook, with the command line of any build. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { meteredRun } from '../../notebooks/gallery/meteredRun.js'
import { builds } from '../checks/arguments.js'

export interface Work {
  /** Path of the notebook in this checkout, without `.protocol.md`. */
  readonly model: string
  /** The names that the calls import from it. */
  readonly names: string
  readonly call: string
  /** A call that runs first, and is not measured. */
  readonly warmUp?: string
}

export interface CellCost {
  /** CPU time of all threads of the kernel during the call. */
  readonly seconds: number
  /** The kernel's largest resident set. */
  readonly peakBytes: number
  /** Only if the call returns the report of a simulation. */
  readonly events?: number
  readonly latency?: number
  /** Of the first run. */
  readonly hash?: string
}

const cellOf = ({ model, names, call, warmUp }: Work, folder: string, costFile: string): string => `
import { writeFileSync } from 'node:fs'
import { simulate } from 'protocol-notebook'
import { ${names} } from ${JSON.stringify(relative(folder, join(builds[0], `${model}.protocol.md`)))}
${warmUp ? `await ${warmUp}` : ''}
const before = process.cpuUsage()
const { statistics, metrics, runs } = await ${call}
const { user, system } = process.cpuUsage(before)
writeFileSync(${JSON.stringify(costFile)}, JSON.stringify({
  seconds: (user + system) / 1e6,
  peakBytes: 1024 * process.resourceUsage().maxRSS,
  events: statistics?.events,
  latency: metrics?.['latency mean']?.mean,
  hash: runs?.[0]?.hash,
}))
`

/** The process is fresh, and sees one processor. A violation fails the benchmark. */
export function cellCost(work: Work, build: string = builds[0]): CellCost {
  const folder = mkdtempSync(join(tmpdir(), 'simulation-'))
  try {
    const [file, costFile] = [join(folder, 'work.protocol.md'), join(folder, 'cost.json')]
    writeFileSync(file, `\`\`\`ts protocol${cellOf(work, folder, costFile)}\`\`\`\n`)
    const run = meteredRun(join(build, 'dist/cli.js'), ['run', '--no-cache', '--types', 'ignore', file])
    if (run.status !== 0) throw new Error(`${work.call} has failed.\n${run.stdout}${run.stderr}`)
    return JSON.parse(readFileSync(costFile, 'utf8'))
  } finally {
    rmSync(folder, { recursive: true })
  }
}
