/** Runs one notebook as users do, but on one thread, and says what that has cost. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { WorkDone } from '../../../server/common/util/workDone.js'

const meter = fileURLToPath(new URL('../../../../test/notebooks/gallery/meter.cjs', import.meta.url))

export interface MeteredRun {
  readonly status: number | null
  readonly stdout: string
  readonly stderr: string
  /** CPU time of the command line and of its kernel. */
  readonly seconds: number
  /** The sum of their largest resident sets. */
  readonly peakBytes: number
  /** That of the kernel. */
  readonly work: WorkDone
}

/** @param cli the command line of this or of an earlier release */
export function meteredRun(cli: string, args: readonly string[]): MeteredRun {
  const folder = mkdtempSync(join(tmpdir(), 'costs-'))
  try {
    const options = { encoding: 'utf8', maxBuffer: 2 ** 28, env: { ...process.env, COSTS_FOLDER: folder } } as const
    const { status, stdout, stderr } = spawnSync(process.execPath, ['--require', meter, cli, ...args], options)
    if (!stdout) throw new Error(stderr)
    const [own, kernel] = ['cli', 'kernel'].map((name) =>
      JSON.parse(readFileSync(join(folder, `${name}.json`), 'utf8')),
    )
    const [seconds, peakBytes] = [own.seconds + kernel.seconds, own.peakBytes + kernel.peakBytes]
    return { status, stdout, stderr, seconds, peakBytes, work: kernel.work }
  } finally {
    rmSync(folder, { recursive: true })
  }
}
