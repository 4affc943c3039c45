/** Applies the tutorial's instructions to plain text. An editor scene follows the same instructions in VS Code. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Snippet, snippets } from '../../server/runtime/language/snippets.js'
import { blocksOf } from './pages.js'
import { finishedModel, tutorial } from './tutorial.js'

/** Edits cells as VS Code would, but does not indent. */
class Editor {
  readonly cells: string[]
  #cell = 0
  #cursor = 0
  #typed = ''
  /** The snippet that is being filled in, and what has been typed at each of its tab stops. */
  #open: { readonly snippet: Snippet; readonly values: Map<number, string>; stop: number } | undefined

  constructor(cells: readonly string[]) {
    this.cells = [...cells]
  }

  follow(verb: string, text: string): void {
    if (verb === 'type') this.#type(text)
    if (verb === 'press') this.#press(text)
    if (/^(go|open)/.test(verb)) this.#goAfter(text)
    if (verb === 'openAbove') this.#cursor = this.cells[this.#cell].lastIndexOf('\n', this.#cursor - 1)
    if (verb.startsWith('open')) for (const key of ['End', 'Enter']) this.#press(key)
  }

  #goAfter(text: string): void {
    this.#cell = this.cells.findIndex((cell) => cell.includes(text))
    assert.notEqual(this.#cell, -1, `No cell has the text "${text}".`)
    this.#cursor = this.cells[this.#cell].indexOf(text) + text.length
  }

  #type(text: string): void {
    this.#typed = text
    if (this.#open) this.#open.values.set(this.#open.stop, text)
    else this.#insert(text)
  }

  #press(key: string): void {
    if (key === 'Enter') this.#insert('\n')
    if (key === 'End') this.#cursor = `${this.cells[this.#cell]}\n`.indexOf('\n', this.#cursor)
    // Whatever is typed next replaces the selection.
    if (key === 'Ctrl+A') [this.cells[this.#cell], this.#cursor] = ['', 0]
    if (key === 'Escape') this.#closeSnippet()
    if (key !== 'Tab') return
    if (this.#open) this.#open.stop++
    else this.#open = { snippet: snippets.find(({ prefix }) => prefix === this.#typed)!, values: new Map(), stop: 1 }
  }

  #closeSnippet(): void {
    if (!this.#open) return
    const { snippet, values } = this.#open
    this.#open = undefined
    const filled = snippet.body.replace(/\$\{(\d+):(.*?)\}/g, (_, stop, preset) => values.get(Number(stop)) ?? preset)
    this.#insert(filled.replace('\n$0', ''), snippet.prefix.length)
    if (!snippet.kind) return
    this.cells[this.#cell] = this.cells[this.#cell].replace(/properties: \(\{ [\w, ]*\w/, `$&, ${snippet.kind}`)
  }

  /** @param replaced the number of characters before the cursor that the text replaces */
  #insert(text: string, replaced = 0): void {
    const cell = this.cells[this.#cell]
    this.cells[this.#cell] = cell.slice(0, this.#cursor - replaced) + text + cell.slice(this.#cursor)
    this.#cursor += text.length - replaced
  }
}

const unindented = (code: string): string => code.replace(/^ +/gm, '')

test('the finished model of the tutorial is what its instructions make of the blank notebook', () => {
  const editor = new Editor(blocksOf('extension/templates/blank.protocol.md').map(({ text }) => text))
  // The first section creates that notebook.
  for (const { verb, text } of tutorial.slice(1).flatMap(({ instructions }) => instructions)) editor.follow(verb, text)
  assert.equal(unindented(editor.cells.join('\n\n')), unindented(finishedModel))
})
