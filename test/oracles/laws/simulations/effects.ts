/** The law that each fault, workload, input and entry of a timeline takes effect, or is named. */
import assert from 'node:assert/strict'
import { type Case, clientQueue, duration, type Entry } from './cases.js'
import type { Log } from './logs.js'
import { arrivalsOf, endOfPatience, isUp, never, nodesOf, type Row } from './recount.js'
import { assertFigure, rounding, type Seen, type Trial, trialOf, warns } from './trial.js'

/** One occasion of an entry or of chaos, with the nodes that it has to hit. */
interface Strike {
  readonly command: 'crash' | 'partition'
  readonly nodes: readonly number[]
  readonly from: number
  readonly to: number
}

function timesOf({ moment, at, period = 0 }: Entry, { events }: Log): number[] {
  if (!moment) return [at]
  if (moment !== 'when') return Array.from({ length: duration / period }, (_, index) => at + (index + 1) * period)
  const elected = events.find((each) => each.type === 'timer' && each.node === 0 && each.timer.includes('election'))
  return elected ? [elected.at + at] : []
}

/** The occasions on which an entry hits some node. */
function strikesOf(entry: Entry, log: Log): Strike[] {
  const { command, who, moment, lasts = never } = entry
  return timesOf(entry, log).flatMap((from) => {
    const nodes = nodesOf(log, who, from)
    // Chaos crashes no node while one is down.
    const isSpared =
      moment === 'chaos' && command === 'crash' && log.nodes.some((_, node) => !isUp(log, node, from - rounding))
    return from > duration || nodes.length === 0 || isSpared ? [] : { command, nodes, from, to: from + lasts }
  })
}

export async function declaredTakesEffect(drawn: Case): Promise<Seen> {
  const trial = await trialOf(drawn)
  const byEntry = drawn.timeline.map((entry) => strikesOf(entry, trial.log))
  const strikes = byEntry.flat()
  assertFaultsHold(trial, strikes)
  assertNamed(trial, byEntry)
  assertOpenLoads(trial)
  assertClosedLoads(trial)
  assertStallsNamed(trial)
  const crashes = strikes.filter(({ command }) => command === 'crash')
  const struck = drawn.timeline.filter((_, index) => byEntry[index].length > 0)
  return {
    'left out': assertDeclarations(trial),
    idle: struck.length < byEntry.length,
    ...Object.fromEntries(struck.map(({ moment = 'at' }) => [moment, true])),
    place: struck.some(({ who }) => who === 'east'),
    overlapping: crashes.some((a) =>
      crashes.some((b) => a.nodes[0] === b.nodes[0] && a.from < b.from && b.from < a.to),
    ),
    'shared client': drawn.loads.filter(({ kind }) => kind === 'closed').length > 1,
  }
}

/** Between any two times at which an entry can begin or end, the script, the log and the report agree. */
function assertFaultsHold({ log, report }: Trial, strikes: readonly Strike[]): void {
  for (let time = 25; time < duration; time += 50) {
    const isActive = ({ from, to }: Pick<Strike, 'from' | 'to'>): boolean => from < time && time < to
    const hit = (kind: string) =>
      strikes.filter((each) => each.command === kind && isActive(each)).map(({ nodes }) => nodes)
    const bands = report.run.faults.filter(isActive)
    const blocked =
      log.events.filter((each) => each.type === 'partition').findLast(({ at }) => at < time)?.blocked ?? []
    assert.equal(
      bands.some(({ fault }) => fault === 'cut'),
      blocked.length > 0,
      `band of a cut at ${time}`,
    )
    for (const [node, id] of log.nodes.entries()) {
      const isDown = hit('crash').flat().includes(node)
      assert.equal(isUp(log, node, time), !isDown, `${id} at ${time}`)
      assert.equal(
        bands.some(({ fault, nodes }) => fault === 'crash' && nodes.includes(id)),
        isDown,
        `band of ${id} at ${time}`,
      )
      for (const peer of log.nodes.keys()) {
        const isCut = hit('partition').some((side) => side.includes(node) !== side.includes(peer))
        assert.equal(
          blocked.some(([from, to]) => from === node && to === peer),
          isCut,
          `link of ${id} at ${time}`,
        )
      }
    }
  }
}

function assertNamed({ drawn, report, rows }: Trial, byEntry: readonly Strike[][]): void {
  const idle = (report.warnings ?? []).filter((text) => text.includes('had no effect'))
  const told = report.world.filter((text) => !text.includes('not simulated'))
  const said = [...report.world, ...idle].join('\n')
  for (const [command, pattern] of Object.entries({ crash: /crash/, partition: /partition|cut off/ })) {
    const own = byEntry.filter((_, index) => drawn.timeline[index].command === command)
    const hits = own.filter((strikes) => strikes.length > 0).length
    assert.equal(told.filter((text) => pattern.test(text)).length, hits, said)
    assert.equal(idle.filter((text) => pattern.test(text)).length, own.length - hits, said)
  }
  const hasIdleLoad = drawn.loads.some((_, index) => !rows.some(({ load }) => load === index))
  assert.equal(idle.length > byEntry.filter((strikes) => strikes.length === 0).length, hasIdleLoad, said)
}

