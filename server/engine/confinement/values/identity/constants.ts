/** Objects outside a machine or a property that its functions can name, and so compare with a part of a state. */
import type { AnyStateMachine } from 'xstate'
import { withDescendants } from '../../../../../protocols/model/validation/machineNames.js'
import { appendTo } from '../../../../common/util/collections.js'
import { unlessThrown } from '../../../../common/util/errors.js'
import { type AnyFunction, isFunction, mayContain } from '../../../code/functions.js'
import { isThisOf } from '../../../code/graph/arrows.js'
import { graphOfCheck } from '../../../code/graph/graph.js'
import { argumentsOfBuiltIn, isBuiltIn, isPlainObject, itemsOf } from '../../../code/objects.js'
import { walk } from '../../../code/walk.js'
import type { Canonical } from '../canonical.js'
import { isAlwaysValue } from '../instances/classes.js'
import { keysIn } from '../orders.js'
import { CanonicalValues } from '../values.js'
import { hasItems, isObject, partsOf } from './parts.js'

const none: readonly never[] = []

export class Constants {
  /** The constants, by the first hash of their values. Collected lazily, when a state first contains an object. */
  #byHash: Map<number, { readonly object: object; readonly canonical: Canonical }[]> | undefined

  #named: ReadonlySet<object> | undefined
  #reached: readonly object[] | undefined

  /** @param declaration holds the functions. Its own objects are not constants. */
  constructor(readonly declaration: readonly object[]) {}

  get isEmpty(): boolean {
    this.#byHash ??= this.#find()
    return this.#byHash.size === 0
  }

  has(object: object): boolean {
    return this.#all.has(object)
  }

  /** The declared functions, and all that they lead to. */
  get reached(): readonly object[] {
    return (this.#reached ??= namedIn(this.declaration))
  }

  get #all(): ReadonlySet<object> {
    this.#named ??= new Set(this.reached.filter(isConstant))
    return this.#named
  }

  /** The user's constants that equal an object. @param object a canonical object of `values` */
  equalTo(object: object, values: CanonicalValues): readonly object[] {
    this.#byHash ??= this.#find()
    if (this.#byHash.size === 0) return none
    const given = values.of(object)
    const alike = this.#byHash.get(given.a)
    if (!alike) return none
    const text = values.forgotten ? 'sortedKey' : 'key'
    return alike.filter(({ canonical }) => canonical[text] === given[text]).map(({ object }) => object)
  }

  #find(): Map<number, { object: object; canonical: Canonical }[]> {
    const byHash = new Map<number, { object: object; canonical: Canonical }[]>()
    const values = new CanonicalValues()
    for (const object of this.#all) {
      // No state has an object that is not plain, or whose getter throws.
      const canonical = unlessThrown(() => values.of(object))
      if (canonical) appendTo(byHash, canonical.a, { object, canonical })
    }
    return byHash
  }
}

/**
 * The result must not outlive a check: the user may change what the machine captures.
 * @param machine as the user made it
 */
export function constantsOf(machine: AnyStateMachine): Constants {
  // The initial context is only created, never compared.
  const partsOfMachine = ({ config, implementations }: AnyStateMachine) => [
    { ...config, context: undefined },
    { ...implementations },
  ]
  return new Constants(withDescendants(machine).flatMap(partsOfMachine))
}

export const constantsOfFunction = (value: AnyFunction): Constants => new Constants([[value]])

/** Is an `async` function among those that a function can call? */
export const usesAsync = (value: AnyFunction): boolean =>
  namedIn([[value]]).some((each) => isFunction(each) && mayContain(each, (node) => 'async' in node && node.async))

/** The declared functions, and what they close over or receive as `params`, transitively. */
function namedIn(declaration: readonly object[]): object[] {
  const reached: object[] = []
  graphOfCheck().query(rootsIn(declaration), {
    visit(vertex, follow) {
      const { value } = vertex
      reached.push(value)
      if (isData(value)) for (const part of heldBy(value)) follow(part)
      else if (isBuiltIn(value)) for (const part of rootsIn([value])) follow(part)
      else for (const use of vertex.code.uses) if (!isThisOf(use.value)) follow(use.value)
    },
  })
  return reached
}

/** The functions and the `params` in a declaration. */
const rootsIn = (declaration: readonly object[]): unknown[] =>
  walk(declaration, (value, follow) => {
    if (isBuiltIn(value)) for (const [, part] of argumentsOfBuiltIn(value)) follow(part)
    else if (isData(value)) for (const part of partsOf(value)) follow(part)
  }).flatMap((value) => (isFunction(value) ? [value] : isData(value) && 'params' in value ? [value.params] : []))

const isConstant = (value: object): boolean =>
  isData(value) ? !isLazy(value) : isObject(value) && isAlwaysValue(value)

/** A getter with a setter may change its object when it is read, as those do that Zod copies to its prototypes. */
const isLazy = (value: object): boolean =>
  !hasItems(value) && keysIn(value).some((key) => Object.getOwnPropertyDescriptor(value, key)?.set)

const heldBy = (value: object): readonly unknown[] =>
  (isLazy(value) ? undefined : unlessThrown(() => partsOf(value))) ?? itemsOf(value)

const isData = (value: unknown): boolean => isObject(value) && (hasItems(value) || isPlainObject(value))
