/** What the files of a released gallery have exported can be imported from the same files. */

import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { gallery } from '../../notebooks/gallery/notebooks.js'
import { exportsOf } from './galleryExports.js'
import { recordedFile, recordedText, releases } from './releases.js'

/** The names that each notebook or `.ts` file has had in any release. */
const released = new Map<string, Set<string>>()
for (const release of releases.filter((each) => existsSync(recordedFile(each, 'gallery.txt')))) {
  for (const line of recordedText(release, 'gallery.txt').trim().split(/\r?\n/)) {
    const [file, ...names] = line.split(' ')
    released.set(file, new Set([...(released.get(file) ?? []), ...names]))
  }
}

const editionsOf = (name: string) => (name.endsWith('.ts') ? [name] : [`${name}.protocol.md`, `${name}.ko.protocol.md`])

test('the files of the gallery export the names that they have released', () => {
  const lost = [...released].flatMap(([file, names]) =>
    editionsOf(file).flatMap((edition) => {
      const exported = exportsOf(join(gallery, edition))
      return [...names].filter((name) => !exported.includes(name)).map((name) => `${edition}: ${name}`)
    }),
  )
  assert.deepEqual(lost, [], "Keep the name, or re-export it: export { name } from './other.protocol.md'")
})
