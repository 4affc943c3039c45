/** Rules about transitions that lead back to their own state, and restart too little or too much. */
import ts from 'typescript'
import { keyText, quotedText } from '../../../../common/wording/source.js'
import { type Machine, type StateNode, type Transition, triggerName, triggerText } from '../../machines/machine.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import { doneBy, implementationOf, matchesType, transitionsOf } from '../../machines/messages.js'
import { isInside, lineageOf } from '../../machines/names/targets.js'
import { encloses } from '../../machines/reading/place.js'
import { operatorOf, propertyNamed } from '../../syntax.js'
import { appended } from '../acceptFix.js'
import { accessesOf, contextKeyOf } from '../accesses.js'
import { readsOf } from '../context.js'
import { placeIn } from '../functions.js'
import type { Edit, Finding, Fix, LintedNotebook, Rule } from '../rule.js'

/** A retry or a periodic timer that stays in its state, and so starts nothing again. */
export const missingReenter: Rule = {
  code: 'PN142',
  name: 'missing-reenter',
  severity: 'warning',
  *find(notebook) {
    for (const machine of notebook.index.origins) {
      for (const transition of transitionsOf(machine)) {
        const { from, reenter, targets, node } = transition
        const skipped = skippedIn(from)
        if (!skipped || transition.lost) continue
        if (reenter && targets.length === 0 && lacks(notebook.index, node, 'target')) {
          const problem = `\`reenter\` has no effect without a target, so ${skipped}.`
          yield from.parent
            ? adding(transition, problem, `target: ${quotedText(from.key.replaceAll('.', '\\.'))}`)
            : { ...transition, message: `${problem} Move this into a state that targets itself.` }
        } else if (
          targetsItself(transition) &&
          lacks(notebook.index, node, 'reenter') &&
          isMeantToRestart(notebook, machine, transition)
        ) {
          yield adding(transition, `This transition does not re-enter ${nameOf(from)}, so ${skipped}.`, 'reenter: true')
        }
      }
    }
  },
}

const isTimer = ({ trigger }: Transition): boolean => trigger.kind === 'after'

const targetsItself = ({ from, targets }: Transition): boolean => targets.length === 1 && targets[0].state === from

const nameOf = ({ key, parent }: StateNode): string => (parent ? `"${key}"` : 'the machine')

const skippedIn = ({ entry, invokes, transitions }: StateNode): string =>
  [
    ...(entry.length > 0 ? ['`entry` does not run again'] : []),
    ...(invokes.length > 0 ? ['the actor is not invoked again'] : []),
    ...(transitions.some(isTimer) ? ['the timer does not restart'] : []),
  ].join(', and ')

/** True if a transition certainly has no such key. */
function lacks(index: MachineIndex, transition: ts.Node, key: string, outer: readonly ts.Node[] = []): boolean {
  const { node } = index.reader.follower.follow({ node: transition })
  if (!ts.isObjectLiteralExpression(node) || outer.includes(node)) return ts.isStringLiteralLike(node)
  const spreads = node.properties.filter(ts.isSpreadAssignment)
  return !propertyNamed(node, key) && spreads.every(({ expression }) => lacks(index, expression, key, [...outer, node]))
}

