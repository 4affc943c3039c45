/** A step that is reused for another context is the step that the machine takes on a copy of that context. */
import assert from 'node:assert/strict'
import { inspect } from 'node:util'
import { createMachine, enqueueActions } from 'xstate'
import { choose, toss } from '../../../protocols/model/index.js'
import { toJson } from '../../../server/common/util/json.js'
import { asOneCheck } from '../../../server/engine/code/perCheck.js'
import { ForgottenOrders, pure, restartFor } from '../../../server/engine/confinement/index.js'
import { Random } from '../../../server/engine/search/random.js'
import { outcomesOf } from '../../../server/engine/semantics/choices/outcomes.js'
import type { Model, Step } from '../../../server/engine/semantics/index.js'
import { effort, scaledTest } from '../../effort.js'
import { Counts, seedsFrom } from '../../seeded.js'
import { Dice } from './case.js'
import { modelOf, protocolOf } from './ours.js'
import { reuseStepsAtOnce } from './stepping.js'

const firstContext = `() => ({
  a: 0, b: 1, bits: [0, 0, 0], peers: [{ n: 0, seen: [] }, { n: 1, seen: [] }], queue: [], table: { x: 0 },
  slot: null, set: new Set(), map: new Map([[0, { n: 0 }]]),
})`

/** All values are small, so that many contexts agree in what a step reads. */
class Statements extends Dice {
  get bit(): string {
    return this.one(['0', '1', 'event.id', 'c.a', 'c.b', 'c.bits[event.id]', 'c.peers[c.a].n'].map((bit) => `(${bit})`))
  }

  get key(): string {
    return this.one(["'x'", "'y'", "'length'", "'toString'", `['x', 'y'][${this.bit}]`])
  }

  get list(): string {
    return this.one(['c.queue', `c.peers[${this.bit}].seen`])
  }

  get condition(): string {
    return this.one([
      `${this.bit} === ${this.bit}`,
      `${this.list}.length > 0`,
      `${this.list}.includes(${this.bit})`,
      `${this.bit} in ${this.list}`,
      `${this.key} in c.table`,
      `c.table[${this.key}] === 1`,
      `Object.hasOwn(c.table, ${this.key})`,
      "Object.keys(c.table)[0] === 'x'",
      'c.peers.some(({ n }) => n === event.id)',
      'c.bits.every(Boolean)',
      'Object.is(c.bits[2], -0)',
      'Array.isArray(c.slot)',
      'c.slot?.[0] === 1',
      'c.slot === c.peers[0]',
      `c.set.has(${this.bit})`,
      '[...c.set][0] === 1',
      'c.map.get(0).n === 1',
      "JSON.stringify(c.peers).includes('[1')",
      `inspect(c.peers[${this.bit}]).includes('n: 1')`,
      'toss()',
    ])
  }

  get change(): string {
    return this.one([
      `c.${this.one(['a', 'b'])} = ${this.bit}`,
      'c.a = 1 - c.a',
      `c.b = choose(0, ${this.bit}, 1)`,
      `c.bits[${this.bit}] = ${this.bit}`,
      'c.bits[2] = -c.bits[2]',
      `c.peers[${this.bit}].n = ${this.bit}`,
      'choose(...c.peers).n = 0',
      `c.peers[${this.bit}] = { n: ${this.bit}, seen: [] }`,
      'c.peers.reverse()',
      'c.peers = [c.peers[1], c.peers[0]]',
      `{ const list = ${this.list}; if (list.length < 2) list.push(${this.bit}) }`,
      `${this.list}[${this.bit}] = ${this.bit}`,
      `${this.list}.shift()`,
      `${this.list}.length = ${this.bit}`,
      `delete ${this.list}[0]`,
      `c.table[${this.key}] = ${this.bit}`,
      `c.table[${this.key}] = undefined`,
      `delete c.table[${this.key}]`,
      `c.slot = ${this.one(['null', '[1]', '{ 0: 1 }', '{ ...c.table }', 'structuredClone(c.peers[0])', 'c.peers[0]'])}`,
      'if (c.slot?.[0] !== undefined) c.slot[0] = 0',
      `c.set.${this.one(['add', 'add', 'delete'])}(${this.bit})`,
      `c.map.get(0).n = ${this.bit}`,
      `enqueue.sendTo(system.get('p1'), { type: 'told', value: ${this.one(['c.peers[1]', 'c.bits', '[c.table]', 'c.a'])} })`,
      `enqueue.emit({ type: 'shown', value: ${this.one(['c.queue', 'c.peers[0].n'])} })`,
      `enqueue.cancel('t'); enqueue.raise({ type: 'due', id: 0, value: ${this.one(['[...c.bits]', 'c.a', 'c.queue'])} }, { delay: 9, id: 't' })`,
      ...(this.is(15) ? ['enqueue.assign({ a: 1 })', 'Object.freeze(c.bits.slice())', 'Object.seal(c.peers[0])'] : []),
    ])
  }

