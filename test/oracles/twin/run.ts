/**
 * Tries many random machines: `node out/test/oracles/twin/run.js --machines 1000000 --seed 1 --jobs 2`. With `--actors`, they
 * invoke and spawn, and with `--in-place`, they change their context in place. With `--compiled`, the
 * compiled chart takes their steps.
 * If the run is stopped, its last line gives the seed to continue with. The exit code is 1 if there
 * was a difference.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { parseArgs } from 'node:util'
import { changers, compiled, families, statecharts } from './seeds.js'

/** Seeds that a job tries at a time. */
interface Portion {
  readonly from: number
  readonly to: number
  readonly kind: keyof typeof kinds
  readonly isCompiled: boolean
  /** Should the job find a small machine that shows the difference? */
  readonly tell: boolean
}

interface Tried extends Portion {
  readonly differences: readonly string[]
}

const kinds = { statecharts, families, changers }
const portionSize = 200
/** Limit on the differences that are shown with a small machine, because it takes time to find one. */
const mostTold = 10
/**
 * Nearly all objects of a machine are garbage after it. With room for some hundred machines, a garbage collection
 * copies little.
 */
const execArgv = [...process.execArgv, '--max-semi-space-size=64']
/** Time between two lines of progress, in seconds. */
const interval = 5

if (process.send) process.on('message', (portion: Portion) => process.send?.(tried(portion)))
else await runAll()

function tried(portion: Portion): Tried {
  const trials = (portion.isCompiled ? compiled : kinds)[portion.kind]
  const differences: string[] = []
  for (let seed = portion.from; seed < portion.to; seed++) {
    try {
      const difference = trials.differs(seed)
      if (!difference) continue
      const isTold = portion.tell && differences.length === 0
      differences.push(isTold ? trials.told(seed, difference) : `Seed ${seed}, ${difference.way}: ${difference.what}`)
    } catch (error) {
      differences.push(`Seed ${seed}: ${error instanceof Error ? error.stack : error}`)
    }
  }
  return { ...portion, differences }
}

async function runAll(): Promise<void> {
  const option = (value: string) => ({ type: 'string', default: value }) as const
  const options = { machines: option('10000'), seed: option('1'), jobs: option('1') }
  const { values } = parseArgs({
    options: {
      ...options,
      compiled: { type: 'boolean' },
      actors: { type: 'boolean' },
      'in-place': { type: 'boolean' },
    },
  })
  const [machines, first, jobs] = [values.machines, values.seed, values.jobs].map((value) => {
    if (/^[1-9]\d*$/.test(value)) return Number(value)
    throw new Error(`${value} is no number from 1 on.`)
  })
  const end = first + machines
  const started = performance.now()
  const underWay = new Set<number>()
  let next = first
  let done = 0
  let found = 0
  const tell = () => {
    const seconds = (performance.now() - started) / 1000
    const all = Math.min(next, ...underWay)
    console.log(
      `${new Date().toISOString()} ${done} machines, ${found} differences, ${Math.round(done / seconds)}/s; every seed below ${all} is tried`,
    )
  }
  const run = (job: ChildProcess) =>
    new Promise<void>((resolve, reject) => {
      const ask = () => {
        if (next >= end) {
          job.disconnect()
          resolve()
          return
        }
        const portion = {
          from: next,
          to: Math.min(next + portionSize, end),
          kind: values.actors ? 'families' : values['in-place'] ? 'changers' : 'statecharts',
          isCompiled: values.compiled === true,
          tell: found < mostTold,
        }
        next = portion.to
        underWay.add(portion.from)
        job.send(portion)
      }
      job.on('message', ({ from, to, differences }: Tried) => {
        underWay.delete(from)
        done += to - from
        found += differences.length
        for (const difference of differences) console.log(difference)
        ask()
      })
      job.on('exit', () => reject(new Error('A job ended before its work was done.')))
      ask()
    })
  const timer = setInterval(tell, interval * 1000)
  process.on('SIGINT', () => {
    tell()
    process.exit(130)
  })
  try {
    await Promise.all(Array.from({ length: jobs }, () => run(fork(import.meta.filename, { execArgv }))))
  } finally {
    clearInterval(timer)
    tell()
  }
  process.exitCode = found > 0 ? 1 : 0
}
