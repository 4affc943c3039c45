import assert from 'node:assert/strict'
import { test } from 'node:test'
import { decodeFile, encodeFile, parseNotebook, readText, serializeNotebook } from '../../../notebooks/format/index.js'
import { savedAs, undecodable } from './encodings.js'

const text = '# 비밀 ★\r\n\r\n```ts protocol\r\nconst a = "가🦊"\r\n```\r\n'

test('a byte order mark chooses the encoding, is not part of the text, and is written again', () => {
  for (const bytes of [Buffer.from(text), ...Object.values(savedAs(text))]) {
    assert.equal(readText(bytes, 'notes'), text)
    const file = decodeFile(bytes, 'notes')
    assert.deepEqual(encodeFile({ ...file, text: serializeNotebook(parseNotebook(file.text)) }), bytes)
  }
})

test('a file that cannot be decoded is refused, with its line', () => {
  for (const [name, { bytes, line }] of Object.entries(undecodable('one\r\ntwo\r\n'))) {
    const error = { name: 'EncodingError', message: `${name} is not UTF-8 (line ${line}); save it as UTF-8.` }
    assert.throws(() => readText(bytes, name), error)
    assert.throws(() => decodeFile(bytes, name), error)
  }
})

test('any text that is written as UTF-16 can be read again', () => {
  for (const encoding of ['utf-16le', 'utf-16be'] as const)
    assert.equal(readText(encodeFile({ text: 'a\uD83Eb', encoding }), 'notes'), 'a\uFFFDb')
})
