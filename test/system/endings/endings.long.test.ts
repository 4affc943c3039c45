/**
 * Ends the built program at random moments, in every way, and judges what it leaves. After `npm run build`:
 * `node out/test/system/endings/endings.long.test.js [--first SEED] [--count N] [--jobs N]`.
 */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { RedisServer } from '../../server/cluster/redis.js'
import { drawTrial, type Trial } from './draw.js'
import { judge } from './oracle.js'
import { cli, perform } from './perform.js'
import { files } from './scenarios.js'

const { values } = parseArgs({
  options: { first: { type: 'string' }, count: { type: 'string' }, jobs: { type: 'string' } },
})
const { first = 1, count = 100, jobs = availableParallelism() } = values

test('no ending loses a result, or gives a false exit code', { concurrency: Number(jobs) }, async (context) => {
  const root = mkdtempSync(join(tmpdir(), 'endings'))
  context.after(() => rmSync(root, { recursive: true }))
  const trials = Array.from(
    { length: Number(count) },
    (_, index) => [Number(first) + index, drawTrial(Number(first) + index)] as const,
  )
  const redis = trials.some(([, { name }]) => name === 'worker') ? await RedisServer.started(context) : undefined
  const variables = { XDG_CACHE_HOME: join(root, 'cache'), PROTOCOL_NOTEBOOK_REDIS: redis?.address }
  warmUp(root, variables)
  let struck = 0
  const tests = trials.map(([seed, trial]) =>
    context.test(`seed ${seed}: ${trial.name}, ${trial.ending}`, async () => {
      if (await attempt(trial, root, variables)) struck++
    }),
  )
  await Promise.all(tests)
  assert.equal(struck, trials.length, 'every ending strikes')
})

/** A process stores its compiled code only if it lives for a second. With that code, a start takes a fourth of the time. */
function warmUp(cwd: string, variables: NodeJS.ProcessEnv): void {
  writeFileSync(
    join(cwd, 'warm.md'),
    `${files['bad.md']}\n\`\`\`ts protocol\nawait new Promise((done) => setTimeout(done, 1200))\n\`\`\`\n`,
  )
  const args = [cli, 'run', 'warm.md', '--types', 'ignore', '--no-cache']
  assert.equal(spawnSync(process.execPath, args, { cwd, env: { ...process.env, ...variables } }).status, 1)
}

/**
 * If the CLI has exited before the ending could strike, it is tried again with an earlier moment.
 * @returns false if no moment was early enough
 */
async function attempt(trial: Trial, root: string, variables: NodeJS.ProcessEnv): Promise<boolean> {
  const folder = mkdtempSync(join(root, 'trial'))
  const outcome = await perform(trial, folder, variables)
  try {
    await judge(trial, outcome, folder)
    await allEnded(outcome.children)
  } catch (error) {
    const { scenario: _, ...drawn } = trial
    const { code, stdout, stderr } = outcome
    const details = [JSON.stringify(drawn), `exit code ${code}`, stdout.slice(-1500), stderr.slice(-1500)]
    assert.fail([(error as Error).message, ...details].join('\n'))
  }
  rmSync(folder, { recursive: true })
  if (outcome.isStruck) return true
  const { moment, timeoutSeconds } = trial
  if (timeoutSeconds !== undefined) return attempt({ ...trial, timeoutSeconds: timeoutSeconds / 3 }, root, variables)
  if (moment === 0) return false
  return attempt({ ...trial, moment: Math.floor(Math.min(moment, outcome.moments) / 2) }, root, variables)
}

/** Kernels and nodes end with the program, or soon after it. */
async function allEnded(pids: readonly number[]): Promise<void> {
  const isAlive = (pid: number) =>
    /^[^Z]/.test(spawnSync('ps', ['-o', 'stat=', '-p', String(pid)], { encoding: 'utf8' }).stdout)
  const deadline = AbortSignal.timeout(600_000)
  while (pids.some(isAlive))
    await delay(100, undefined, { signal: deadline }).catch(() => assert.fail('a child process lives on'))
}
