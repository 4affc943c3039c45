import assert from 'node:assert/strict'
import { test } from 'node:test'
import { csvOf } from '../../../notebooks/renderer/plots/tables.js'

test('the CSV of a plot keeps text as text, and numbers as numbers', () => {
  const rows = [
    ['=1+1', -1.5],
    ['1-2', null],
    ['007', '3'],
  ]
  assert.equal(
    csvOf({ head: ['@x', 'a "b"'], rows }),
    `\uFEFF"'@x","a ""b"""\r\n"'=1+1",-1.5\r\n"'1-2",\r\n"'007",3\r\n`,
  )
})
