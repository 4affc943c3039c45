/** Reads the entries of a Jepsen history line by line: maps of EDN, objects of JSON, or the columns of a text. */
import { parseEDNString } from 'edn-data'
import { LogError, parsed } from '../logs/logError.js'

/** An entry of a history, with Jepsen's field names. */
export interface JepsenEntry {
  /** Line on which the entry begins, from 1. */
  readonly line: number
  readonly fields: Readonly<Record<string, unknown>>
}

/** What Jepsen's logger writes before an entry. */
const logPrefix = /^.*?\bjepsen\.[\w.-]+\s*[-:]?(?=\s)/
/** Beginnings that only a client's line has. Such a line is never skipped, because that could hide a violation. */
const clientLine = /^\s*(?:\d+\s+:|\w[\w.-]*(?:\s+:|\s*\t)(?:invoke|ok|fail|info)(?:\s|$))/
/** The columns of history.txt: `3 :ok :cas [1 2]`. An error may follow after a tab. */
const columns = /^\s*(\S+)\s+:?(\S+)\s+:?(\S+)\s+(\S[^\t]*)/
const tokens = /"(?:[^"\\]|\\.)*"|;.*|\\.|#_|[{}]/g
/** What may stand between entries: the brackets of a list of them, commas, and tags such as `#jepsen.history.Op`. */
const filler = /^(?:[\s,[\]()]|#[a-z][\w./-]*(?![\w./-]))*$/i
/** The parser reads an exact decimal such as `1.5M` as a float, which keeps 15 digits. */
const stringsAndDecimals = /"(?:[^"\\]|\\.)*"|(?<=[\s,[({])[-+]?([\d.]+)(?:[eE][-+]?\d+)?M(?=[\s,\])}])/g
const significantDigits = (decimal: string): number => decimal.replace('.', '').replace(/^0+|0+$/g, '').length
/** Without `objectKeysAs`, all keys of a map that are no atoms would become the same text. */
const ednOptions = {
  mapAs: 'object',
  objectKeysAs: 'string',
  keywordAs: 'string',
  listAs: 'array',
  setAs: 'set',
} as const

export class JepsenEntries {
  #line = 0
  #isText: boolean | undefined
  #depth = 0
  /** Number of lists around the entries that have not ended. */
  #lists = 0
  /** The beginning of an entry that goes on in the next line. */
  #begun = { line: 0, text: '' }

  /** @param file name of the history, for messages */
  constructor(readonly file: string) {}

  /** The entries that end in the next line. @throws LogError if one is malformed */
  of(text: string, line: number): JepsenEntry[] {
    this.#line = line
    if (/^\s*(;|$)/.test(text)) return []
    this.#isText ??= !/^\s*([[(]\s*)?([{#;\])]|$)/.test(text)
    return this.#isText ? this.#ofColumns(text) : this.#ofMaps(text)
  }

  /** @throws LogError if the last entry or the list of entries is incomplete */
  end(): void {
    if (this.#depth > 0)
      throw new LogError(this.file, `line ${this.#begun.line}`, 'this entry has no end. Was the file cut?')
    if (this.#lists > 0) throw new LogError(this.file, '', 'the list of entries has no end. Was the file cut?')
  }

  #ofColumns(text: string): JepsenEntry[] {
    const entry = text.replace(logPrefix, '')
    if (!clientLine.test(entry)) return []
    const line = this.#line
    const [, process, type, f, written] = columns.exec(entry) ?? []
    if (written === undefined)
      throw new LogError(this.file, `line ${line}`, 'expected four columns, such as 0 :ok :read 1. Was the line cut?')
    // The value of an entry that has no result may be any text.
    const values = type === 'fail' || type === 'info' ? [null] : (this.#edn(`[${written}\n]`, line) as unknown[])
    if (values.length !== 1)
      throw new LogError(this.file, `line ${line}`, 'expected one value in the fourth column. Put a tab after it.')
    return [{ line, fields: { process, type, f, value: values[0] } }]
  }

  /** Cuts out the outermost maps, so that each has its line, and a list of them is never parsed as a whole. */
  #ofMaps(text: string): JepsenEntry[] {
    const entries: JepsenEntry[] = []
    let from = 0
    let end = text.length
    for (const { 0: token, index } of text.matchAll(tokens)) {
      if (token[0] === ';') end = index
      else if (token === '{' && this.#depth++ === 0) {
        this.#passFiller(text.slice(from, index))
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
    else this.#passFiller(text.slice(from, end))
    return entries
  }

  #passFiller(text: string): void {
    if (!filler.test(text))
      throw new LogError(
        this.file,
        `line ${this.#line}`,
        'expected an entry such as {:process 0, :type :invoke, :f :read}.',
      )
    for (const char of text) this.#lists += '[('.includes(char) ? 1 : '])'.includes(char) ? -1 : 0
  }

  #edn(text: string, line: number): unknown {
    for (const [decimal, digits = ''] of /\dM/.test(text) ? text.matchAll(stringsAndDecimals) : []) {
      if (significantDigits(digits) > 15)
        throw new LogError(this.file, `line ${line}`, `${decimal} would be rounded. Write it as a string.`)
    }
    try {
      const value = parseEDNString(text, ednOptions)
      // The parser returns null for a form that it could not finish.
      if (value === null) throw new Error('a value is missing or incomplete')
      return value
    } catch (error) {
      const reason = error instanceof TypeError ? 'its brackets do not match' : (error as Error).message
      throw new LogError(this.file, `line ${line}`, `this is not valid EDN: ${reason}.`)
    }
  }
}
