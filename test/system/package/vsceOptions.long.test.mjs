import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { test } from 'node:test'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'
import { toolFile } from '../../../scripts/tools/tools.mjs'
import { ownTarget } from '../../../scripts/vsix.mjs'

test('`npm run package` takes a version and the options of vsce', async (context) => {
  const folder = scratchFolder('protocol-notebook-options')
  context.after(() => fs.rmSync(folder, { recursive: true }))
  const args = ['9.8.7', '--no-update-package-json', '--allow-package-all-secrets', '--allow-package-env-file']
  execFileSync(process.execPath, ['scripts/package.mjs', ...args, '--out', folder], { cwd: repository })
  const { readZip } = createRequire(toolFile('packaging', '@vscode/vsce/package.json'))('./out/zip.js')
  const files = await readZip(path.join(folder, `protocol-notebook-${ownTarget}-9.8.7.vsix`), () => true)
  assert.match(String(files.get('extension.vsixmanifest')), /Version="9\.8\.7"/)
  assert.ok(files.has('extension/node_modules/protocol-notebook-types/index.js'))
  assert.ok([...files.keys()].some((name) => name.startsWith('extension/dist/compiler/tsc')))
})
