/**
 * Entry of a kernel, which evaluates the cells of one notebook. A session starts its process. The process starts
 * threads with the same file, so that they help with simulations.
 */
import { isMainThread } from 'node:worker_threads'
import { startKernel } from './execution/kernel/startKernel.js'
import { startThread } from './execution/kernel/thread.js'
import { replaceIds, watchNatives } from './semantics/index.js'

watchNatives()
replaceIds()
if (isMainThread) startKernel()
else startThread()
