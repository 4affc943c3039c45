/** The states and tags for which `matches` or `hasTag` always says no, because no property can see them. */
import { pathToStateValue, type StateValue } from 'xstate'
import { withDescendants } from '../../../protocols/model/validation/machineNames.js'
import { nearest } from '../../../protocols/model/validation/nearest.js'
import type { Untested } from '../../common/wire/untested.js'
import { isFunction, nodesIn } from '../../engine/code/functions.js'
import { visitReached } from '../../engine/code/graph/graph.js'
import { memberOf, stringOf } from '../../engine/code/syntax.js'
import { type AnyStateNode, stateNodes } from '../../engine/confinement/index.js'
import { actorsOf, type Model, type Question } from '../../engine/semantics/index.js'
import { gapsOf } from './exercised.js'

/** @param functions those of the askers. A search may never get to a call that their source shows. */
export function missingStates(model: Model, isAsker: (name: string) => boolean, functions: unknown[]): Untested[] {
  const { protocol, localStates, coverage } = model
  const asked = coverage.questions.askedBy(isAsker)
  const idOf = ({ method, argument }: Question) => JSON.stringify([method, argument])
  const all = [...asked, ...writtenIn(functions).filter((each) => !asked.map(idOf).includes(idOf(each)))]
  if (all.length === 0) return []
  const roots = Object.values(protocol.nodes).flatMap(({ machine }) => withDescendants(machine).map(({ root }) => root))
  // An action may spawn a machine that no declaration shows.
  const hasUndeclared = localStates.all
    .flatMap(({ chart }) => actorsOf(chart))
    .some(({ chart }) => chart && !roots.some((root) => hasState(root, chart.value)))
  const rootsOf = ({ role }: Question) => (role === undefined ? roots : [protocol.nodes[role].machine.root])
  // A function may ask the nodes of several roles for a state that only one of them has.
  const known = all.filter((question) => rootsOf(question).some((root) => canAffirm(root, question))).map(idOf)
  return all.flatMap((question): Untested | [] => {
    const { method, argument, role } = question
    if (hasUndeclared && role === undefined) return []
    const name = typeof argument === 'string' ? argument : JSON.stringify(argument)
    const isTag = method === 'hasTag'
    if (known.includes(idOf(question)))
      return !isTag && role && isTransient(model, role, name) ? { kind: 'transientState', name } : []
    const names = roots.flatMap(stateNodes).flatMap(({ path, tags }) => (isTag ? tags : path.join('.') || []))
    const meant = names.find((each) => each.endsWith(`.${name}`)) ?? nearest(name, names)
    return { kind: isTag ? 'unknownTag' : 'unknownState', name, ...(meant && meant !== name && { meant }) }
  })
}

/** The questions with a literal in the user's functions and their helpers. The source does not show their roles. */
function writtenIn(functions: readonly unknown[]): Question[] {
  const written: Question[] = []
  visitReached(functions, ({ value, code: { maker } }) => {
    if (!isFunction(value) || maker?.kind === 'host' || maker?.kind === 'package') return 'skip'
    for (const node of nodesIn(value)) {
      if (node.type !== 'CallExpression' || !['matches', 'hasTag'].includes(memberOf(node.callee))) continue
      const [argument] = node.arguments.map(stringOf)
      if (argument) written.push({ method: memberOf(node.callee), argument })
    }
    return undefined
  })
  return written
}

const canAffirm = (root: AnyStateNode, { method, argument }: Question): boolean =>
  method === 'hasTag'
    ? stateNodes(root).some(({ tags }) => tags.includes(argument as string))
    : hasState(root, argument as StateValue)

/** Is it entered, but always left in the same step? */
const isTransient = (model: Model, role: string, name: string): boolean =>
  hasState(model.protocol.nodes[role].machine.root, name) &&
  !model.localStates.all.some(({ chart }) => chart?.matches(name)) &&
  !gapsOf(model).states.includes(`${role}: ${name}`)

function hasState(node: AnyStateNode, value: StateValue | undefined): boolean {
  const has = (key: string) => Object.hasOwn(node.states, key)
  if (typeof value !== 'string')
    return Object.entries(value ?? {}).every(([key, inner]) => has(key) && hasState(node.states[key], inner))
  if (has(value) || has(value.replaceAll('\\.', '.'))) return true
  return value.includes('.') && hasState(node, pathToStateValue(value.split('.')))
}
