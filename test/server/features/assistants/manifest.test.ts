import assert from 'node:assert/strict'
import { test } from 'node:test'
import { tools } from '../../../../server/features/assistants/tools.js'
import { english, manifest } from '../../../extension/localisation/manifest.js'
import { languageModelTools } from './toolManifest.js'

test('the manifest of the extension declares the tools as other clients get them', () => {
  const advice = 'npm run update -- tools writes them'
  assert.deepEqual(manifest.contributes.languageModelTools, JSON.parse(JSON.stringify(languageModelTools)), advice)
  for (const [name, { title }] of Object.entries(tools)) assert.equal(english[`tool.${name}`], title)
})
