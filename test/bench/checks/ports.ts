/** Compares the whole command with TLC on published specifications, and their ports in `test/models/ports`. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { RunDocument } from '../../../server/frontends/terminal/result.js'
import { runTlc, timed } from '../peers.js'
import { builds, isSelected, settings } from './arguments.js'
import { printHeader, printRow } from './table.js'

/** The name of the notebook, the model's files in tlaplus/Examples, and its number of distinct states. */
type Port = readonly [name: string, module: string, config: string, states: number]

const ports: readonly Port[] = [
  ['stale-view-shrink', 'StaleViewShrink/StaleShrink.tla', 'StaleViewShrink/StaleShrink.cfg', 16_848],
  ['lamport-mutex', 'lamport_mutex/MCLamportMutex.tla', 'lamport_mutex/MCLamportMutex.cfg', 724_274],
  ['termination-detection', 'ewd687a/MCEWD687a.tla', 'ewd687a/MCEWD687a.cfg', 18_028],
  ['elevators', 'MultiCarElevator/Elevator.tla', 'MultiCarElevator/ElevatorLivenessMedium.cfg', 4122],
  ['disruptor', 'Disruptor/MCDisruptor_MPMC.tla', 'Disruptor/MCDisruptor_MPMC.cfg', 112_929],
  ['slush', 'SlushProtocol/Slush.tla', 'SlushProtocol/SlushSmall.cfg', 274_678],
  ['b-tree', 'btree/MCbtree.tla', 'btree/MCbtree.cfg', 374_727],
]

const { TLA2TOOLS_JAR: jar, TLA_EXAMPLES_DIR: examples } = process.env

function ownSeconds([name, , , states]: Port): number {
  const command = [join(builds[0], 'dist/cli.js'), 'run', '--no-cache', '--json', `${name}.protocol.md`]
  const { report, cpuSeconds } = timed(process.execPath, command, join(builds[0], 'test/models/ports'))
  // The shell's times follow the document.
  const { notebooks }: RunDocument = JSON.parse(report.slice(0, report.lastIndexOf('}') + 1))
  const [{ verdict, statistics }] = notebooks[0].checks
  assert.deepEqual({ name, verdict, states: statistics.distinct }, { name, verdict: 'holds', states })
  return cpuSeconds
}

function tlcSeconds([name, module, config, states]: Port): number {
  if (!jar || !examples) return Number.NaN
  const [source, configFile] = [module, config].map((file) => resolve(examples, 'specifications', file))
  const { distinct, cpuSeconds } = runTlc(resolve(jar), source, readFileSync(configFile, 'utf8'), 1)
  assert.equal(distinct, states, `TLC counts other states than ${name}.`)
  return cpuSeconds
}

const cell = (value: number, unit = ''): string => (Number.isNaN(value) ? '' : `${value.toFixed(2)}${unit}`)

printHeader('Ports: CPU time of the whole command, on one thread.', ['model', 'states', 'time', 'TLC', 'ratio'])
const ratios = ports
  .filter(([name]) => isSelected(name))
  .map((port) => {
    const [name, , , states] = port
    const rounds = Array.from({ length: settings.rounds ?? 1 }, () => [ownSeconds(port), tlcSeconds(port)])
    const [own, tlc] = [0, 1].map((index) => Math.min(...rounds.map((round) => round[index])))
    printRow([`\`${name}\``, states.toLocaleString('en'), cell(own, ' s'), cell(tlc, ' s'), cell(own / tlc)])
    return own / tlc
  })
if (jar && examples) {
  const product = ratios.reduce((all, ratio) => all * ratio, 1)
  printRow(['geometric mean', '', '', '', cell(product ** (1 / ratios.length))])
} else {
  console.log(
    '\nTo compare with TLC, set TLA2TOOLS_JAR to its jar, and TLA_EXAMPLES_DIR to a checkout of tlaplus/Examples.',
  )
}
