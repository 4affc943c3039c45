/**
 * Recognises a TypeScript error and a lint finding about the same fault. The finding explains the fault in terms of
 * machines.
 */
import ts from 'typescript'
import type { TextSpan } from '../cell.js'
import type { MachineIndex } from '../machines/machineIndex.js'
import { nodesAround } from '../syntax.js'
import type { Problem } from './lint.js'

/** Codes of rules about unknown names. TypeScript reports an unknown name as a type error of the whole transition. */
const aboutNames = new Set(['PN103', 'PN120', 'PN121', 'PN122', 'PN123', 'PN124', 'PN125', 'PN126', 'PN129', 'PN133'])

/** Codes of errors about a value that is not assignable, an unknown property, or a call that fits no overload. */
const aboutTypes = new Set([2322, 2345, 2353, 2561, 2769, 2820])

/**
 * @param problem problem that the lint found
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
