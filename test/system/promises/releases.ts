/** What the releases stored. `record.mjs` makes a folder for each. */
import fs from 'node:fs'
import path from 'node:path'

const fixtures = path.resolve(import.meta.dirname, '../../../../test/system/promises/fixtures')

export const releases = fs.readdirSync(fixtures).filter((name) => /^\d/.test(name))

/** A release and all later ones. */
export const releasesSince = (first: string): string[] => releases.slice(releases.indexOf(first))

export const recordedFile = (release: string, name: string): string => path.join(fixtures, release, name)

export const recordedText = (release: string, name: string): string =>
  fs.readFileSync(recordedFile(release, name), 'utf8')

export const recordedJson = (release: string, name: string) => JSON.parse(recordedText(release, name))