/** @returns whether something declared was left out */
function assertDeclarations({ drawn, report, log: { events } }: Trial): boolean {
  const leftOut = report.world.find((text) => text.includes('not simulated')) ?? ''
  const inputs = events.filter((each) => each.type === 'input' && each.event.type === 'compact').length
  assert.equal(leftOut.includes('compact'), inputs === 0, leftOut)
  if (!drawn.serverTime && !drawn.timeline.some(({ who }) => who === 'server1')) assertFigure('inputs', inputs, 2)
  for (const [text, type] of Object.entries({ crashes: 'crash', loss: 'lose' }))
    assert.equal(
      leftOut.includes(text),
      drawn.declaresFaults && !events.some((each) => each.type === type),
      `${text}: ${leftOut}`,
    )
  return leftOut !== ''
}

function assertOpenLoads({ drawn, log }: Trial): void {
  for (const [index, load] of drawn.loads.entries()) {
    const due = arrivalsOf(load, index, log)
    if (load.kind === 'open' && typeof load.arrivals === 'object' && 'poisson' in load.arrivals) {
      const { from = 0, until = duration } = load
      const mean = (load.arrivals.poisson * (Math.min(until, duration) - from)) / 1000
      assertFigure('Poisson arrivals', due.length, mean - 6 * Math.sqrt(mean), mean + 6 * Math.sqrt(mean))
      assert.ok(due.every((time) => time >= from && time <= until))
    }
    const receivers = (time: number): number[] => nodesOf(log, load.to, time).filter((node) => isUp(log, node, time))
    for (const time of due) {
      const offers = log.offers.filter((each) => each.load === index && each.at === time)
      const count = due.filter((each) => each === time).length
      // A node may become the leader at that very time.
      const [before, after] = [time, time + rounding].map(receivers)
      assertFigure(`requests at ${time}`, offers.length, before.length > 0 ? count : 0, count)
      assert.ok(offers.every(({ node }) => after.includes(node)))
    }
  }
}

/** Only a serial client shows that it has given up, by taking requests again. The others always take them. */
function endOfWait({ drawn, log }: Trial, row: Row): number {
  if (drawn.style === 'serial') return Math.min(row.end, row.mayAbandon)
  const crash = log.events.find((each) => each.type === 'crash' && each.node === row.node && each.at >= row.invoked)
  return Math.min(row.end, crash?.at ?? never, endOfPatience(drawn.loads[row.load], row.arrival))
}

/** A workload that a lost answer stops for most of the run is named, unless other waits were about as long. */
function assertStallsNamed(trial: Trial): void {
  const { drawn, log, rows, report } = trial
  if (drawn.timeline.length > 0 || warns(report, /No latency/)) return
  const longest = Math.max(0, ...rows.map((row) => endOfWait(trial, row) - row.arrival).filter(Number.isFinite))
  for (const row of rows) {
    const { kind, until = duration } = drawn.loads[row.load]
    const isLong = Math.min(until, duration) - row.arrival > Math.max(duration / 2, 2 * longest)
    if (kind === 'closed' && isLong && endOfWait(trial, row) === never)
      assert.ok(warns(report, new RegExp(`${log.nodes[row.node]}.*patience`)), `No warning of the wait for ${row.id}.`)
  }
}

/** Pause of a closed workload after a refused request. */
const retryMs = 100

/** A client that is up, and waits for nothing, soon asks again. */
function assertClosedLoads(trial: Trial): void {
  const { drawn, log, rows } = trial
  const restarts = log.events.filter((each) => each.type === 'restart')
  for (const [index, load] of drawn.loads.entries()) {
    if (load.kind === 'open') continue
    const { from = 0, until = duration, think, patience = 0 } = load
    const pause = think + patience + retryMs + (clientQueue + 1) * (drawn.clientTime ?? 0) + 1
    for (const node of nodesOf(log, load.to, 0)) {
      const times = log.offers.filter((each) => each.load === index && each.node === node).map(({ at }) => at)
      assert.ok(times.every((time) => time >= from && time <= until))
      const waits = rows.filter((row) => row.node === node).map((row) => [row.arrival, endOfWait(trial, row)])
      const starts = [from, ...times, ...waits.map(([, end]) => end), ...restarts.map(({ at }) => at)]
      for (const start of starts.filter((time) => time >= from && time + pause < Math.min(until, duration))) {
        const isDuring = (time: number): boolean => time > start && time <= start + pause
        const isDown =
          !isUp(log, node, start) ||
          log.events.some((each) => each.type === 'crash' && each.node === node && isDuring(each.at))
        if (isDown || waits.some(([begin, end]) => begin <= start + pause && end > start)) continue
        assert.ok(times.some(isDuring), `Workload ${index} leaves ${log.nodes[node]} idle from ${start}.`)
      }
    }
  }
}
