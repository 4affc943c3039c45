/** Each workload passes a right node, with its default sizes and times. */
import { test } from 'node:test'
import { passes, workloads } from './drivenWorkload.js'

for (const workload of workloads) {
  test(`${workload}: a right node passes`, () => passes(workload, { runs: 5 }))
}
