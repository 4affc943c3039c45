/** Wrong arguments of the functions beside `check` and `simulate`. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { empirical, protocol } from '../../../../protocols/model/index.js'
import { frontier } from '../../../../server/features/frontier/frontier.js'
import { conforms } from '../../../../server/features/logs/conforms.js'
import { explore } from '../../../../server/tools/explorer/explore.js'
import { replay } from '../../../../server/tools/replay/replayRun.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { sweep } from '../../../../server/tools/simulator/sweep.js'

const lamp = protocol({
  name: 'lamp',
  nodes: { lamp: { machine: createMachine({ initial: 'off', states: { off: { on: { press: 'on' } }, on: {} } }) } },
  inputs: { lamp: [{ event: { type: 'press' }, max: 1 }] },
})

/** The script without its types, to call it with wrong arguments. */
type Careless = Record<
  string,
  (...args: readonly unknown[]) => Record<string, (...args: readonly unknown[]) => unknown>
>
const timeline = (write: (script: Careless) => unknown) => () =>
  simulate(lamp, { duration: 10, timeline: ((script: Careless) => [write(script)]) as never })

const faults: readonly (readonly [() => unknown, string])[] = [
  [
    () => frontier(lamp, { upTo: { crashes: 1 } as never }),
    'The frontier of "lamp": upTo.crashes is unknown; did you mean crash?',
  ],
  [
    () => frontier(lamp, { upTo: { inputs: { lamp: { pres: 1 } } } as never }),
    'The frontier of "lamp": upTo.inputs.lamp.pres is not an input of the protocol; did you mean press?',
  ],
  [
    () => replay(lamp, [{ input: 'press', att: 'lamp1' } as never]),
    'replay: steps[0].att is unknown; did you mean at?',
  ],
  [() => conforms(lamp, [], { hiden: [] } as never), 'conforms: hiden is unknown; did you mean hidden?'],
  [() => explore(lamp, { reech: () => true } as never), 'explore: reech is unknown; did you mean reach?'],
  [
    () => sweep(lamp, { paramter: 'x', values: [1] } as never),
    'The sweep of "lamp": paramter is unknown; did you mean parameter?',
  ],
  [
    timeline(({ every }) => every!(5, { form: 1 }).heal!()),
    'every(period, range): form is unknown; did you mean from?',
  ],
  [timeline(({ at }) => at!(-5).heal!()), 'at(time): time is -5; it must be 0 or more milliseconds.'],
  [timeline(({ at }) => at!(5).slow!('lamp1', 0)), 'slow(who, factor, options): factor is 0; it must be more than 0.'],
  [async () => empirical([1], { interpolat: true } as never), 'empirical(values, options): interpolat is unknown;'],
]

for (const [call, message] of faults) {
  test(message, () =>
    assert.rejects(
      async () => call(),
      ({ name, message: said }: Error) => {
        assert.equal(name, 'ProtocolError')
        assert.ok(said.startsWith(message), said)
        return true
      },
    ),
  )
}

test('what a log tells beside a step is left alone', async () => {
  const entry = { at: 'lamp1', state: 'on', time: 5 } as const
  assert.equal((await conforms(lamp, [entry])).verdict, 'holds')
})
