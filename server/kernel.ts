/**
 * Entry point of a kernel: the process that a session starts to evaluate one notebook's cells. The kernel's helper
 * threads for simulations start from this file, too.
 */
import { isMainThread } from 'node:worker_threads'
import { patchProcess } from './engine/confinement/index.js'
import { startKernel } from './runtime/execution/kernel/startKernel.js'
import { startThread } from './runtime/execution/kernel/thread.js'

Error.stackTraceLimit = 50
patchProcess()
if (isMainThread) startKernel()
else startThread()
