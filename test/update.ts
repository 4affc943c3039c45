/** `npm run update -- WHAT [NAME...]` rewrites files that tests compare with. Read the difference before you commit it. */
import { writeFileSync } from 'node:fs'
import { test } from 'node:test'
import { manifest } from './extension/localisation/manifest.js'
import { renewCeilings } from './notebooks/gallery/ceilings.js'
import { acceptedFile, findingsOf } from './notebooks/gallery/doubts/findings.js'
import { subjects } from './notebooks/gallery/doubts/subjects.js'
import { mainLessons, originals } from './notebooks/gallery/notebooks.js'
import { openingFile, runOpening } from './notebooks/gallery/openings.js'
import { readmeFile, readmeText } from './notebooks/gallery/readme/readme.js'
import { countedResultsOf, expectedFile, resultsOf } from './notebooks/gallery/results.js'
import { languageModelTools } from './server/features/assistants/toolManifest.js'

const updates: Record<string, (names?: readonly string[]) => unknown> = {
  async results(names = originals) {
    const results = await resultsOf(names)
    for (const name of names) writeFileSync(expectedFile(name), results(name))
  },
  ceilings(names = mainLessons) {
    for (const name of names) renewCeilings(name, countedResultsOf(name).work)
  },
  doubts(names = Object.keys(subjects)) {
    for (const name of names)
      test(name, async (context) => writeFileSync(acceptedFile(name), await findingsOf(context, name)))
  },
  async openings(names = mainLessons) {
    for (const name of names) writeFileSync(openingFile(name), `${JSON.stringify(await runOpening(name))}\n`)
  },
  index: async () => writeFileSync(readmeFile, await readmeText()),
  tools() {
    manifest.contributes.languageModelTools = languageModelTools
    writeFileSync(new URL('../../package.json', import.meta.url), `${JSON.stringify(manifest, null, 2)}\n`)
  },
}

const [what, ...given] = process.argv.slice(2)
if (!Object.hasOwn(updates, what)) throw new Error(`Say what to update: ${Object.keys(updates).join(', ')}.`)
await updates[what](given.length > 0 ? given : undefined)
