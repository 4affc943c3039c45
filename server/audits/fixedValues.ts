/**
 * A verdict that depends on a value which the check has fixed is `unknown`. The assumptions of a report say which
 * values it has fixed, and the code says whether something is decided by them.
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
import { type AnyNode, type CallExpression, memberOf, nameOf, textOf } from '../engine/code/syntax.js'
import { spreadOf } from '../engine/code/topLevel.js'
import { decidersOf, judgesOf, loadedTexts, startersOf } from '../engine/confinement/index.js'

type Fixed = Extract<Untested, { kind: 'fixedValue' }>

export function fixedValuesIn(protocol: Protocol, assumed: readonly Assumption[]): Fixed[] {
  const namesOf = (...kinds: AssumptionOf<'blankPage' | 'loadedInBlankPage' | 'noBrowser'>['kind'][]) =>
    assumed.flatMap((each) => ('names' in each && kinds.some((kind) => kind === each.kind) ? each.names : []))
  const has = (wanted: Assumption['kind']) => assumed.some(({ kind }) => kind === wanted)
  const code = new Code(protocol, assumed)
  const found: Fixed[] = []
  const add = (source: Fixed['source'], name: string) => found.push({ kind: 'fixedValue', source, name })

  if (has('ids') || has('randomBytes')) {
    const isId = (node: AnyNode) => (node.type === 'CallExpression' && code.makesId(node)) || undefined
    if (decidesBy(code.functions, { kind: 'unique', isSource: isId })) add('id', 'randomUUID()')
  }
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

/** The functions of the author that some values lead to. */
export function functionsOfAuthor(roots: readonly unknown[]): AnyFunction[] {
  const found: AnyFunction[] = []
  visitReached(roots, ({ value }) => void (isFunction(value) && makerOf(value).kind === 'user' && found.push(value)))
  return found
}

/** The names of the guards and delays of some machines, including the inline ones. */
export const deciderNamesOf = (machines: readonly AnyStateMachine[]): string[] => [
  'guard',
  'delay',
  ...machines
    .flatMap(withDescendants)
    .flatMap(({ implementations: { guards, delays } }) => Object.keys({ ...guards, ...delays })),
]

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
    const deciders = deciderNamesOf(this.#roles.map(([, { machine }]) => machine))
    return decidesBy(this.functions, { kind, isSource: (node) => isSource(node) || undefined, deciders })
  }

  dependsOnTopLevel(isSource: (node: AnyNode, parent: AnyNode) => boolean): boolean {
    const { names, isInProtocol } = spreadOf(loadedTexts(), isSource)
    const isUsedBy = (user: AnyFunction) =>
      referencesOf(user).some(({ name, member }) => names.has(/^(exports|\w+_\d+)$/.test(name) ? member : name))
    return isInProtocol || (names.size > 0 && this.functions.some(isUsedBy))
  }

  /** Ids with the time in them ascend, in a check as in reality, as long as one node makes all of them. */
  makesId(call: CallExpression): boolean {
    const name = calleeName(call)
    if (this.functions.some((each) => each.name === name)) return false
    if (!/v[167]$/i.test(name)) return /uuid|nanoid|^(v4|randomBytes|createId)$/i.test(name) || drawsInt(call) === 'id'
    const makers = this.#roles.filter(([role]) =>
      this.assumed.some((each) => each.kind === 'ids' && each.role === role),
    )
    return makers.reduce((sum, [, { count = 1 }]) => sum + count, 0) > 1
  }
}

/** A range in which two draws are never equal in practice serves as an id. A small one is tried in full. */
function drawsInt(call: CallExpression): 'id' | 'number' | undefined {
  const max = call.arguments.at(-1)
  if (calleeName(call) !== 'randomInt' || !max) return undefined
  const size = max.type === 'Literal' ? Number(max.value) : Number.NaN
  if (size <= 16) return undefined
  return size >= 1e9 || [max, Object(max).left].some((part) => part?.operator === '**') ? 'id' : 'number'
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
