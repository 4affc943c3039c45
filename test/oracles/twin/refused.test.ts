/**
 * The kit refuses what actors of XState may do and nodes of a protocol may not. The message gives the reason or the
 * remedy.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyStateMachine, assign, createMachine } from 'xstate'
import { modelOf, protocolOf, Stepped } from './ours.js'

const go = { type: 'go' }
const onGo = (action: unknown) => ({ on: { go: { actions: action } } })

const refused: Readonly<Record<string, readonly [config: object, message: RegExp]>> = {
  'a function that a step makes': [onGo(assign({ run: () => () => 1 })), /context\.run is a new function/],
  'a look into another node': [
    onGo(({ system }: { system: { get(id: string): { getSnapshot(): unknown } } }) => system.get('p1').getSnapshot()),
    /can only send messages to each other/,
  ],
}

for (const [name, [config, message]] of Object.entries(refused)) {
  test(`${name} is refused`, () => {
    const machine = createMachine({ id: 'm', ...config }) as AnyStateMachine
    const run = () => {
      const stepped = new Stepped(modelOf(protocolOf(machine, undefined, [])))
      stepped.start()
      stepped.give(go)
    }
    assert.throws(run, message)
  })
}
