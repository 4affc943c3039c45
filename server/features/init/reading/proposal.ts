/** Proposes the contents of a machine's starter notebook. */

import { basename, dirname, join } from 'node:path'
import ts from 'typescript'
import type { MachineChoice } from '../../../common/editor/firstNotebook.js'
import { argumentOf } from '../../../runtime/language/machines/reading/follow.js'
import { isIdentifier } from '../../../runtime/language/syntax.js'
import type { NotebookProgram } from '../../../runtime/language/types/notebookProgram.js'
import type { Draft, DraftAnswer, Source } from '../draft.js'
import { oneDraw, reservedNames } from '../notebookText.js'
import { proposedActors } from './actors.js'
import { type AnalysedMachine, MachineAnalysis } from './analysis.js'
import { proposedBounds } from './bounds.js'
import { isUsed } from './clues.js'
import { eventSamples, ignoredEvents, outsideEvents, sentEvents, takenEvents } from './events.js'
import { type FoundMachine, machinesIn, plainMachine, uses } from './fileMachines.js'
import { guardsOf } from './guards.js'
import { rootOf, variableOf } from './paths.js'
import { isUnknown } from './samples.js'
import { clockOf, hasRivalTimers } from './timers.js'

function proposalFor(analysis: MachineAnalysis, found: FoundMachine): Draft {
  const { checker, code, samples } = analysis
  const [own] = found.name.split('.')
  const { declared, factory, calls, exportedAs = own } = found
  const type = factory
    ? checker.getSignatureFromDeclaration(factory)?.getReturnType()
    : checker.getTypeAtLocation(found.member ?? declared)
  const machine = analysis.machine(calls, '', type)
  const { outcomes, sent, pauses } = proposedActors(analysis, machine)
  const outside = outsideEvents(analysis, machine, sent)
  const file = basename(declared.getSourceFile().fileName)
  const local = own === 'default' || reservedNames.includes(own) ? `${roleOf(own, file)}Machine` : own
  const internal = takenEvents(analysis, machine).filter((each) => !outside.includes(each))
  const sends = machine.parts.syntax.filter((call) => code.callee(call) === 'send')
  const sourceOf = (name: string): Source => ({ kind: 'event', name, values: eventSamples(analysis, machine, name) })
  const events = outside.map(sourceOf)
  const guards = guardsOf(analysis, machine)
  const withMembers = (source: Source): Source => ({ ...source, members: samples.membersBehind(source.values) })
  return {
    machine: machineExpression(analysis, found, local),
    missing: { guards: machine.parts.missing('guards'), actions: machine.parts.missing('actions') },
    sources: [
      { kind: 'input' as const, name: 'input', values: inputOf(analysis, machine) },
      ...[...outcomes].flatMap(([name, options]) =>
        Object.entries(options).map(([kind, values]) => ({ kind: kind as keyof typeof options, name, values })),
      ),
      ...events,
    ].map(withMembers),
    internal: internal.map(sourceOf).map(withMembers),
    sentByActions: sentEvents(code, sends).toSelf,
    file,
    isConfig: calls.config !== undefined && !calls.created,
    imported: { exportedAs, local },
    enums: [...samples.enums],
    name: own === 'default' ? local : own,
    role: roleOf(own, file),
    hasParent: machine.parts.syntax.some(
      (value) => code.callee(value) === 'sendParent' || (ts.isIdentifier(value.node) && value.node.text === '_parent'),
    ),
    ...systemOf(analysis),
    ...clockAndChance(analysis),
    hasRivalTimers: hasRivalTimers(analysis, [...pauses.values()]),
    pauses: Object.fromEntries([...pauses].map(([path, { pause }]) => [path, pause])),
    clock: clockOf(analysis, guards),
    ignoredEvents: ignoredEvents(analysis, machine),
    hasComputedStart: machine.parts.states.some(
      ({ fields }) =>
        fields.has('initial') && !code.text(fields.get('initial')) && !code.field(fields.get('initial'), 'target'),
    ),
    guards,
    sparse: samples.sparse,
    bounds: proposedBounds(analysis, machine),
    finishes: machine.parts.states.some(
      ({ path, fields }) => !path.includes('.') && code.text(fields.get('type')) === 'final',
    ),
  }
}

/** Derives a role name: `door` from `doorMachine`, `createDoorMachine` or the default export of `door.machine.ts`. */
function roleOf(name: string, file: string): string {
  const camelCase = (text: string) => text.replace(/[-_ ]+(.)/g, (_, letter: string) => letter.toUpperCase())
  const candidates = [name, file.split('.')[0]].map((text) =>
    camelCase(text === text.toUpperCase() ? text.toLowerCase() : text)
      .replace(/^(create|make|build|get)(?=[A-Z])/, '')
      .replace(/((state)?machine(factory)?|(actor)?logic)?\d*$/i, '')
      .replace(/^./, (letter) => letter.toLowerCase()),
  )
  return (
    candidates.find((role) => isIdentifier(role) && !/^(default|index|messages|stabilised|outside)$/.test(role)) ??
    'app'
  )
}

