import type { Protocol } from '../../../../protocols/model/index.js'
import type { Handler } from '../../../common/threads/channel.js'
import type { CheckReport } from '../../../common/wire/report.js'
import { type CheckOptions, check } from '../../../engine/checker/check.js'
import type { HuntTask } from './together.js'

/** Hunts for another thread. If that cancels the hunt, the report keeps what was found. */
export function serveHunter(protocol: Protocol, options: CheckOptions): Handler<HuntTask, CheckReport> {
  // The first thread reports the progress.
  const { progress: _, ...own } = options
  return (task, { signal }) => check(protocol, { ...own, ...task, threads: 1, signal })
}
