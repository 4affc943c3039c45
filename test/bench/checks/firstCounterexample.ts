/**
 * `node firstCounterexample.js API MODULE SECONDS SEED` checks the `subject` of a module with the library of some build,
 * until a counterexample is shown. It prints the sighting as JSON.
 */
import { createRequire } from 'node:module'
import type { Protocol } from '../../../protocols/model/index.js'
import type { CheckProgress, CheckReport } from '../../../server/common/report/report.js'

export interface Sighting {
  readonly isFound: boolean
  /** CPU time from the call of `check`. */
  readonly seconds: number
}

const load = createRequire(import.meta.url)
const [api, module, limit, seed] = process.argv.slice(2)
const { check }: typeof import('../../../server/engine/checker/check.js') = load(api)
const { protocol, only }: { protocol: Protocol; only?: string[] } = load(module).subject
const before = process.cpuUsage()

function look(verdicts: CheckReport['properties'], hasEnded: boolean): void {
  const { user, system } = process.cpuUsage(before)
  const seconds = (user + system) / 1e6
  const isFound = Object.values(verdicts).some(({ verdict, trace }) => verdict === 'violated' && trace)
  if (!isFound && !hasEnded && seconds < Number(limit)) return
  const sighting: Sighting = { isFound, seconds: isFound ? seconds : Number(limit) }
  console.log(JSON.stringify(sighting))
  process.exit()
}

const progress = ({ verdicts, provisional }: CheckProgress): void => look({ ...verdicts, ...provisional }, false)
look((await check(protocol, { only, seed: Number(seed), threads: 1, progress })).properties, true)
