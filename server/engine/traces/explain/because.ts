/** Says in words why an expression is true or false: names the parts that decided it. */
import { shortened } from '../../../common/util/amounts.js'
import type { Frame, Recorded } from './recording.js'
import type { SubExpression } from './subExpressions.js'

/** Maximum number of reasons to list. The rest are summarised as a count. */
const maxReasons = 4
export const maxQuotedChars = 200

interface Reason {
  readonly text: string
  /** Whether the text begins with the item of a list that decided. */
  readonly namesItem?: boolean
}

export class Because {
  /** The sub-expressions that decided the value, as indices into `Recording.rows`. */
  readonly decisive = new Set<number>()

  constructor(readonly rows: readonly SubExpression[]) {}

  /**
   * Reason why a function returned its value; `undefined` if it is not known.
   * @param owner index of the call expression in `Recording.rows`; -1 for the property's own function
   */
  returned(frame: Frame, owner = -1): Reason | undefined {
    const row = this.rows.findIndex((each, index) => each.result && each.owner === owner && frame.values.has(index))
    return row < 0 ? undefined : this.#why(row, frame)
  }

  #why(row: number, frame: Frame): Reason {
    this.decisive.add(row)
    const { kind, declared } = this.rows[row]
    const value = frame.values.get(row)!
    const { truth } = value
    const orPlain = (reason?: Reason): Reason => (reason?.text ? reason : { text: this.#plain(row, value) })
    switch (kind) {
      case 'and':
      case 'or':
        // A true `and` needs all its parts, and so does a false `or`. Otherwise the last evaluated part decides.
        return this.#joined(this.#parts(row, frame).slice(truth === (kind === 'and') ? 0 : -1), frame)
      case 'not':
        return orPlain(this.#joined(this.#parts(row, frame), frame))
      case 'if':
        return this.#joined(this.#parts(row, frame), frame)
      case 'every':
      case 'some':
        return this.#quantified(row, frame)
      case 'call': {
        // The last call of a callback does not explain what an unknown function makes of all its results.
        const called = frame.within.get(row)?.findLast(({ label }) => label === undefined)
        return (called && this.returned(called, row)) ?? { text: this.#plain(row, value) }
      }
      case 'compare':
        return this.#compared(row, frame)
      default:
        if (declared !== undefined && frame.values.has(declared) && value.isTruth) return this.#why(declared, frame)
        if (this.#isLiteral(row)) return orPlain(this.#conditions(row, frame))
        return { text: this.#plain(row, value) }
    }
  }

  /** Parts of an expression that were evaluated, in the order of the source. */
  #parts(row: number, frame: Frame): number[] {
    const { owner } = this.rows[row]
    return this.rows.flatMap((each, at) =>
      each.parent === row && each.owner === owner && frame.values.has(at) ? at : [],
    )
  }

  #joined(rows: readonly number[], frame: Frame): Reason {
    const all = rows.map((row) => this.#why(row, frame))
    const reasons = [...new Set(all.map(({ text }) => text))]
    const more = reasons.length - maxReasons
    return { ...all[0], text: [...reasons.slice(0, maxReasons), ...(more > 0 ? [`${more} more`] : [])].join(', and ') }
  }

  #quantified(row: number, frame: Frame): Reason {
    const { kind, text } = this.rows[row]
    const value = frame.values.get(row)!
    const runs = frame.within.get(row) ?? []
    const last = runs.at(-1)
    if (!last) return { text: `${this.#plain(row, value)} (the list is empty)` }
    if (value.truth === (kind === 'some')) {
      const why = this.returned(last, row)
      return why?.text
        ? { text: `for ${last.label}${why.namesItem ? ',' : ''} ${why.text}`, namesItem: true }
        : { text: `${this.#plain(row, value)} for ${last.label}` }
    }
    const result = this.rows.findIndex((each, index) => each.result && each.owner === row && last.values.has(index))
    if (result < 0) return { text: this.#plain(row, value) }
    this.decisive.add(result)
    const all = runs.length === 2 ? 'both' : `all ${runs.length}`
    const receivers = runs.length === 1 ? `for ${last.label}` : `for ${all} of ${quoted(receiverOf(text))}`
    return { text: `${quoted(this.rows[result].text)} is ${kind === 'every'} ${receivers}` }
  }

  #compared(row: number, frame: Frame): Reason {
    const value = frame.values.get(row)!
    const operands = [...this.#operands(row, frame)].map((operand) => {
      this.decisive.add(operand)
      return `${quoted(this.rows[operand].text)} is ${frame.values.get(operand)!.text}`
    })
    const plain = this.#plain(row, value)
    return { text: operands.length ? `${plain} (${operands.slice(0, maxReasons).join(', ')})` : plain }
  }

  /** Operands of a comparison, and the lists or declared names from which they are computed. */
  #operands(row: number, frame: Frame): Set<number> {
    const found = new Set<number>()
    const add = (part: number) => {
      if (this.#isLiteral(part)) return
      found.add(part)
      addLists(part)
    }
    const addLists = (part: number) => {
      for (const below of this.#parts(part, frame)) {
        const { kind, declared } = this.rows[below]
        if (kind === 'filter' || kind === 'find' || declared !== undefined) found.add(below)
        else addLists(below)
      }
    }
    for (const part of this.#parts(row, frame)) add(part)
    return found
  }

  /** Explains why a literal was returned, using the last `if` condition evaluated before it. */
  #conditions(row: number, frame: Frame): Reason {
    const { parent, owner } = this.rows[row]
    const asked = [...frame.values.keys()].filter((index) => {
      const each = this.rows[index]
      return each.slot === 'condition' && each.parent === parent && each.owner === owner
    })
    return this.#joined(asked.slice(-1), frame)
  }

  #isLiteral(row: number): boolean {
    return /^(true|false)$/.test(this.rows[row].text)
  }

  #plain(row: number, { text, truth, isTruth }: Recorded): string {
    return `${quoted(this.rows[row].text)} is ${isTruth ? truth : text}`
  }
}

const quoted = (text: string): string => `“${shortened(text, maxQuotedChars)}”`

/** The list that is iterated: `server` in `server.some((n) => ...)`. */
function receiverOf(text: string): string {
  const receiver = /^(.*?)\.(?:some|every)\(/.exec(text)?.[1] ?? text
  const count = (bracket: string) => receiver.split(bracket).length
  return count('(') === count(')') ? receiver : text
}
