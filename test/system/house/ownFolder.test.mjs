import assert from 'node:assert/strict'
import fs from 'node:fs'
import { test } from 'node:test'
import { scratchFolder } from '../../../scripts/locations.mjs'
import { copyRaft } from '../../../scripts/ownFolder.mjs'

test("npm start copies Raft, and never overwrites the user's edits", async (context) => {
  const folder = scratchFolder('protocol-notebooks')
  context.after(() => fs.rmSync(folder, { recursive: true }))
  const notebook = await copyRaft(folder, 'vscode')
  assert.match(fs.readFileSync(notebook, 'utf8'), /\(vscode:\/\/[\w.-]+\/raft-log\.protocol\.md\)/)
  fs.writeFileSync(notebook, '# Mine')
  assert.equal(fs.readFileSync(await copyRaft(folder, 'vscode'), 'utf8'), '# Mine')
})
