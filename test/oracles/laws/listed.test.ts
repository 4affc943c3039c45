/** A law that `laws.ts` does not list would never be tried. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { test } from 'node:test'

const folder = new URL('../../../../test/oracles/laws/', import.meta.url)
const sourceOf = (file: string) => fs.readFileSync(new URL(file, folder), 'utf8')

// Importing `laws.ts` would change limits of the engines for the other quick files.
test('every law is listed', () => {
  const files = fs.readdirSync(folder).filter((file) => file.endsWith('.ts'))
  const declared = files.flatMap((file) => [...sourceOf(file).matchAll(/^export const (\w+): Law\b/gm)])
  const listed = [...sourceOf('laws.ts').matchAll(/\{ law: (\w+),/g)]
  const [names, listedNames] = [declared, listed].map((matches) => matches.map(([, name]) => name).sort())
  assert.ok(names.includes('moreBehaviour'))
  assert.deepEqual(listedNames, names)
})
