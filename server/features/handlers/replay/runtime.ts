/** The engine's side of `fromAsync` and `service`. See docs/internals/async.md. */

import { runtimeOfEngine } from '../../../../protocols/model/actions/action.js'
import { heedingRefusals } from '../../../../protocols/model/refusal.js'
import type { AsyncRuntime, Settlement, UserCode } from '../../../../protocols/model/roles/asyncRuntime.js'
import { itemsIn } from '../../../engine/code/items.js'
import { positionIn, stackAt } from '../../../engine/code/scripts.js'
import { requireTasks } from '../../../engine/confinement/effects/microtasks.js'
import { clockReads, hasClock, nodeClock } from '../../../engine/confinement/values/nodeClock.js'
import { sourcesOfNode } from '../../../engine/confinement/values/running.js'
import { advance } from './advance.js'
import { isCallback } from './callSites.js'
import { noteColumns } from './columns.js'
import { copy, copyState, equalsStored, isMistake } from './data.js'
import { currentExecution, isReplaying } from './host.js'
import { missingMember } from './knownMembers.js'
import { atOnce, inspectState, isInMethod } from './serviceState.js'
import { watching } from './watchedCode.js'

function attempt(code: UserCode, method: () => unknown): Settlement {
  const work = () => heedingRefusals(() => atOnce(code, method))
  try {
    return { value: copy(watching(code, (watched) => (watched ? watched.run(work) : work()))) }
  } catch (error) {
    if (isMistake(error)) throw error
    return { error: copy(error) }
  }
}

let callsOutsideModels = 0

const runtime: AsyncRuntime = {
  enable: requireTasks,
  advance: (handler, recording, node, state) => advance(handler, recording, node, runtime.time(), state),
  attempt,
  clockReads,
  time() {
    const sources = sourcesOfNode()
    if (sources && hasClock()) return 'clocks'
    return sources?.options.isTimed ? 'timers' : 'none'
  },
  isInUserCode: () => isReplaying() || isInMethod(),
  execution: currentExecution,
  inspectState,
  missingMember,
  isCallback,
  blame: (error, culprit) => Object.assign(error, { stack: error + stackAt(positionIn(culprit)) }),
  copy,
  copyState,
  unordered: (set) => [...itemsIn(set)] as never,
  equalsStored,
  assume: (approximation) => sourcesOfNode()?.substitutions.note(approximation),
  noteColumns(use) {
    const sources = sourcesOfNode()
    if (sources) noteColumns(sources.substitutions, use, isReplaying())
  },
  takeCallNumber: () => sourcesOfNode()?.names.takeCallNumber() ?? ++callsOutsideModels,
  survivesCrash: (key) => sourcesOfNode()?.options.survivingKeys?.includes(key) ?? false,
  connected: () => sourcesOfNode()?.options.connected ?? [],
  keepsAnsweredNumbers: () => sourcesOfNode()?.options.keepsAnsweredNumbers ?? false,
}

for (const owner of [globalThis, nodeClock]) Object.assign(owner, { [runtimeOfEngine]: runtime })
