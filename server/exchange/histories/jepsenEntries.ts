/** Reads the entries of a Jepsen history line by line: maps of EDN, objects of JSON, or the columns of a text. */
import { parseEDNString } from 'edn-data'
import { LogError, parsed } from '../logs/logError.js'

/** An entry of a history, with Jepsen's field names. */
export interface JepsenEntry {
  /** Line on which the entry begins, from 1. */
  readonly line: number
  readonly fields: Readonly<Record<string, unknown>>
}

/** A client's line in history.txt or in Jepsen's log: `3 :ok :cas [1 2]`. An error may follow after a tab. */
const textLine = /^(?:.*?\bjepsen\.\w+\s*[-:]?)?\s*(\d+)\s+:(\S+)\s+:?(\S+)\s*([^\t]*)/
const tokens = /"(?:[^"\\]|\\.)*"|;.*|\\.|#_|[{}]/g
/** What may stand between entries: the brackets of a list of them, commas, and tags such as `#jepsen.history.Op`. */
const filler = /^(?:[\s,[\]()]|#[a-z][\w./-]*(?![\w./-]))*$/i

export class JepsenEntries {
  #line = 0
  #isText: boolean | undefined
  #depth = 0
  /** The beginning of an entry that goes on in the next line. */
  #begun = { line: 0, text: '' }

  /** @param file name of the history, for messages */
  constructor(readonly file: string) {}

  /** The entries that end in the next line. @throws LogError if one is malformed */
  of(text: string): JepsenEntry[] {
    this.#line++
    if (/^\s*(;|$)/.test(text)) return []
    this.#isText ??= !/^\s*([[(]\s*)?([{#;\])]|$)/.test(text)
    return this.#isText ? this.#ofColumns(text) : this.#ofMaps(text)
  }

  /** @throws LogError if the last entry is incomplete */
  end(): void {
    if (this.#depth > 0)
      throw new LogError(this.file, `line ${this.#begun.line}`, 'this entry has no end. Was the file cut?')
  }

  #ofColumns(text: string): JepsenEntry[] {
    const [, process, type, f, value] = textLine.exec(text) ?? []
    if (process === undefined) return []
    const line = this.#line
    return [
      { line, fields: { process, type, f, value: type === 'fail' || type === 'info' ? null : this.#edn(value, line) } },
    ]
  }

  /** Cuts out the outermost maps, so that each has its line, and a list of them is never parsed as a whole. */
  #ofMaps(text: string): JepsenEntry[] {
    const entries: JepsenEntry[] = []
    let from = 0
    let end = text.length
    for (const { 0: token, index } of text.matchAll(tokens)) {
      if (token[0] === ';') end = index
      else if (token === '{' && this.#depth++ === 0) {
        this.#checkFiller(text.slice(from, index))
        this.#begun = { line: this.#line, text: '' }
        from = index
      } else if (token === '}' && this.#depth > 0 && --this.#depth === 0) {
        const { line } = this.#begun
        const entry = this.#begun.text + text.slice(from, index + 1)
        const fields = /^\{\s*"/.test(entry) ? parsed(entry, this.file, line) : this.#edn(entry, line)
        entries.push({ line, fields: fields as JepsenEntry['fields'] })
        from = index + 1
      }
    }
    if (this.#depth > 0) this.#begun.text += `${text.slice(from, end)}\n`
    else this.#checkFiller(text.slice(from, end))
    return entries
  }

  #checkFiller(text: string): void {
    if (!filler.test(text))
      throw new LogError(
        this.file,
        `line ${this.#line}`,
        'expected an entry such as {:process 0, :type :invoke, :f :read}.',
      )
  }

  #edn(text: string, line: number): unknown {
    try {
      const value = parseEDNString(text, { mapAs: 'object', keywordAs: 'string', listAs: 'array', setAs: 'set' })
      // The parser returns null for a form that it could not finish.
      if (value === null && !/^nil\b/.test(text)) throw new Error('a value is missing or incomplete')
      return value
    } catch (error) {
      const reason = error instanceof TypeError ? 'its brackets do not match' : (error as Error).message
      throw new LogError(this.file, `line ${line}`, `this is not valid EDN: ${reason}.`)
    }
  }
}
