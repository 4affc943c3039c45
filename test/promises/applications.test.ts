/** Ordinary code that release 0.3.0 could check keeps its verdicts. */
import assert from 'node:assert/strict'
import path from 'node:path'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import * as xstate from 'xstate'
import * as kit from '../../server/api.js'

const fixture = path.resolve(import.meta.dirname, '../../../test/promises/fixtures/applications.mjs')
const { applications } = await import(pathToFileURL(fixture).href)
const programs: Record<string, (isWrong: boolean) => kit.Protocol> = applications(kit, xstate)

for (const [name, declare] of Object.entries(programs))
  test(`${name}: the program holds, and its twin is violated`, async () => {
    assert.equal((await kit.check(declare(false))).properties.once.verdict, 'holds')
    assert.equal((await kit.check(declare(true))).properties.once.verdict, 'violated')
  })
