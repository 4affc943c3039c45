/**
 * A kernel that ends with its last cell first waits for calls such as `setTimeout(() => check(raft))`. Unlike Node.js,
 * it cannot wait for everything, because a notebook may leave an actor or a server running.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { toolNames } from '../../../common/report/tools.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { objectsIn } from '../../../engine/code/digest.js'
import { isFunction, isNative } from '../../../engine/code/functions.js'
import { objectsInheriting } from '../../../engine/code/inspector.js'
import { authorsCode, cellScripts, parseScript } from '../../../engine/code/scripts.js'
import { type AnyNode, childrenOf, nameOf } from '../../../engine/code/syntax.js'

/** How long to wait for any pending work after the last cell or call. */
const graceMs = 5000
const pollMs = 10

interface Timer extends NodeJS.Timeout {
  readonly _destroyed: boolean
  readonly _timerArgs: unknown
}

/** @param isOver has a call begun, or was the run interrupted? */
export async function awaitDelayedCall(isOver: () => boolean): Promise<void> {
  if (!hasPendingWork() || !mayCallLater()) return
  const waitWhile = async (isPending: () => boolean) => {
    while (!isOver() && isPending()) await sleep(pollMs, undefined, { ref: false })
  }
  const awaitGrace = (end = performance.now() + graceMs) => waitWhile(() => hasPendingWork() && performance.now() < end)
  await awaitGrace()
  const timers = isOver() || !hasPendingWork() ? [] : pendingTimers().filter(mayLeadToCall)
  if (timers.length > 0) {
    console.warn('Waiting for a timer that may start a check. If it does not, clear it, or call its `unref()`.')
    await waitWhile(() => timers.some(isPending))
    await awaitGrace()
  }
  if (!isOver() && hasPendingWork())
    console.warn('The notebook has left work running, which ends now. If that should start a check, `await` it.')
}

/** The kernel itself has pipes and ports. */
const hasPendingWork = (): boolean => process.getActiveResourcesInfo().some((kind) => !/Pipe|Port|Write/.test(kind))

const isPending = (timer: Timer): boolean => !timer._destroyed && timer.hasRef()

function pendingTimers(): Timer[] {
  const sample = setTimeout(() => {}).close()
  return (objectsInheriting(Object.getPrototypeOf(sample)) as Timer[]).filter(isPending)
}

const isTool = (name: string): boolean => toolNames.some((each) => each === name)

/** Can it reach a tool, or settle a promise? The functions that settle one are native, and have no names. */
const mayLeadToCall = ({ _onTimeout, _timerArgs }: Timer): boolean =>
  unlessThrown(() =>
    objectsIn([_onTimeout, _timerArgs])
      .filter(isFunction)
      .some((each) => isTool(each.name) || (isNative(each) && !each.name)),
  ) ?? true

const mayCallLater = (): boolean =>
  [...authorsCode].some(([script, code]) => {
    if (!cellScripts.has(script) && !code.includes('protocol-notebook')) return false
    const tree = parseScript(code)
    return !tree || keepsTool(tree, false)
  })

/** Does the code use a tool in any other way than by calling it at its top level? */
function keepsTool(node: AnyNode, isInFunction: boolean): boolean {
  // A compiled cell exports what it has imported.
  if (node.type === 'AssignmentExpression') return keepsTool(node.right, isInFunction)
  if (
    node.type === 'CallExpression' &&
    nameOf(node.callee) === 'defineProperty' &&
    isTool(Object(node.arguments[1]).value)
  )
    return false
  const calleeOf = (call: AnyNode) => Object(call).callee.expressions?.at(-1) ?? Object(call).callee
  const isCalledNow = node.type === 'CallExpression' && !isInFunction && isTool(nameOf(calleeOf(node)))
  const parts = isCalledNow ? node.arguments : childrenOf(node)
  return isTool(nameOf(node)) || parts.some((part) => keepsTool(part, isInFunction || 'params' in node))
}
