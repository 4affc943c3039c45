import ts from 'typescript'
import { isMisspelt, meantBy, synonymOf } from '../../../../../protocols/model/validation/nearest.js'
import type { Machine, StateNode } from '../../machines/machine.js'
import type { MachineIndex } from '../../machines/machineIndex.js'
import type { Code, Name } from '../../machines/reading/place.js'
import { inserted, isKeyBesideOn, movedOutOfOn } from '../../refactor/refactoring.js'
import { propertyNamed, propertyOf, valueNode } from '../../syntax.js'
import { removing, replacing, type TextChange } from '../../textChanges.js'
import { type Finding, fixIn, type Rule } from '../rule.js'
import { unknownName } from '../unknown.js'

/** A misspelt or misplaced key of a state or a transition. XState ignores it, and its types accept any further key. */
export const unknownKey: Rule = {
  code: 'PN133',
  name: 'unknown-key',
  severity: 'error',
  *find({ index }) {
    for (const machine of [...index.machines, ...index.parts]) yield* unknownKeysOf(index, machine)
  },
}

const stateKeys = [
  ...['initial', 'type', 'history', 'states', 'invoke', 'on', 'entry', 'exit', 'onDone', 'after', 'always', 'meta'],
  ...['output', 'id', 'order', 'tags', 'description', 'target', 'route', 'context', 'types', 'version', 'options'],
  ...['onError', 'schemas', 'parent'],
]
const transitionKeys = ['target', 'guard', 'actions', 'reenter', 'meta', 'description']

const invokeKeys = ['src', 'id', 'systemId', 'input', 'onDone', 'onError', 'onSnapshot']

/** Settings of XState 4 that a machine does not miss. */
const obsoleteKeys = ['predictableActionArguments', 'preserveActionOrder', 'tsTypes', 'strict']

/** Keys of XState 4 and other libraries that hold a guard or actions. */
const renamedKeys = new Map(
  Object.entries({ cond: 'guard', when: 'guard', onEntry: 'entry', onExit: 'exit', enter: 'entry' }),
)

/** Only a misspelt or renamed key of a state or a transition is surely a mistake. Any other may be the author's data. */
function harmOf(key: string, known: readonly string[]): Finding['harm'] {
  if (obsoleteKeys.includes(key)) return 'none'
  const candidates = known.filter((each) => each !== 'parent')
  const isMistake = known.includes(renamedKeys.get(key) ?? '') || isMisspelt(key, candidates)
  return isMistake && known !== invokeKeys ? undefined : 'possible'
}

/** What to write for keys that no other key replaces. Most are from XState 4. */
const rewritings = new Map([
  ['internal', 'Transitions are internal by default. Remove it, or write `reenter: true` for an external one.'],
  ['in', "Write `guard: stateIn('#id')`."],
  ['assign', 'Write `assign({ ... })` among the `actions` of a transition, or in `entry`.'],
  ...['send', 'reply', 'broadcast'].map(
    (key) => [key, `Write \`${key}(...)\` among the \`actions\` of a transition, or in \`entry\`.`] as const,
  ),
  ...['final', 'terminal'].map((key) => [key, "Write `type: 'final'`."] as const),
  ['parallel', "Write `type: 'parallel'`."],
  ['durable', 'Move it to the role: `nodes: { server: { machine, durable } }`.'],
  ...obsoleteKeys.map((key) => [key, 'Only XState 4 has it. Remove it.'] as const),
])

interface Entry {
  readonly key: Name
  readonly property: ts.ObjectLiteralElementLike
  /** The keys of its value, if that is an object. */
  readonly inner: readonly string[]
}

function entriesOf(index: MachineIndex, code: Code | undefined): Entry[] {
  if (!code || !ts.isObjectLiteralExpression(code.node)) return []
  return code.node.properties.flatMap((property) => {
    const key = index.reader.key(property, { node: code.node })
    const value = ts.isPropertyAssignment(property) ? property.initializer : property
    const inner = ts.isObjectLiteralExpression(value)
      ? value.properties.flatMap(({ name }) => name?.getText() ?? [])
      : []
    return key ? [{ key, property, inner }] : []
  })
}

