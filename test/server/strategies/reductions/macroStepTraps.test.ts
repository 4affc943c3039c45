/** A trap for each condition of macro steps. */
import assert from 'node:assert/strict'
import { assign } from 'xstate'
import { reply } from '../../../../protocols/model/index.js'
import { inTask, pure } from '../../../../server/engine/confinement/index.js'
import { test } from '../../../effort.js'
import { inMacroSteps } from '../../engine/search/trapSearches.js'
import {
  emits,
  fifo,
  later,
  never,
  noStep,
  oneOf,
  type Seen,
  sending,
  setX,
  tell,
  testTrapsEverywhere,
  to,
  type View,
  watching,
  xIs,
} from '../../engine/search/traps.js'
import { compareMacroSteps } from './macroSearches.js'
import { traps } from './macroTraps.js'

/** A state that takes more steps than a walk has, so the first round knows nothing of what follows. */
const afterTheWalks = (target: string) => ({
  after: {
    10: [
      { guard: ({ context }: Seen) => context.y === 55, target },
      { target: 's0', reenter: true, actions: assign({ y: ({ context }) => context.y + 1 }) },
    ],
  },
})

/** The step of `p` to `s1` sends a message that matters, so it is not lazy, and an eager step may follow it. */
const asking = later('s1', tell('q1', 'c'))
const listening = { s0: { on: { c: 'end' } } }
const answering = (...types: string[]) => ({ on: { c: { actions: types.map((type) => reply({ type })) } } })
const flickering = { s0: later('s1', setX(1)), s1: later('end', setX(0)) }
const sendingAfterRestart = {
  s0: { always: [{ guard: xIs(0), ...to('end', setX(1), tell('p1', 'a')) }, to('end', tell('p1', 'b'))] },
}
const hasCrashed = (node: Seen) => !node.matches('s1') && node.context.x === 1

