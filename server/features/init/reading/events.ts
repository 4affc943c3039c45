/** The events of a machine: which it takes, which it sends to itself or to its parent, and samples of each. */
import ts from 'typescript'
import { appendTo } from '../../../common/util/collections.js'
import { matchesType } from '../../../runtime/language/machines/messages.js'
import { argumentOf, type Value } from '../../../runtime/language/machines/reading/follow.js'
import { membersOf } from '../../../runtime/language/summary.js'
import { containsName } from '../../../runtime/language/syntax.js'
import type { AnalysedMachine, MachineAnalysis } from './analysis.js'
import type { Code } from './code.js'
import { rootOf } from './paths.js'

/** The event types of a union of events, each with its members. */
export function eventsOfType(checker: ts.TypeChecker, events: ts.Type | undefined): Map<string, ts.Type[]> {
  const found = new Map<string, ts.Type[]>()
  for (const member of events ? membersOf(events) : []) {
    const property = member.getProperty('type')
    for (const type of property ? membersOf(checker.getTypeOfSymbol(property)) : [])
      if (type.isStringLiteral()) appendTo(found, type.value, member)
  }
  return found
}

/** The types of the events for which the machine has a transition, except XState's built-in events. */
export function takenEvents({ checker }: MachineAnalysis, { parts, types }: AnalysedMachine): string[] {
  const declared = [...eventsOfType(checker, types.events).keys()]
  const descriptors = parts.states.flatMap(({ on }) => [...on.keys()])
  // Without types, one event represents all those that a wildcard matches.
  const named = descriptors.flatMap((key) =>
    !key.endsWith('*') ? [key] : declared.length > 0 ? [] : [key.replace('*', 'other')],
  )
  const isTaken = (type: string) => !parts.isComplete || descriptors.some((key) => matchesType(key, type))
  const all = declared.length > 0 ? declared.filter(isTaken) : named
  return [...new Set(all)].filter((type) => !isBuiltIn(type))
}

/** The declared events for which no state has a transition. Those that code sends may be meant for another machine. */
export function ignoredEvents(analysis: MachineAnalysis, machine: AnalysedMachine): string[] {
  const { toOthers } = sentEvents(analysis.code, machine.parts.syntax)
  const used = [...takenEvents(analysis, machine), ...toOthers]
  return [...eventsOfType(analysis.checker, machine.types.events).keys()].filter(
    (type) => !used.includes(type) && !isBuiltIn(type),
  )
}

const isBuiltIn = (type: string): boolean => /^($|xstate\.|done\.(invoke|state)\.|error\.platform)/.test(type)

/** @param fallback the event's TypeScript type at the sending site, used if the machine declares none */
export function eventSamples(
  analysis: MachineAnalysis,
  machine: AnalysedMachine,
  type: string,
  fallback?: ts.Type,
): string[] {
  const scope = { machine: machine.path, event: type }
  analysis.clues.analysis(machine.parts.syntaxOf(machine.parts.transitionsOn(type)), scope)
  const members = eventsOfType(analysis.checker, machine.types.events).get(type) ?? [fallback]
  const wanted = { path: rootOf(scope, 'event'), word: type }
  return [...new Set(members.flatMap((member) => analysis.samples.ofEvent(type, member, wanted)))]
}

/** The events that are written out in some code, such as `{ type: 'closed' }`, by their types. */
export function eventsWrittenIn(code: Code, syntax: readonly Value[]): Map<string, ts.Node> {
  return new Map(
    syntax.flatMap((value) => {
      const type = ts.isObjectLiteralExpression(value.node) ? code.text(code.field(value, 'type')) : undefined
      return type === undefined ? [] : [[type, value.node] as const]
    }),
  )
}

/** The types of the events that a machine's code sends to the machine itself, and of those that it sends to others. */
export function sentEvents(code: Code, syntax: readonly Value[]): { toSelf: string[]; toOthers: string[] } {
  const sent = { toSelf: [] as string[], toOthers: [] as string[] }
  for (const call of syntax) {
    const name = code.callee(call) ?? ''
    if (!/^(raise|send|sendTo|sendParent)$/.test(name)) continue
    const target = name === 'sendTo' ? argumentOf(call, 0) : code.follower.method(call)?.receiver
    const isToSelf = name === 'raise' || /\bself$/.test(target?.node.getText() ?? '')
    if (name === 'send' && isToSelf && isInListener(call.node)) continue
    const events = eventsWrittenIn(code, code.reached([argumentOf(call, name === 'sendTo' ? 1 : 0)]))
    sent[isToSelf ? 'toSelf' : 'toOthers'].push(...events.keys())
  }
  return sent
}

/** True for code that runs later than the action that has `self`. A check skips it, so what it sends is an input. */
function isInListener(node: ts.Node): boolean {
  const inner = ts.findAncestor(node, ts.isFunctionLike)
  if (!inner) return false
  if (ts.getCombinedModifierFlags(inner) & ts.ModifierFlags.Async) return true
  const isLoop = ts.isCallExpression(inner.parent) && /(forEach|map|enqueue)$/.test(inner.parent.expression.getText())
  const [owner] = node.getText().split(/\??\./)
  return !isLoop && !inner.parameters.some((parameter) => containsName(parameter, owner))
}

/**
 * The machine's external events. Events that the machine or its actors send are excluded, unless the initial state
 * handles them, when nothing inside can have sent them yet.
 *
 * @param fromActors types of the events that the machine's actors send
 */
export function outsideEvents(
  analysis: MachineAnalysis,
  machine: AnalysedMachine,
  fromActors: readonly string[],
): string[] {
  const { parts } = machine
  const { toSelf } = sentEvents(analysis.code, parts.syntax)
  const initial = parts.states.filter(({ isInitial }) => isInitial)
  const begins = initial.flatMap(({ fields }) => ['entry', 'always', 'after'].flatMap((key) => fields.get(key) ?? []))
  const atStart = sentEvents(analysis.code, parts.syntaxOf(begins)).toSelf
  const isAwaited = (type: string) => !atStart.includes(type) && initial.slice(1).some(({ on }) => on.has(type))
  return takenEvents(analysis, machine).filter(
    (type) => !fromActors.includes(type) && (!toSelf.includes(type) || isAwaited(type)),
  )
}
