/**
 * Entry point of a kernel: the process that a session starts to evaluate one notebook's cells. The kernel's helper
 * threads for simulations start from this file, too.
 */
import { isMainThread } from 'node:worker_threads'
import { startKernel } from './execution/kernel/startKernel.js'
import { startThread } from './execution/kernel/thread.js'
import { patchProcess } from './semantics/index.js'

patchProcess()
if (isMainThread) startKernel()
else startThread()
