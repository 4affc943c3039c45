/** Random handlers for `asIfSerial()`: short programs that read, write, lock and choose. */
import * as fc from 'fast-check'
import { choose, fromAsync, protocol, service } from '../../../../server/api.js'

export type Key = 'x' | 'y'

export interface Data {
  x: number
  y: number
  isLocked: boolean
}

export const initialData: Data = { x: 0, y: 0, isLocked: false }

/** Each is one call. `lock` has to wait while the lock is taken. */
export const operations = {
  get: (data: Data, key: Key) => data[key],
  set: (data: Data, key: Key, value: number) => (data[key] = value),
  add: (data: Data, key: Key) => ++data[key],
  swap(data: Data, key: Key, old: number) {
    if (data[key] !== old) return 0
    return ++data[key]
  },
  lock: (data: Data) => Number((data.isLocked = true)),
  tryLock: (data: Data) => (data.isLocked ? 0 : Number((data.isLocked = true))),
  unlock: (data: Data) => Number((data.isLocked = false)),
}

const kinds = ['get', 'write', 'add', 'swap', 'refuse', 'flip'] as const

export interface Program {
  readonly lock: 'none' | 'lock' | 'tryLock' | 'leak'
  readonly steps: readonly { readonly kind: (typeof kinds)[number]; readonly key: Key }[]
  /** What it does if a swap or a try fails. */
  readonly onConflict: 'throw' | 'busy' | 'done' | null
  readonly returns: 'done' | 'value'
}

export interface Plan {
  readonly programs: readonly Program[]
  /** For each run, the index of its program. */
  readonly runs: readonly number[]
  readonly processes: 'one' | 'each'
}

export type Request = readonly [keyof typeof operations, Key?, number?] | readonly ['choose']

/** @returns the result. It yields each call, and gets its answer. */
export function* execute({ lock, steps, onConflict, returns }: Program): Generator<Request, unknown, number> {
  const conflict = () => {
    if (onConflict === 'throw') throw new Error('conflict')
    return onConflict
  }
  if (lock !== 'none' && !(yield [lock === 'leak' ? 'lock' : lock])) return conflict()
  try {
    let value = 0
    for (const { kind, key } of steps) {
      if (kind === 'get' || kind === 'add') value = yield [kind, key]
      else if (kind === 'write') yield ['set', key, value + 1]
      else if (kind === 'flip') value += yield ['choose']
      else if (kind === 'refuse' && (yield ['get', key]) > 0) return 'refused'
      else if (kind === 'swap' && !(yield ['swap', key, yield ['get', key]])) return conflict()
    }
    return returns === 'value' ? value + 1 : returns
  } finally {
    if (lock === 'lock' || lock === 'tryLock') yield ['unlock']
  }
}

const program: fc.Arbitrary<Program> = fc.record({
  lock: fc.constantFrom('none', 'none', 'none', 'none', 'lock', 'tryLock', 'leak'),
  steps: fc.array(fc.record({ kind: fc.constantFrom(...kinds), key: fc.constantFrom<Key>('x', 'x', 'y') }), {
    minLength: 1,
    maxLength: 3,
  }),
  onConflict: fc.constantFrom('throw', 'busy', 'done', null),
  returns: fc.constantFrom('done', 'value'),
})

export const plans: fc.Arbitrary<Plan> = fc.record({
  programs: fc.tuple(program, program),
  runs: fc.constantFrom([0, 0], [0, 0], [0, 1], [0, 1], [0, 0, 1]),
  processes: fc.constantFrom('one', 'each'),
})

const db = service(initialData, {
  ...operations,
  lock(data) {
    this.waitUntil(!data.isLocked)
    return operations.lock(data)
  },
})

async function run(client: object, program: Program): Promise<unknown> {
  const calls = execute(program)
  let step = calls.next()
  while (!step.done) {
    const [name, ...args] = step.value
    step = calls.next(name === 'choose' ? choose(0, 1) : await Object(client)[name](...args))
  }
  return step.value
}

/** One process takes an input for each run. Otherwise each program is a role, with a node for each run. */
export function protocolOf({ programs, runs, processes }: Plan) {
  const used = [...new Set(runs)].map((index) => ({ index, count: runs.filter((each) => each === index).length }))
  const byEvent = fromAsync({ db }, ({ db }, { index }: { type: 'run'; index: number }) => run(db, programs[index]))
  const roles = used.map(({ index, count }) => {
    const machine = fromAsync({ db }, ({ db }) => run(db, programs[index]), { atStart: true })
    return ['ab'[index], { machine, count }]
  })
  const inputs = used.map(({ index, count }) => ({ event: { type: 'run', index }, max: count }))
  return protocol({
    name: 'Random runs',
    nodes: {
      db: { machine: db },
      ...(processes === 'one' ? { api: { machine: byEvent } } : Object.fromEntries(roles)),
    },
    inputs: processes === 'one' ? ({ api: inputs } as never) : {},
    properties: ({ asIfSerial }) => ({ serial: asIfSerial() }),
  })
}
