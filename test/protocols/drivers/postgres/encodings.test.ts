import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { readSchema } from '../../../../protocols/drivers/postgres/sql/sources.js'
import { loadParser } from '../../../../protocols/drivers/postgres/sql/syntax.js'
import { savedAs, undecodable } from '../../../notebooks/format/encodings.js'

test('a schema has the same statements in each encoding, and is refused if it cannot be decoded', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  context.after(() => rmSync(folder, { recursive: true }))
  await loadParser()
  const read = (content: string | Uint8Array) => {
    writeFileSync(join(folder, 'schema.sql'), content)
    return readSchema([folder])[0].map(({ text }) => text.trim())
  }
  const statements = ['create table a (id int)', 'create table b (id int)']
  const sql = statements.map((statement) => `${statement};\n`).join('')
  for (const content of [sql, ...Object.values(savedAs(sql))]) assert.deepEqual(read(content), statements)
  for (const { bytes } of Object.values(undecodable(sql))) assert.throws(() => read(bytes), /schema\.sql is not UTF-8/)
})
