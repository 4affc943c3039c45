/**
 * Matches a notebook's cells before and after its file changes. Markdown cells have no ids, so matching uses their text
 * and their neighbours. An ambiguous cell stays unmatched: showing no output is better than showing another cell's.
 */
import jsTokens, { type Token } from 'js-tokens'

/** Text of a cell, and its text at its last run. A cell that was removed has only `ran`. */
export interface FormerCell {
  readonly text?: string
  readonly ran?: string
}

/**
 * Minimum word similarity for matching an edited cell: if its subject (see {@link digest}) is unchanged, if it has no
 * subject, and if the cell has also moved.
 */
const leastSimilarity = { sameSubject: 0.3, noSubject: 0.5, moved: 0.85 }

/** Maps the index of each matched cell in `now` to its index in `before`. */
export function matchCells(before: readonly FormerCell[], now: readonly string[]): ReadonlyMap<number, number> {
  const pairs = new Pairs(before.length, now.length)
  const count = before.filter(({ text }) => text !== undefined).length
  const follows = (at: number, from: number) => (at === 0 ? from === 0 : pairs.partners.get(at - 1) === from - 1)
  const precedes = (at: number, from: number) =>
    at === now.length - 1 ? from === count - 1 : pairs.partners.get(at + 1) === from + 1
  const neighbours = (at: number, from: number) => Number(follows(at, from)) + Number(precedes(at, from))
  const isSame = (at: number, from: number) => before[from].text === now[at]
  if (count === now.length && now.every((_, at) => isSame(at, at))) return new Map(now.map((_, at) => [at, at]))
  pairs.join((at, from) => Number(isSame(at, from)))
  // Match identical cells, such as two `await check(raft)`, by their neighbours. The preceding cell counts most.
  pairs.join((at, from) => (isSame(at, from) ? Number(follows(at, from)) + neighbours(at, from) : 0))
  const isUnique = (text: string) => now.indexOf(text) === now.lastIndexOf(text)
  pairs.join((at, from) => Number(before[from].ran === now[at] && isUnique(now[at])))
  const [former, present] = [before.map(({ text }) => digest(text ?? '')), now.map(digest)]
  pairs.join((at, from) => {
    const [one, other] = [present[at], former[from]]
    if (one.subject !== other.subject) return 0
    const isInPlace = neighbours(at, from) > 0
    // Identical cells can be told apart only by position, so do not match one that has moved.
    if (!isInPlace && isSame(at, from)) return 0
    const isDeclared = one.subject?.startsWith('declares') === true
    const least =
      isInPlace || isDeclared ? leastSimilarity[one.subject ? 'sameSubject' : 'noSubject'] : leastSimilarity.moved
    const found = similarity(one.words, other.words)
    return found >= least ? found : 0
  })
  return pairs.partners
}

class Pairs {
  readonly partners = new Map<number, number>()
  readonly #before: Set<number>
  readonly #now: Set<number>

  constructor(before: number, now: number) {
    this.#before = new Set(Array(before).keys())
    this.#now = new Set(Array(now).keys())
  }

  /** Repeatedly pairs unmatched cells that are each other's best match, until no pair is left. */
  join(score: (at: number, from: number) => number): void {
    for (let size = -1; size < this.partners.size;) {
      size = this.partners.size
      for (const at of this.#now) {
        const from = best(this.#before, (each) => score(at, each))
        if (from === undefined || best(this.#now, (each) => score(each, from)) !== at) continue
        this.partners.set(at, from)
        this.#now.delete(at)
        this.#before.delete(from)
      }
    }
  }
}

/** The candidate with the highest positive score; `undefined` if there is none, or a tie. */
function best(candidates: ReadonlySet<number>, score: (candidate: number) => number): number | undefined {
  let [found, highest]: [number | undefined, number] = [undefined, 0]
  for (const candidate of candidates) {
    const value = score(candidate)
    if (value >= highest) found = value > highest ? candidate : undefined
    highest = Math.max(highest, value)
  }
  return found
}

/** Stored results are shown before the language server has started, so this reads tokens instead of its syntax trees. */
function digest(text: string): { readonly subject: string | undefined; readonly words: ReadonlySet<string> } {
  const code = [...jsTokens(text)].filter(({ type }) => !trivia.includes(type))
  const words = code.filter(({ type }) => type !== 'Punctuator').map(({ value }) => value)
  return { subject: firstDeclaration(code) ?? firstAwaitedCall(code), words: new Set(words) }
}

const trivia: readonly Token['type'][] = [
  'WhiteSpace',
  'LineTerminatorSequence',
  'SingleLineComment',
  'MultiLineComment',
]

const nameOf = (token: Token | undefined): string => (token?.type === 'IdentifierName' ? token.value : '')

function firstDeclaration(code: readonly Token[]): string | undefined {
  let depth = 0
  for (const [at, { value }] of code.entries()) {
    if (['(', '[', '{'].includes(value)) depth++
    if ([')', ']', '}'].includes(value)) depth--
    const declares = depth === 0 && ['const', 'let', 'function', 'class'].includes(value)
    if (declares && nameOf(code[at + 1])) return `declares ${nameOf(code[at + 1])}`
  }
  return undefined
}

/** The function, and the name with which its arguments begin. */
function firstAwaitedCall(code: readonly Token[]): string | undefined {
  const start = code.findIndex(({ value }, at) => value === 'await' && code[at + 2]?.value === '(')
  return start < 0 ? undefined : `calls ${nameOf(code[start + 1])}(${nameOf(code[start + 3])}`
}

/** Dice's coefficient. */
function similarity(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  const shared = [...one].filter((word) => other.has(word)).length
  return shared && (2 * shared) / (one.size + other.size)
}
