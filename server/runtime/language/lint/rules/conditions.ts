/** Rules about properties and guards that do not test what they seem to. */

import ts from 'typescript'
import type { Guard, Machine, Transition } from '../../machines/machine.js'
import type { Code } from '../../machines/reading/place.js'
import { nodesIn, propertyOf, unwrapped } from '../../syntax.js'
import { replacing } from '../../textChanges.js'
import { type Functions, isFunction, pathFromArgument } from '../functions.js'
import { fixIn, type Rule } from '../rule.js'

/** A property with the same value in every state. */
export const constantProperty: Rule = {
  code: 'PN117',
  name: 'constant-property',
  severity: 'warning',
  *find({ index, functions }) {
    for (const { properties } of index.protocols) {
      for (const { name, parts } of properties) {
        for (const part of parts) {
          const message = constant(functions, part)
          if (message) yield { ...name, message: `"${name.name}" ${message}` }
        }
      }
    }
  },
}

function constant(functions: Functions, { node }: Code): string | undefined {
  if (!isFunction(node)) return undefined
  const results = functions.results(node).map((result) => unwrapped(result).kind)
  if (results.length === 0) return node.body ? 'returns nothing, which counts as false. Return a condition.' : undefined
  for (const kind of [ts.SyntaxKind.TrueKeyword, ts.SyntaxKind.FalseKeyword]) {
    if (results.every((result) => result === kind))
      return `is ${ts.tokenToString(kind)} in every state, so it says nothing about the protocol.`
  }
  return node.parameters.length === 0 ? 'does not use the state, so it has the same value in every state.' : undefined
}

/** A guard of `onError` that reads `event.output`, which only the event of `onDone` has. */
export const outputOfError: Rule = {
  code: 'PN140',
  name: 'output-of-error',
  severity: 'warning',
  *find({ index, functions }) {
    for (const machine of index.origins) {
      const transitions = machine.states.flatMap((state) => state.transitions)
      for (const { guard } of transitions.filter(isOnError)) {
        if (!guard) continue
        const fields = functionsOf(guard, machine).flatMap((node) => eventFieldsIn(node, functions))
        // A guard that serves `onDone`, too, tells the two events apart.
        if (!fields.includes('output') || fields.includes('error') || fields.includes('type')) continue
        const elsewhere = transitions.flatMap((each) =>
          each.guard && !isOnError(each) ? functionsOf(each.guard, machine) : [],
        )
        const [own, ...others] = functionsOf(guard, machine)
        const reads =
          others.length > 0 || elsewhere.includes(own) ? [] : nodesIn(own).filter(ts.isPropertyAccessExpression)
        const changes = reads.flatMap((each) =>
          each.getText() === 'event.output' ? replacing(each.name, 'error') : [],
        )
        yield {
          ...guard,
          ...fixIn(index.reader.place(own), 'Read `event.error`', changes),
          message: 'This guard reads `event.output`, which is always `undefined` in `onError`. Read `event.error`.',
          // The actor may never fail.
          harm: 'possible',
        }
      }
    }
  },
}

const isOnError = ({ trigger }: Transition): boolean => trigger.kind === 'actor' && trigger.of === 'onError'

/** @param followed names of the guards that have led here, which may form a cycle */
function functionsOf(guard: Guard, machine: Machine, followed: readonly string[] = []): ts.Node[] {
  if ('guards' in guard) return guard.guards.flatMap((each) => functionsOf(each, machine, followed))
  if (guard.kind !== 'named') return [guard.node]
  const { name } = guard.use.name
  const named = machine.implementations.findLast((each) => each.kind === 'guard' && each.name.name === name)?.guard
  const params = propertyOf(guard.node, 'params')
  const own = named && !followed.includes(name) ? functionsOf(named, machine, [...followed, name]) : []
  return params ? [params, ...own] : own
}

function eventFieldsIn(node: ts.Node, functions: Functions): (string | number)[] {
  const owner = functions.of(node)
  if (!owner) return []
  return nodesIn(owner).flatMap((each) => {
    const path = pathFromArgument(each, owner)
    return path?.length === 2 && path[0] === 'event' ? path[1] : []
  })
}
