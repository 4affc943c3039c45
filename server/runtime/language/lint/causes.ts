/**
 * Chooses among the lint's findings and TypeScript's errors, so that the editor underlines each slip once. What may
 * follow from another fault is held back until that one is fixed.
 */
import ts from 'typescript'
import { getOrMake } from '../../../common/util/collections.js'
import type { TextSpan } from '../cell.js'
import type { MachineIndex } from '../machines/machineIndex.js'
import { encloses, type Place } from '../machines/reading/place.js'
import { isUnparsed, statementAt, withUsedStatements } from '../statements.js'
import { keysAround, nodeAt, nodesAround } from '../syntax.js'
import { firstParseErrorIn } from '../syntaxFault.js'
import type { Problem } from './lint.js'
import { unknownTarget } from './rules/structure.js'
import { unknownKey } from './rules/unknownKey.js'

/** An error of TypeScript. */
export interface CompilerError extends Place {
  readonly code: unknown
  readonly message: string
}

/** Rules that miss a name which the code that they look at should declare. */
const missDeclaration = /^PN(?:101|103|12[0-689])$/

/** Rules that miss something in any machine of a protocol. */
const missCounterpart = /^PN(?:104|106|107|109|112|136|137)$/

/** Rules that miss a guard or a result, which a slip may have cut off. */
const missCondition = /^PN(?:102|116|117|141)$/

/** Rules that miss a node. Of a protocol they read only `nodes`. */
const missNode = /^PN(?:107|136|137)$/

/** Options that declare no state, handler, sender or implementation. */
const declaresNothing = /^(?:target|properties|network|timing)$/

/** Rules that miss a state or a handler, and the options that declare neither. */
const missStructure = /^PN(?:101|103|104|120)$/
const isBehaviour = /^(?:actions|entry|exit|guards?|faults)$/

export class Causes {
  readonly #index: MachineIndex
  readonly #problems: readonly Problem[]
  readonly #used = new Map<ts.Statement, ReadonlySet<ts.Statement>>()

  /** @param problems findings in the cells and in the user's files, without the ignored ones */
  constructor(index: MachineIndex, problems: readonly Problem[]) {
    this.#index = index
    const isParsed = [...index.files.values()].every((file) => firstParseErrorIn(file) === undefined)
    this.#problems = problems.filter((problem) => isParsed || ![...this.#scopeOf(problem)].some(isUnparsed))
  }

  /** True if any finding may hide an error of TypeScript. */
  get mayExplain(): boolean {
    return this.#problems.some(isUnderlined)
  }

