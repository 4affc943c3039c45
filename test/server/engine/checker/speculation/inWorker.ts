import { parentPort } from 'node:worker_threads'
import { check } from '../../../../../server/engine/checker/index.js'
import { oneJob, Trap } from './traps.js'

const trap = new Trap('loops')
const { verdict } = await check(oneJob(trap))
parentPort!.postMessage({ verdict, hasSprung: trap.sprung > 0 })
