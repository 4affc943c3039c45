/** Entry of the thread that lays out charts and graphs. */
import { readlinkSync } from 'node:fs'
import os from 'node:os'
import { basename } from 'node:path'
import { parentPort } from 'node:worker_threads'
import { serve } from '../threads/channel.js'
import { unlessThrown } from '../util/errors.js'
import type { LayoutTask } from './chartThread.js'
import { graphLayoutOf } from './graphLayout.js'
import { layoutOf } from './layout.js'

leaveProcessors()

serve<LayoutTask, object>(parentPort!, (task) => ('chart' in task ? layoutOf(task.chart) : graphLayoutOf(task.graph)))

/**
 * Lowers the priority of this thread, so that the editor's threads run first. Only Linux has priorities for threads.
 */
function leaveProcessors(): void {
  if (process.platform !== 'linux') return
  // Without `/proc` the thread keeps its priority.
  const threadId = () => Number(basename(readlinkSync('/proc/thread-self')))
  unlessThrown(() => os.setPriority(threadId(), os.constants.priority.PRIORITY_BELOW_NORMAL))
}
