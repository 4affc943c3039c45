/** Checks that stop after some states, and go on from their checkpoint. */

import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { ForgottenOrders, restartFor } from '../../../../server/engine/confinement/index.js'
import type { CheckOptions } from '../../../../server/engine/search/options.js'
import { SearchRunner } from '../../../../server/engine/search/runner.js'
import { Stopwatch } from '../../../../server/engine/search/stopwatch.js'
import type { Lossy } from '../../../../server/engine/semantics/index.js'
import { extensions } from '../../../../server/strategies/extensions.js'
import { checked, limits, unlessRefused } from './law.js'

/**
 * Saves the search of one protocol after more than `states` states, and checks another one with that checkpoint.
 *
 * @returns `undefined` if either is refused, or if the first search ends earlier
 */
export async function resumed(
  first: Protocol,
  states: number,
  second: () => Protocol,
  options: CheckOptions = {},
): Promise<CheckReport | undefined> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-notebook-laws-'))
  const checkpoint = { file: path.join(folder, 'search'), every: 60 }
  try {
    const isSaved = await unlessRefused(() => saved(first, states, { ...limits, ...options, checkpoint }))
    return isSaved ? await checked(second(), { ...options, checkpoint }) : undefined
  } finally {
    fs.rmSync(folder, { recursive: true })
  }
}

/** The options of `check` stop a search only by the clock, which no small search waits for. */
export async function saved(protocol: Protocol, above: number, options: CheckOptions): Promise<boolean> {
  const forgotten = new ForgottenOrders(nodesOf(protocol).map(({ id }) => id))
  // A check begins without the losses that no property can tell from delays, and resumes only such a search.
  const first: Lossy = { hidesMessages: true, ...protocol }
  let runner: SearchRunner | undefined
  try {
    runner = await SearchRunner.begin(extensions, first, options, forgotten, false, new Stopwatch())
    if ((await runner.run(above)) === 'paused') {
      await runner.supersede()
      return true
    }
    // Only a breadth-first search pauses. Another one is saved when it is complete.
    if (!options.order || runner.search.stopped) return false
    await runner.save()
    return true
  } catch (error) {
    if (restartFor(error, 'order', 'dates', 'savesTooLittle')) return false
    throw error
  } finally {
    runner?.close()
  }
}
