/** Respells the cases with default settings and the manual, or else the lesson that a part such as `spelling:raft` names. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { marksCell } from '../../../notebooks/format/fences.js'
import { blocksOf, manual, root } from '../../docs/pages.js'
import { gallery, subject } from '../../notebooks/gallery/notebooks.js'
import { clientsFolder } from '../../protocols/drivers/clients.js'
import { assertNeutral, isCompared, type Subject } from './law.js'

function declare(notebook: string, place: () => Omit<Subject, 'notebook'>): void {
  test(`${notebook} has the same results in each spelling`, async () => {
    await assertNeutral({ ...place(), notebook })
  })
}

if (subject) declare(`${subject}.protocol.md`, () => ({ folder: gallery }))
else {
  const folder = join(root, 'test/system/defaults/fixtures')
  for (const file of readdirSync(folder))
    if (file.endsWith('.protocol.md')) declare(file, () => ({ folder, killsKernel: file.includes('kernel-dies') }))
  for (const page of manual) {
    const cells = blocksOf(page).filter(marksCell)
    if (!cells.some(isCompared)) continue
    const hasDrivers = cells.some(({ text }) => text.includes('protocol-notebook/drivers'))
    declare(page, () => ({
      folder: root,
      needs: ['README.md', 'docs', 'notebooks/gallery'],
      ...(hasDrivers && { packages: join(clientsFolder(), 'node_modules') }),
    }))
  }
}
