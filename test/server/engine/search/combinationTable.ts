/** The manual's table of features that work together. Run as a program, this writes it into docs/large-models.md. */

import fs from 'node:fs'
import { fileURLToPath } from 'node:url'
import { conflicts, type Feature, modelFeatures, techniques } from '../../../../server/engine/search/plan.js'

const features = [...techniques, ...modelFeatures]
const areExclusive = (a: Feature, b: Feature) =>
  a === b || [a, b].every((each) => each === 'depth-first' || each === 'hunt')

export const pairs = techniques.flatMap((a, at) =>
  features.slice(at + 1).flatMap((b) => (areExclusive(a, b) ? [] : [[a, b] as const])),
)

export function conflictOf(a: Feature, b: Feature): string | undefined {
  const reasons: Partial<Record<Feature, Partial<Record<Feature, string>>>> = conflicts
  return reasons[a]?.[b] ?? reasons[b]?.[a]
}

const cellOf = (a: Feature, b: Feature) => (areExclusive(a, b) ? '' : conflictOf(a, b) ? 'no' : '**yes**')
const rows = [
  ['works with', ...techniques],
  ['---', ...techniques.map(() => '---')],
  ...features.map((a) => [a, ...techniques.map((b) => cellOf(a, b))]),
]
export const combinationTable = rows.map((cells) => `| ${cells.join(' | ')} |\n`).join('')

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const page = new URL('../../../../../docs/large-models.md', import.meta.url)
  fs.writeFileSync(page, fs.readFileSync(page, 'utf8').replace(/^\| works with .*\n(\|.*\n)*/m, combinationTable))
}
