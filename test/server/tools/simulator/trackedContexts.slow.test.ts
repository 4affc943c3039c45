/**
 * A node that needs its past, or has children, owns its context with a journal. The run is the same as with interned
 * contexts, and no step reads the whole context.
 */
import assert from 'node:assert/strict'
import { type AnyEventObject, createMachine, enqueueActions, fromPromise, sendTo } from 'xstate'
import {
  choose,
  exponential,
  type Protocol,
  protocol,
  reply,
  type SimulationOptions,
  send,
  steady,
  sync,
  workload,
} from '../../../../protocols/model/index.js'
import { CanonicalValues } from '../../../../server/engine/confinement/index.js'
import { Random } from '../../../../server/engine/search/index.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { owning } from '../../../oracles/laws/simulations/owning.js'
import { Counts } from '../../../seeded.js'
import { firstData, textOf, writeAtRandom } from '../../engine/confinement/values/randomWrites.js'
import { compared, outcomeOf } from './ownedOrNot.js'

interface Args<C> {
  context: C
  event: AnyEventObject
  enqueue: ((action: unknown) => void) & { raise(event: object, options?: object): void; assign(change: unknown): void }
}
type Data = ReturnType<typeof firstData> & { digests?: number[] }
const handler = <C = Data>(handle: (args: Args<C>) => unknown) => ({ actions: enqueueActions(handle as never) })

function drawing(seed: number) {
  let state = seed
  return (count: number) => (state = (state * 48_271 + 11) % 2_147_483_647) % count
}

const dataOf = ({ log, index, seen, table }: Data) => [log, index, seen, table]

const digestOf = (context: Data) =>
  [...textOf(dataOf(context))].reduce((hash, char) => (hash * 31 + char.charCodeAt(0)) % 999_983, 0)

/** A context with `digests` notes what it has held before each event. */
const noteDigest = (context: Data) => context.digests?.push(digestOf(context))

/** Does a few things that the event's seed decides. Each sync and each message comes between two writes. */
const scribble = (hasChild: boolean) =>
  handler(({ context, event, enqueue }) => {
    noteDigest(context)
    const draw = drawing(event.seed + context.log.length)
    const next = () => ({ type: 'work', seed: draw(1000), fuel: event.fuel - 1 })
    const write = () => {
      const seed = draw(1000)
      enqueue((args: Args<Data>) => writeAtRandom(dataOf(args.context), drawing(seed)))
    }
    const ways = [
      write,
      write,
      write,
      () => enqueue(sync()),
      () => enqueue.assign({ log: (args: Args<Data>) => [...args.context.log] }),
    ]
    if (event.fuel > 0)
      ways.push(
        () => enqueue(send(`node${1 + draw(2)}`, next())),
        () => enqueue.raise(next()),
        () => enqueue.raise({ ...next(), table: context.table }, { delay: 7 }),
        () => hasChild && enqueue(sendTo('child', next())),
      )
    for (let count = draw(4); count > 0; count--) ways[draw(ways.length)]()
  })

function scribbler(hasChild: boolean, notesDigests: boolean) {
  const context = (): Data => ({ ...firstData(), ...(notesDigests && { digests: [] }) })
  const work = handler((args) => {
    noteDigest(args.context)
    writeAtRandom(dataOf(args.context), drawing(args.event.seed))
  })
  const invoke = { id: 'child', src: createMachine({ context, on: { work } } as never) }
  return createMachine({ context, ...(hasChild && { invoke }), on: { work: scribble(hasChild) } } as never)
}

type State = { node: { context: Data; children: { child?: { context: Data } } }[] }

const contextsIn = ({ node }: State) => node.flatMap(({ context, children }) => [context, children.child?.context])

/** Does the state before a step show what the machines have noted? */
const isAsNoted = (before: State, after: State): boolean =>
  contextsIn(before).every((was, at) => {
    const noted = was && contextsIn(after)[at]?.digests?.[was.digests!.length]
    return noted === undefined || noted === digestOf(was!)
  })

const claiming = (claim: (kinds: Record<string, (...args: unknown[]) => unknown>) => unknown) => ({
  properties: (kinds: never) => ({ claim: claim(kinds) }),
})

function randomCase(seed: number): [Protocol, SimulationOptions] {
  const random = new Random(seed, 'features')
  const has = () => random.below(2) === 0
  const [midStep, judgesSteps] = [has(), random.below(3) === 0]
  const isSplitAtSyncs = seed % 2 === 1
  const model = protocol({
    name: 'Scribblers',
    nodes: {
      node: { machine: scribbler(has(), judgesSteps), count: 2, durable: ['log', ...['index', 'seen'].filter(has)] },
    },
    network: { unhandled: has() ? 'keep' : 'consume' },
    faults: {
      crash: { max: 9, midStep: midStep || (isSplitAtSyncs ? undefined : false) },
      ...(has() && { storage: { sync: 'explicit', torn: has() } }),
    },
    ...(judgesSteps && claiming(({ step }) => step(isAsNoted))),
  } as never) as Protocol
  const event = (index: number) => ({ type: 'work', seed: seed + 37 * index, fuel: 2 })
  const midCrash = () =>
    midStep ? { afterSends: random.below(2) } : isSplitAtSyncs && model.faults.storage && { afterSends: 0 }
  const options = {
    seed,
    duration: 240,
    network: { latency: exponential(5) },
    ...(has() && { nodes: { node: { service: 1 } } }),
    workload: workload.open({ to: 'node', arrivals: steady(300), event: ({ number }) => event(number) }),
    timeline: [60, 120, 180].flatMap((at) => [
      { at, fault: 'crash', node: 'node1', survives: random.below(3), ...midCrash() },
      { at: at + 30, fault: 'restart', node: 'node1' },
    ]),
  }
  return [model, options as never]
}

