/** What a violation needs, and what never occurs. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { test } from '../../../effort.js'
import type { AnyView } from '../../../oracles/reference/view.js'
import { type Kinds, lineOf, linesOf, pay, vacuous } from './shop.js'

/** Each buyer pays once, but never gets the goods. */
const waiting = (guard: (given: never) => boolean = () => false) => {
  const machine = createMachine({
    context: { paid: 0, goods: [] as string[] },
    initial: 'idle',
    states: {
      idle: { on: { pay: { target: 'paying', actions: assign({ paid: 1 }) } } },
      paying: { after: { 10: { guard: guard as never, target: 'served', actions: assign({ goods: ['pen'] }) } } },
      served: {},
    },
  })
  return { nodes: { buyer: { machine, count: 2 } }, inputs: { buyer: [{ ...pay[0], max: 2 }] } }
}

const isOneServed = ({ buyer }: AnyView) => buyer.filter((node) => node.matches('served')).length <= 1
const isNobodyServed = ({ buyer }: AnyView) => !buyer.some((node) => node.matches('served'))

test('a state that a violation needs takes the tick if it is never entered', async () => {
  assert.equal(await lineOf(isOneServed, waiting()), `${vacuous}“served” is never entered`)
})

test('a state that a property forbids, or only allows, need not be entered', async () => {
  const properties = ({ always }: Kinds) => ({
    one: always(isOneServed),
    none: always(isNobodyServed),
    known: always(({ buyer }) => buyer.every((node) => node.matches('served') || node.context.paid <= 1)),
  })
  for (const line of await linesOf({ ...waiting(), properties })) assert.match(line, /^✓ .* states$/)
})

test('a key that is never filled takes the tick, although another one changes', async () => {
  const isPaidFor = ({ buyer }: AnyView) => buyer.every(({ context }) => context.goods.length <= context.paid)
  assert.equal(await lineOf(isPaidFor, waiting()), `${vacuous}“goods” never changes`)
})

test('a guard that compares a key that nothing provides takes the tick', async () => {
  const misspelt = waiting(({ context }: { context: { amount: number } }) => context.amount > 0)
  assert.equal(await lineOf(isNobodyServed, misspelt), `${vacuous}no context has “amount”`)
  const optional = waiting(({ context }: { context: { isExpress?: true } }) => context.isExpress === true)
  assert.match(await lineOf(isNobodyServed, optional), /^✓ .* states$/)
})

test('a guard that no run asks, or that tests whether a field exists, leaves the check mark', async () => {
  const withGuard = (type: string, guard: (given: { event: { sum?: number } }) => boolean) => {
    const machine = createMachine({ on: { pay: {}, [type]: { guard, actions: [] } } } as never)
    return lineOf(({ buyer }) => buyer[0].up, { nodes: { buyer: { machine } } })
  }
  assert.equal(
    await withGuard('pay', ({ event }) => event.sum! > 0),
    `${vacuous}there is no field “event.sum” · a guard always refuses the input “pay”`,
  )
  assert.match(await withGuard('refund', ({ event }) => event.sum! > 0), /^✓/)
  assert.match(await withGuard('pay', ({ event }) => event.sum !== undefined && event.sum > 0), /^✓/)
})

test('a property of two groups is tested if one of them does something', async () => {
  const view = (backup: string | null) => ({ primary: 'first', backup })
  const nodesWith = (backup: string | null) => {
    const context = { turn: 1, views: { a: view(null), b: view(null) } }
    const actions = assign({ turn: 2, views: { a: view(backup), b: view(null) } })
    return { nodes: { buyer: { machine: createMachine({ context, on: { pay: { actions } } } as never) } } }
  }
  const isSound = ({ buyer: [{ context }] }: AnyView) =>
    context.turn > 0 && [context.views.a, context.views.b].every(({ backup, primary }) => backup !== primary)
  assert.match(await lineOf(isSound, nodesWith('second')), /^✓/)
  assert.match(await lineOf(isSound, nodesWith(null)), /^\? .* “views.a.backup” never changes/)
})