  /** True if a finding says the same as an error, or names its cause. */
  explains(error: CompilerError): boolean {
    const used = this.#usedAt(error)
    if ([...used].some(isUnparsed)) return false
    return this.#problems
      .filter(isUnderlined)
      .some(
        (problem) =>
          (problem.source === error.source && sameFault(this.#index, problem)(error)) ||
          (problem.rule === unknownKey && this.#isIn(used, problem)),
      )
  }

  /** The findings to show beside TypeScript's errors. */
  shownWith(errors: readonly CompilerError[]): Problem[] {
    const causes: Place[] = errors.filter((error) => !this.explains(error))
    const shown: Problem[] = []
    for (const problem of this.#problems.toSorted((a, b) => rankOf(a) - rankOf(b))) {
      const scope = this.#scopeOf(problem)
      const isWarning = problem.rule.severity !== 'error'
      const suspects = [
        ...causes,
        ...shown.filter(
          ({ severity, rule }) => severity === 'error' && rule !== unknownTarget && (isWarning || rule === unknownKey),
        ),
      ]
      const mayFollow = (cause: Place) => this.#isIn(scope, cause) && this.#mayHide(cause, problem)
      if (missesSomething(problem) && suspects.some(mayFollow)) continue
      const isRepeated =
        missDeclaration.test(problem.rule.code) &&
        shown.some((other) => other.message === problem.message && this.#isIn(scope, other))
      if (!isRepeated) shown.push(problem)
    }
    return shown
  }

  /** True if a fault lies where a rule looks for what it misses, or is at the finding itself. */
  #mayHide(fault: Place, problem: Problem): boolean {
    const { code } = problem.rule
    const file = this.#index.files.get(fault.source)
    // The range of a name is without its quotes.
    const isAtFinding = encloses({ ...problem, start: problem.start - 1, end: problem.end + 1 }, fault)
    if (!file || isAtFinding || missCondition.test(code)) return true
    const keys = keysAround(nodeAt(file, fault.start))
    if (missNode.test(code)) return keys.length === 0 || keys.includes('nodes')
    return !keys.some((key) => declaresNothing.test(key) || (missStructure.test(code) && isBehaviour.test(key)))
  }

  /** The statements in which a fault could lead to a finding. */
  #scopeOf(problem: Problem): ReadonlySet<ts.Statement> {
    const own = this.#usedAt(problem)
    // The options of a check may be in a constant, which does not mention the protocol.
    const checked = this.#index.checks.find(({ properties }) =>
      properties.some(({ source, start }) => source === problem.source && start === problem.start),
    )?.protocol
    if (checked) return new Set([...own, ...this.#usedAt(checked)])
    if (!missCounterpart.test(problem.rule.code)) return own
    const protocols = this.#index.protocols.map((protocol) => this.#usedAt(protocol))
    return new Set([own, ...protocols.filter((used) => this.#isIn(used, problem))].flatMap((used) => [...used]))
  }

  #usedAt(place: Place): ReadonlySet<ts.Statement> {
    const statement = this.#statementAt(place)
    if (!statement) return new Set()
    return getOrMake(this.#used, statement, () => withUsedStatements(statement, [...this.#index.files.values()]))
  }

  #isIn(statements: ReadonlySet<ts.Statement>, place: Place): boolean {
    const statement = this.#statementAt(place)
    return statement !== undefined && statements.has(statement)
  }

  #statementAt({ source, start }: Place): ts.Statement | undefined {
    const file = this.#index.files.get(source)
    return file && statementAt(file, start)
  }
}

const isUnderlined = ({ severity }: Problem): boolean => severity === 'error' || severity === 'warning'

const missesSomething = ({ rule: { code } }: Problem): boolean =>
  [missDeclaration, missCounterpart, missCondition].some((codes) => codes.test(code))

/** Causes come before what follows from them. */
const rankOf = ({ rule }: Problem): number => (rule === unknownKey ? 0 : rule.severity === 'error' ? 1 : 2)

/** Codes of rules about unknown names. TypeScript reports an unknown name as a type error of the whole transition. */
const aboutNames = new Set(['PN103', 'PN120', 'PN121', 'PN122', 'PN123', 'PN124', 'PN125', 'PN126', 'PN129', 'PN133'])

/** Codes of errors about a value that is not assignable, an unknown property, or a call that fits no overload. */
const aboutTypes = new Set([2322, 2345, 2353, 2561, 2769, 2820])

/**
 * @param problem problem that the lint found, which explains the fault in terms of machines
 * @returns a function that returns true if a TypeScript error in the same text is about the same fault. Such an error
 * is at the name itself, or at the key of a property that contains the name. In a larger property, its message has to
 * mention the name.
 */
export function sameFault({ files }: MachineIndex, problem: Problem) {
  const file = files.get(problem.source)
  if (!file || !aboutNames.has(problem.rule.code)) return () => false
  const name = file.text.slice(problem.start, problem.end)
  const around = nodesAround(file, problem)
    .filter(ts.isPropertyAssignment)
    .filter(({ initializer }) => initializer.pos <= problem.start)
  return ({ start, end, code, message }: TextSpan & { readonly code: unknown; readonly message: string }): boolean => {
    if (!aboutTypes.has(Number(code))) return false
    // The range of the error may include the quotes.
    if (start <= problem.start && problem.end <= end && end - start <= name.length + 2) return true
    const isMentioned = message.includes(`"${name}"`) || message.includes(`'${name}'`)
    const entry = around.find(({ name: key }) => key.getStart(file) === start && key.end === end)
    return entry !== undefined && (isMentioned || ts.isStringLiteralLike(entry.initializer))
  }
}
