/**
 * Source text as data. A random machine is a term, so that it can be made smaller, evaluated, and printed for a test.
 */

/** A call of one of the {@link file://./words.ts words}. */
export class Call {
  constructor(
    readonly word: string,
    readonly args: readonly unknown[],
  ) {}
}

export const call = (word: string, ...args: unknown[]): Call => new Call(word, args)

type Words = Readonly<Record<string, unknown>>

/** Evaluates a term with its calls. */
export function made(term: unknown, words: Words): unknown {
  if (typeof term !== 'object' || term === null || term instanceof Map || term instanceof Set) return term
  if (Array.isArray(term)) return term.map((part) => made(part, words))
  if (term instanceof Call) {
    const word = words[term.word]
    return typeof word === 'function' && term.args.length > 0 ? word(...(made(term.args, words) as unknown[])) : word
  }
  return Object.fromEntries(Object.entries(term).map(([key, part]) => [key, made(part, words)]))
}

/**
 * Source of a term, on one line. The texts of two plain values are equal only if no program can distinguish the values.
 */
export function textOf(term: unknown): string {
  if (typeof term === 'string') return `'${term}'`
  if (typeof term === 'bigint') return `${term}n`
  if (Object.is(term, -0)) return '-0'
  if (typeof term !== 'object' || term === null) return String(term)
  if (Array.isArray(term)) return `[${listOf(term)}]`
  if (term instanceof Error) return String(term)
  if (term instanceof Call) return term.args.length > 0 ? `${term.word}(${listOf(term.args)})` : term.word
  if (term instanceof Map) return `new Map([${listOf([...term])}])`
  if (term instanceof Set) return `new Set([${listOf([...term])}])`
  const fields = Object.entries(term).map(([key, part]) => `${/^\w+$/.test(key) ? key : `'${key}'`}: ${textOf(part)}`)
  return fields.length > 0 ? `{ ${fields.join(', ')} }` : '{}'
}

const listOf = (terms: readonly unknown[]) => terms.map(textOf).join(', ')
