/** Runs TLC and Stateright on the same models, and measures their processes. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Result } from './contestant.js'

/**
 * Runs TLC on a specification in the source folder of the benchmark.
 *
 * @param jar path of tla2tools.jar
 * @param constants constants that set the size of the model
 */
export function tlc(jar: string, module: string, constants: Readonly<Record<string, number>>, threads: number): Result {
  const lines = Object.entries(constants).map(([name, value]) => `CONSTANT ${name} = ${value}`)
  const config = ['INIT Init', 'NEXT Next', 'INVARIANT Property', 'CHECK_DEADLOCK FALSE', ...lines, ''].join('\n')
  // This file runs in out/test/bench, but the specifications are not copied there.
  const source = fileURLToPath(new URL(`../../../test/bench/${module}.tla`, import.meta.url))
  return runTlc(jar, source, config, threads)
}

/**
 * Runs TLC, and throws if it finds an error. The time is that of the whole process, with the start of the JVM, because
 * TLC prints its own time in whole seconds only.
 *
 * @param source path of the root module
 * @param config text of the configuration
 */
export function runTlc(jar: string, source: string, config: string, threads: number): Result {
  const folder = mkdtempSync(join(tmpdir(), 'tlc-'))
  try {
    const configFile = join(folder, 'model.cfg')
    writeFileSync(configFile, config)
    const classPath = [jar, join(dirname(jar), 'CommunityModules.jar')].join(delimiter)
    const args = ['-XX:+UseParallelGC', '-cp', classPath, 'tlc2.TLC', '-workers', String(threads)]
    const found = timed('java', [...args, '-metadir', folder, '-config', configFile, source], folder)
    const [, generated, distinct] =
      /^(\d+) states generated, (\d+) distinct states found, 0 states left/m.exec(found.report) ?? []
    return { distinct: Number(distinct), generated: Number(generated), ...found, bytes: Number.NaN }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/**
 * Runs one of Stateright's own examples, on all processors and in the order of its command `check`.
 *
 * @param folder a checkout of Stateright
 * @param size arguments of the example's `check`
 */
export function stateright(folder: string, example: string, size: readonly number[]): Result {
  const cargo = (...args: string[]) => ['--quiet', ...args, '--release', '--example', example]
  execFileSync('cargo', cargo('build'), { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] })
  const found = timed('cargo', [...cargo('run'), '--', 'check', ...size.map(String)], folder)
  const [, generated, distinct] = /Done\. (?:states|generated)=(\d+), unique=(\d+)/.exec(found.report) ?? []
  return { distinct: Number(distinct), generated: Number(generated), ...found, bytes: Number.NaN }
}

/** Runs a command to its end, and throws if it fails. Times are in seconds. */
export function timed(command: string, args: readonly string[], cwd: string) {
  // The last line of `times` holds the user and system time of the shell's children.
  const shell = ['-c', '"$@" && times', 'sh', command, ...args]
  const begin = performance.now()
  const report = execFileSync('sh', shell, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 })
  const seconds = (performance.now() - begin) / 1000
  return { report, seconds, cpuSeconds: secondsOfTimes(report) }
}

/**
 * Processor time of a shell's children, in seconds.
 *
 * @param report output that ends with that of the shell's `times`
 */
export function secondsOfTimes(report: string): number {
  const times = /(\d+)m([\d.]+)s (\d+)m([\d.]+)s\s*$/.exec(report)?.slice(1).map(Number) ?? []
  const [userMinutes = 0, user = 0, systemMinutes = 0, system = 0] = times
  return 60 * (userMinutes + systemMinutes) + user + system
}
