/** The workers of a check in this process, with a store in a folder. Only the queue between them is left out. */

import assert from 'node:assert/strict'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { type CheckOptions, checkWith } from '../../../../server/engine/checker/index.js'
import { Random } from '../../../../server/engine/search/index.js'
import { searchOn } from '../../../../server/features/cluster/checks/clusterCheck.js'
import { serveLevels } from '../../../../server/features/cluster/checks/partitionWorker.js'
import type { Cluster, Store, Task } from '../../../../server/features/cluster/checks/tasks.js'
import { openStore } from '../../../../server/features/cluster/workers/store.js'

interface Conduct {
  /** Seed by which tasks go to any of two workers, are done twice, or by nobody. Default: none of that happens. */
  readonly chaos?: number
  /** Called before each task. */
  readonly before?: (task: Task) => void
  /** Makes the store that the machines see of the one in the folder. Default: they see that one. */
  readonly through?: (store: Store) => Store
}

export class NearMachines {
  readonly folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))

  /** Paths of all files in the store. */
  get files(): string[] {
    const entries = readdirSync(this.folder, { recursive: true, withFileTypes: true })
    return entries.flatMap((entry) => (entry.isFile() ? [join(entry.parentPath, entry.name)] : []))
  }

  async check(
    protocol: object,
    options: CheckOptions,
    { chaos, before, through = (store) => store }: Conduct = {},
  ): Promise<CheckReport> {
    const store = through(await openStore(this.folder, this.folder))
    const workers = new Map<string, ReturnType<typeof serveLevels>>()
    const randoms = new Map<number, Random>()
    const underWay: Promise<unknown>[] = []
    const performOn = <T extends Task>(worker: number, task: T) => {
      const key = `${worker} ${task.partition}`
      if (!workers.has(key)) workers.set(key, serveLevels(protocol as Protocol, options, store))
      const result = workers.get(key)!(structuredClone(task), () => {})
      underWay.push(result)
      return result
    }
    const cluster: Cluster = {
      ...{ store, workers: 2, threads: async () => 2 },
      close: async () => void (await Promise.allSettled(underWay)),
      async perform(task) {
        before?.(task)
        if (chaos === undefined) return performOn(0, task)
        const random = randoms.get(task.partition) ?? new Random(chaos + task.partition)
        randoms.set(task.partition, random)
        while (random.below(6) === 0) await performOn(random.below(2), task)
        return random.below(8) === 0 ? undefined : performOn(random.below(2), task)
      },
    }
    return checkWith({ cluster: async () => searchOn(cluster) }, protocol as Protocol, { cluster: true, ...options })
  }

  remove(): void {
    rmSync(this.folder, { recursive: true })
  }
}

/** What a report says of the protocol, without what depends on the machines or needs all states in one place. */
export function resultOf({ statistics, large: _, estimate: __, growing: ___, limits, ...report }: CheckReport) {
  const { distinct, generated, depth, outside, complete, wholeLevels } = statistics
  const result = { ...report, distinct, generated, depth, outside, complete, wholeLevels }
  // How far the last level has come depends on the order of its states.
  const isCut = wholeLevels || limits.some(({ limit }) => limit === 'depth')
  return {
    ...result,
    // Of several lines that read an order, each partition may meet another one first.
    assumptions: report.assumptions.map((text) => text.replace(/(?<=reads this order) \(.*/, '')),
    assumed: report.assumed?.map((each) => (each.kind === 'ordersKept' ? { kind: each.kind } : each)),
    limits: limits.map(({ limit, value, cut }) => ({ limit, value, cut })),
    // Only a single machine sees all results of guards.
    vacuity: { ...report.vacuity, neverFalse: undefined },
    ...(isCut && { vacuity: undefined, exercised: undefined }),
  }
}

/** @throws AssertionError if two reports differ in more than {@link resultOf} leaves out */
export function assertSame(together: CheckReport, alone: CheckReport): void {
  assert.deepEqual(resultOf(together), resultOf(alone))
}
