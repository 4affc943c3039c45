/** Random async functions do the same in a handler as in plain Node.js, for every order of their results. */
import assert from 'node:assert/strict'
import { setImmediate as nextTask } from 'node:timers/promises'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import { asyncRuntime, type HistoryEntry, type Settlement } from '../../../../protocols/model/roles/asyncRuntime.js'
import { check, fromAsync, protocol, service } from '../../../../server/api.js'
import { inTask } from '../../../../server/engine/confinement/index.js'
import { effort, longTest, scaledTest } from '../../../effort.js'
import { Counts, seedsFrom } from '../../../seeded.js'
import { compile, drawSource, type RandomFunction } from './randomFunctions.js'
import { drawSharing, loadSharing } from './sharingFunctions.js'

const answer = (x: number): Settlement => (x % 4 === 0 ? { error: x } : { value: x + 1 })

const db = service(
  {},
  {
    ask(_, x: number) {
      if (x % 4 === 0) throw x
      return x + 1
    },
  },
)

const machineOf = (run: RandomFunction) =>
  fromAsync({ db }, ({ db }) => run(db, { setTimeout, clearTimeout }), { atStart: true, failures: { max: 0 } })

/** The history of one order, with the function's end at the place where it came. */
interface Story {
  readonly history: readonly HistoryEntry[]
  readonly end?: Settlement & { readonly after: number }
}

/** Runs the function once for each order, from start to end, on Node's own event loop. */
async function storiesInNode(run: RandomFunction): Promise<Story[]> {
  const stories: Story[] = []
  const orders: number[][] = [[]]
  for (let order = orders.pop(); order; order = orders.pop()) {
    const history: HistoryEntry[] = []
    const open = new Map<number, () => void>()
    let end: Story['end']
    let after = 0
    const begin = (entry: HistoryEntry, result: Settlement, settle: () => void): number => {
      const settles = history.push(entry) - 1
      open.set(settles, () => {
        open.delete(settles)
        after = history.push({ settles, ...result })
        settle()
      })
      return settles
    }
    const ask = (x: number) =>
      new Promise<number>((resolve, reject) => {
        begin({ service: 'db', method: 'ask', args: [x] }, answer(x), () =>
          'error' in answer(x) ? reject(x) : resolve(x + 1),
        )
      })
    const timers = {
      setTimeout: (fire: (value: unknown) => void, sleepMs: number, value: unknown) =>
        begin({ sleepMs }, { value: undefined }, () => fire(value)),
      clearTimeout: (at: number) => open.delete(at),
    }
    setImmediate(() =>
      run({ ask }, timers).then(
        (value) => (end = { value, after }),
        (error) => (end = { error, after }),
      ),
    )
    await nextTask()
    for (let step = 0; open.size > 0; step++) {
      if (step === order.length) {
        for (let other = open.size - 1; other > 0; other--) orders.push([...order, other])
        order.push(0)
      }
      setImmediate([...open.values()][order[step]])
      await nextTask()
    }
    stories.push({ history, end })
  }
  return stories
}

function storiesInHandler(run: RandomFunction): Promise<Story[]> {
  const { handler } = asyncTraitsOf(machineOf(run))!
  const continuations = (known: Story): Story[] => {
    const { history, open, end: now } = asyncRuntime().advance(handler!, { event: {}, history: known.history }, 'node1')
    const end = now ? { ...now, after: known.history.length } : known.end
    if (open.length === 0) return [{ history, end }]
    return open.flatMap((settles) => {
      const entry = history[settles]
      const result = 'args' in entry ? answer(entry.args[0] as number) : { value: undefined }
      return continuations({ history: [...history, { settles, ...result }], end })
    })
  }
  return inTask(() => continuations({ history: [] }))
}

