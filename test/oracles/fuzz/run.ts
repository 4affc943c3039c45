/**
 * `npm run fuzz -- [--minutes 60] [--seed N] [--jobs 1] [--only laws|reference|trials]` tries random protocols, seed
 * after seed: against the laws of verdicts, and against the reference. The first seed is drawn, unless it is given.
 * `--law NAME`, which may be repeated, leaves out the other laws.
 * Every 30 seconds it prints the number of protocols and their features. A failure is shrunk, printed as a test that can
 * be pasted, and ends the run with exit code 1. So does a protocol that takes minutes, because only few states of each
 * are searched. `--only trials` runs the seeded property tests instead, one file for each seed.
 *
 * This process counts and prints. Each job is a process of its own, so that a job that hangs is noticed.
 */
import { fork } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { type LawName, laws, tryLaw } from '../laws/laws.js'
import { hideClocks } from '../reference/time/nodeClocks.js'
import { tryFarViolations } from './farViolations.js'
import { trySeed } from './fuzz.js'
import { sourceOf } from './source.js'
import { add, emptyTally, type Tally, textOf } from './tally.js'
import { tryTrials } from './trials.js'

/** Message of a job after a seed. */
interface Done {
  readonly tally: Tally
  /** The disagreement as text, with the source of a test. */
  readonly found?: string | undefined
}

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '60' },
    seed: { type: 'string', default: String(randomInt(1, 100_000_000)) },
    jobs: { type: 'string', default: '1' },
    only: { type: 'string' },
    law: { type: 'string', multiple: true, default: Object.keys(laws) },
  },
})
if (![undefined, 'laws', 'reference', 'trials'].includes(values.only))
  throw new Error(`--only must be laws, reference or trials, not "${values.only}".`)
for (const name of values.law) if (!(name in laws)) throw new Error(`There is no law "${name}".`)
const numberOf = (name: keyof typeof values) => {
  const number = Number(values[name])
  if (!Number.isFinite(number) || number < 0) throw new Error(`--${name} must be a number, not "${values[name]}".`)
  return number
}
if (!Number.isInteger(numberOf('seed'))) throw new Error(`--seed must be a whole number, not "${values.seed}".`)

if (process.send) work(process.send.bind(process))
else run(numberOf('minutes') * 60_000, numberOf('seed'), Math.max(1, numberOf('jobs')))

/** Runs a job: it tries the seeds that it receives. */
function work(tell: (done: Done) => void) {
  process.on('message', async (seed: number) => {
    const tally = { ...emptyTally(), seeds: 1 }
    if (values.only === 'trials') return tell({ tally, found: await againstTrials(seed, tally) })
    let found = values.only === 'reference' ? undefined : await againstLaws(seed, tally)
    if (values.only !== 'laws') found ??= await againstReference(seed, tally).finally(hideClocks)
    tell({ tally, found })
  })
}

async function againstLaws(seed: number, tally: Tally): Promise<string | undefined> {
  for (const name of values.law as LawName[]) {
    const { protocols, outcomes, broken } = await tryLaw(name, seed)
    const counts = Object.fromEntries(Object.entries(outcomes).map(([what, count]) => [`${name}: ${what}`, count]))
    add(tally, { ...emptyTally(), forLaws: protocols, counts })
    if (broken) return `The law ${name} is broken.\n\n${broken}`
  }
  return undefined
}

async function againstReference(seed: number, tally: Tally): Promise<string | undefined> {
  const { tally: more, disagreement } = await trySeed(seed)
  add(tally, { ...more, seeds: 0 })
  if (!disagreement) return tryFarViolations(seed)
  const { smallest, shrunk, error } = disagreement
  const said = error instanceof Error ? (error.stack ?? error.message) : String(error)
  return `The checker and the reference disagree.\n\n${said}\n\nSeed ${seed}, made smaller ${shrunk} times:\n\n${sourceOf(smallest, seed)}`
}

async function againstTrials(seed: number, tally: Tally): Promise<string | undefined> {
  const { file, failure } = await tryTrials(seed)
  tally.counts[file] = 1
  return failure
}

function run(duration: number, firstSeed: number, jobs: number) {
  console.log(`The first seed is ${firstSeed}. To repeat this run, pass --seed ${firstSeed}.`)
  const tally = emptyTally()
  const begin = Date.now()
  /** Longer than a counterexample is made smaller for. In milliseconds. */
  const hanging = 600_000
  let nextSeed = firstSeed
  const since = new Map<number, { seed: number; begin: number }>()
  const minutes = () => ((Date.now() - begin) / 60_000).toFixed(1)
  const end = (code: number, last: string) => {
    console.log(`\n${textOf(tally)}\n${last} Seeds ${firstSeed} to ${nextSeed - 1}, ${minutes()} minutes.`)
    for (const job of children) job.kill()
    process.exit(code)
  }
  const children = Array.from({ length: jobs }, (_, index) => {
    const child = fork(fileURLToPath(import.meta.url), process.argv.slice(2))
    const next = () => {
      if (Date.now() - begin >= duration) {
        since.delete(index)
        if (!since.size) end(0, 'No disagreement.')
        return
      }
      since.set(index, { seed: nextSeed, begin: Date.now() })
      child.send(nextSeed++)
    }
    child.on('message', ({ tally: more, found }: Done) => {
      add(tally, more)
      if (found === undefined) return next()
      console.log(`\n${found}`)
      end(1, 'One disagreement.')
    })
    child.on('exit', (code) => end(1, `A job ended with code ${code} at seed ${since.get(index)?.seed}.`))
    next()
    return child
  })
  setInterval(() => {
    console.log(`\nAfter ${minutes()} minutes: no disagreement. ${textOf(tally)}`)
    for (const { seed, begin } of since.values()) {
      if (Date.now() - begin > hanging) end(1, `Seed ${seed} takes more than ${hanging / 60_000} minutes.`)
    }
  }, 30_000)
}