testTrapsEverywhere(
  { 'macro steps': inMacroSteps() },
  {
    'a message is revived by a local state that the walks have not met': {
      p: { s0: afterTheWalks('s1'), s1: { on: { a: 'bad' } } },
      q: sending('p1', 'a'),
    },
    'a message is revived while a crash is left': {
      p: { s0: afterTheWalks('s1'), s1: { on: { a: 'bad' } } },
      q: sending('p1', 'a'),
      r: { s0: {} },
      model: { faults: { crash: { max: 'unbounded', nodes: ['r'] } } },
    },
    'a message is not dead if its receiver heeds it after a crash': {
      p: { s0: { ...later('end', setX(1)), on: { a: { guard: xIs(1), target: 'bad' } } } },
      q: sending('p1', 'a'),
      model: { faults: { crash: { max: 1, nodes: ['p'] } } },
    },
    'a message is not dead if it only gets a reply': {
      p: { s0: asking, s1: { on: { a: 'bad' } } },
      q: { s0: answering('a') },
    },
    'a message is not dead if it only makes its receiver emit': {
      p: { s0: asking, s1: {} },
      q: { s0: { on: { c: { actions: emits('e') } } } },
      property: watching({ s0: { on: { e: 'bad' } } }),
    },
    'under fifo, a loss makes way for the next message': {
      p: { s0: { on: { a: 'end', b: 'bad' } } },
      q: sending('p1', 'a', 'b'),
      model: { network: { order: 'fifo', loss: { max: 1 } } },
    },
    'under fifo, the crash of a sender makes way for what it sends after its restart': {
      p: { s0: { on: { a: 'end', b: 'bad' } } },
      q: sendingAfterRestart,
      model: { ...fifo, faults: { crash: { max: 1, nodes: ['q'] } } },
    },
    'under fifo, a partition makes way for the next message': {
      p: { s0: { on: { a: 'end', b: 'bad' } } },
      q: sending('p1', 'a', 'b'),
      model: { ...fifo, faults: { partition: { max: 1 } } },
      mayRefuse: true,
    },

    'a step that changes what a property reads is not lazy': { p: { s0: later('bad') } },
    'a step that emits is not lazy': {
      p: { s0: later('end', emits('e')) },
      property: watching({ s0: { on: { e: 'bad' } } }),
    },
    'a step that sends a live message is not lazy': {
      p: { s0: later('end', tell('q1', 'a')) },
      q: { s0: { on: { a: 'bad' } } },
    },
    'a restart that lets another node crash is not lazy': {
      p: { s0: later('s1', setX(1)), s1: {} },
      q: { s0: later('s1', setX(1)), s1: {} },
      model: { faults: { crash: { max: 2, maxDown: 1 } } },
      property: never(({ p, q }) => [...p, ...q].every(hasCrashed)),
    },
    'macro steps to one slice differ by what they send': {
      p: { s0: oneOf(to('end', tell('q1', 'a')), to('end', tell('q1', 'b')), 'end') },
      q: { s0: { on: { a: 'end', b: 'bad' } } },
    },
    'macro steps to one slice differ by what they emit': {
      p: { s0: oneOf(to('end', emits('e')), to('end', emits('f')), 'end') },
      property: watching({ s0: { on: { f: 'bad' } } }),
    },
    'under fifo, one more message does not cover a slice': {
      p: { s0: asking, s1: { on: { a: 'end', b: 'bad' } } },
      q: { s0: { ...sending('p1', 'a', 'b').s0, on: { c: 'end' } } },
      model: fifo,
    },

    'a step that changes what a property reads is not eager': {
      p: { s0: asking, s1: later('bad'), bad: later('end') },
      q: listening,
    },
    'a node with two messages has no eager step': ['a', 'b'].map((type) => ({
      p: { s0: asking, s1: { on: { a: 'end', b: 'end', [type]: 's2' } }, s2: later('bad') },
      q: { s0: answering('a', 'b') },
    })),
    'a delivery is not eager while its sender may crash': {
      p: { s0: { on: { a: to('s1', tell('q1', 'c')) } }, s1: { on: { a: 'end', d: 'end', b: 'bad' } } },
      q: {
        s0: { always: [{ guard: xIs(0), ...to('s1', tell('p1', 'a'), tell('p1', 'd')) }, to('end', tell('p1', 'b'))] },
        s1: { on: { c: to('end', setX(1)) } },
      },
      model: { ...fifo, faults: { crash: { max: 1, nodes: ['q'] } } },
    },
    'a step is not eager while a reply may come': {
      p: { s0: asking, s1: { ...later('end'), on: { a: 'bad' } } },
      q: { s0: answering('a') },
    },
    'a step is not eager if a reply comes that the walks have not met': {
      p: { s0: asking, s1: { ...later('end'), on: { a: 'bad' } } },
      q: { s0: { ...afterTheWalks('s1'), on: { c: 'end' } }, s1: answering('a') },
    },
    'a message from a third node is no reply': {
      p: { s0: asking, s1: { ...later('end'), on: { a: 'bad' } } },
      q: { s0: { on: { c: to('end', tell('r1', 'd')) } } },
      r: { s0: { on: { d: to('end', tell('p1', 'a')) } } },
    },

    'a property reads more in a state that the walks have not met': {
      p: { s0: afterTheWalks('s1'), s1: {} },
      q: flickering,
      property: never(({ p, q }) => p[0].matches('s1') && q[0].context.x === 1),
    },
    'the condition of an input sees a step': {
      p: { s0: { on: { go: 'bad' } } },
      q: flickering,
      model: { inputs: { p: [{ event: { type: 'go' }, max: 1, when: ({ q }: View) => q[0].context.x === 1 }] } },
    },
    'the bound sees a step': {
      p: { s0: later('bad') },
      q: { s0: later('end') },
      model: { within: ({ p, q }: View) => !(p[0].matches('bad') && q[0].matches('s0')) },
    },
    'a property sees a dead message': {
      p: { s0: later('end', tell('q1', 'a')) },
      q: { s0: {} },
      property: never(({ messages }) => messages.length > 0),
      mayRefuse: true,
    },
    'a property compares whole contexts': {
      p: { s0: { entry: setX(1), ...later('s1', setX(0)) }, s1: later('end', setX(2)) },
      q: { s0: {} },
      property: never(({ p, q }) => p[0].context === q[0].context),
      mayRefuse: true,
    },
    'a step property is violated by a step that changes nothing that it reads': {
      p: { s0: later('end', setX(1)) },
      q: { s0: later('end') },
      property: noStep(({ p }) => p[0].context.x === 1),
      mayRefuse: true,
    },
    'a step property reads the action': {
      p: { s0: later('end') },
      property: noStep((_before, _after, { type }) => type === 'timer'),
      mayRefuse: true,
    },
  },
)

for (const [title, comparison] of Object.entries(traps)) {
  test(title, async () => {
    const outcome = await inTask(() => pure(() => compareMacroSteps(comparison, 1500)))
    assert.match(outcome!, /states|rounds/)
  })
}
