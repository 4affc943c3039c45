/** What a user gets from `init` and `run`, without an edit. */
import { spawnSync } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Verdict } from '../../../server/common/report/report.js'
import type { RunDocument } from '../../../server/frontends/terminal/result.js'
import { cli } from '../../bundles.js'

export interface FirstVerdict {
  readonly verdict: Verdict | 'no verdict'
  /** Each violated property, with the message of its error or the path of its state. */
  readonly findings: readonly string[]
  /** The notebook and the result of its run, or the error of `init`. */
  readonly record: string
}

export function firstVerdict(machine: string): FirstVerdict {
  const cwd = dirname(machine)
  const command = (...args: string[]) =>
    spawnSync(process.execPath, [cli, ...args], { cwd, encoding: 'utf8', maxBuffer: 2 ** 28 })
  const init = command('init', basename(machine))
  const notebook = /^Wrote (.*\.protocol\.md)\. /m.exec(init.stdout)?.[1]
  if (!notebook) return { verdict: 'no verdict', findings: [], record: init.stderr }
  const { stdout } = command('run', '--no-cache', '--types', 'ignore', '--timeout', '300', '--json', notebook)
  const record = `${readFileSync(join(cwd, notebook), 'utf8')}\n${stdout}`
  rmSync(join(cwd, notebook))
  const { checks } = (JSON.parse(stdout) as RunDocument).notebooks[0]
  const findings = checks
    .flatMap(({ properties }) => Object.entries(properties))
    .filter(([, { verdict }]) => verdict === 'violated')
    .flatMap(([name, { exceptions = [] }]) => (exceptions.length > 0 ? exceptions.map((it) => `${name}: ${it}`) : name))
  const verdict = (['violated', 'unknown', 'holds'] as const).find((it) => checks.some((each) => each.verdict === it))
  return { verdict: verdict ?? 'no verdict', findings, record }
}
