/** Static analysis of a machine: its syntax, its types, and how its code uses values. */
import ts from 'typescript'
import { specifierOf } from '../../../runtime/language/imports.js'
import type { Value } from '../../../runtime/language/machines/reading/follow.js'
import { membersOf } from '../../../runtime/language/summary.js'
import { Clues } from './clues.js'
import { Code } from './code.js'
import { type MachineCalls, MachineParts } from './machineParts.js'
import { rootOf } from './paths.js'
import { Samples } from './samples.js'

export interface AnalysedMachine {
  /** Actor path of the machine with a trailing dot, such as `job.step.`; `''` for the machine that is checked. */
  readonly path: string
  readonly parts: MachineParts
  /** The fields of the initial context. */
  readonly context: ReadonlyMap<string, Value>
  readonly types: { readonly [part in 'context' | 'events' | 'actors' | 'input']?: ts.Type }
}

export class MachineAnalysis {
  readonly checker: ts.TypeChecker
  readonly code: Code
  readonly clues: Clues
  readonly samples: Samples
  /** All analysed machines, each before its children. */
  readonly machines: MachineParts[] = []
  /** The code of all analysed machines. */
  readonly syntax: Value[] = []

  constructor(program: ts.Program, file: ts.SourceFile) {
    const checker = program.getTypeChecker()
    this.checker = checker
    this.code = new Code(file, (specifier, importer) => {
      const literal = importer.statements.map(specifierOf).find((each) => each?.text === specifier)
      const imported = literal && checker.getSymbolAtLocation(literal)?.declarations?.find(ts.isSourceFile)
      return imported?.isDeclarationFile ? undefined : imported
    })
    this.clues = new Clues(this.code, checker)
    const module = checker.getSymbolAtLocation(file)
    this.samples = new Samples(checker, this.clues, module ? checker.getExportsOfModule(module) : [])
  }

  /** @param type the machine's type at its use site; the fallback if its `createMachine` call cannot be found */
  machine(calls: MachineCalls, path: string, type: ts.Type | undefined): AnalysedMachine {
    const { checker, code, clues } = this
    const parts = new MachineParts(code, calls)
    const given = code.field(parts.config, 'context')
    const [computed] = given ? code.follower.results(code.follower.follow(given)) : []
    const context = code.entries(computed ?? given)
    const machine = calls.created ? checker.getTypeAtLocation(calls.created.node) : type
    const parameters = (machine as ts.TypeReference | undefined)?.target?.typeParameters ?? []
    const argument = (name: string): ts.Type | undefined => {
      const index = parameters.findIndex(({ symbol }) => symbol.name === name)
      return index < 0 ? undefined : checker.getTypeArguments(machine as ts.TypeReference)[index]
    }
    const types = {
      context: argument('TContext'),
      events: argument('TEvent'),
      actors: argument('TActor'),
      input: argument('TInput'),
    }
    const scope = { machine: path }
    clues.noteContext(scope, context, types.context)
    clues.pass(given, rootOf(scope, 'context'), scope)
    clues.analysis(parts.syntax, scope)
    this.machines.push(parts)
    for (const value of parts.syntax) this.syntax.push(value)
    return { path, parts, context, types }
  }

  fieldOf(type: ts.Type | undefined, key: string): ts.Type | undefined {
    const property = type && this.checker.getNonNullableType(type).getProperty(key)
    return property && this.checker.getTypeOfSymbol(property)
  }

  /** The member of a discriminated union whose field `key` has the literal type `value`. */
  memberWith(union: ts.Type | undefined, key: string, value: string): ts.Type | undefined {
    return (union ? membersOf(union) : []).find((member) => {
      const field = this.fieldOf(member, key)
      return field?.isStringLiteral() && field.value === value
    })
  }
}
