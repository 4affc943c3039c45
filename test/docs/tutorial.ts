/** Reads the tutorial: what its numbered lists tell the reader to do, its pictures, and the model that it prints. */
import assert from 'node:assert/strict'
import { marksCell } from '../../notebooks/format/fences.js'
import { blocksOf, textOf } from './pages.js'

const page = 'docs/tutorial.md'

const phrases = {
  press: /<kbd>(.+?)<\/kbd>/g,
  run: /Run \*(.+?)\*/g,
  type: /\b[Tt]ype `(.+?)`|```js\n +(.+)/g,
  goTo: /Go to `(.+?)`/g,
  goAfter: /After `(.+?)`/g,
  openBelow: /Below `(.+?)`/g,
  openAbove: /Above `(.+?)`/g,
  expect: /says \*(.+?)\*/g,
  picture: /\(pictures\/(\w+)-light\.webp\)/g,
}

interface Instruction {
  readonly verb: string
  readonly text: string
}

function instructionsIn(item: string): Instruction[] {
  const found = Object.entries(phrases)
    .flatMap(([verb, phrase]) => [...item.matchAll(phrase)].map((match) => ({ verb, match })))
    .sort((one, other) => one.match.index - other.match.index)
  assert.ok(found.length > 0, `No test can follow this step of the tutorial: ${item}`)
  return found.map(({ verb, match }) => ({ verb, text: match[1] ?? match[2] }))
}

export const tutorial = textOf(page)
  .split(/^## /m)
  .slice(1)
  .map((section) => ({
    title: section.split('\n')[0],
    instructions: (section.match(/(?<=\n)(\d+\. |!\[).*(\n {3}.*)*/g) ?? []).flatMap(instructionsIn),
  }))

/** The code that the instructions must produce. It is the page's only cell, so the manual's tests also run it. */
export const finishedModel: string = blocksOf(page).find(marksCell)!.text
