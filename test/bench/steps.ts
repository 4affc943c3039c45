/** Processor time of a simulated tick, for ten nodes whose timers do one thing each, with and without a counter. */
import { assign, emit, setup } from 'xstate'
import { protocol, seconds, send, simulate } from '../../server/api.js'

const counts = assign({ ticks: ({ context }) => context.ticks + 1 })
const actions = {
  nothing: [],
  emit: [emit({ type: 'tick' })],
  send: [send(({ self }) => (self.id === 'clock1' ? 'clock2' : 'clock1'), { type: 'tick' })],
  'change a list': [assign(({ context }) => ({ list: [context.list[1], (context.list[1] + 1) % 100_000] }))],
}
const duration = seconds(20)
const ticks = 10 * duration

/** The least time of some runs, in microseconds, because the first ones also compile. */
async function timeOf(onTick: readonly unknown[]): Promise<number> {
  const machine = setup({}).createMachine({
    context: { ticks: 0, list: [0, 1] },
    initial: 'on',
    states: { on: { after: { 1: { target: 'on', reenter: true, actions: onTick as never } } } },
  })
  const clocks = protocol({ name: 'Clocks', nodes: { clock: { machine, count: 10 } } })
  let least = Number.POSITIVE_INFINITY
  for (let run = 0; run < 4; run++) {
    const before = process.cpuUsage()
    await simulate(clocks, { duration, metrics: false })
    const { user, system } = process.cpuUsage(before)
    least = Math.min(least, (user + system) / ticks)
  }
  return Number(least.toFixed(1))
}

const rows: Record<string, object> = {}
for (const [name, own] of Object.entries(actions)) {
  rows[name] = { 'µs alone': await timeOf(own), 'µs with a counter': await timeOf([counts, ...own]) }
}
console.table(rows)
