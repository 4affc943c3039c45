/** Reports that a user can act on: a run for each failure, its place, and the text for a test runner. */
import assert from 'node:assert/strict'
import { type AnyEventObject, type AnyStateMachine, assign, createMachine, fromPromise, setup } from 'xstate'
import { assertExpected, type CheckReport, check, protocol, replay, simulate } from '../../../../server/api.js'
import { tracesOfReport } from '../../../../server/common/editor/outputTraces.js'
import { test } from '../../../effort.js'

const modelOf = (machine: AnyStateMachine, ...types: string[]) =>
  protocol({
    name: 'App',
    nodes: { app: { machine } },
    inputs: { app: types.map((type) => ({ event: { type }, max: 'unbounded' as const })) },
    properties: ({ noUnhandledError, quiescent }) => ({
      errors: noUnhandledError(),
      hangs: quiescent(({ app: [node] }) => node.status !== 'active'),
    }),
  })

const runsOf = (report: CheckReport, name: string) =>
  tracesOfReport(report).flatMap(({ property, trace }) => (property === name ? trace : []))
const lengthsOf = (report: CheckReport, name: string) => runsOf(report, name).map(({ steps }) => steps.length)

const fail = () => {
  throw new Error('Nothing to remove')
}
const withLoad = setup({ actors: { load: fromPromise(async () => {}) } })
const app = modelOf(
  withLoad.createMachine({
    initial: 'list',
    states: {
      list: { on: { next: 'detail', remove: 'removing', close: 'closed' } },
      detail: { on: { next: 'loading', remove: 'removing', close: 'closed' } },
      removing: { entry: fail },
      loading: { invoke: { src: 'load', onDone: 'loaded' } },
      closed: {},
      loaded: {},
    },
  }),
  ...['next', 'remove', 'close'],
)

test('everyFailure shows each place that throws or hangs, and then other ways to these places', async () => {
  for (const options of [{}, { storage: 'fingerprints' }] as const) {
    const report = await check(app, { ...options, everyFailure: true })
    assert.deepEqual(lengthsOf(report, 'errors'), [1, 3, 2])
    assert.deepEqual(lengthsOf(report, 'hangs'), [1, 3])
    assert.match(String(report), /Run 2 of 3: app1 stops, because its actor "load" fails and no `onError`/)
    assert.equal(report.warnings, undefined)
  }
  assert.deepEqual(lengthsOf(await check(app, { complete: true }), 'errors'), [1])
})

test('everyFailure shows neither allowed errors nor runs beyond the bound', async () => {
  const narrow = app.with({
    within: ({ app: [node] }) => node.value !== 'loaded',
    properties: ({ noUnhandledError, quiescent }) => ({
      hangs: quiescent(({ app: [node] }) => node.status !== 'active'),
      errors: noUnhandledError({ except: ({ error }) => String(error).includes('load') }),
    }),
  })
  const report = await check(narrow, { everyFailure: true })
  assert.deepEqual([lengthsOf(report, 'errors'), lengthsOf(report, 'hangs')], [[1, 2], [1]])
})

test('one transition that throws in many states has one run', async () => {
  const states = { a: { on: { next: 'b' } }, b: {} }
  const machine = createMachine({ initial: 'a', states, on: { remove: { actions: fail } } })
  assert.deepEqual(lengthsOf(await check(modelOf(machine, 'next', 'remove'), { everyFailure: true }), 'errors'), [1])
})

test('the report counts the failures that it leaves out', async () => {
  const names = [...'abcdefghijkl']
  const start = { on: Object.fromEntries(names.map((name) => [name, name])) }
  const states = { start, ...Object.fromEntries(names.map((name) => [name, {}])) }
  const report = await check(modelOf(createMachine({ initial: 'start', states }), ...names), { everyFailure: true })
  assert.equal(runsOf(report, 'hangs').length, 10)
  assert.match(report.warnings![0], /fails in 2 more ways/)
})

test('an error that is thrown again is named at its place', async () => {
  const rethrow = ({ event }: { event: { error: unknown } }) => {
    throw event.error
  }
  const inAction = withLoad.createMachine({ invoke: { src: 'load', onError: { actions: rethrow } } })
  const inAssign = withLoad.createMachine({ invoke: { src: 'load', onError: { actions: assign(rethrow) as never } } })
  for (const machine of [inAction, inAssign, createMachine({ invoke: { src: inAction } })]) {
    const { text } = (await check(modelOf(machine))).properties.errors
    assert.match(text, /is thrown again after `onError`: Error: .* failed \(.*everyFailure\.slow\.test\.[jt]s:\d+/)
  }
})

test('an input that no state takes costs no step while a promise is pending', async () => {
  const machine = withLoad.createMachine({
    invoke: { src: 'load' },
    initial: 'a',
    states: { a: {}, b: { on: { next: 'a' } } },
  })
  const stepsWith = async (...types: string[]) =>
    (await check(modelOf(machine, ...types), { complete: true })).statistics.localSteps
  assert.equal(await stepsWith('next'), await stepsWith())
})

test('assertExpected fails with the reason and the diagram, also for an unknown verdict', async () => {
  const [violated, unknown] = [await check(app), await check(app, { states: 1 })]
  assert.throws(() => assertExpected(violated), /Nothing to remove.*1 +▷ remove/s)
  assert.throws(() => assertExpected(unknown), /Next: Set `states: /)
  assert.throws(() => assertExpected(Promise.resolve(violated) as never), /await check/)
  assertExpected(await check(app, { expect: { errors: 'violated', hangs: 'violated' } }))
})

test('a report converts to its text, and stays plain data', async () => {
  const report = await check(app)
  assert.deepEqual(structuredClone(report), report)
  for (const each of [report, await replay(app, []), await simulate(app, { duration: 10 })])
    assert.match(String(each), /App/)
})

test('everyFailure shows a run for each transition that breaks an invariant, once for equal nodes', async () => {
  const take = assign<{ balance: number }, AnyEventObject, undefined, AnyEventObject, never>({ balance: -1 })
  const account = createMachine({
    context: { balance: 1 },
    initial: 'open',
    states: {
      open: { on: { fee: { actions: take }, withdraw: { actions: take }, close: 'closed' } },
      closed: { on: { fee: { actions: take } } },
    },
  })
  const bank = protocol({
    name: 'Bank',
    nodes: { account: { machine: account, count: 2 } },
    inputs: { account: ['fee', 'withdraw', 'close'].map((type) => ({ event: { type }, max: 1 })) },
    properties: ({ always }) => ({
      covered: always(({ account }) => account.every(({ context }) => context.balance >= 0)),
    }),
  })
  const runs = runsOf(await check(bank, { everyFailure: true }), 'covered')
  assert.deepEqual(
    runs.map(({ steps }) =>
      steps
        .at(-1)!
        .taken!.map(({ state, on }) => `${state} ${on}`)
        .join(),
    ),
    ['open on fee', 'open on withdraw', 'closed on fee'],
  )
})
