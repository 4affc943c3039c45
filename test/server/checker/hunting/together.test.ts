/** Several hunters give one report: what the first one finds, and what all of them have covered. */
import assert from 'node:assert/strict'
import type { Protocol } from '../../../../protocols/model/index.js'
import {
  type CheckOptions,
  checkWith,
  DistantHunter,
  type HunterPool,
  serveHunter,
} from '../../../../server/checker/index.js'
import { longTest, test } from '../../../effort.js'
import { plantedMistakes } from '../../../models/planted/planted.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'
import { replay } from '../../../reference/replay.js'

/** Hunters in this thread, which are asked and answer by messages like those of other threads. */
function poolOf(protocol: Protocol, options: CheckOptions, started: (count: number) => void): HunterPool {
  const hunters: DistantHunter[] = []
  const later = setImmediate
  return {
    most: 32,
    start: (count) => {
      started(count)
      return Array.from({ length: count }, async () => {
        const serve = serveHunter(protocol, options, {
          postMessage: (answer) => later(() => hunter.receive(structuredClone(answer))),
        })
        const hunter = new DistantHunter({ postMessage: (asked) => later(() => serve(structuredClone(asked))) })
        hunters.push(hunter)
        return hunter
      })
    },
    end: () => {
      for (const hunter of hunters) hunter.lost()
    },
  }
}

longTest('hunters that find nothing give one report of all, which is unknown', async () => {
  const protocol = twoPhaseCommit(6) as unknown as Protocol
  const stop = new AbortController()
  const options = { order: 'hunt', threads: 3, seed: 11, signal: stop.signal } as const
  const pool = poolOf(protocol, options, () => setTimeout(() => stop.abort(), 2000))
  const report = await checkWith({ hunters: pool }, protocol, options)
  assert.equal(report.verdict, 'unknown')
  const { hunt } = report.statistics
  assert.equal(hunt?.threads, 3)
  assert.equal(hunt.seed, 11)
  assert.equal(
    hunt.members.reduce((sum, { runs }) => sum + runs, 0),
    hunt.runs,
  )
  assert.match(report.properties.consistent!.text, /in 3 threads/)
})

test('the first violation ends all hunters, and can be followed', async () => {
  const { protocol, property } = plantedMistakes.find(({ name }) => name.startsWith('Paxos'))!
  const options = { order: 'hunt', threads: 2, only: [property], seconds: 600 } as const
  const report = await checkWith({ hunters: poolOf(protocol, options, () => {}) }, protocol, options)
  const { verdict, trace } = report.properties[property]!
  assert.equal(verdict, 'violated')
  replay(protocol, trace!)
  const { foundBy } = report.statistics.hunt!
  assert.ok(foundBy && [1, 2].includes(foundBy.seed))
  assert.deepEqual(report.limits, [])
})