  get transition(): string {
    const statements = this.some(1, 3, () => (this.is(40) ? `if (${this.condition}) { ${this.change} }` : this.change))
    const guard = this.is(50) ? `guard: ({ context: c, event }) => ${this.condition},` : ''
    const target = this.is(20) ? `target: '${this.one(['.one', '.two'])}',` : ''
    return `{ ${guard} ${target} actions: enqueueActions(({ context: c, event, enqueue, system }) => { ${statements.join('; ')} }) }`
  }
}

const types = ['p', 'q', 'r', 's']

/** These events vary the context, whatever else the machine does. */
const varying = {
  flip: "const key = event.id ? 'a' : 'b'; c[key] = 1 - c[key]",
  turn: 'if (c.a) c.peers[event.id].n = 1 - c.peers[event.id].n; else c.bits[event.id] = 1 - c.bits[event.id]',
}
const events = [...types, ...Object.keys(varying)].flatMap((type) => [0, 1].map((id) => ({ type, id })))

function sourceOf(seed: number): string {
  const dice = new Statements(new Random(seed, 'reused steps'))
  const on = [...types, 'due'].map((type) => `${type}: ${dice.transition}`)
  for (const [type, code] of Object.entries(varying))
    on.push(`${type}: { actions: enqueueActions(({ context: c, event }) => { ${code} }) }`)
  return `{ context: ${firstContext}, initial: 'one', states: { one: {}, two: {} }, on: { ${on.join(',\n')} } }`
}

const portraitOf = (step: Step | undefined): unknown =>
  step &&
  outcomesOf(step).map(({ next, sent, observed, silent, handled, timers, transitions, choices = [] }) => ({
    ...{ next, sent, observed, silent, handled, timers, transitions: transitions.length },
    choices: choices.map(({ options, index }) => [options.length, index]),
  }))

const maxStates = 100

/** Visits local states breadth-first, and takes each step in both ways. */
function compareSteps({ localStates }: Model, source: string): void {
  const reached = new Set([localStates.initial(0).next])
  for (const local of reached.values().take(maxStates)) {
    const ofInputs = events.map((_, input) => localStates.onInput(local, input))
    const where = (input: number) =>
      `${source}\n${JSON.stringify([events[input], toJson(localStates.all[local].context)])}`
    const { skipped } = localStates.runs
    for (const [input, step] of ofInputs.entries())
      assert.deepEqual(portraitOf(step), portraitOf(localStates.onEvent(local, events[input])), where(input))
    assert.equal(localStates.runs.skipped, skipped, 'The other way has reused a step, too.')
    const ofTimers = localStates.onTimers(local)
    for (const [timer, step] of ofTimers.entries())
      for (const outcome of outcomesOf(step!)) localStates.repeat(local, { timer }, outcome)
    for (const step of [...ofInputs, ...ofTimers])
      for (const { next } of step ? outcomesOf(step) : []) reached.add(next)
  }
}

const machines = effort(8, 600)

scaledTest(`the reused steps of ${machines} random machines are those that they take on copies`, async (context) => {
  context.after(reuseStepsAtOnce())
  const counts = new Counts({ reused: 500 * machines, 'in any order': machines / 4 })
  const sources = seedsFrom(1, machines).map(sourceOf)
  const given = { enqueueActions, choose, toss, inspect }
  const configs = new Function(...Object.keys(given), `'use strict'; return [${sources}]`)(...Object.values(given))
  await asOneCheck(async () => {
    for (const [at, source] of sources.entries()) {
      const protocol = protocolOf(createMachine(configs[at]), undefined, events)
      const forgotten = new ForgottenOrders()
      forgotten.learn('collections')
      forgotten.learn(['x', 'y'])
      for (const model of [modelOf(protocol), modelOf(protocol, forgotten)]) {
        try {
          pure(() => compareSteps(model, source))
          if (model.values.forgotten) counts.add('in any order')
        } catch (error) {
          if (!restartFor(error, 'order')) throw error
        }
        counts.add('reused', model.localStates.runs.skipped)
      }
    }
  })
  counts.assertEnough()
})
