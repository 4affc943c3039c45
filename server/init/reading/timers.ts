/** Tells whether the order of a machine's timers may matter. */
import { argumentOf, type Value } from '../../language/machines/reading/follow.js'
import type { MachineAnalysis } from './analysis.js'
import type { Code } from './code.js'

/** True if several timers may be pending at once. Call it after the child machines have been analysed. */
export function hasRivalTimers({ code, machines, syntax }: MachineAnalysis): boolean {
  const [own, ...children] = machines.map(({ config }) => maxPending(code, config))
  // A delayed event outlives its state, and a child may have siblings.
  return own > 1 || children.some((count) => count > 0) || syntax.some((call) => isDelayedSend(code, call))
}

/** How many timers of `after` a state and those inside it can have at once. */
function maxPending(code: Code, state: Value | undefined): number {
  const fields = code.entries(state)
  let computedKeys = 0
  const { size } = code.entries(fields.get('after'), () => computedKeys++)
  const inner = [...code.entries(fields.get('states')).values()].map((each) => maxPending(code, each))
  const isParallel = code.text(fields.get('type')) === 'parallel'
  return size + computedKeys + (isParallel ? inner.reduce((sum, count) => sum + count, 0) : Math.max(0, ...inner))
}

function isDelayedSend(code: Code, call: Value): boolean {
  const name = code.callee(call) ?? ''
  if (!/^(raise|sendTo|sendParent)$/.test(name)) return false
  return code.field(argumentOf(call, name === 'sendTo' ? 2 : 1), 'delay') !== undefined
}