function isMeantToRestart({ index, functions }: LintedNotebook, machine: Machine, transition: Transition): boolean {
  const { from, trigger, actions, node } = transition
  const others = lineageOf(from).flatMap(({ transitions }) => transitions.filter((each) => each !== transition))
  // A transition that other states share needs its target for their sake.
  const isShared = transitionsOf(machine).some((other) => other.node === node && !targetsItself(other))
  if (isShared && !ts.isStringLiteralLike(node)) return false
  if (trigger.kind === 'after') return true
  if (trigger.kind === 'actor')
    return trigger.of === 'onError' || (trigger.of === 'onDone' && from.invokes.length === 1)
  // The children of a state restart in any case.
  if (trigger.kind !== 'event' || from.children.length > 0) return false
  const type = trigger.type.name
  if (actions.length === 0) {
    // Doing nothing has a purpose if it keeps the event from another transition.
    return !others.some(
      (other) =>
        other.trigger.kind === 'event' &&
        matchesType(other.trigger.type.name, type) &&
        !(other.from === from && other.trigger.type.name === type && other.order < transition.order),
    )
  }
  if (doneBy(machine, actions).some(({ kind }) => kind === 'send-message')) return false
  // The actions prepare the next attempt, or the event is a timer that `entry` has set.
  const written = accessesOf(index, machine, actions).flatMap((each) => contextKeyOf(each) ?? [])
  return doneBy(machine, from.entry).some(
    (effect) =>
      effect.kind === 'send-message' &&
      effect.messages.some((message) =>
        effect.how === 'raise'
          ? message.type.name === type
          : written.some((key) => readsOf(functions, message.body.node).has(key)),
      ),
  )
}

function adding(transition: Transition, problem: string, property: string): Finding {
  const { node, source, from } = transition
  const message = `${problem} Add \`${property}\`.`
  const fix = (edit: Edit): Fix => ({ title: `Add \`${property}\``, edits: [edit] })
  if (ts.isObjectLiteralExpression(node)) {
    const { span, newText: text } = appended(node, [property])
    const isOwn = transition.targets.length > 0 || encloses(from.body, transition)
    const place = placeIn(transition, propertyNamed(node, 'target') ?? propertyNamed(node, 'reenter') ?? node)
    return { ...place, message, ...(isOwn && { fix: fix({ source, start: span.start, end: span.start, text }) }) }
  }
  // A constant or an argument may have other uses, which need a string.
  if (!encloses(from.body, transition) || ts.isCallExpression(node.parent))
    return { ...(triggerName(transition) ?? transition), message }
  const place = placeIn(transition, node)
  return { ...place, message, fix: fix({ ...place, text: `{ target: ${node.getText()}, ${property} }` }) }
}

/** A transition that restarts another timer as well, which then never fires. */
export const restartedTimer: Rule = {
  code: 'PN143',
  name: 'restarted-timer',
  severity: 'warning',
  *find({ index }) {
    for (const machine of index.machines) {
      const timers = transitionsOf(machine).filter(isTimer)
      for (const transition of transitionsOf(machine)) {
        const state = reenteredBy(transition)
        if (!state) continue
        const place = triggerName(transition) ?? transition
        const { parent } = state
        const beside =
          parent?.type === 'parallel' &&
          timers
            .filter(({ from }) => from !== parent && isInside(from, parent) && !isInside(from, state))
            .find((other) => disturbs(index, machine, transition, other))
        if (beside) {
          const message = `Re-entering the region "${state.key}" re-enters the other regions too, so \`${triggerText(beside)}\` of "${beside.from.key}" restarts, and may never fire. Re-enter a child state of "${state.key}" instead.`
          yield { ...place, message, ...nesting(state) }
          continue
        }
        const slower = timers.find((other) => isInside(other.from, state) && starves(index, machine, transition, other))
        if (!slower) continue
        const advice = reenteredBy(slower)
          ? 'Give each timer a child state in a parallel region of its own.'
          : 'Put this timer into a child state, and the slower one outside of that.'
        const message = `This timer re-enters ${nameOf(state)}, which also restarts \`${triggerText(slower)}\`, so the slower of the two never fires. ${advice}`
        yield { ...place, message, ...splitting(state) }
      }
    }
  },
}

/** The state that a transition leaves and enters again, if that is its own state or an ancestor. */
function reenteredBy({ from, targets, reenter }: Transition): StateNode | undefined {
  const target = targets.length === 1 ? targets[0].state : undefined
  if (!target) return undefined
  if (isInside(target, from)) return reenter ? from : undefined
  return isInside(from, target) ? target : undefined
}

/** A timeout that renews its state only under a condition, as that of a lease does, is usually the slowest timer. */
const disturbs = (index: MachineIndex, machine: Machine, transition: Transition, other: Transition): boolean =>
  !isTimer(transition) || !transition.guard || delayOf(index, machine, transition) <= delayOf(index, machine, other)

