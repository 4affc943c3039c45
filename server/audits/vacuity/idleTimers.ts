/** Timers that fire, and never lead to anything. The retry that could break a property has then never run. */
import type { Untested } from '../../common/report/untested.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { type AnyTransition, stateNodes } from '../../engine/confinement/index.js'
import { type Model, snapshotKey, transitionId } from '../../engine/semantics/index.js'

export function idleTimers({ localStates, values }: Model): Untested[] {
  const keyOf = (local: number) => {
    const { snapshot } = localStates.all[local]
    return snapshot && snapshotKey(snapshot, values).key
  }
  const isIdle = new Map<AnyTransition, boolean>()
  for (const { local, envelope, step } of localStates.origins()) {
    if (envelope !== undefined) continue
    const { transitions, sent, observed, timers, next } = step
    for (const transition of transitions) {
      if (isIdle.get(transition) === false) continue
      const isAlone = transitions.length === 1 && sent.length + observed.length === 0
      // In a state that starts nothing, there is nothing to retry.
      const isQuiet = isAlone && timers.put.length === 0 && isTimer(transition) && startsWork(transition.source)
      // Counting an attempt does not make it.
      isIdle.set(
        transition,
        isQuiet && (skipsEntry(transition) || (hasNoCode(transition) && keyOf(local) === keyOf(next))),
      )
    }
  }
  const found = [...isIdle.keys()]
    .filter((each) => isIdle.get(each) && (skipsEntry(each) || branchesOf(each).every((other) => isIdle.get(other))))
    .map((each) => {
      const { state, on } = transitionId(each)
      return { kind: 'idleTimer', name: `${state} ${on}`.trim(), isRetry: skipsEntry(each) } as const
    })
  return found.sort((a, b) => (a.name < b.name ? -1 : 1))
}

const isTimer = ({ eventType, source }: AnyTransition): boolean =>
  eventType.startsWith('xstate.after.') && !kindOf(source.machine).isGenerated

/** One branch of a timer may well be the one that has nothing to do. */
const branchesOf = ({ source, eventType }: AnyTransition) => source.transitions.get(eventType) ?? []

/** XState adds actions of its own to `entry`, so this reads the configuration. */
const startsWork = ({ config, invoke }: AnyTransition['source']): boolean =>
  invoke.length > 0 || [config.entry ?? []].flat().length > 0

/** True for a transition to its own state that does nothing of what entering the state does. */
const skipsEntry = ({ source, target, reenter }: AnyTransition): boolean =>
  !reenter && target?.length === 1 && target[0] === source && source.type === 'atomic' && startsWork(source)

/** Code may act outside of the model, or rightly find nothing to do. */
function hasNoCode({ source, target = [], reenter, actions }: AnyTransition): boolean {
  const entered = target.flatMap((state) => stateNodes(state)).filter((state) => reenter || state !== source)
  return actions.length === 0 && !entered.some((state) => startsWork(state) || state.config.exit)
}
