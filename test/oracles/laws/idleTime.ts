/** Jumps over idle time are neutral: each is a row of ticks without an alternative, and no verdict changes. */
import assert from 'node:assert/strict'
import type { Protocol } from '../../../protocols/model/index.js'
import { inTask, pure } from '../../../server/engine/confinement/index.js'
import { StateSpace } from '../../../server/engine/properties/index.js'
import { ActionKind, Model, mapSteps } from '../../../server/engine/semantics/index.js'
import { worthJumping } from '../../../server/engine/semantics/timers/idleTime.js'
import { assertReplays } from './counterexamples.js'
import { protocolSpec } from './random/drawProtocols.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { assertNoNewTick, assertSameVerdicts, checked, type Law, limits, unlessRefused } from './support/law.js'

/** Jumps over each stretch of so many ticks, however short the timers are. */
export async function jumpingFrom<T>(stretch: number, work: () => Promise<T>): Promise<T> {
  const usual = { ...worthJumping }
  Object.assign(worthJumping, { stretch, delay: 0 })
  try {
    return await work()
  } finally {
    Object.assign(worthJumping, usual)
  }
}

/** Takes each jump of the first states again, tick by tick. @returns their number */
function countRightJumps(protocol: Protocol): number {
  const space = new StateSpace(new Model(protocol))
  const { ways } = space.model.clock!
  const stepsFrom = (state: number, takesAnyTick: boolean) => {
    space.load(state)
    return mapSteps(space.successors, (action) => ({ ...action, to: space.add(state) }), takesAnyTick)
  }
  let jumps = 0
  for (let state = 0; state < Math.min(space.states.size, limits.states); state++) {
    const jump = stepsFrom(state, true).find(({ kind, a }) => kind === ActionKind.tick && ways.all[a].isJump)
    if (!jump) continue
    let at = state
    for (let passed = 0; passed < ways.all[jump.a].length; passed += ways.tick) {
      const steps = stepsFrom(at, false)
      const kinds = steps.map(({ kind }) => kind)
      assert.deepEqual(kinds, [ActionKind.tick], 'a jump passes an action')
      at = steps[0].to
    }
    assert.equal(at, jump.to, 'a jump ends elsewhere than its ticks')
    jumps++
  }
  return jumps
}

/** Random delays are short, so the tick is, too. */
const timed = (spec: ProtocolSpec): ProtocolSpec =>
  spec.timing.kind === 'asynchronous' ? { ...spec, timing: { kind: 'synchronous', delta: 5, tick: 5 } } : spec

export const idleTime: Law = {
  protocols: protocolSpec,
  async verify({ spec }) {
    const protocol = () => protocolOf(timed(spec))
    const count = () => {
      const declared = protocol()
      return inTask(() => pure(() => countRightJumps(declared)))
    }
    const jumps = await jumpingFrom(2, () => unlessRefused(count))
    if (!jumps) return undefined
    const plain = await jumpingFrom(Number.POSITIVE_INFINITY, () => checked(protocol()))
    return jumpingFrom(2, async () => {
      const report = plain && (await checked(protocol()))
      if (!report) return undefined
      const decided = assertSameVerdicts(plain, report, 'jumps')
      await assertNoNewTick(protocol(), plain, report, 'jumps')
      const traces = Object.values(report.properties).flatMap(({ trace }) => trace ?? [])
      const jumping = traces.filter(({ steps }) => steps.some(({ action }) => 'isJump' in action))
      for (const trace of jumping) await assertReplays(trace, protocol())
      return jumping.length > 0 ? 'a run with a jump' : decided > 0 ? 'verdicts' : 'jumps'
    })
  },
}
