/** The texts of the extension that VS Code shows are there in English and in Korean. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { traceFormats } from '../../../server/common/report/trace/traceFormats.js'
import { english, korean, manifest, read, type Texts } from './manifest.js'
import { markedTexts, unmarkedTexts } from './marked.js'
import { storedPhrases } from './storedPhrases.js'

/** Fields of the manifest that people read. */
const shown = /^(title|shortTitle|category|displayName|label|description|markdownDescription|altText|name)$/

/** Texts that people read, with the field of each. The body of a snippet is code. */
function textsIn(value: object): string[] {
  return Object.entries(value).flatMap(([field, each]) => {
    if (field === 'body') return []
    if (typeof each === 'string') return shown.test(field) ? [each] : []
    return typeof each === 'object' && each !== null ? textsIn(each) : []
  })
}

test('every text of the manifest has a key, and every key is used, with a text in English and in Korean', () => {
  // The name of the extension is the same in all languages.
  const { languageModelTools, typescriptServerPlugins: _packages, ...others } = manifest.contributes
  // Models read the other texts of tools, which are English everywhere.
  const ofTools = languageModelTools.flatMap((tool: Texts) => [tool.displayName, tool.userDescription])
  const texts = [...textsIn(others), ...ofTools].filter((text) => text !== manifest.displayName)
  const keys = [...new Set(texts)].sort()
  const keysOf = (file: object) => Object.keys(file).map((key) => `%${key}%`)
  assert.deepEqual(keysOf(english).sort(), keys)
  assert.deepEqual(keysOf(korean), keysOf(english), 'the same keys in the same order')
  for (const [key, text] of Object.entries(korean)) assert.match(text, /[가-힣]/, key)
})

const messages: Texts = JSON.parse(read('l10n/bundle.l10n.ko.json'))

test('every text that VS Code shows has a Korean translation, and every translation is used', () => {
  const used = [...markedTexts(), ...storedPhrases, ...traceFormats.flatMap(({ label, detail }) => [label, detail])]
  assert.deepEqual(Object.keys(messages).sort(), [...new Set(used)].sort())
  assert.deepEqual(unmarkedTexts(), [])
})

test('a Korean text has the code, links, placeholders and the name of the rule that its English text has', () => {
  // Code, the target of a link, a placeholder, or the name of a lint rule
  const fixed = /(`+)[^`]+\1|\]\([^)]+\)|\{\d+\}|^[a-z]+-[a-z-]+(?=: )/g
  const fixedIn = (text = '') => (text.match(fixed) ?? []).sort()
  for (const [key, text] of Object.entries(english)) assert.deepEqual(fixedIn(korean[key]), fixedIn(text), key)
  for (const [text, translated] of Object.entries(messages)) assert.deepEqual(fixedIn(translated), fixedIn(text), text)
})
