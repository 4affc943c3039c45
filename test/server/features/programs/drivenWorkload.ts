import assert from 'node:assert/strict'
import { maelstrom } from '../../../../protocols/library/index.js'
import type { Protocol } from '../../../../protocols/model/index.js'
import { drive } from '../../../../server/features/programs/drive.js'
import { effort } from '../../../effort.js'
import { nodeFor, type Workload } from './plantedMistakes.js'

export const workloads = Object.keys(maelstrom) as Workload[]

/** The long tests use the default sizes and times. */
const nodes = effort<Record<string, { count: number }>>({ n: { count: 2 }, c: { count: 4 } }, {})
const delays = effort<object>({ work: 200, settling: 1, pause: 10 }, {})

/** `stop` and `shrink` save time after a violation. They do not help to find one. */
export const driven = (workload: Workload, mistake: string, options: object = {}) =>
  drive((maelstrom[workload] as unknown as Protocol).with({ nodes }), {
    program: { n: nodeFor(workload, mistake) },
    ...{ delays, stop: true, shrink: 0, ...options },
  } as never)

export async function passes(workload: Workload, options: object): Promise<void> {
  const { properties } = await driven(workload, '', options)
  for (const { judgement, text } of Object.values(properties)) assert.equal(judgement, 'not violated', text)
}
