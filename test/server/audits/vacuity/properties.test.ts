/** Properties that ask for nothing, or for what no state has. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { z } from 'zod'
import { register } from '../../../../protocols/library/index.js'
import { protocol } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { frontier } from '../../../../server/features/frontier/frontier.js'
import { longTest, test } from '../../../effort.js'
import type { AnyView } from '../../../oracles/reference/view.js'
import { invoking, type Kinds, lineOf, linesOf, machine, pay, vacuous } from './shop.js'

test('a property that reads nothing of the state is vacuous', async () => {
  const shop = { sold: 0 }
  const { warnings = [], asExpected } = await check(
    protocol({
      name: 'Shop',
      nodes: { buyer: { machine } },
      inputs: { buyer: pay },
      properties: ({ always, leadsTo, step }) => ({
        outside: always(() => shop.sold <= 1),
        consequence: always(
          ({ buyer }) => buyer[0].matches('paid'),
          () => shop.sold <= 1,
        ),
        never: always(
          ({ buyer }) => !buyer[0].up,
          () => false,
        ),
        unconditional: leadsTo(
          () => true,
          ({ buyer }) => !buyer[0].matches('paying'),
        ),
        'of the action': step((_before, _after, action) => action.type !== 'deliver'),
        careful: always((state) => {
          try {
            return state.buyer[0].up
          } catch {
            return true
          }
        }),
      }),
    }),
  )
  assert.ok(!asExpected)
  const named = warnings.map((warning) => /“(.*)” demands reads nothing of the state/.exec(warning)?.[1])
  assert.deepEqual(named, ['outside', 'consequence'])
})

test('a state or a tag that no machine has is an error', async () => {
  await assert.rejects(
    lineOf(({ buyer }) => !buyer[0].matches('payed')),
    /"safe" asks for the state "payed", which the machine of buyer does not have. Did you mean "paid"\?/,
  )
  await assert.rejects(
    lineOf(({ buyer }) => !buyer[0].hasTag('paid')),
    /asks for the tag "paid"/,
  )
  const when = ({ buyer }: AnyView) => buyer[0].matches('ready')
  const line = lineOf(({ buyer }) => buyer[0].up, { inputs: { buyer: [{ ...pay[0], when }] } })
  await assert.rejects(line, /a `when` asks for the state "ready"/)
})

test('a method of another object that is called `matches` asks for no state', async () => {
  const pattern = { matches: (text: string) => text.length > 0 }
  assert.match(await lineOf(({ buyer }) => buyer[0].up && pattern.matches('anything')), /^✓/)
})

const jobOf = ([till]: AnyView[string]) => (till as never as { children: { job: AnyView[string][0] } }).children.job

longTest('nested states, those of children and those of other roles are known by their paths', async () => {
  const child = createMachine({ initial: 'busy', states: { busy: {}, stuck: { tags: 'bad' } } })
  const nested = createMachine({
    invoke: { id: 'job', src: child },
    initial: 'open',
    states: { open: { initial: 'empty', states: { empty: {}, full: {} } } },
  })
  const nodes = { buyer: { machine }, till: { machine: nested } }
  const isOut = (node: AnyView[string][0]) => node.matches('open.full') || node.matches({ open: 'full' })
  const right = ({ buyer, till }: AnyView) =>
    ![...buyer, ...till].some(isOut) && !jobOf(till).matches('stuck') && !jobOf(till).hasTag('bad')
  assert.match(await lineOf(right, { nodes }), /^✓ “safe” holds · Shop · 3 states$/)
  await assert.rejects(
    lineOf(({ till }) => !till[0].matches('paid'), { nodes }),
    /the state "paid"/,
  )
  await assert.rejects(
    lineOf(({ till }) => !till[0].matches('full'), { nodes }),
    /Did you mean "open.full"\?/,
  )
  await assert.rejects(
    lineOf(({ till }) => !jobOf(till).matches('hung'), { nodes }),
    /the state "hung"/,
  )
})

test('the error names the property that has the slip, even if a helper has it', async () => {
  const isAnyPaid = ({ buyer }: AnyView) =>
    // biome-ignore lint/suspicious/useIterableCallbackReturn: the slip
    buyer.some((node) => {
      node.matches('paid')
    })
  const properties = ({ always }: Kinds) => ({
    right: always(({ buyer }: AnyView) => buyer[0].up),
    safe: always((state: AnyView) => !isAnyPaid(state)),
  })
  await assert.rejects(linesOf({ properties }), /"safe" gives `some` a callback that returns nothing/)
})

test('an implication without a case, and a history without results, get no tick', async () => {
  const implication = ({ always }: Kinds) => ({
    safe: always(
      ({ buyer }: AnyView) => !buyer[0].up,
      ({ buyer }: AnyView) => buyer[0].up,
    ),
  })
  assert.deepEqual(await linesOf({ properties: implication }), [`${vacuous}a condition was never true`])
  const history = ({ linearizable }: Kinds) => ({ safe: linearizable(register(0)) })
  assert.deepEqual(await linesOf({ properties: history }), [`${vacuous}no operation has a result`])
})

test('a property that JavaScript would drop is refused', () => {
  const declare = (properties: (kinds: Kinds) => object) =>
    protocol({ name: 'Shop', nodes: { buyer: { machine } }, properties } as never)
  const [p, q] = [() => true, () => false]
  assert.throws(() => declare(({ always }) => ({ both: always(q) && always(p) })), /joined with &&/)
  assert.throws(
    () => declare((kinds) => ({ 'one of': kinds.always(() => p()) || kinds.reachable(q) })),
    /joined with \|\|/,
  )
  assert.throws(
    () => declare(({ always }) => ({ all: Reflect.apply(always, undefined, [p, p, q]) })),
    /would ignore its last function/,
  )
  assert.throws(
    () => declare(({ noDeadlock }) => ({ live: Reflect.apply(noDeadlock, undefined, [q]) })),
    /would ignore its last function/,
  )
  const step = (_: number) => true
  const given = (): object | undefined => undefined
  declare(({ always }) => ({
    // both: always(q) && always(p),
    own: always(() => step(1) && step(2)),
    default: given() || always(p),
  }))
})

test('an error that only a property outside `only` would show is named', async () => {
  const failing = createMachine({ on: { pay: { actions: assign(({ context }) => ({ sum: context.bill.sum })) } } })
  const shop = protocol({
    name: 'Shop',
    nodes: { buyer: { machine: failing } },
    inputs: { buyer: pay },
    properties: ({ always, noUnhandledError }) => ({
      up: always(({ buyer }) => buyer[0].up),
      errors: noUnhandledError(),
    }),
  })
  assert.deepEqual((await check(shop, { only: ['up'] })).properties.up.untested, [
    { kind: 'hiddenError', role: 'buyer' },
  ])
  assert.equal((await check(shop, { only: ['up', 'errors'] })).properties.up.untested, undefined)
})

test('callbacks without an effect, and keys that no context has, are named', async () => {
  const inList = await lineOf(({ buyer }) => buyer.every(() => buyer.filter((node) => !node.up)))
  assert.equal(inList, `${vacuous}the callback of “every” has no effect`)
  const inLoop = await lineOf(({ buyer }) => {
    // biome-ignore lint/suspicious/useIterableCallbackReturn: the slip
    buyer.forEach((node) => {
      if (node.matches('paid')) return false
    })
    return true
  })
  assert.equal(inLoop, `${vacuous}the callback of “forEach” has no effect`)
  assert.match(await lineOf(({ buyer }) => buyer[0].context.debt !== 1), /^\? .* · no context has “debt”$/)
})

test('a state that no property can see, and a goal that is true from the start, get no tick', async () => {
  const hasty = createMachine({
    initial: 'idle',
    states: { idle: { on: { pay: 'paying' } }, paying: { always: 'paid' }, paid: {}, lost: {} },
  })
  const nodes = { buyer: { machine: hasty } }
  assert.equal(
    await lineOf(({ buyer }) => !buyer[0].matches('paying'), { nodes }),
    `${vacuous}“paying” is always left at once`,
  )
  assert.match(await lineOf(({ buyer }) => !buyer[0].matches('lost'), { nodes }), /^✓ .* states$/)
  const properties = ({ eventually }: Kinds) => ({ safe: eventually(({ buyer }) => !buyer[0].matches('paying')) })
  assert.deepEqual(await linesOf({ properties }), [`${vacuous}true from the start`])
})

test('a frontier says what its largest check has not tested', async () => {
  const shop = protocol({
    name: 'Shop',
    nodes: { buyer: { machine } },
    inputs: { buyer: pay },
    properties: ({ always }) => ({ safe: always(({ buyer }) => !Object(buyer[0].context).isLate) }),
  })
  const { properties, asExpected } = await frontier(shop, { upTo: { crash: 1 } })
  assert.equal(properties.safe.text, 'Holds with up to 1 crash. But: no context has “isLate”.')
  assert.ok(!asExpected)
})

test('a key that never changes takes the tick, unless the property demands just that', async () => {
  const counting = (step: number) => ({
    buyer: {
      machine: createMachine({
        context: { paid: 0 },
        on: { pay: { actions: assign({ paid: ({ context }) => context.paid + step }) } },
      }),
    },
  })
  const isOnce = ({ buyer }: AnyView) => buyer[0].context.paid <= 1
  assert.match(await lineOf(({ buyer }) => buyer[0].context.paid === 0, { nodes: counting(0) }), /^✓ .* states$/)
  assert.match(await lineOf(isOnce, { nodes: counting(0) }), /^\? .* · “paid” never changes$/)
  assert.match(await lineOf(isOnce, { nodes: counting(1) }), /^✓ .* states$/)
})

test('a child or a key of its context that never exists is named', async () => {
  const parent = invoking({ src: createMachine({ context: { runs: 0 } }) })
  type View = { buyer: { children: Record<string, { context: Record<string, number> } | undefined> }[] }
  const lineFor = (predicate: (state: View) => boolean) => lineOf(predicate as never, parent)
  assert.match(await lineFor(({ buyer }) => !buyer[0].children.task), /· there is no field “task”$/)
  assert.match(await lineFor(({ buyer }) => !buyer[0].children.job?.context.count), /· no context has “count”$/)
  assert.doesNotMatch(await lineFor(({ buyer }) => !buyer[0].children.job?.context.runs), /never|no context/)
})

longTest('a key inside a key of a context is named if no state has it', async () => {
  const noting = (key: string) => {
    const actions = assign({ values: { [key]: 1 } })
    return {
      nodes: { buyer: { machine: createMachine({ context: { values: {}, last: null }, on: { pay: { actions } } }) } },
    }
  }
  const isOnce = ({ buyer }: AnyView) => buyer[0].context.values.paid !== 2 && !buyer[0].context.last?.sum
  assert.match(await lineOf(isOnce, noting('shop:paid')), /^\? .* · no context has “values.paid”$/)
  assert.match(await lineOf(isOnce, noting('paid')), /^✓ .* states$/)
})

longTest('a property may use Zod, whose lazy members are not read', async () => {
  const paying = createMachine({
    context: { bill: { sum: 0 } },
    on: { pay: { actions: assign({ bill: { sum: 1 } }) } },
  })
  const isValid = ({ buyer }: AnyView) => z.object({ sum: z.number().max(1) }).safeParse(buyer[0].context.bill).success
  assert.match(await lineOf(isValid, { nodes: { buyer: { machine: paying } } }), /^✓/)
  assert.equal(z.number().max(1).maxValue, 1)
})
