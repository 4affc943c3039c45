/** Each slip in a notebook of the gallery gets one error, at its line, that says what to write. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { Random } from '../../../../../server/engine/search/random.js'
import { hasInnerTypes } from '../../../../../server/runtime/language/abridged.js'
import { problemsIn } from '../../../../../server/runtime/language/lint/lint.js'
import { indexMachines } from '../../../../../server/runtime/language/machines/machineIndex.js'
import type { TypeService } from '../../../../../server/runtime/language/types/typeServiceThread.js'
import { effort } from '../../../../effort.js'
import { fileOf } from '../../../../notebooks/gallery/notebooks.js'
import { cellsIn } from '../machines/gallery.js'
import { type Kind, kinds, type Mutant, mutantsOf } from './mutations.js'
import { type Underline, underlinedIn } from './underlined.js'

const notebooks = effort(['two-generals'], ['paxos', 'dns-plans', 'ring-election'])
const maxCells = effort(2, 5)
const maxMessageCharacters = 240
const advice = /\b(?:write|add|use|move|remove|import|declare|wrap|did you mean|belongs in|takes)\b/i

function flawOf(
  kind: Kind,
  mutant: Mutant,
  [{ cell, line, message }, ...others]: readonly Underline[],
): string | undefined {
  if (others.length > 0) return 'several errors'
  // These two show where the name is first used.
  const isAtUse = kind === 'missing import' || (kind === 'missing await' && cell !== mutant.id)
  if (!isAtUse && (cell !== mutant.id || line < mutant.firstLine || line > mutant.lastLine)) return 'wrong line'
  if (hasInnerTypes(message) || message.length > maxMessageCharacters) return 'a dump of types'
  return (kind === 'missing await' ? /`await`/ : advice).test(message) ? undefined : 'no advice'
}

export async function tryMutatedGallery(types: TypeService): Promise<void> {
  let underlined = 0
  const flaws: string[] = []
  // All notebooks take the same path, so that they share a language service.
  const path = fileOf(notebooks[0])
  for (const notebook of notebooks) {
    const cells = cellsIn(readFileSync(fileOf(notebook), 'utf8')).slice(0, maxCells)
    // Without the later cells, which vary a machine, the lint may find one of its transitions needless.
    const before = problemsIn(indexMachines(cells)).map(({ message }) => message)
    const random = new Random(1, notebook)
    for (const kind of effort<readonly Kind[]>(['misplaced key', 'wrong shape'], kinds)) {
      const mutants = cells.flatMap((cell) => mutantsOf(cell, kind))
      if (mutants.length === 0) continue
      const mutant = mutants[random.below(mutants.length)]
      const all = await underlinedIn(
        types,
        path,
        cells.map((cell) => (cell.id === mutant.id ? mutant : cell)),
      )
      const shown = all.filter(({ message }) => !before.includes(message))
      // An edit may leave correct code, for example if it removes an optional key.
      if (shown.length > 0) underlined++
      const flaw = shown.length > 0 && flawOf(kind, mutant, shown)
      if (flaw) flaws.push(`${flaw} in ${notebook}, for ${mutant.change}: ${JSON.stringify(shown)}`)
    }
  }
  assert.deepEqual(flaws, [])
  assert.ok(underlined >= effort(2, 18), `Only ${underlined} mutants are underlined.`)
}