/** True if `timer` repeats, and always comes before `other`. If the delays are unknown, both have to repeat. */
function starves(index: MachineIndex, machine: Machine, timer: Transition, other: Transition): boolean {
  const { from } = timer
  const state = reenteredBy(timer)!
  const branches = from.transitions.filter((each) => triggerText(each) === triggerText(timer))
  const isSetAtOnce = from === state || state.initial?.state === from
  const runsAlongside = isInside(other.from, from) || other.from === state
  if (!isTimer(timer) || branches.includes(other) || !isSetAtOnce || !runsAlongside) return false
  const areBothPeriodic = reenteredBy(other) === state
  // Once a guard has ended the retries, the other timer gets its turn.
  const mayStop = branches.every(({ guard }) => guard) || branches.some(({ targets }) => targets.length === 0)
  if (mayStop && !areBothPeriodic) return false
  const [own, others] = [timer, other].map((each) => delayOf(index, machine, each))
  if (own === others) return other.from !== from ? from === state : timer.start < other.start
  return own < others || (Number.isNaN(own + others) && areBothPeriodic)
}

/** In milliseconds; `NaN` if the source does not show it. */
function delayOf({ reader }: MachineIndex, machine: Machine, timer: Transition): number {
  const numberOf = (written: ts.Node, depth: number): number => {
    const { node } = reader.follower.follow({ node: written })
    if (ts.isNumericLiteral(node)) return Number(node.text)
    const isProduct = depth > 0 && ts.isBinaryExpression(node) && operatorOf(node) === '*'
    return isProduct ? numberOf(node.left, depth - 1) * numberOf(node.right, depth - 1) : Number.NaN
  }
  const { name } = triggerName(timer)!
  const named = implementationOf(machine, 'delay', name)
  return named ? numberOf(named.value.node, 4) : Number(name)
}

/** The child gets the key of its parent, so that its targets stay as they are. */
const withChild = (key: string, body: string): string =>
  `{ initial: ${quotedText(key)}, states: { ${keyText(key)}: ${body} } }`

const namesOnly = ({ targets }: Transition, key: string): boolean => targets.every(({ name }) => name.name === key)

function nesting({ key, place, body, children, transitions, complete }: StateNode): { fix?: Fix } {
  const isInPlace = encloses(place, body) && ts.isPropertyAssignment(body.node.parent)
  if (!complete || !isInPlace || children.length > 0 || !transitions.every((each) => namesOnly(each, key))) return {}
  const edit = { ...placeIn(body, body.node), text: withChild(key, body.node.getText()) }
  return { fix: { title: `Move the contents of "${key}" into a child state`, edits: [edit] } }
}

/** With `entry`, `exit` or `invoke`, only the author knows which timer should repeat them. */
function splitting({ key, body, after, children, entry, exit, invokes, transitions }: StateNode): { fix?: Fix } {
  const property = propertyNamed(body.node, 'after')
  const isBare =
    [children, entry, exit, invokes].every(({ length }) => length === 0) && !propertyNamed(body.node, 'type')
  if (!isBare || !property || after?.node.parent !== property || !ts.isObjectLiteralExpression(after.node)) return {}
  const timers = transitions.filter(isTimer)
  const written = after.node.properties
  const names = [...new Set(timers.map((each) => triggerName(each)!.name))]
  if (!timers.every((each) => namesOnly(each, key)) || !written.every(ts.isPropertyAssignment)) return {}
  if (names.length !== written.length) return {}
  const regions = written.map((each, at) => {
    const region = keyText(names[at].replace(/^\d/, 'every$&'))
    return { ...placeIn(body, each), text: `${region}: ${withChild(key, `{ after: { ${each.getText()} } }`)}` }
  })
  const edits = [{ ...placeIn(body, property.name!), text: "type: 'parallel', states" }, ...regions]
  return { fix: { title: 'Give each timer a parallel region', edits } }
}
