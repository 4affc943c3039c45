/**
 * What the present version offers, as it is written down beside this file. `npm run offer` writes it anew: then a commit
 * shows what it adds or takes away.
 */
import fs from 'node:fs'
import path from 'node:path'
import { programOffer } from './programOffer.js'

const repository = path.resolve(import.meta.dirname, '../../../..')
const { apiReport } = await import(new URL('../../../../scripts/publicApi.js', import.meta.url).href)

/** The texts by their file names. */
export const offers: { readonly [file: string]: () => string } = {
  'protocol-notebook.api.md': apiReport,
  'drivers.api.md': () => apiReport('protocols/drivers/index.d.ts'),
  'program.txt': programOffer,
}

export const writtenOffer = (file: string): string => path.join(repository, 'test/system/promises/offered', file)

if (process.argv[1] === import.meta.filename)
  for (const [file, textOf] of Object.entries(offers)) fs.writeFileSync(writtenOffer(file), textOf())
