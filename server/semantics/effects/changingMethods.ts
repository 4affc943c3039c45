/** Tells from its source whether a method of a client, which a check does not run, would change the client or send. */
import { type AnyFunction, mayContain, nodesIn } from '../../code/functions.js'
import { type NamedValue, privateFieldsOf } from '../../code/inspector.js'
import { isActorOf, propertyOf } from '../../code/objects.js'
import { type AnyNode, assignedBy, memberOf, memoize, nameOf, textOf } from '../../code/syntax.js'
import { capturedBy } from '../../code/walk.js'
import { constructorsOf } from '../values/instances/classes.js'

const isOfThis = (node: AnyNode): boolean =>
  node.type === 'MemberExpression' ? isOfThis(node.object) : node.type === 'ThisExpression'

/** `sort` and the like are missing, because they mostly work on a copy. */
const resizers = new Set(
  'push pop shift unshift splice set add delete clear getOrInsert getOrInsertComputed'.split(' '),
)

/** Is it a change of a member of `this`, or a call that changes a collection? */
const isChange = (node: AnyNode): boolean =>
  node.type === 'CallExpression' ? resizers.has(memberOf(node.callee)) : assignedBy(node).some(isOfThis)

const isOwnCall = (node: AnyNode): boolean =>
  node.type === 'CallExpression' && textOf(node.callee) === `this.${nameOf(node.callee)}`

const changing = new WeakMap<AnyFunction, boolean>()

/** May a call of this method change what its owner holds, as far as its source shows? */
export function mayChangeState(method: AnyFunction, owner: object): boolean {
  if (!changing.has(method)) {
    const others = mayContain(method, isOwnCall) ? constructorsOf(Object.getPrototypeOf(owner)) : []
    const changes = [method, ...others].some((each) => mayContain(each, isChange))
    changing.set(method, changes || mayAssign(method, capturedBy(method)))
  }
  return changing.get(method) as boolean
}

const mayAssign = (code: AnyFunction, hidden: readonly NamedValue[]): boolean =>
  hidden.length > 0 &&
  mayContain(code, (node) => assignedBy(node).some((target) => hidden.some(([name]) => name === nameOf(target))))

/** The variables and the fields of `this` whose `send` a method calls. */
const receiversIn = memoize((method: AnyFunction) => {
  const receivers = nodesIn(method).flatMap((node) =>
    node.type === 'CallExpression' && node.callee.type === 'MemberExpression' && memberOf(node.callee) === 'send'
      ? node.callee.object
      : [],
  )
  const names = receivers.map(nameOf)
  const captured = names.length > 0 ? capturedBy(method).filter(([name]) => names.includes(name)) : []
  return { values: captured.map(([, value]) => value), fields: receivers.filter(isOfThis).map(nameOf) }
})

/** Does the method send to an actor of the system, which it or its owner holds? */
export function sendsToActor(method: AnyFunction, owner: object, system: unknown): boolean {
  const { values, fields } = receiversIn(method)
  const held = fields.map((key) =>
    key.startsWith('#') ? new Map(privateFieldsOf(owner)).get(key) : propertyOf(owner, key)?.value,
  )
  return [...values, ...held].some((value) => isActorOf(system, value))
}