scaledTest('each order of results gives the calls and the outcome of plain Node.js', async () => {
  const functions = Number(process.env.PROTOCOL_NOTEBOOK_FUNCTIONS) || effort(20, 1000)
  const counts = new Counts({ functions, orders: effort(84, 3118) })
  for (const seed of counts.seeds(1)) {
    const source = drawSource(seed)
    const run = compile(source)
    const expected = await storiesInNode(run)
    const actual = await storiesInHandler(run)
    assert.equal(JSON.stringify(actual), JSON.stringify(expected), `seed ${seed}: ${source}`)
    counts.add('functions')
    counts.add('orders', expected.length)
  }
})

longTest('a check finds exactly the outcomes of plain Node.js', async () => {
  for (const seed of seedsFrom(1, 20)) {
    const source = drawSource(seed)
    const run = compile(source)
    const ends = (await storiesInNode(run)).map(({ end }) => Object(end))
    const found = new Set<string>()
    const { verdict } = await check(
      protocol({
        name: 'Random',
        nodes: { db: { machine: db }, node: { machine: machineOf(run) } },
        properties: ({ quiescent }) => ({
          ends: quiescent(({ node: [{ context }] }) => {
            found.add(`${context.result} ${context.error}`)
            return true
          }),
        }),
      }),
    )
    assert.equal(verdict, 'holds')
    assert.deepEqual(found, new Set(ends.map(({ value, error }) => `${value} ${error}`)), `seed ${seed}: ${source}`)
  }
})

/** What a process can show in any order of its requests and results: its latest result, and how many runs hang. */
async function viewsInNode(source: string, requests: number): Promise<Set<string>> {
  const views = new Set(['undefined true'])
  const orders: number[][] = [[]]
  for (let order = orders.pop(); order; order = orders.pop()) {
    const run = loadSharing(source)
    const open = new Set<() => void>()
    let [result, begun, ended]: [unknown, number, number] = [undefined, 0, 0]
    const later = (work: () => void): (() => void) => {
      const task = () => open.delete(task) && work()
      open.add(task)
      return task
    }
    const ask = (x: number) =>
      new Promise<number>((resolve, reject) => void later(() => ('error' in answer(x) ? reject(x) : resolve(x + 1))))
    const timers = { setTimeout: later, clearTimeout: (task: () => void) => open.delete(task) }
    const request = (): void => {
      begun++
      run({ ask }, timers).then((value) => ([result, ended] = [value, ended + 1]))
    }
    for (let step = 0; open.size > 0 || begun < requests; step++) {
      const tasks = [...open, ...(begun < requests ? [request] : [])]
      if (step === order.length) {
        for (let other = tasks.length - 1; other > 0; other--) orders.push([...order, other])
        order.push(0)
      }
      setImmediate(tasks[order[step]])
      await nextTask()
      views.add(`${result} ${open.size > 0 || begun === ended || `${begun - ended} hang`}`)
    }
  }
  return views
}

scaledTest('runs that share memory have exactly the results and the hangs of plain Node.js', async () => {
  for (const seed of seedsFrom(1, Number(process.env.PROTOCOL_NOTEBOOK_FUNCTIONS) || effort(2, 60))) {
    const source = drawSharing(seed)
    const requests = source.split(/await|setTimeout/).length > 2 ? 2 : 3
    const run = loadSharing(source)
    const found = new Set<string>()
    const { verdict } = await check(
      protocol({
        name: 'Sharing',
        nodes: {
          db: { machine: db },
          node: {
            machine: fromAsync({ db }, ({ db }) => run(db, { setTimeout, clearTimeout }), { failures: { max: 0 } }),
          },
        },
        inputs: { node: [{ event: { type: 'request' }, max: requests }] },
        properties: ({ always }) => ({
          views: always(({ node: [{ context }] }) => {
            const { result, runs } = context
            const goesOn = runs.length === 0 || runs.some(({ open }) => open.length > 0)
            found.add(`${result} ${goesOn || `${runs.length} hang`}`)
            return true
          }),
        }),
      }),
      { threads: 1 },
    )
    assert.equal(verdict, 'holds', `seed ${seed}: ${source}`)
    assert.deepEqual(found, await viewsInNode(source, requests), `seed ${seed}: ${source}`)
  }
})