scaledTest('a journal changes no run of random writes, with any features', async () => {
  const counts = new Counts({ owned: effort(10, 200) })
  for (const seed of counts.seeds(1)) {
    const { report, refusal, wasOwned } = await compared(...randomCase(seed), `seed ${seed}`)
    assert.ok(report?.asExpected, refusal ?? `seed ${seed}`)
    counts.add(wasOwned ? 'owned' : 'interned')
  }
})

test('versions on a disk that differ only in their aliases stay apart when the node begins to own them', async () => {
  assert.ok((await compared(...randomCase(40))).wasOwned)
})

interface Log {
  log: { id: number; acks: number; at?: Date }[]
}
type Nodes = Record<'leader', { context: Log }[]>
const lengthOf = ({ leader }: Nodes) => leader[0].context.log.length

const leader = (more: object = {}, entryOf = (entry: Log['log'][0]) => entry) =>
  createMachine({
    context: (): Log => ({ log: [] }),
    on: {
      ask: handler<Log>(({ context, enqueue }) => {
        context.log.push(entryOf({ id: context.log.length, acks: 0 }))
        enqueue(sync())
        enqueue(send(choose(['follower1', 'follower2']), { type: 'append', id: context.log.length - 1 }))
      }),
      ack: handler<Log>(({ context, event }) => context.log[event.id].acks++),
    },
    ...more,
  } as never)

const follower = createMachine({ on: { append: { actions: reply(({ event }) => ({ type: 'ack', id: event.id })) } } })

const replicated = (more: object, machine = leader()): Protocol =>
  protocol({
    name: 'A log',
    nodes: { leader: { machine, durable: ['log'] }, follower: { machine: follower, count: 2 } },
    ...more,
  } as never) as Protocol

const load = {
  network: { latency: exponential(15) },
  nodes: { leader: { service: 1 } },
  workload: workload.open({ to: 'leader', arrivals: steady(100), event: { type: 'ask' } }),
} as SimulationOptions

const parity = createMachine({ initial: '0', states: { 0: { on: { add: '1' } }, 1: { on: { add: '0' } } } })
const keeping = { network: { unhandled: 'keep' } }

const features: Record<string, Protocol> = {
  'a step property': replicated(claiming(({ step }) => step((was: Nodes, is: Nodes) => lengthOf(was) <= lengthOf(is)))),
  'a refinement': replicated(
    claiming(({ refines }) =>
      refines(parity, { events: [{ type: 'add' }], map: (state: Nodes) => ({ value: `${lengthOf(state) % 2}` }) }),
    ),
  ),
  'kept messages': replicated(keeping),
  'explicit storage': replicated({ faults: { crash: { max: 1 }, storage: { sync: 'explicit', torn: true } } }),
  'crashes in the middle of a step': replicated({ faults: { crash: { max: 1, midStep: true } } }),
  'a child': replicated({}, leader({ invoke: { src: fromPromise(async () => 0) } })),
}

for (const [name, model] of Object.entries(features))
  test(`with ${name}, a log is interned only a few times`, async (context) => {
    const { mock } = context.mock.method(CanonicalValues.prototype, 'of')
    const { report } = await owning('soon', () => outcomeOf(model, { ...load, duration: 5000 }))
    const isLong = (value: unknown) => Object(value).length > 100 || Object(value).log?.length > 100
    const count = mock.calls.filter(({ arguments: [value] }) => isLong(value)).length
    assert.ok(report!.run.events > 1400 && count < 60, `${count} times in ${report!.run.events} events`)
  })

test('a step property that compares equal objects by identity sees them as in a check', async () => {
  const renewing = leader({
    on: {
      ask: handler<Log>(
        ({ context }) =>
          context.log.push({ id: context.log.length, acks: 0 }) && (context.log[0] = { ...context.log[0] }),
      ),
    },
  })
  const keepsFirst = (was: Nodes, is: Nodes) =>
    lengthOf(was) < 40 || was.leader[0].context.log[0] === is.leader[0].context.log[0]
  const { report } = await compared(
    replicated(
      claiming(({ step }) => step(keepsFirst)),
      renewing,
    ),
    { ...load, duration: 600 },
  )
  assert.equal(report!.properties.claim.judgement, 'not violated')
})

const keptClone = structuredClone

const untrackable = {
  'a date': leader({}, (entry) => (entry.id < 20 ? entry : { ...entry, at: new Date(0) })),
  'a copy of the log': leader({ always: { guard: ({ context }: Args<Log>) => !structuredClone(context.log) } }),
  'a copy by a function that it has kept': leader({
    always: { guard: ({ context }: Args<Log>) => !keptClone(context.log) },
  }),
}

for (const [name, machine] of Object.entries(untrackable))
  test(`a journal changes no run of a machine with ${name}`, async () => {
    const { report } = await compared(replicated(keeping, machine), { ...load, duration: 400 })
    assert.ok(report!.run.events > 100 && report!.asExpected)
  })
