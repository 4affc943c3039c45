/**
 * A notebook in Korean, `NAME.ko.protocol.md`, differs from `NAME.protocol.md` only in its text and comments. If a test
 * fails here after a change of the English notebook, copy the changed code into the Korean one.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import MarkdownIt from 'markdown-it'
import { parseNotebook } from '../../../notebooks/format/index.js'
import { withoutCommentTexts } from './comments.js'
import { fileOf, translations } from './notebooks.js'

const codeOf = (text: string) =>
  parseNotebook(text)
    .cells.filter(({ kind }) => kind === 'code')
    .map((cell) => withoutCommentTexts(cell.text))

/** Levels of the headings, numbers of the exercises, and the solutions with their code, in the order of the text. */
const outlineOf = (text: string) =>
  [...text.matchAll(/^(#+ |\*\*\d+\. |<details>|```ts\n[\s\S]*?^```)/gm)].map(([part]) => withoutCommentTexts(part))

const markdown = new MarkdownIt({ html: true })

/** Text with asterisks that a reader would see, except for those that are escaped. */
const bareAsterisks = (text: string) =>
  markdown
    .parse(text.replaceAll('\\*', ''), {})
    .flatMap(({ children }) => children ?? [])
    .filter(({ type, content }) => type === 'text' && content.includes('*'))
    .map(({ content }) => content)

/** Each term, and the other translations that it replaces. */
const terms: Readonly<Record<string, RegExp>> = {
  속성: /\| 약속 \||약속[이은] (모두 )?성립/,
  파티션: /네트워크가? (분할|단절)/,
  작업: /일감/,
  태스크: /(map|reduce|예비)\s작업/,
  스냅숏: /스냅샷/,
  큐: /대기열/,
  락: /잠금/,
  '장애 조치': /페일오버/,
  '모두 실행': /(?<!\*\()Run All/,
}

for (const [term, others] of Object.entries(terms))
  test(`Korean has no other term for ${term}`, () =>
    assert.deepEqual(
      translations.filter((name) => others.test(readFileSync(fileOf(name), 'utf8'))),
      [],
    ))

for (const name of translations) {
  test(`${name} has the code, the headings and the exercises of the English notebook`, () => {
    const [translation, original] = [name, name.replace(/\.ko$/, '')].map((each) => readFileSync(fileOf(each), 'utf8'))
    assert.deepEqual(codeOf(translation), codeOf(original))
    assert.deepEqual(outlineOf(translation), outlineOf(original))
    // Emphasis does not end between a bracket and a letter, and Korean particles follow a word without a space.
    assert.deepEqual(bareAsterisks(translation), [])
  })
}

test('a button has both its names, because VS Code may be in English', () => {
  const bundle = JSON.parse(readFileSync(new URL('../../../../l10n/bundle.l10n.ko.json', import.meta.url), 'utf8'))
  const buttons = translations.flatMap((name) => {
    const [korean, english] = [name, name.slice(0, -'.ko'.length)].map((each) => readFileSync(fileOf(each), 'utf8'))
    const named = [...english.matchAll(/(?<!\*)\*([A-Z][^*\n]*)\*(?!\*)/g)].map(([, label]) => label)
    return named.flatMap((label) =>
      korean
        .split(`*${bundle[label]}*`)
        .slice(1)
        .map((rest) => ({ name, label, hasBoth: rest.startsWith(`(${label})`) })),
    )
  })
  assert.ok(buttons.length > 10)
  assert.deepEqual(
    buttons.filter(({ hasBoth }) => !hasBoth),
    [],
  )
})
