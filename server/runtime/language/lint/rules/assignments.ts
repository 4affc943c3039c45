/** Rules about the values that `assign` gives: shared, unchanged, or growing without end. */

import ts from 'typescript'
import { getOrMake } from '../../../../common/util/collections.js'
import type { Effect, StateNode, Transition } from '../../machines/machine.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import { actionsOf } from '../../machines/messages.js'
import type { DeclaredProtocol } from '../../machines/reading/declaredProtocol.js'
import { calledName, isLiteralFunction, methodCallsIn, nodesIn, plainName, returnsOf, unwrapped } from '../../syntax.js'
import { wrapping } from '../../textChanges.js'
import { grows, isConditional, writesOf } from '../context.js'
import { Endless } from '../endless.js'
import { type Functions, isWithin, pathFromArgument, placeIn } from '../functions.js'
import { fixIn, type Rule } from '../rule.js'

/** `context.list.push(...)` in a machine with `assign({ list: [] })`, which assigns the same list every time. */
export const mutatedConstant: Rule = {
  code: 'PN138',
  name: 'mutated-constant',
  severity: 'error',
  *find({ index }) {
    for (const machine of index.machines) {
      const actions = actionsOf(machine)
      const constants = new Map(actions.flatMap(({ kind, node }) => (kind === 'assign' ? collectionsIn(node) : [])))
      if (constants.size === 0) continue
      for (const action of actions) {
        for (const { key, at } of mutationsIn(action.node)) {
          const constant = constants.get(key)
          if (!constant) continue
          const value = unwrapped(constant).getText()
          yield {
            ...placeIn(action, at),
            message: `This changes \`context.${key}\` in place, but \`assign({ ${key}: ${value} })\` reuses one object every time. Assign a changed copy here, or write \`${key}: () => ${value}\` there.`,
            ...fixIn(
              index.reader.place(constant),
              `Write \`${key}: () => ${value}\``,
              wrapping(constant, '() => ', ''),
            ),
            // That `assign` may never run.
            harm: 'possible',
          }
        }
      }
    }
  },
}

/** The keys to which an `assign` gives a list, a set or a map that is made only once, with its code. */
function collectionsIn(assign: ts.Node): [key: string, value: ts.Expression][] {
  // `enqueue.assign(...)` and the like evaluate their argument in every step.
  if (!ts.isCallExpression(assign) || ts.findAncestor(assign, ts.isFunctionLike)) return []
  const [changes] = assign.arguments
  if (!changes || !ts.isObjectLiteralExpression(changes)) return []
  return changes.properties.filter(ts.isPropertyAssignment).flatMap(({ name, initializer }) => {
    const key = plainName(name)
    const value = unwrapped(initializer)
    const isCollection =
      ts.isArrayLiteralExpression(value) ||
      (ts.isNewExpression(value) && /^(?:Set|Map)$/.test(value.expression.getText()))
    return key && isCollection ? [[key, initializer]] : []
  })
}

const addingMethods = /^(?:push|unshift|splice|add|set)$/

const mutationsIn = (action: ts.Node): { key: string; at: ts.Node }[] =>
  nodesIn(action)
    .filter(isLiteralFunction)
    .flatMap((owner) =>
      methodCallsIn(owner).flatMap((call) => {
        const path = addingMethods.test(calledName(call))
          ? pathFromArgument(call.expression.expression, owner)
          : undefined
        return path?.length === 2 && path[0] === 'context' ? { key: String(path[1]), at: call.expression } : []
      }),
    )

/** `assign({ count: ({ context }) => context.count++ })`, which assigns the old value again. */
export const lostIncrement: Rule = {
  code: 'PN139',
  name: 'lost-increment',
  severity: 'error',
  *find({ index }) {
    for (const action of [...index.machines, ...index.parts].flatMap((machine) => actionsOf(machine))) {
      if (action.kind !== 'assign' || !ts.isCallExpression(action.node)) continue
      for (const { key, value } of action.node.arguments.flatMap(assignmentsIn)) {
        const owner = ts.findAncestor(value, isLiteralFunction)
        if (!owner || !ts.isPostfixUnaryExpression(value)) continue
        if (pathFromArgument(value.operand, owner)?.join('.') !== `context.${key}`) continue
        const text = `${value.operand.getText()} ${value.operator === ts.SyntaxKind.PlusPlusToken ? '+' : '-'} 1`
        const place = placeIn(action, value)
        yield {
          ...place,
          message: `\`${value.getText()}\` returns the old value, so \`${key}\` stays the same. Write \`${text}\`.`,
          ...(isWithin(action, value) && { fix: { title: `Change to \`${text}\``, edits: [{ ...place, text }] } }),
          // The `assign` may never run.
          harm: 'possible',
        }
      }
    }
  },
}

