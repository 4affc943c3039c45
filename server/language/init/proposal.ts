/** Proposes the contents of a machine's starter notebook. */
import { basename } from 'node:path'
import ts from 'typescript'
import { proposedActors } from './actors.js'
import type { AnalysedMachine, MachineAnalysis } from './analysis.js'
import { proposedBounds } from './bounds.js'
import { isUsed } from './clues.js'
import { isName } from './code.js'
import { eventSamples, outsideEvents, takenEvents } from './events.js'
import type { FoundMachine } from './fileMachines.js'
import { type Proposal, reservedNames } from './notebookText.js'
import { rootOf, variableOf } from './paths.js'
import { isUnknown } from './samples.js'

/**
 * Maximum number of proposed values for `input`. Each adds an initial state, which multiplies the size of the check.
 */
const maxInputs = 4

export function proposalFor(analysis: MachineAnalysis, found: FoundMachine): Proposal {
  const { checker, code, samples } = analysis
  const [own] = found.name.split('.')
  const { declared, factory, calls, exportedAs = own } = found
  const type = factory
    ? checker.getSignatureFromDeclaration(factory)?.getReturnType()
    : checker.getTypeAtLocation(declared)
  const machine = analysis.machine(calls, '', type)
  const { outcomes, sent } = proposedActors(analysis, machine)
  const outside = outsideEvents(analysis, machine, sent)
  const file = basename(declared.getSourceFile().fileName)
  const local = own === 'default' || reservedNames.includes(own) ? `${roleOf(own, file)}Machine` : own
  const values = {
    machine: machineExpression(analysis, found, local),
    missing: { guards: machine.parts.missing('guards'), actions: machine.parts.missing('actions') },
    input: inputOf(analysis, machine),
    events: outside.flatMap((each) => eventSamples(analysis, machine, each)),
  }
  const texts = JSON.stringify([values, [...outcomes.values()]])
  const enums = [...samples.enums].filter((name) => texts.includes(`${name}.`))
  const named = [
    ...(exportedAs === 'default' ? [] : [exportedAs === local ? local : `${exportedAs} as ${local}`]),
    ...enums,
  ]
  return {
    ...values,
    file,
    hasFactory: factory !== undefined,
    isConfig: calls.config !== undefined && !calls.created,
    imports: [
      ...(exportedAs === 'default' ? [local] : []),
      ...(named.length > 0 ? [`{ ${named.join(', ')} }`] : []),
    ].join(', '),
    name: own === 'default' ? local : own,
    role: roleOf(own, file),
    hasParent: machine.parts.syntax.some(
      (value) => code.callee(value) === 'sendParent' || (ts.isIdentifier(value.node) && value.node.text === '_parent'),
    ),
    ...clockAndChance(analysis),
    actors: outcomes,
    internal: takenEvents(analysis, machine).filter((each) => !outside.includes(each)),
    bounds: proposedBounds(analysis, machine),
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
  return candidates.find((role) => isName(role) && !/^(default|index|messages|stabilised|outside)$/.test(role)) ?? 'app'
}

/** The machine, or the call that returns it. */
function machineExpression(analysis: MachineAnalysis, { declared, factory }: FoundMachine, local: string): string {
  if (!factory) return local
  const { checker, samples } = analysis
  analysis.clues.analysis(analysis.code.reached([{ node: factory, frame: undefined }]), { machine: '' })
  const argumentsFor = (signature: ts.Signature | undefined) =>
    (signature?.parameters ?? [])
      .flatMap((parameter) => {
        const at = parameter.valueDeclaration
        if (!at || !ts.isParameter(at) || (at.questionToken ?? at.initializer ?? at.dotDotDotToken)) return []
        const wanted = { path: variableOf(at.name, { machine: '' }), word: parameter.name }
        return samples.of(checker.getTypeOfSymbol(parameter), wanted)[0]
      })
      .join(', ')
  const signature = checker.getSignatureFromDeclaration(factory)
  const isAsync = signature?.getReturnType().getSymbol()?.name === 'Promise'
  const guarded = (call: string) => `${isAsync ? 'await ' : ''}withoutEffects(() => ${call})`
  if (!ts.isClassDeclaration(declared)) return guarded(`${local}(${argumentsFor(signature)})`)
  const flags = ts.getCombinedModifierFlags(factory)
  const symbol = checker.getTypeAtLocation(declared).getSymbol()
  const [construct] = symbol ? checker.getTypeOfSymbol(symbol).getConstructSignatures() : []
  const owner = flags & ts.ModifierFlags.Static ? local : `new ${local}(${argumentsFor(construct)})`
  const method = factory.name?.getText()
  // TypeScript allows brackets for private and protected members.
  const member = flags & ts.ModifierFlags.NonPublicAccessibilityModifier ? `['${method}']` : `.${method}`
  return guarded(`${owner}${member}(${argumentsFor(signature)})`)
}

function inputOf({ samples, clues }: MachineAnalysis, { types }: AnalysedMachine): string[] {
  const path = rootOf({ machine: '' }, 'input')
  if (isUnknown(types.input) && !isUsed(clues.usesOf(path))) return []
  const all = samples.of(types.input, { path, word: 'input' }).slice(0, maxInputs)
  // `oneOf` takes no `undefined`.
  return all.length > 1 ? all.filter((each) => each !== 'undefined' && each !== 'null') : all
}

function clockAndChance({ syntax }: MachineAnalysis): Pick<Proposal, 'readsTime' | 'random'> {
  const calls = syntax.flatMap(({ node }) => (ts.isCallExpression(node) || ts.isNewExpression(node) ? [node] : []))
  const readsTime = calls.some(
    (call) => !call.arguments?.length && /^(Date|(Date|performance)\.now)$/.test(call.expression.getText()),
  )
  const draws = calls.filter((call) => call.expression.getText() === 'Math.random')
  if (draws.length === 0) return { readsTime }
  // Random numbers that are only used as in `Math.random().toString(36)` are ids, so propose `'distinct'`.
  return {
    readsTime,
    random: draws.every(({ parent }) => ts.isPropertyAccessExpression(parent)) ? "'distinct'" : '[0, 0.99]',
  }
}
