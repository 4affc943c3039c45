/** Each workload passes a right node, in short, busy runs. */
import { test } from 'node:test'
import { passes, workloads } from './drivenWorkload.js'

for (const workload of workloads) {
  test(`${workload}: a right node passes on 10 seeds`, () =>
    passes(workload, { runs: 10, delays: { work: 500, pause: 10 } }))
}