const assignmentsIn = (changes: ts.Expression): { key: string | undefined; value: ts.Expression }[] =>
  resultsOf(changes)
    .filter(ts.isObjectLiteralExpression)
    .flatMap(({ properties }) => properties.filter(ts.isPropertyAssignment))
    .flatMap(({ name, initializer }) => resultsOf(initializer).map((value) => ({ key: plainName(name), value })))

const resultsOf = (value: ts.Expression): ts.Expression[] =>
  (isLiteralFunction(value) ? returnsOf(value) : [value]).map(unwrapped)

/** A counter or a list that may grow forever, in a protocol without a bound. */
export const unbounded: Rule = {
  code: 'PN116',
  name: 'unbounded-growth',
  severity: 'warning',
  *find({ index, functions }) {
    const known = new Map<DeclaredProtocol, Endless>()
    const loopsOf = (protocol: DeclaredProtocol) => getOrMake(known, protocol, () => loopsIn(functions, protocol))
    for (const machine of index.origins) {
      const protocols = index.protocolsWith(machine)
      if (protocols.length === 0 || protocols.some((protocol) => isBounded(index, protocol))) continue
      /**
       * Findings for the keys that some actions make grow forever.
       * @param when event that runs the actions, in words
       * @param isEndless returns true if this event happens forever
       */
      function* growing(actions: readonly Effect[], when: string, isEndless: (loops: Endless, key: string) => boolean) {
        for (const write of writesOf(functions, machine, actions)) {
          const { key, at, assign } = write
          if (!grows(functions, write) || !isWithin(assign, at) || isConditional(assign.node)) continue
          if (!protocols.some((protocol) => isEndless(loopsOf(protocol), key))) continue
          const message = `"${key}" grows each time ${when}, so there may be infinitely many states. If a check does not end, bound the model with \`within\`, or add a guard to this transition.`
          yield { ...placeIn(assign, at), message }
        }
      }

      for (const state of machine.states) {
        const entering = `"${state.key}" is entered, which may repeat forever`
        yield* growing(state.entry, entering, (loops, key) => loops.enters(state, key))
        for (const each of state.transitions)
          yield* growing(each.actions, occasionText(state, each), (loops, key) => loops.repeats(each, key))
      }
    }
  },
}

function loopsIn(functions: Functions, protocol: DeclaredProtocol): Endless {
  const machines = protocol.roles.flatMap(({ machine }) => machine ?? [])
  const network = protocol.settings.get('network')?.node.getText() ?? ''
  return new Endless(functions, [...new Set(machines)], /\bduplication:\s*['"]unbounded/.test(network))
}

function occasionText({ key }: StateNode, { trigger }: Transition): string {
  if (trigger.kind === 'after') return 'this timer fires'
  return trigger.kind === 'event'
    ? 'this message arrives, which may repeat forever'
    : `this transition leaves "${key}", which may repeat forever`
}

function isBounded(index: MachineIndex, protocol: DeclaredProtocol): boolean {
  const { checks, protocols, experiments, replays } = index
  if (!protocol.complete || protocol.settings.has('within')) return true
  const own = checks.filter((check) => check.protocol === protocol)
  if (own.some(({ node }) => /\b(depth|states|seconds|inFlight|order)\b/.test(node.getText()))) return true
  if (own.length > 0) return false
  // An unchecked protocol needs no bound if it is simulated or replayed (those runs are finite), or if it is the base
  // of a variant, which the user may check instead.
  return [...experiments, ...replays, ...protocols.map(({ base }) => ({ protocol: base }))].some(
    (each) => each.protocol === protocol,
  )
}
