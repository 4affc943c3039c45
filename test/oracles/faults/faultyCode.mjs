import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { transformSync } from 'esbuild'
import { repository } from '../../../scripts/locations.mjs'

/**
 * @param {import('./faults.mjs').Fault} fault
 * @returns {string} the JavaScript of the fault's source, with the fault in it
 */
export function faultyCode({ file, replace, by }) {
  const pieces = fs.readFileSync(path.join(repository, file), 'utf8').split(replace)
  assert.equal(pieces.length, 2, `The text to replace has to occur once in ${file}.`)
  return transformSync(pieces.join(by), { loader: 'ts', target: 'es2022', sourcefile: file }).code
}
