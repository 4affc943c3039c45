/** Starts the built program for a trial, and collects all that it leaves. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Readable } from 'node:stream'
import { fileURLToPath } from 'node:url'
import { summaryFile, type Trial } from './draw.js'
import { files } from './scenarios.js'

export const cli = fileURLToPath(new URL('../../../../dist/cli.js', import.meta.url))

/** A program that takes longer hangs. */
const hangMs = 600_000
/** If the output that ends a command cannot be read, the user ends it after this time. */
const blindMs = 2000

export interface Outcome {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
  readonly stdout: string
  readonly stderr: string
  /** False if the program ended before the moment. */
  readonly isStruck: boolean
  readonly moments: number
  readonly children: readonly number[]
}

/** @param folder an empty folder @param variables more of the environment */
export async function perform(trial: Trial, folder: string, variables: NodeJS.ProcessEnv): Promise<Outcome> {
  const { scenario, printed, reports, moment, strike, timeoutSeconds, mostBlocks, full, closed, badPath } = trial
  const { input = '', endedBy } = scenario
  const all = { ...files, 'bad.protocol.md': files['bad.md'], 'node_modules/.keep': '', [summaryFile]: '' }
  for (const [file, text] of Object.entries(all)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true })
    writeFileSync(join(folder, file), text)
  }
  const pathOf = (path: string) => (path === badPath?.instead ? badPath.path : path)
  const reporters = [
    ...(printed ? [printed] : []),
    ...Object.entries(reports).map(([file, name]) => `${name}=${pathOf(file)}`),
  ]
  const args = [
    ...scenario.args.map(pathOf),
    ...reporters.flatMap((reporter) => ['--reporter', reporter]),
    ...(timeoutSeconds === undefined ? [] : ['--timeout', String(timeoutSeconds)]),
  ]
  const outFile = join(folder, 'stdout')
  const targets = [
    full === 'stdout' ? '/dev/full' : mostBlocks !== undefined && outFile,
    full === 'stderr' && '/dev/full',
  ]
  const streams = targets.map((target) => (target ? openSync(target, 'w') : 'pipe'))
  const limit = mostBlocks === undefined ? '' : `ulimit -f ${mostBlocks}; `
  const child = spawn('sh', ['-c', `ulimit -c 0; ${limit}exec "$@"`, 'sh', process.execPath, cli, ...args], {
    ...{ cwd: folder, detached: true, stdio: ['pipe', ...streams, 'pipe'] },
    env: {
      ...{ PATH: process.env.PATH, TMPDIR: folder, ...variables, GITHUB_STEP_SUMMARY: pathOf(summaryFile) },
      NODE_OPTIONS: `--import ${new URL('./injector.js', import.meta.url)}`,
      INJECTION: JSON.stringify({ moment, strike }),
    },
  })
  for (const stream of streams) if (stream !== 'pipe') closeSync(stream)
  child.stdin?.on('error', () => {}).write(input)
  if (endedBy?.how !== 'end of input') child.stdin?.end()

  const read = { stdout: '', stderr: '', told: '' }
  let isEnded = false
  const end = () => {
    if (isEnded) return
    isEnded = true
    if (endedBy?.how === 'SIGINT') child.kill('SIGINT')
    else child.stdin?.end()
  }
  let blind: NodeJS.Timeout | undefined
  const isBlind = mostBlocks !== undefined || full || closed
  for (const [index, name] of (['stdout', 'stderr', 'told'] as const).entries()) {
    ;(child.stdio[index + 1] as Readable | null)?.setEncoding('utf8').on('data', (text) => {
      read[name] += text
      if (endedBy?.after.test(read[name])) end()
      if (!read.told.includes('struck')) return
      if (closed) child[closed]?.destroy()
      if (isBlind) blind ??= setTimeout(end, blindMs)
    })
  }
  const hang = setTimeout(() => process.kill(-(child.pid as number), 'SIGKILL'), hangMs)
  const [code, signal] = await once(child, 'close')
  clearTimeout(hang)
  clearTimeout(blind)
  const { stdout, stderr, told } = read
  return {
    ...{ code, signal, stderr, stdout: existsSync(outFile) ? readFileSync(outFile, 'utf8') : stdout },
    isStruck:
      timeoutSeconds === undefined ? told.includes('struck') : /Timeout/.test(stderr) || trial.name === 'follow',
    moments: Number(/^moments (\d+)/m.exec(told)?.[1] ?? 0),
    children: Array.from(told.matchAll(/^child (\d+)/gm), ([, pid]) => Number(pid)),
  }
}
