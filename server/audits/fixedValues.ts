/**
 * A verdict that depends on a value which the check has fixed is `unknown`. The assumptions of a report say which
 * values it has fixed. Runs show whether something is decided by ids, and the code says so for the other values.
 */
import type { AnyStateMachine } from 'xstate'
import type { Machines, Protocol } from '../../protocols/model/index.js'
import { withActions } from '../../protocols/model/roles/actionNames.js'
import { withDescendants } from '../../protocols/model/validation/machineNames.js'
import type { Assumption, AssumptionOf } from '../common/report/assumptions.js'
import type { Untested } from '../common/report/untested.js'
import { calleeName, decidesBy, type Origin } from '../engine/code/decisions.js'
import { type AnyFunction, isFunction, nodesIn, referencesOf } from '../engine/code/functions.js'
import { visitReached } from '../engine/code/graph/graph.js'
import { makerOf } from '../engine/code/graph/makers.js'
import { kindOf } from '../engine/code/nodeKind.js'
import { rolesIn } from '../engine/code/roles.js'
import { type AnyNode, type CallExpression, memberOf, nameOf, textOf } from '../engine/code/syntax.js'
import { spreadOf } from '../engine/code/topLevel.js'
import { decidersOf, judgesOf, loadedTexts, startersOf } from '../engine/confinement/index.js'
import { minIntsOfId } from '../engine/semantics/ids/nodeSources.js'

type Fixed = Extract<Untested, { kind: 'fixedValue' }>

export function fixedValuesIn(protocol: Protocol, assumed: readonly Assumption[]): Fixed[] {
  const namesOf = (...kinds: AssumptionOf<'blankPage' | 'loadedInBlankPage' | 'noBrowser'>['kind'][]) =>
    assumed.flatMap((each) => ('names' in each && kinds.some((kind) => kind === each.kind) ? each.names : []))
  const has = (wanted: Assumption['kind']) => assumed.some(({ kind }) => kind === wanted)
  const code = new Code(protocol, assumed)
  const found: Fixed[] = []
  const add = (source: Fixed['source'], name: string) => found.push({ kind: 'fixedValue', source, name })

  if (
    has('randomBytes') &&
    code.decidesBy('number', (node) => node.type === 'CallExpression' && drawsInt(node) === 'number')
  )
    add('number', 'randomInt()')
  for (const name of new Set(namesOf('blankPage')))
    if (code.decidesBy('any', (node) => node.type === 'Identifier' && node.name === name)) add('browser', name)
  for (const name of new Set(namesOf('noBrowser'))) {
    const isTest = (node: AnyNode) => testsFor(name, node)
    if (code.functions.some((user) => nodesIn(user).some(isTest)) || code.dependsOnTopLevel(isTest))
      add('browser', name)
  }
  for (const name of new Set(namesOf('loadedInBlankPage'))) {
    const isRead = (node: AnyNode) => node.type === 'MemberExpression' && textOf(node.object) === name
    if (!/Storage$/.test(name) && code.dependsOnTopLevel(isRead)) add('browser', name)
  }
  if (loadedTexts().some((text) => /Math\.random|randomInt/.test(text)) && code.dependsOnTopLevel(isDraw))
    add('draw', 'Math.random()')
  return found
}

/** A decision by ids concerns only the property that makes it, or else all properties. */
export function fixedIdsFor(
  property: string,
  { nodes, properties }: Protocol,
  assumed: readonly Assumption[],
): Fixed[] {
  const partsOf = (name: string) => [name, `monitor "${name}"`, `abstract machine of "${name}"`]
  const ofOthers = Object.keys(properties).flatMap((name) => (name === property ? [] : partsOf(name)))
  const concerns = (each: Assumption) =>
    each.kind === 'decidesByIds' && (each.role in nodes || !ofOthers.includes(each.role))
  return assumed.some(concerns) ? [{ kind: 'fixedValue', source: 'id', name: 'randomUUID()' }] : []
}

