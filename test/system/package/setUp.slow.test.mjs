import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { unpackArchive } from '../../../scripts/archives.mjs'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'
import { needsOf } from '../../support/host/needs.mjs'

test('an archive is unpacked only if it has the pinned or the published checksum', (context) => {
  const cwd = scratchFolder('protocol-notebook-archive')
  context.after(() => fs.rmSync(cwd, { recursive: true }))
  const file = (name) => path.join(cwd, name)
  fs.mkdirSync(file('top/bin'), { recursive: true })
  execFileSync('tar', ['-czf', 'a.tar.gz', 'top'], { cwd })
  const sha256 = createHash('sha256')
    .update(fs.readFileSync(file('a.tar.gz')))
    .digest('hex')
  fs.writeFileSync(file('sums'), `${sha256}  a.tar.gz\n`)
  const [url, checksumsUrl] = ['a.tar.gz', 'sums'].map((name) => pathToFileURL(file(name)).href)
  const archives = { pinned: { url, sha256 }, published: { url, checksumsUrl } }
  for (const [name, archive] of Object.entries(archives)) {
    unpackArchive(archive, file(name))
    assert.deepEqual(fs.readdirSync(file(name)), ['bin'])
  }
  fs.appendFileSync(file('a.tar.gz'), '\0')
  const before = fs.readdirSync(cwd)
  for (const archive of Object.values(archives))
    assert.throws(() => unpackArchive(archive, file('changed')), /wrong checksum/)
  assert.deepEqual(fs.readdirSync(cwd), before)
})

test('the set-up names all that the user has to install before it installs anything', () => {
  const args = ['test/support/host/setUp.mjs', 'mermaid', 'wine', 'openssl']
  const options = { cwd: repository, env: { PATH: '' }, encoding: 'utf8' }
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options)
  assert.deepEqual([status, stdout], [1, ''])
  assert.match(stderr, process.platform === 'win32' ? /Install openssl/ : /Install wine.*Install ld.*Install openssl/s)
})

test('a file has the needs of what it imports, except for types', () => {
  assert.deepEqual(needsOf(['test/support/host/window.mjs']), ['vscode', 'browser'])
  assert.deepEqual(needsOf(['test/protocols/library/stores/operations.ts']), [])
  assert.deepEqual(needsOf(['test/protocols/drivers/clients.ts']), ['clients'])
})
