/** Reads the entries of a Jepsen history line by line: maps of EDN, objects of JSON, or the columns of a text. */
import { checkLevels } from '../../../common/exchange/logs/limits.js'
import { LogError, parsed } from '../../../common/exchange/logs/logError.js'
import { closers, isTag, nameIn, readEdn, stringEnd, tokenPattern } from './edn.js'

/** An entry of a history, with Jepsen's field names. Keywords in `process`, `type` and `f` are strings. */
export interface JepsenEntry {
  /** Line on which the entry begins, from 1. */
  readonly line: number
  readonly fields: Readonly<Record<string, unknown>>
}

/** What Jepsen's logger writes before an entry, perhaps with a time stamp in brackets. */
const logPrefix = /^.*?\bjepsen\.[\w.-]+\s*[-:]?(?=\s)(?:\s*\[[^\]]*\])*/
/** Beginnings that only a client's line has. Such a line is never skipped, because that could hide a violation. */
const clientLine = /^\s*(?:\d+\s+:|(?!:nemesis\s):?\w[\w.-]*(?:\s+:|\s*\t)(?:invoke|ok|fail|info)(?:\s|$))/
const mapLine = /^[\s[(]*(?:#[\w.]+)?{/
/** The columns of history.txt: `3 :ok :cas [1 2]`. An error may follow after a tab. */
const columns = /^\s*:?(\S+)\s+:?(\S+)\s+:?(\S+)\s+(\S[^\t]*)/
/** The tokens that decide where an entry ends. */
const delimiterPattern = /;[^\r\n]*|\\.|["()[\]{}]/g

/** An entry, or a discarded collection, whose end has not been read. */
interface OpenForm {
  readonly line: number
  readonly opener: string
  depth: number
  /** Its text in earlier lines. */
  text: string
}

export class JepsenEntries {
  #line = 0
  #isText: boolean | undefined
  /** The line that has decided the format. */
  #firstLine = 0
  /** The first line that looks like a map, in a file that is read as text. */
  #lineOfMap: number | undefined
  #isInString = false
  /** Number of `#_` between entries that still wait for their value. */
  #discards = 0
  /** Number of lists around the entries that have not ended. */
  #lists = 0
  #open: OpenForm | undefined

  /** @param file name of the history, for messages */
  constructor(readonly file: string) {}

  /** The entries that end in the next line. @throws LogError if one is malformed */
  of(text: string, line: number): JepsenEntry[] {
    this.#line = line
    if (this.#isText === undefined && /^\s*(;.*)?$/.test(text)) return []
    if (this.#isText === undefined) this.#firstLine = line
    this.#isText ??= !/^\s*([[(]\s*)?([{#;\])]|$)/.test(text)
    return this.#isText ? this.#ofColumns(text) : this.#ofMaps(text)
  }

  /** @throws LogError if the last entry or the list of entries is incomplete */
  end(): void {
    if (this.#open || this.#isInString || this.#discards > 0)
      throw new LogError(
        this.file,
        `line ${this.#open?.line ?? this.#line}`,
        'this entry has no end. Was the file cut?',
      )
    if (this.#lists > 0) throw new LogError(this.file, '', 'the list of entries has no end. Was the file cut?')
  }

  /** Says why the file has had no entry. */
  get lackOfEntries(): LogError {
    if (this.#lineOfMap === undefined)
      return new LogError(
        this.file,
        '',
        'found no operation of a client. Use a history of Jepsen as EDN, JSON or text.',
      )
    const fault = `this is neither EDN nor JSON, unlike line ${this.#lineOfMap}. Remove what is not part of the history.`
    return new LogError(this.file, `line ${this.#firstLine}`, fault)
  }

  #ofColumns(text: string): JepsenEntry[] {
    // The value or the error of an entry may name a namespace of Jepsen, too.
    const entry = clientLine.test(text) ? text : text.replace(logPrefix, '')
    if (mapLine.test(text)) this.#lineOfMap ??= this.#line
    if (!clientLine.test(entry)) return []
    const line = this.#line
    const [, process, type, f, written] = columns.exec(entry) ?? []
    if (written === undefined)
      throw new LogError(this.file, `line ${line}`, 'expected four columns, such as 0 :ok :read 1. Was the line cut?')
    // The value of an entry that has no result may be any text.
    const values = type === 'fail' || type === 'info' ? [null] : this.#edn(written, line)
    if (values.length !== 1)
      throw new LogError(this.file, `line ${line}`, 'expected one value in the fourth column. Put a tab after it.')
    return [{ line, fields: { process, type, f, value: values[0] } }]
  }

  /** Cuts out the outermost maps, so that each has its line, and a list of them is never parsed as a whole. */
  #ofMaps(text: string): JepsenEntry[] {
    const entries: JepsenEntry[] = []
    let from = 0
    let at = 0
    for (;;) {
      if (this.#isInString) at = stringEnd(text, at)
      if (at < 0) break
      const open = this.#open
      const pattern = open ? delimiterPattern : tokenPattern
      pattern.lastIndex = at
      const token = pattern.exec(text)?.[0]
      this.#isInString = token === '"' || token === '#"'
      if (token === undefined) break
      at = pattern.lastIndex
      if (!open) {
        from = at - token.length
        this.#betweenEntries(token)
      } else if (token === open.opener) open.depth++
      else if (token === closers.get(open.opener) && --open.depth === 0) {
        this.#open = undefined
        entries.push(...this.#ofForm(open.text + text.slice(from, at), open.line))
      }
    }
    if (this.#open) this.#open.text += `${text.slice(from)}\n`
    return entries
  }

  /** Passes comments, tags such as `#jepsen.history.Op`, discarded values and the brackets of a list of entries. */
  #betweenEntries(token: string): void {
    if (token[0] === ';' || isTag(token)) return
    const isDiscarded = this.#discards > 0
    const isCloser = ')]}'.includes(token)
    // The namespace belongs to the map after it.
    if (isDiscarded && token.startsWith('#:')) return
    if (token === '#_') this.#discards++
    else if (isDiscarded ? closers.has(token) : token === '{')
      this.#open = { line: this.#line, opener: token.slice(-1), depth: 1, text: '' }
    else if (isDiscarded && !isCloser) this.#discards--
    else if (token === '[' || token === '(') this.#lists++
    else if (!isDiscarded && isCloser && token !== '}') this.#lists--
    else
      throw new LogError(
        this.file,
        `line ${this.#line}`,
        'expected an entry such as {:process 0, :type :invoke, :f :read}.',
      )
  }

  #ofForm(text: string, line: number): JepsenEntry[] {
    if (this.#discards > 0) {
      this.#discards--
      // A discarded value must be well-formed, too.
      this.#edn(text, line)
      return []
    }
    if (/^\{\s*"/.test(text)) {
      const fields = parsed(text, this.file, line, BigInt) as JepsenEntry['fields']
      checkLevels(fields, this.file, `line ${line}`)
      return [{ line, fields }]
    }
    const fields = this.#edn(text, line)[0] as Record<string, unknown>
    for (const name of ['process', 'type', 'f']) fields[name] = nameIn(fields[name])
    return [{ line, fields }]
  }

  #edn(text: string, line: number): unknown[] {
    try {
      return readEdn(text)
    } catch (error) {
      const { message } = error as Error
      const fault = error instanceof SyntaxError ? `this is not valid EDN: ${message}.` : message
      throw new LogError(this.file, `line ${line}`, fault)
    }
  }
}
