/** Determines whether the order of a machine's timers, or the time on its clock, may matter. */
import ts from 'typescript'
import { greatestCommonDivisor } from '../../../common/util/divisors.js'
import { argumentOf, type Value } from '../../../runtime/language/machines/reading/follow.js'
import type { Clock, Guard } from '../draft.js'
import { dependsOnTime } from '../timingText.js'
import type { PausingActor } from './actors.js'
import type { MachineAnalysis } from './analysis.js'
import type { Code } from './code.js'
import { isComparedWithNow, isPartOfDelay } from './delays.js'

/** True if several timers may be pending at once. Call it after the child machines have been analysed. */
export function hasRivalTimers({ code, machines, syntax }: MachineAnalysis, pausing: readonly PausingActor[]): boolean {
  const pauses = new Set(pausing.flatMap(({ invokes }) => invokes.map(({ node }) => node)))
  const [own, ...children] = machines.map(({ config }) => maxPending(code, config, pauses))
  // A delayed event and a spawned actor outlive their state, and a child may have siblings.
  return (
    own > 1 ||
    children.some((count) => count > 0) ||
    pausing.some(({ pause, isSpawned }) => isSpawned || pause.hasRivals) ||
    syntax.some((call) => isDelayedSend(code, call))
  )
}

/** How many timers a state and those inside it can have at once: those of `after`, and the invoked `pauses`. */
function maxPending(code: Code, state: Value | undefined, pauses: ReadonlySet<ts.Node>): number {
  const fields = code.entries(state)
  let computedKeys = 0
  const { size } = code.entries(fields.get('after'), () => computedKeys++)
  const own = size + computedKeys + code.items(fields.get('invoke')).filter(({ node }) => pauses.has(node)).length
  const inner = [...code.entries(fields.get('states')).values()].map((each) => maxPending(code, each, pauses))
  const isParallel = code.text(fields.get('type')) === 'parallel'
  return own + (isParallel ? inner.reduce((sum, count) => sum + count, 0) : Math.max(0, ...inner))
}

function isDelayedSend(code: Code, call: Value): boolean {
  const name = code.callee(call) ?? ''
  if (!/^(raise|sendTo|sendParent)$/.test(name)) return false
  return code.field(argumentOf(call, name === 'sendTo' ? 2 : 1), 'delay') !== undefined
}

/** Smaller constants are rarely durations, and larger ones are dates. */
const durations = { min: 50, max: 1e11 }

/** The clock of a machine whose guards or delays depend on how much time has passed. */
export function clockOf({ code, clues, syntax }: MachineAnalysis, guards: readonly Guard[]): Clock | undefined {
  const compared = syntax.filter((value) => ts.isExpression(value.node) && isComparedWithNow(code, value))
  if (!compared.some(({ node }) => isPartOfDelay(node) || guards.some(dependsOnTime))) return undefined
  const isWhole = ({ node, frame }: Value) => Number.isNaN(code.number({ node: node.parent, frame }))
  const constants = syntax.flatMap((value) => (ts.isExpression(value.node) && isWhole(value) ? code.number(value) : []))
  const ages = constants.filter((each) => Number.isInteger(each) && each >= durations.min && each < durations.max)
  const tick = [...ages, ...clues.delays.values()].filter(Number.isInteger).reduce(greatestCommonDivisor, 0) || 1000
  return { tick, horizon: Math.max(tick, ...ages, ...clues.delays.values()) + 2 * tick }
}