/** The machine, or the call that returns it. */
function machineExpression(
  analysis: MachineAnalysis,
  { declared, factory, member, suffix = '' }: FoundMachine,
  local: string,
): string {
  if (!factory && !member) return local + suffix
  const { checker, samples } = analysis
  analysis.clues.analysis(analysis.code.reached([{ node: factory ?? declared }]), { machine: '' })
  const argumentsFor = (signature: ts.Signature | undefined) =>
    (signature?.parameters ?? [])
      .flatMap((parameter) => {
        const at = parameter.valueDeclaration
        if (!at || !ts.isParameter(at) || (at.questionToken ?? at.initializer ?? at.dotDotDotToken)) return []
        const wanted = { path: variableOf(at.name, { machine: '' }), word: parameter.name }
        return samples.of(checker.getTypeOfSymbol(parameter), wanted)[0]
      })
      .join(', ')
  const signature = factory && checker.getSignatureFromDeclaration(factory)
  const isAsync = signature?.getReturnType().getSymbol()?.name === 'Promise'
  const guarded = (call: string) => {
    const made = `${isAsync ? 'await ' : ''}withoutEffects(() => ${call})`
    return (isAsync && suffix ? `(${made})` : made) + suffix
  }
  if (!member) return guarded(`${local}(${argumentsFor(signature)})`)
  const flags = ts.getCombinedModifierFlags(member)
  const symbol = checker.getTypeAtLocation(declared).getSymbol()
  const [construct] = symbol ? checker.getTypeOfSymbol(symbol).getConstructSignatures() : []
  const owner = flags & ts.ModifierFlags.Static ? local : `new ${local}(${argumentsFor(construct)})`
  const key = member.name?.getText()
  // TypeScript allows brackets for private and protected members.
  const access = flags & ts.ModifierFlags.NonPublicAccessibilityModifier ? `['${key}']` : `.${key}`
  return guarded(`${owner}${access}${factory && !ts.isGetAccessor(member) ? `(${argumentsFor(signature)})` : ''}`)
}

function inputOf({ samples, clues }: MachineAnalysis, { types }: AnalysedMachine): string[] {
  const path = rootOf({ machine: '' }, 'input')
  if (isUnknown(types.input) && !isUsed(clues.usesOf(path))) return []
  const all = samples.of(types.input, { path, word: 'input' })
  // `oneOf` takes no `undefined`.
  return all.length > 1 ? all.filter((each) => each !== 'undefined' && each !== 'null') : all
}

function systemOf({ syntax, code }: MachineAnalysis): Pick<Draft, 'outsideActors' | 'hasSystem'> {
  const own = syntax.map((value) =>
    ts.isObjectLiteralExpression(value.node) ? code.text(code.field(value, 'systemId')) : undefined,
  )
  const wanted = syntax.flatMap((value) =>
    ts.isCallExpression(value.node) && /\bsystem\s*\??\.get$/.test(value.node.expression.getText())
      ? (code.text(argumentOf(value, 0)) ?? [])
      : [],
  )
  const outsideActors = [...new Set(wanted)].filter((id) => !own.includes(id))
  // We cannot make up a snapshot. A machine that reads one gets the actors only if it fails without them.
  const readsSnapshot = syntax.some((value) => code.callee(value) === 'getSnapshot')
  return { outsideActors, hasSystem: outsideActors.length > 0 && !readsSnapshot }
}

function clockAndChance({ syntax }: MachineAnalysis): Pick<Draft, 'readsTime' | 'random'> {
  const calls = syntax.flatMap(({ node }) => (ts.isCallExpression(node) || ts.isNewExpression(node) ? [node] : []))
  const readsTime = calls.some(
    (call) => !call.arguments?.length && /^(Date|(Date|performance)\.now)$/.test(call.expression.getText()),
  )
  const draws = calls.filter((call) => call.expression.getText() === 'Math.random')
  if (draws.length === 0) return { readsTime }
  if (draws.some(isInLoop)) return { readsTime, random: oneDraw }
  // Random numbers that are only used as in `Math.random().toString(36)` are ids, so propose `'distinct'`.
  return {
    readsTime,
    random: draws.every(({ parent }) => ts.isPropertyAccessExpression(parent)) ? "'distinct'" : '[0, 0.99]',
  }
}

/** True for a draw of a shuffle or the like, whose outcomes would multiply. */
const isInLoop = (draw: ts.Node): boolean =>
  !ts.isPropertyAccessExpression(draw.parent) && ts.findAncestor(draw, isLoop) !== undefined

const isLoop = (node: ts.Node): boolean =>
  ts.isForStatement(node) ||
  (ts.isCallExpression(node) && /\.(sort|toSorted|map|from)$/.test(node.expression.getText()))

/** @param notebook an empty notebook beside the machine's file */
export function firstNotebookIn(notebook: NotebookProgram, request: MachineChoice): DraftAnswer {
  const { path, machine: name } = request
  notebook.include(path)
  const { program } = notebook
  const file = program.getSourceFile(path)
  if (!file) return { machines: [] }
  const analysis = new MachineAnalysis(program, file)
  const all = machinesIn(file, analysis.code)
  const main = mainMachines(all)
  const named = all.filter((each) => each.name === name || each.exportedAs === name)
  const [found, ...others] = name === undefined ? main : mainMachines(named).slice(0, 1)
  if (!found) return { machines: all.map(plainMachine) }
  if (found.obstacle || others.length > 0) return { machines: [found, ...others].map(plainMachine) }
  const stem = basename(path).replace(/\.[^.]+$/, '')
  const isMain = main.length === 1 && main[0] === found
  return {
    path: join(dirname(path), `${stem}${isMain ? '' : `.${found.name}`}.protocol.md`),
    draft: proposalFor(analysis, found),
  }
}

/** The main machines of a file. Prefers those that are importable, not used by another machine, and exported. */
function mainMachines(all: readonly FoundMachine[]): readonly FoundMachine[] {
  const preferring = (machines: readonly FoundMachine[], test: (machine: FoundMachine) => boolean) =>
    machines.some(test) ? machines.filter(test) : machines
  const usable = preferring(all, ({ obstacle }) => !obstacle)
  const outermost = preferring(usable, (each) => !usable.some((other) => other !== each && uses(other, each)))
  return preferring(outermost, ({ exportedAs }) => exportedAs !== undefined)
}