/** The functions of the author that some values lead to. */
export function functionsOfAuthor(roots: readonly unknown[]): AnyFunction[] {
  const found: AnyFunction[] = []
  visitReached(roots, ({ value }) => void (isFunction(value) && makerOf(value).kind === 'user' && found.push(value)))
  return found
}

/** What a check has run. It is read only on demand, because most checks fix nothing. */
class Code {
  readonly #roles
  #functions: AnyFunction[] | undefined

  constructor(
    readonly protocol: Protocol,
    readonly assumed: readonly Assumption[],
  ) {
    this.#roles = Object.entries((protocol as Protocol<Machines>).nodes)
  }

  get functions(): AnyFunction[] {
    return (this.#functions ??= functionsOfAuthor([
      ...this.#roles.flatMap(([role, { machine, input }]): unknown[] => {
        if (kindOf(machine).isGenerated) return [machine]
        const skipped = this.#skippedIn(role, machine)
        return [...decidersOf(machine, (action) => !skipped.has(action)), ...startersOf(machine, true), input]
      }),
      ...judgesOf(this.protocol),
    ]))
  }

  #skippedIn(role: string, top: AnyStateMachine): Set<unknown> {
    const names = this.assumed.flatMap((each) =>
      each.kind === 'skippedActions' && each.role === role && !each.ran ? each.names : [],
    )
    const skipped = new Set<unknown>()
    const note = (action: unknown, name: string): unknown => {
      // The action of a child has its path in front.
      if (names.some((each) => `.${each}`.endsWith(`.${name}`))) skipped.add(action)
      return action
    }
    for (const { config, implementations } of withDescendants(top)) {
      withActions(config, note)
      for (const [name, action] of Object.entries(implementations.actions)) note(action, name)
    }
    return skipped
  }

  decidesBy(kind: Origin['kind'], isSource: (node: AnyNode) => boolean): boolean {
    const roles = rolesIn(this.#roles.map(([, { machine }]) => machine))
    return decidesBy(this.functions, { kind, isSource: (node) => isSource(node) || undefined, ...roles })
  }

  dependsOnTopLevel(isSource: (node: AnyNode, parent: AnyNode) => boolean): boolean {
    const { names, isInProtocol } = spreadOf(loadedTexts(), isSource)
    const isUsedBy = (user: AnyFunction) =>
      referencesOf(user).some(({ name, member }) => names.has(/^(exports|\w+_\d+)$/.test(name) ? member : name))
    return isInProtocol || (names.size > 0 && this.functions.some(isUsedBy))
  }
}

/** A range in which two draws are never equal in practice serves as an id. A small one is tried in full. */
function drawsInt(call: CallExpression): 'id' | 'number' | undefined {
  const max = call.arguments.at(-1)
  if (calleeName(call) !== 'randomInt' || !max) return undefined
  const size = numberOf(max)
  if (size <= 16) return undefined
  return size >= minIntsOfId ? 'id' : 'number'
}

/** The value of an expression such as `2 ** 32 - 1`; `NaN` if it has a variable. */
function numberOf(node: AnyNode): number {
  if (node.type !== 'BinaryExpression') return node.type === 'Literal' ? Number(node.value) : Number.NaN
  const [left, right] = [numberOf(node.left), numberOf(node.right)]
  return { '**': left ** right, '-': left - right }[node.operator as string] ?? Number.NaN
}

/** `Math.random().toString(36)` makes an id. */
const isDraw = (node: AnyNode, parent: AnyNode): boolean =>
  node.type === 'CallExpression' &&
  (textOf(node.callee) === 'Math.random' || drawsInt(node) !== undefined) &&
  memberOf(parent) !== 'toString'

function testsFor(name: string, node: AnyNode): boolean {
  if (node.type === 'UnaryExpression') return node.operator === 'typeof' && textOf(node.argument) === name
  if (node.type === 'MemberExpression') return textOf(node) === `globalThis.${name}`
  return node.type === 'BinaryExpression' && Object(node.left).value === name && nameOf(node.right) === 'globalThis'
}
