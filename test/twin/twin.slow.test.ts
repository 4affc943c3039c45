/**
 * Random machines behave in a search, step by step, and in a simulation as they do as real actors of XState. `node
 * out/test/twin/run.js` tries many more.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { differs, told } from './seeds.js'

const machines = 2000

test(`${machines} random machines do here what they do as actors`, () => {
  for (let seed = 1; seed <= machines; seed++) {
    const difference = differs(seed)
    assert.ok(!difference, difference && told(seed, difference))
  }
})