export function unknownKeysOf(index: MachineIndex, { states }: Machine): Finding[] {
  const among = (
    known: readonly string[],
    what: string,
    code: Code,
    move: (entry: Entry) => string | undefined,
  ): Finding[] => {
    const entries = entriesOf(index, code)
    const free = known.filter((name) => !entries.some(({ key }) => key.name === name))
    const moves = new Set<string>()
    return entries.flatMap((entry) => {
      const { key } = entry
      if (known.includes(key.name)) return []
      const problem = `XState ignores \`${key.name}\` in ${what}.`
      const fix = move(entry) ?? rewritings.get(key.name)
      const meant = fix ? undefined : meantBy(key.name, free)
      const harm = harmOf(key.name, known)
      if (meant) return { ...unknownName(index, key, problem, known, meant), harm }
      const usual = known.slice(0, maxListedKeys).map((name) => `\`${name}\``)
      const advice = fix ?? `Use one of ${usual.join(', ')}.`
      // Keys that belong in the same place lack one pair of braces.
      if (harm && moves.has(advice)) return []
      moves.add(advice)
      return {
        ...key,
        harm,
        message: `${problem} ${advice}`,
        ...fixIn(key, `Rewrite \`${key.name}\` as advised`, followed(advice, entry)),
      }
    })
  }
  return states.flatMap((state): Finding[] => {
    const misplaced = misplacedIn(index, state)
    const unknown = [
      ...among(stateKeys, state.parent ? 'a state' : 'a machine', state.body, (entry) => moveOutOfState(state, entry)),
      ...state.invokes.flatMap((each) => among(invokeKeys, '`invoke`', each, () => undefined)),
      ...state.transitions.flatMap((each) =>
        each.trigger.kind === 'route' ? [] : among(transitionKeys, 'a transition', each, moveOutOfTransition),
      ),
    ]
    return misplaced ? [{ harm: 'possible', ...misplaced }, ...unknown.filter(({ harm }) => !harm)] : unknown
  })
}

const maxListedKeys = 11

/** The changes that follow the advice for a key, if they are unambiguous. */
function followed(advice: string, { key: { name }, property }: Entry): TextChange[] {
  const object = property.parent
  const value = valueNode(property).getText()
  if (obsoleteKeys.includes(name) || `${name}: ${value}` === 'internal: true') return [removing(property)]
  const rewritten = (key: string, text: string) =>
    propertyNamed(object, key) ? [] : [replacing(property, `${key}: ${text}`)]
  if (`${name}: ${value}` === 'internal: false') return rewritten('reenter', 'true')
  const type = /^Write `type: (.*)`/.exec(advice)?.[1]
  if (type) return value === 'true' ? rewritten('type', type) : []
  const part = /^Move it into `(on|after):/.exec(advice)?.[1]
  const known = part && propertyOf(object, part)
  if (!known) return part ? rewritten(part, `{ ${property.getText()} }`) : []
  const isFree = ts.isObjectLiteralExpression(known) && !propertyNamed(known, name)
  return isFree ? [removing(property), inserted('', known, property.getText())] : []
}

const declares = ({ setup }: Machine, event: string): boolean =>
  !!setup?.events?.members.some(({ type }) => type.name === event)

function moveOutOfState({ machine, parent }: StateNode, { key: { name }, inner }: Entry): string | undefined {
  const group = !parent && inner.length > 0 && synonymOf(name, ['guards', 'actions', 'actors', 'delays'])
  if (group && !inner.some((key) => /^\d/.test(key))) return `Move it into \`setup({ ${group} })\`.`
  if (name === 'guard' || name === 'cond') return 'Move it into a transition: `always: { guard, target }`.'
  if (!declares(machine, name) && (meantBy(name, stateKeys) || rewritings.has(name))) return undefined
  if (/^\d+$/.test(name)) return 'Move it into `after: { ... }`.'
  if (declares(machine, name) || inner.some((key) => transitionKeys.includes(key))) return 'Move it into `on: { ... }`.'
  const isState = !parent || inner.some((key) => stateKeys.includes(key))
  return isState ? 'If it is a state, move it into `states: { ... }`. Data belongs in `context`.' : undefined
}

function moveOutOfTransition({ key: { name } }: Entry): string | undefined {
  if (name === 'entry' || name === 'exit') return 'Write `actions`, or move it to the state.'
  if (synonymOf(name, ['after'])) return 'A delay belongs to the state: `after: { 100: { target } }`.'
  if (name === 'else') return 'List the alternatives: `[{ guard, target }, { target }]`.'
  return name === 'context' ? 'Write `actions: assign({ ... })`.' : undefined
}

/** A key of XState in a place where XState takes it for the name of an event, a delay or a state. */
function misplacedIn(index: MachineIndex, { on, after, body, machine, name }: StateNode): Finding | undefined {
  for (const { key, inner } of entriesOf(index, on)) {
    if (key.name === '') return { ...key, message: 'XState 5 has no empty event. Write `always: ...` beside `on`.' }
    const isNoEvent = machine.setup?.events?.complete
      ? !declares(machine, key.name)
      : inner.some((each) => /^\d/.test(each))
    if (!isNoEvent || !isKeyBesideOn(key.name)) continue
    const fix = movedOutOfOn(body, key.name)
    return {
      ...key,
      message: `\`${key.name}\` is not an event. Move it out of \`on\`, into the state.`,
      ...(fix && { fix }),
      ...(machine.setup?.events?.complete && { harm: undefined }),
    }
  }
  const target = entriesOf(index, after).find(({ key }) => key.name === 'target' || key.name === 'actions')
  if (target)
    return { ...target.key, message: "The keys of `after` are delays. Write `after: { 100: { target: '...' } }`." }
  const keys = entriesOf(index, body).map(({ key }) => key.name)
  if (name?.name === 'on' && keys.length > 0 && keys.every((key) => declares(machine, key) && !stateKeys.includes(key)))
    return {
      ...name,
      message: 'Within `states`, `on` is the name of a state. Move it into a state, or beside `states`.',
    }
  return undefined
}
